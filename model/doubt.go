package model

import (
	"slices"
	"time"

	"gongdi/model/quantity"
)

// Doubt records that an act, such as a ballot or signature, may not have been made by the owner (待核实). A Doubt is
// stored in the database only once an owner denies the act or staff rule on it. Until then it is computed on each read,
// from the recorded sales, deaths and accounts that posed as an owner.
type Doubt struct {
	ID       string `gorm:"primaryKey"`
	EstateID string
	MotionID string // for a ballot or candidacy: the whole vote, never one question of an assembly
	Cause    DoubtCause
	Status   DoubtStatus
	Acts     []Act  `gorm:"serializer:json"` // acts of one kind on the same vote, plan or pledge, oldest first
	Why      string // contains no names, so it may be printed in a result
	RaisedAt time.Time

	ResidentID string // the resident who denied the act on the phone
	RecordedBy string // the clerk who recorded a denial at the counter
	Name       string // the person who came to the counter; encrypted
	Words      string // encrypted

	EndingID   string // the change record (变更登记) of the decision
	Answer     string // reason for the decision, shown to the owner; encrypted
	ByInvolved bool   // decided by involved staff, because every street account had entered or checked the act
	DecidedAt  *time.Time
}

// Latest returns the most recent of the acts, such as ballots or signatures, that are in doubt. All are of one kind and
// concern the same vote, plan or pledge, so callers read those details from this one.
func (d *Doubt) Latest() *Act { return &d.Acts[len(d.Acts)-1] }

// ListActIDs returns the IDs of the acts, such as ballots or signatures, that are in doubt.
func (d *Doubt) ListActIDs() []string {
	ids := make([]string, len(d.Acts))
	for i := range d.Acts {
		ids[i] = d.Acts[i].ID
	}
	return ids
}

// DoubtCause is the reason for doubting that an act, such as a ballot, was the owner's.
type DoubtCause string

// The reasons for suspecting that an act, such as a ballot, was not the owner's own (待核实).
const (
	DoubtDenied      DoubtCause = "denied"
	DoubtNotEntitled DoubtCause = "not_entitled"
	DoubtImpostor    DoubtCause = "impostor"
)

// DoubtStatus is the status of an inquiry (待核实) into whether a ballot, signature or similar act was really the owner's.
type DoubtStatus string

// The statuses of the inquiry into an act, such as a ballot, that may not be the owner's own (待核实).
const (
	DoubtOpen     DoubtStatus = "open"
	DoubtStruck   DoubtStatus = "struck"
	DoubtStands   DoubtStatus = "stands"
	DoubtUnneeded DoubtStatus = "unneeded" // the vote was cancelled before staff decided on the act
)

// ActKind is the kind of act made in a home's name, such as a ballot, signature or pledge.
type ActKind string

// The kinds of action that can be taken in a home's name, such as casting a ballot, signing a lift agreement or
// pledging money.
const (
	ActBallot    ActKind = "ballot"
	ActSignature ActKind = "signature" // a signature on a lift agreement
	ActConsent   ActKind = "consent"   // consent to a lift that occupies part of the home (专有部分)
	ActPledge    ActKind = "pledge"
	ActTopUp     ActKind = "top_up"
	ActCandidacy ActKind = "candidacy"
	ActAnswer    ActKind = "answer" // a response to a survey with a consent question (改造意愿题)

	ActCompensation ActKind = "compensation" // a home's answer on its compensation for a lift
)

// ActWords maps each kind of act to its Chinese label.
var ActWords = map[ActKind]string{ActBallot: "表决票", ActSignature: "电梯协议签字", ActConsent: "占用同意书",
	ActPledge: "出钱登记", ActTopUp: "同意补缴", ActCandidacy: "候选人资格", ActAnswer: "问卷回答", ActCompensation: "补偿协议"}

// Act is a ballot, signature, pledge or other act made in a home's name (行为). It contains no personal name and no vote
// choice. Its JSON is a stored format.
type Act struct {
	Kind ActKind
	ID   string // the ID of the act's row; for a candidacy, the option's code

	EstateID, PropertyID, Label string
	Title                       string // title of the vote, the survey or the lift plan

	MotionID, VoterID, QuestionID string
	PlanID, PledgeID              string
	Amount                        quantity.Fen // 0 for an act without an amount

	Day quantity.Date // the day of signing
	At  time.Time     // when the act was recorded

	ResidentID           string // the resident who acted on the phone
	GrantID, PrincipalID string // set if an agent acted on the phone
	EnteredBy, CheckedBy string // the staff who entered and checked an act on paper
	OwnerID              string // the candidate, for a candidacy
	PaperID, SheetID     string // the records to which the paper's scans are attached
	SheetNumber          int    `json:",omitempty"` // see Ballot.SheetNumber
	// IsAccepted is true if the act is an answer that an unverified resident gave on their phone and that a clerk then
	// accepted. Such an act has no signed paper.
	IsAccepted  bool `json:",omitempty"`
	SharesPaper bool // other homes signed on the same paper

	SurveyID     string `json:",omitempty"`
	IsOfNonOwner bool   `json:",omitempty"` // a tenant or relative gave this survey answer

	// IsOfRepresentative is true for a ballot that an approved heir or other representative gave in an owner's right.
	IsOfRepresentative bool `json:",omitempty"`

	NeedsOwner  bool       // only an owner may make this act, unlike a gift or a tenant's answer
	Counts      bool       // the act counts or is waiting to count; false for a replaced or invalid ballot
	PublishedAt *time.Time // when the ballot's vote was published; the owners of that day are its voters
	RollOwners  string     // comma-separated IDs of the owners on the voter roll

	IsInPoll   bool `json:"-"` // a ballot of a willingness poll
	IsUnsealed bool `json:"-"` // a ballot of a vote that is not sealed yet
}

// SeenEntry records that an owner has dismissed the notification of something that staff entered in the home's name,
// such as a paper ballot or a pledge. It is no evidence of consent.
type SeenEntry struct {
	ResidentID string `gorm:"primaryKey"`
	ActID      string `gorm:"primaryKey"`
	Amount     quantity.Fen
	At         time.Time
}

// Challenge records that ballots invalidated after a vote's result became final (封存) would change the outcome. Until
// two members of staff uphold (维持) the vote's decision, the decision cannot be used to complete a step of a project or
// lift, or to spend maintenance funds (维修资金). Spending other money on the basis of the decision only gives a warning.
type Challenge struct {
	MotionID string `json:"motion_id"`
	// EndingID is the ID of the change record (变更登记) whose ruling on ballots led to this challenge. The street office's
	// follow-up task is normally attached to that record.
	EndingID     string        `json:"ending_id"`
	OfRejection  bool          `json:"of_rejection,omitempty"` // the signed outcome is not_passed
	UpheldOn     quantity.Date `json:"upheld_on,omitempty"`
	UpheldReason string        `json:"upheld_reason,omitempty"` // shown to the public
}

// IsChallenged reports whether the motion's decision is in doubt: ballots were ruled invalid after the result became
// final (封存), and this would change the outcome. It is false again once the decision is upheld, annulled or replaced.
// For an owners' assembly, it is true if any of its motions is in doubt.
func (m *Motion) IsChallenged() bool { return slices.ContainsFunc(m.Ends.Challenges, m.isUndecided) }

func (m *Motion) isUndecided(c Challenge) bool {
	q := m.FindMotion(c.MotionID)
	return q != nil && c.UpheldOn == "" && q.Ended() == ""
}

// DescribeChallenges returns a public notice in Chinese for each decision of the motion that was put in doubt. That
// happens when ballots are ruled invalid after the result became final (封存), and the outcome would differ without them.
// The notice says whether the street office has since upheld the decision. Annulled and replaced decisions are skipped.
func (m *Motion) DescribeChallenges() []string {
	var lines []string
	for _, c := range m.Ends.Challenges {
		q := m.FindMotion(c.MotionID)
		if q == nil || q.Ended() != "" {
			continue
		}
		next := "街道处理以前，不能据此继续办理或用款。"
		if c.UpheldOn != "" {
			next = "街道于" + c.UpheldOn.Words() + "决定维持，理由：" + c.UpheldReason
		}
		lines = append(lines, "计票结束后查实作废的票足以改变“"+q.Title+"”的结论。"+next)
	}
	return lines
}
