package model

import (
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// LiftSettlement is a lift's final account (结算). It changes neither vote nor signatures.
type LiftSettlement struct {
	ID          string `gorm:"primaryKey"`
	PlanID      string
	Number      int // from 1, in the order of confirmation
	Stage       SettlementStage
	Reason      string
	PlanVersion int            // whose shares were used; 0 if no agreement came into force
	GivenUp     bool           // the plan was withdrawn
	Bookings    int            // how many the ledger held
	LiftEnd     LiftEnd        // when it was computed
	LapsedBy    string         // the annulment, or else the plan, by which the lift has ended or resumed since
	Struck      bool           // a signature or a top-up was struck or restored since
	Outdated    bool           // as last reviewed; an account computes it anew
	Basis       settle.Account `gorm:"serializer:json"`
	Result      settle.Result  `gorm:"serializer:json"`
	ComputedBy  string
	ComputedAt  time.Time
	ConfirmedBy string
	ConfirmedAt *time.Time
}

// LiftEnd is why a lift has ended; it is empty while the lift goes on.
type LiftEnd string

// The ends.
const (
	LiftEndWithdrawn    LiftEnd = "withdrawn"
	LiftEndVoteEnded    LiftEnd = "vote_ended"    // annulled or replaced
	LiftEndVoteLost     LiftEnd = "vote_lost"     // failed or cancelled
	LiftEndOtherVariant LiftEnd = "other_variant" // is in force
)

// LiftEndWords are the ends in the office's words.
var LiftEndWords = map[LiftEnd]string{
	LiftEndWithdrawn:    "方案已撤回",
	LiftEndVoteEnded:    "业主表决已撤销或被取代",
	LiftEndVoteLost:     "业主表决未通过或已取消",
	LiftEndOtherVariant: "本单元另一个方案已经生效",
}

// IsByVote reports whether the lift has ended with its vote.
func (e LiftEnd) IsByVote() bool { return e == LiftEndVoteEnded || e == LiftEndVoteLost }

// SettlementStage is how far a settlement has come.
type SettlementStage string

// The stages. A plan has at most one settlement that is confirmed.
const (
	SettlementProposed  SettlementStage = "proposed"
	SettlementConfirmed SettlementStage = "confirmed"
	SettlementReplaced  SettlementStage = "replaced"
	SettlementDropped   SettlementStage = "dropped"
)

// TopUp is a home's acceptance of a part above its signed share (同意补缴), or its refusal.
type TopUp struct {
	ID           string `gorm:"primaryKey"`
	SettlementID string
	PledgeID     string
	Part         quantity.Fen  // the most that the home bears in all
	ResidentID   string        // on the phone
	EnteredBy    string        // of a paper
	PaperID      string        // the acceptance that holds the scans; an earlier one if this was carried over
	AcceptedOn   quantity.Date // or declined
	Declined     bool
	RevokedAt    *time.Time
}

// LiftWithdrawal is a request to withdraw a plan that holds money, until a second person repeats it.
type LiftWithdrawal struct {
	PlanID      string `gorm:"primaryKey"`
	Version     int
	Reason      string
	RequestedBy string
	RequestedAt time.Time
}

// Transfer (划转) moves spending from one source to another. It is stored as a pair of
// corrections that reverse no voucher, so that it counts as neither income nor a new expense.
const Transfer VoucherKind = "transfer"

// ShownKind tells a transfer from other corrections.
func (v *Voucher) ShownKind() VoucherKind {
	if v.Kind == Reversal && v.Reverses == "" {
		return Transfer
	}
	return v.Kind
}
