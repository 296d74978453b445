package model

import (
	"time"

	"gongdi/model/quantity"
	"gongdi/model/rule/settle"
)

// LiftSettlement is a lift's final account (结算). It changes neither the vote nor the signatures.
type LiftSettlement struct {
	ID          string `gorm:"primaryKey"`
	PlanID      string
	Number      int // from 1, in the order of confirmation
	Stage       SettlementStage
	Reason      string
	PlanVersion int     // the plan version whose shares were used; 0 if no agreement came into force
	GivenUp     bool    // the plan was withdrawn
	Bookings    int     // number of bookings in the ledger when the settlement was computed
	LiftEnd     LiftEnd // why the lift had ended, if it had, when the settlement was computed
	LapsedBy    string  // ID of the annulment, or else of the plan, that has since stopped or resumed the lift project
	Struck      bool    // a signature or an agreement to pay more (同意补缴) has since been invalidated or restored
	// Outdated is true if this confirmed final account (结算) no longer fits the lift, for example because the ledger has
	// changed or the lift plan has ended. The database holds the result of the last check; loading the lift's account
	// checks again.
	Outdated    bool
	Basis       settle.Account `gorm:"serializer:json"`
	Result      settle.Result  `gorm:"serializer:json"`
	ComputedBy  string
	ComputedAt  time.Time
	ConfirmedBy string
	ConfirmedAt *time.Time
}

// LiftEnd is the reason why a lift plan has ended. It is empty while the plan goes on.
type LiftEnd string

// The reasons why a lift plan ends.
const (
	LiftEndWithdrawn    LiftEnd = "withdrawn"
	LiftEndVoteEnded    LiftEnd = "vote_ended"    // the vote was annulled or replaced
	LiftEndVoteLost     LiftEnd = "vote_lost"     // the vote failed or was cancelled
	LiftEndOtherVariant LiftEnd = "other_variant" // another plan for the stairwell is in force
)

// LiftEndWords maps each reason why a lift plan ended to its Chinese label.
var LiftEndWords = map[LiftEnd]string{
	LiftEndWithdrawn:    "方案已撤回",
	LiftEndVoteEnded:    "业主表决已撤销或被取代",
	LiftEndVoteLost:     "业主表决未通过或已取消",
	LiftEndOtherVariant: "本单元另一个方案已经生效",
}

// IsByVote reports whether the lift plan ended because its vote was annulled, replaced, lost or cancelled.
func (e LiftEnd) IsByVote() bool { return e == LiftEndVoteEnded || e == LiftEndVoteLost }

// SettlementStage is the status of a lift's final account (结算).
type SettlementStage string

// The stages of a lift's final account (结算). A lift plan has at most one confirmed final account.
const (
	SettlementProposed  SettlementStage = "proposed"
	SettlementConfirmed SettlementStage = "confirmed"
	SettlementReplaced  SettlementStage = "replaced"
	SettlementDropped   SettlementStage = "dropped"
)

// TopUp is a home's acceptance or refusal to pay more than its signed lift share (同意补缴).
type TopUp struct {
	ID           string `gorm:"primaryKey"`
	SettlementID string
	PledgeID     string
	Part         quantity.Fen  // the most that the home pays in total
	ResidentID   string        // the resident who answered on the phone
	EnteredBy    string        // the member of staff who entered an answer on paper
	PaperID      string        // the TopUp to which the scans are attached; an earlier one if this was carried over
	AcceptedOn   quantity.Date // the day of acceptance or refusal
	Declined     bool
	RevokedAt    *time.Time
}

// LiftWithdrawal holds the reason for withdrawing a lift plan. While the plan is open, it is a request that awaits a
// second person because money has been received, and a new version of the plan cancels it.
type LiftWithdrawal struct {
	PlanID      string `gorm:"primaryKey"`
	Version     int
	Reason      string
	RequestedBy string
	RequestedAt time.Time
}

// Transfer (划转) moves spending from one funding source to another. It is stored as two Reversal vouchers that reverse
// no other voucher (their Reverses field is empty), so it counts as neither income nor a new expense.
const Transfer VoucherKind = "transfer"

// ShownKind returns the kind of money voucher to display. A transfer (划转) is stored as a Reversal that names no voucher
// to reverse, and is shown as Transfer. Any other voucher is shown as its Kind.
func (v *Voucher) ShownKind() VoucherKind {
	if v.Kind == Reversal && v.Reverses == "" {
		return Transfer
	}
	return v.Kind
}
