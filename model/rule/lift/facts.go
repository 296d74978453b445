// Package lift computes the stage and the suggested next step (下一步) of a plan to install a lift, from facts that the
// caller has loaded. It does no I/O. It only advises: other code decides what staff are allowed to record.
package lift

import (
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/way"
)

// Facts holds the stored data about the current version of one lift plan.
type Facts struct {
	PlanID, UnitID   string
	Today, CreatedOn quantity.Date
	WithdrawnOn      quantity.Date // empty while the plan is open
	Variants         int           // number of open plans for the stairwell
	RivalID          string        // another plan of the stairwell that is in force
	Cost, Subsidy    quantity.Fen
	Advanced         quantity.Fen // the part of Subsidy that the homes pay in advance

	Vote      way.Vote
	Agreement Agreement
	Publicity Publicity
	Steps     []OfficialStep // all official steps, in order, as staff recorded them; see ListSteps
	Wishes    Period         // the days of the owners' first and last wishes; only ListSteps reads it
	Money     Money
	Concerns  []Concern // owners' unanswered objections outside the publicity period, earliest deadline first

	HasGoneAhead  bool // construction is recorded, or a settlement is confirmed
	IsEnteredLate bool // HasGoneAhead is true, although neither an agreement nor an offline vote was ever entered

	Withdrawal, Revision, Signatures PendingCheck

	Records          way.OpenRecords
	IsVoteOutside    bool // Vote comes from an offline record (线下登记), and has no ID
	IsRecordObjected bool // an objection to that record is unanswered
	AwaitsOldSheets  bool // the vote was held offline, and no home's signature is recorded yet
}

// Agreement is the signing progress of a lift's cost agreement.
type Agreement struct {
	Missing                     []string // the rooms whose signature or consent is missing
	Refused                     []string // the rooms in Missing that have refused this version
	Denied                      []string // the rooms whose signature or consent an owner denies (否认), until the ruling
	LacksStruck                 bool     // a missing signature was struck (作废); loaded only for a recorded step
	InForce                     bool
	FirstSignedOn, LastSignedOn quantity.Date
}

// Publicity holds the latest publicity period (公示) that applies to a lift plan's current version, and the blocking
// objections to any version.
type Publicity struct {
	NoticeID, DraftID string
	BeginsOn, EndsOn  quantity.Date
	Objections        int    // number of objections that block the lift
	ObjectedNoticeID  string // a notice that has a blocking objection

	LastHandledOn    quantity.Date // the latest day on which an objection was handled
	IsRecordObjected bool          // the period comes from an offline record (线下登记) with an unanswered objection
}

// Concern is a case (诉求) in which an owner objects to a lift plan. It is separate from the written objections to the
// plan's publicity notice (公示).
type Concern struct {
	CaseID      string
	DueOn       quantity.Date
	IsForStreet bool // the street must answer, because the community cannot
}

// OfficialStep is one of the official steps of a lift project that staff record (办理步骤), such as the permit or the
// construction.
type OfficialStep struct {
	Code, Name, Department string
	After                  []string // the codes of the steps that must be done first
	NeedsPaper             bool
	BegunOn, DoneOn        quantity.Date
}

// Money describes how far the payments for a lift have come, such as the deadline and whether anything is booked.
type Money struct {
	HasAccount bool          // homes have been told where to pay
	DueOn      quantity.Date // the payment deadline
	IsBooked   bool          // the ledger has an entry

	Paid, Spent quantity.Fen // Paid is the homes' payments less refunds
	Subsidy     quantity.Fen // how much of the subsidy has arrived
	// Owed is what the homes have yet to pay of the cost shares that they signed for. Once the lift has a final account
	// (结算), it is what they owe under that account, including extra payments that they have not yet agreed to.
	Owed        quantity.Fen
	OwingHomes  int
	Refundable  quantity.Fen // the amount that can be refunded now, without what homes have merely rounded up
	UnpaidBills quantity.Fen // unpaid bills according to the settlement in effect

	HasOverpayment bool // Refundable includes what a home paid above its share of a lift that goes on unsettled

	FirstPaidOn, LastPaidOn quantity.Date

	SettledOn       quantity.Date // date of the settlement in effect
	IsOutdated      bool          // the settlement must be computed again
	NeedsSettlement bool          // the settlement is outdated, or the lift has ended with money spent and not settled

	Account, Vouchers, Settlement PendingCheck

	Dues collect.Dues // the sum of the homes' dues

	Held  quantity.Fen
	Homes map[string]HomeMoney // by property id
}

// HomeMoney is what one home has paid, owes and is due back for a lift.
type HomeMoney struct {
	collect.Dues
	Part  *quantity.Fen `json:"part_fen,omitempty" doc:"the home's part of the cost under the settlement (结算) in effect" example:"5100000"`
	Paid  quantity.Fen  `json:"paid_fen" doc:"what counts towards the home's share: its booked payments, labour and goods, less refunds" example:"2000000"`
	Owed  quantity.Fen  `json:"owed_fen" doc:"the unpaid amount of the home's signed share, or of part_fen after a settlement" example:"3100000"`
	Claim quantity.Fen  `json:"refund_claim_fen" doc:"the whole refund owed to the home, including what the account cannot pay yet" example:"0"`

	SaidPaidOn quantity.Date `json:"said_paid_on,omitempty" format:"date" doc:"the date on which the home reported having paid; the same as said_paid_on of its pledge" example:"2026-10-12"`
}

// PendingCheck lists the IDs of the staff whose entries still await a second person's check (复核).
type PendingCheck []string

// IsOnlyBy reports whether staffID made all the entries that await a second person's check (复核). Nobody may check their
// own entry, so that clerk can then check none.
func (c PendingCheck) IsOnlyBy(staffID string) bool {
	return len(c) > 0 && !slices.ContainsFunc(c, func(id string) bool { return id != staffID })
}

func (f *Facts) indexOf(code string) int {
	return slices.IndexFunc(f.Steps, func(s OfficialStep) bool { return s.Code == code })
}

// Record sets the start and completion dates of one step in the official procedure for installing a lift. It ignores an
// unknown code.
func (f *Facts) Record(code string, begunOn, doneOn quantity.Date) {
	if i := f.indexOf(code); i >= 0 {
		f.Steps[i].BegunOn = begunOn
		f.Steps[i].DoneOn = doneOn
	}
}

func (f *Facts) doneOn(code string) quantity.Date { return f.Steps[f.indexOf(code)].DoneOn }

// startedOn returns the earliest date recorded for the lift's official step (办理步骤) with the given code, or for any
// later step. It returns "" if there is none.
func (f *Facts) startedOn(code string) quantity.Date {
	var days []quantity.Date
	for _, s := range f.Steps[f.indexOf(code):] {
		days = append(days, s.BegunOn, s.DoneOn)
	}
	return quantity.Earliest(days...)
}

// IsBeforeVote reports whether the lift plan still awaits its vote: no vote is published, and neither construction nor
// a confirmed settlement (结算) is recorded.
func (f *Facts) IsBeforeVote() bool {
	return (f.Vote.State == way.NoVote || f.Vote.State == way.Draft) && !f.HasGoneAhead
}

func (f *Facts) isPublicityOver() bool {
	return f.Publicity.EndsOn != "" && f.Publicity.EndsOn < f.Today
}

// isSettled reports whether the lift has a settlement (结算) in effect, with money spent and no unpaid bills.
func (f *Facts) isSettled() bool {
	return f.Money.SettledOn != "" && f.Money.Spent > 0 && f.Money.UnpaidBills == 0
}

// ProvesWorks reports whether the lift's final account (结算) shows that the lift has been built: money was spent, and at
// most a quarter of the project's bills is unpaid.
//
// Choice: up to a quarter may be unpaid because of retention money (质保金) or a cost overrun. If more is unpaid, the
// account may have been drawn up just to collect money from the homes, so it proves nothing.
func (m *Money) ProvesWorks() bool {
	return m.SettledOn != "" && m.Spent > 0 && m.Spent >= 3*m.UnpaidBills
}

// isBuilding reports whether a lift's construction has evidently begun, even if earlier steps were not recorded. The
// evidence is a date recorded for the construction or a later step, or a final account (结算) with at least three
// quarters of the lift's costs paid out. Spending alone is not enough.
func (f *Facts) isBuilding() bool {
	return f.startedOn("construction") != "" || f.Money.ProvesWorks()
}

// PaidWithoutWorksText is the label for a lift that has at least half of its cost spent but no recorded start of
// construction.
const PaidWithoutWorksText = "已付款，未登记开工"

// IsHalfSpent reports whether at least half (一半以上) of a lift's cost has been spent. Staff are warned if that happens
// before any construction is recorded.
//
// Choice: the limit is one half, so that a design fee or a deposit alone causes no warning.
func IsHalfSpent(spent, cost quantity.Fen) bool { return spent > 0 && 2*spent >= cost }
