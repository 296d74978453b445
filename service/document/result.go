package document

import (
	"fmt"
	"time"

	"gongdi/model/quantity"
)

// Kind says under which rule a motion was put, and so how it is announced.
type Kind string

// The kinds, by the codes of the API.
const (
	Special     Kind = "special"     // 特别事项, Civil Code art. 278 para. 1 items 6 to 8
	Ordinary    Kind = "ordinary"    // 一般事项, the other items
	Willingness Kind = "willingness" // 意愿征询, no decision of the owners
)

// Outcome is the verdict that people are shown.
type Outcome string

// The outcomes, by the codes of the API.
const (
	Passed        Outcome = "passed"
	NotPassed     Outcome = "not_passed"
	Undetermined  Outcome = "undetermined"   // the law can be read both ways, and it matters
	PartlyElected Outcome = "partly_elected" // some seats of an election stay open
)

// Participation is how a voter took part. It never says what was chosen.
type Participation string

// The ways of taking part, by the codes of the API.
const (
	Absent   Participation = "none"
	Online   Participation = "online"
	OnPaper  Participation = "paper"
	ByProxy  Participation = "proxy"
	Accepted Participation = "accepted" // an answer from a phone that a clerk accepted
)

// A Figure is a number of owners (in a willingness survey: of households) and
// the area of their exclusive parts.
type Figure struct {
	Heads int64
	Area  quantity.Area
}

// A Requirement is one stage of the rule, as the tally decided it. Of a
// willingness survey only the heads are printed. Whether it was met is taken
// from the tally, never judged here.
type Requirement struct {
	Ratio             Ratio
	HeadsMet, AreaMet bool
}

// A Part is the tally of a building, a unit or a channel. A channel has no
// roll of its own and leaves it zero.
type Part struct {
	Label                                                string
	Roll, Participating, Agree, Oppose, Abstain, Invalid Figure
	// Withheld keeps the figures of a small group off what is posted.
	Withheld bool
}

// An Item is a wished content of the renovation (改造内容) and how many of
// those taking part ticked it.
type Item struct {
	Label string
	Heads int64
}

// An InvalidReason is a reason for which ballots did not count, in Chinese,
// and how many there were.
type InvalidReason struct {
	Label string
	Figure
}

// An Extension moved the close, for a reason.
type Extension struct {
	From, To time.Time
	Reason   string
}

// A Period is when a motion ran. Instants that are zero are not printed.
type Period struct {
	Published, Opens, Closes time.Time
	CountUntil               time.Time // until when paper was counted (计票截止)
	Sealed                   time.Time
	EarlyReason              string // why it was sealed before its close (提前截止); empty if it was not
	Extensions               []Extension
	Cancelled                time.Time // zero unless it was cancelled
	CancelReason             string
}

// A Result is what the announcement (结果公告) and the workbook say about a
// sealed motion. Texts are printed as they are; labels of homes carry no names.
type Result struct {
	Kind     Kind
	Subject  string // the item of art. 278, in Chinese; empty in a survey
	Title    string
	Question string // in one sentence, as on the ballot
	Summary  string // a few lines above the text
	Text     string // the question, whole
	Estate   string
	Scope    string // in words: 春晖小区2栋1单元
	Convener string // 召集人
	Citation string // the rule's source, in Chinese
	Period   Period

	Caveat, CaveatText string // why the decision does not stand: in a word, and in sentences
	IsSuspended        bool   // it may stand again

	Draft bool // a notice that is only a preview

	Publicity []string // of a result that is printed as its notice: the period, and how to object

	Selection *Selection // nil for yes or no
	Questions []Result   // of an assembly

	Outcome            Outcome
	UndeterminedReason string

	Roll, Participating, Agree, Oppose, Abstain, Invalid Figure

	Quorum      Requirement // of the roll
	Approval    Requirement // of those taking part
	AgreeOfRoll bool        // a survey whose agreement is asked of the whole roll

	Items                      []Item
	Buildings, Units, Channels []Part
	InvalidReasons             []InvalidReason

	Incomplete  []string // homes on the roll whose owner or area is incomplete
	Retired     []string // homes that were retired before the roll was drawn
	Conflicts   []string // homes whose paper differs from the phone, unconfirmed
	Unconfirmed []string // homes whose paper nobody confirmed; not counted
	Unlogged    []string // homes whose paper was typed after the close, without its line of the receipt log
	Contested   []string // homes whose co-owners' dispute was not settled; invalid
	Retracted   []string // homes to which a paper of others was entered and taken back

	Corrections []Correction // of the published roll, in their order
	Uncorrected Outcome      // what the roll as published would have come to

	Intake []PaperReceipt // papers as they came in
	Papers *PaperCount    // what became of them; nil for results sealed before it was counted

	Service *ServiceCounts // nil for results sealed before service was recorded

	Proofs  []string // how the identity of those taking part was proven, a phrase each
	Bases   []string // who voted in an owner's place, a phrase each
	Silence string   // the reading under the estate's own rule on silence; empty without one

	Holds                  []Hold
	Voidings               []Decision // of ballots that were cast without a right
	Doubts                 PaperDoubts
	VoidedMissing          *Figure // who has not voted since their ballot was voided; nil where none was
	AuthenticatedAtUpgrade int64   // ballot versions that got their MAC at the upgrade

	// Altered says that the stored rows differ from the signed result, so that only signed figures are printed.
	Altered bool

	RollDigest string // SM3 of the frozen roll, hexadecimal
	ChainHead  string // last link of the chain of ballot versions
	KeyDigest  string // fingerprint of the key that signs receipts and results
	Code       []byte // a picture of the code that leads to the motion; none where there is no mini-program

	BallotBox, Telephone string // where papers are put, whom to ask; may be empty
	Address, Hours       string // of the community's office, where that takes the papers; may be empty

	DoorList  bool         // the result comes with the list of doors
	Doors     []ListedDoor // in the order of the roll; none before the seal, or if Altered
	DoorsCode []byte       // the picture that opens the list on a phone; may be empty

	Tellers, Supervisors []string      // 计票人, 监票人
	Signed               quantity.Date // the day under the convener's name
}

// A Correction changed the published roll, for a reason (名册更正).
type Correction struct {
	At      time.Time
	Reason  string
	Changes []string // a phrase for each home
	Digest  string   // the fingerprint from then on
}

// A PaperReceipt is papers that came in together (收票登记): counted when they were
// taken, apart from what was typed of them later.
type PaperReceipt struct {
	At         time.Time
	Way, Place string
	Sheets     int
	Collectors []string
	Struck     string // why this line was a slip and does not count; empty for a sound one
}

// A PaperCount compares the receipt log with what counts.
type PaperCount struct {
	Logged, Counted         int64 // sheets received; papers that stand
	TypedLate, LateCounting int64 // entered after the close; those of them that stand
}

func (p PaperCount) countText() string {
	text := fmt.Sprintf("收票登记合计%d份，计入的纸质票%d份（含无效票）。", p.Logged, p.Counted)
	if p.TypedLate == 0 {
		return text + "没有在截止后录入的纸质票。"
	}
	return text + fmt.Sprintf("截止后录入的纸质票%d份，其中有截止前的收票登记而计入的%d份。", p.TypedLate, p.LateCounting)
}

// A VoterRow is a voter on the roll as the workbook lists it: masked, and with
// participation only.
type VoterRow struct {
	Building, Unit string
	Labels         []string // the homes
	OwnersMasked   string
	Area           quantity.Area
	Participation  Participation
}
