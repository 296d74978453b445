package model

import (
	"slices"
	"time"

	"gongdi/model/quantity"
)

// Doubt says that an act may not be its owner's (待核实). Only denials and decided doubts are stored; the others
// follow from the recorded sales, deaths and impostors whenever they are read.
type Doubt struct {
	ID       string `gorm:"primaryKey"`
	EstateID string
	MotionID string // of a ballot or candidacy: the vote, never a question of it
	Cause    DoubtCause
	Status   DoubtStatus
	Acts     []Act  `gorm:"serializer:json"` // of one kind, on one matter, the latest last
	Why      string // names nobody, so a result may print it
	RaisedAt time.Time

	ResidentID string // who denied on the phone
	RecordedBy string // who took a denial at the counter
	Name       string // of who came there; encrypted
	Words      string // encrypted

	EndingID   string // the decision
	Answer     string // its reason, which the owner reads; encrypted
	ByInvolved bool   // the street had no account that had neither entered nor checked the act
	DecidedAt  *time.Time
}

// Latest returns the act that stands for all of a doubt's.
func (d *Doubt) Latest() *Act { return &d.Acts[len(d.Acts)-1] }

// ListActIDs returns the ids of a doubt's acts.
func (d *Doubt) ListActIDs() []string {
	ids := make([]string, len(d.Acts))
	for i := range d.Acts {
		ids[i] = d.Acts[i].ID
	}
	return ids
}

// DoubtCause is why an act is in doubt.
type DoubtCause string

// The causes.
const (
	DoubtDenied      DoubtCause = "denied"
	DoubtNotEntitled DoubtCause = "not_entitled"
	DoubtImpostor    DoubtCause = "impostor"
)

// DoubtStatus is what became of a doubt.
type DoubtStatus string

// The statuses.
const (
	DoubtOpen     DoubtStatus = "open"
	DoubtStruck   DoubtStatus = "struck"
	DoubtStands   DoubtStatus = "stands"
	DoubtUnneeded DoubtStatus = "unneeded" // its vote was cancelled before anybody decided it
)

// ActKind is what was done in a home's name.
type ActKind string

// The kinds.
const (
	ActBallot    ActKind = "ballot"
	ActSignature ActKind = "signature" // under a lift's agreement
	ActConsent   ActKind = "consent"   // to a lift that takes up the home's own part
	ActPledge    ActKind = "pledge"
	ActTopUp     ActKind = "top_up"
	ActCandidacy ActKind = "candidacy"
)

// ActWords are the kinds in the office's words.
var ActWords = map[ActKind]string{ActBallot: "表决票", ActSignature: "电梯协议签字", ActConsent: "占用同意书",
	ActPledge: "认缴", ActTopUp: "同意补缴", ActCandidacy: "候选人资格"}

// Act is something done in a home's name. It holds no name and no choice. Its JSON is a stored format.
type Act struct {
	Kind ActKind
	ID   string // of its row; of a candidacy, the option's code

	EstateID, PropertyID, Label string
	Title                       string // of the vote or the lift plan

	MotionID, VoterID, QuestionID string
	PlanID, PledgeID              string
	Amount                        quantity.Fen // 0 where it has none

	Day quantity.Date // on which it was signed
	At  time.Time     // when it was recorded

	ResidentID           string // on the phone
	GrantID, PrincipalID string // of an agent on the phone
	EnteredBy, CheckedBy string // of a paper
	OwnerID              string // a candidate
	PaperID, SheetID     string // what its scans are attached to
	IsAccepted           bool   `json:",omitempty"` // a waiting answer, so there is no paper
	SharesPaper          bool   // other homes stand on the same paper

	NeedsOwner  bool       // unlike a gift, or a tenant's answer
	Counts      bool       // or waits to; a replaced or invalid ballot does not
	PublishedAt *time.Time // of a ballot's vote, which belongs to the owners of that day
	RollOwners  string     // their ids, by comma
}

// SeenEntry says that an owner has put away an act that staff entered. It is no evidence of consent.
type SeenEntry struct {
	ResidentID string `gorm:"primaryKey"`
	ActID      string `gorm:"primaryKey"`
	Amount     quantity.Fen
	At         time.Time
}

// Challenge says that the ballots struck after the seal would turn a verdict. Until two people uphold the decision, it
// opens no gate and no fund.
type Challenge struct {
	MotionID     string        `json:"motion_id"`
	EndingID     string        `json:"ending_id"`              // the strike that holds the street's task
	OfRejection  bool          `json:"of_rejection,omitempty"` // the signed outcome is not_passed
	UpheldOn     quantity.Date `json:"upheld_on,omitempty"`
	UpheldReason string        `json:"upheld_reason,omitempty"` // public
}

// IsChallenged reports whether the street has to annul or uphold the decision, or one of an assembly's.
func (m *Motion) IsChallenged() bool { return slices.ContainsFunc(m.Ends.Challenges, m.isUndecided) }

func (m *Motion) isUndecided(c Challenge) bool {
	q := m.FindMotion(c.MotionID)
	return q != nil && c.UpheldOn == "" && q.Ended() == ""
}

// DescribeChallenges says to the public what has become of each challenge.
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
