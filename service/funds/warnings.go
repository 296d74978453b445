package funds

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/service/funds/dues"
	"gongdi/service/lifts"
	"gongdi/service/schemes"
)

// ExpenseWarning is a warning shown to the clerks who enter and check a voucher. It does not block the booking.
type ExpenseWarning struct {
	Code    string       `json:"code" enum:"takes_from_refunds,lift_ended,vote_challenged,possible_duplicate,above_open,paid_without_works"`
	Message string       `json:"message"`
	Amount  quantity.Fen `json:"amount_fen" doc:"the amount that the expense takes from money owed as refunds, or by which the receipts exceed the amount asked"`
}

var errDryRun = errors.New("roll back the dry run")

// PreviewExpense does a dry run of Spend: it validates an expense and returns the voucher with its warnings, but stores
// nothing.
func (s *Service) PreviewExpense(ctx context.Context, caller model.Caller, p *Purpose,
	e Entry) (v *model.Voucher, warnings []ExpenseWarning, _ error) {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) (err error) {
		if v, err = s.enterExpense(ctx, tx, caller, p, e); err != nil {
			return err
		}
		warnings, err = s.listWarnings(tx, v)
		return cmp.Or(err, errDryRun)
	})
	if !errors.Is(err, errDryRun) {
		return nil, nil, err
	}
	return v, warnings, nil
}

// ListWarnings returns the warnings to show for an expense that awaits its second check (复核), such as that it uses
// money owed as refunds. It returns none for other vouchers.
func (s *Service) ListWarnings(ctx context.Context, v *model.Voucher) ([]ExpenseWarning, error) {
	return s.listWarnings(s.DB.Read(ctx), v)
}

func (s *Service) listWarnings(tx *gorm.DB, v *model.Voucher) ([]ExpenseWarning, error) {
	if v.Kind != model.Expense || v.Stage != model.VoucherEntered || v.Source == model.InKind {
		return nil, nil
	}
	if v.PurposeType != model.ForLift {
		return listEstateWarnings(tx, v)
	}
	a, err := s.readAccountAround(tx, v)
	if err != nil {
		return nil, err
	}
	others := sumFen(a.free.spent) - sumFen(a.spent)
	ofWorks, err := a.warnOfWorks(tx, others+v.Amount)
	return append(a.free.warnOfDecision(v.Amount), ofWorks...), err
}

// warnOfDecision returns warnings about a new expense from a lift's account, whose other outflows must be deducted. It
// warns if the expense uses money that is owed as refunds, or if the lift is suspended because its vote is challenged.
// It also warns if the lift plan has ended, unless a valid settlement (结算) has enough unpaid bills to account for the
// spending.
func (a *LiftAccount) warnOfDecision(amount quantity.Fen) []ExpenseWarning {
	taken := a.sumRefundableAfter(0) - a.sumRefundableAfter(amount)
	if a.IsSuspended() {
		return append(warnOfRefunds("", taken), warnOfChallenge("加装电梯的"))
	}
	if !a.state.HasEnded() {
		return warnOfRefunds("", taken)
	}
	ended := model.LiftEndWords[a.End()] + "。"
	if taken == 0 && (a.Current() == nil || amount > a.unpaidBills()) {
		return []ExpenseWarning{{Code: "lift_ended", Message: ended + "请核实这笔支出确应支付，并办理结算。"}}
	}
	return warnOfRefunds(ended, taken)
}

// warnOfWorks returns a warning if a lift's spending would reach half of its cost while no construction work is
// recorded. The argument waiting is the sum of the expenses not yet booked, which count as spending here. There is no
// warning once the lift project has ended, or once it is settled (结算) and at least three quarters of its bills are
// paid.
func (a *LiftAccount) warnOfWorks(tx *gorm.DB, waiting quantity.Fen) ([]ExpenseWarning, error) {
	money := lift.Money{Spent: sumFen(a.spent), UnpaidBills: a.unpaidBills()}
	if a.Confirmed != nil {
		money.SettledOn = quantity.DateOf(a.Confirmed.ComputedAt)
	}
	total := money.Spent + waiting
	cost := a.state.Plan.As.Terms.Bill.Cost
	if a.state.HasEnded() || money.ProvesWorks() || !lift.IsHalfSpent(total, cost) {
		return nil, nil
	}
	if isRecorded, err := lifts.AreWorksRecorded(tx, a.planID()); err != nil || isRecorded {
		return nil, err
	}
	message := fmt.Sprintf("尚未登记开工。连同这笔和其他待复核的支出，共支出 %s 元，达到总价 %s 元的一半以上。"+
		"入账后，居民会看到已经付出去多少钱、还没登记开工。请核实合同的付款进度；已经开工的，请登记“施工”的开始日期。", total, cost)
	return []ExpenseWarning{{Code: "paid_without_works", Message: message}}, nil
}

func listEstateWarnings(tx *gorm.DB, v *model.Voucher) ([]ExpenseWarning, error) {
	taken, err := dues.TakenFromRefunds(tx, v)
	if err != nil {
		return nil, err
	}
	warnings := warnOfRefunds("", taken)
	challenged, err := schemes.ListChallenged(tx, v.EstateID)
	if len(challenged) > 0 {
		warnings = append(warnings, warnOfChallenge(challenged[0].ScopeLabel+"改造方案的"))
	}
	return warnings, err
}

func warnOfChallenge(matter string) ExpenseWarning {
	return ExpenseWarning{Code: "vote_challenged", Message: matter + lifts.SuspendedText + "请核实这笔支出确应支付。"}
}

func warnOfRefunds(preface string, taken quantity.Fen) []ExpenseWarning {
	if taken <= 0 {
		return nil
	}
	return []ExpenseWarning{{Code: "takes_from_refunds", Amount: taken,
		Message: fmt.Sprintf("%s这笔支出会占用应退给出资人的 %s 元，请核实确应支付。", preface, taken)}}
}

// sumRefundableAfter supposes that the given further amount is spent from a lift's account. It returns how much of the
// refunds owed to payers the remaining money would cover. If the bills left unpaid by the lift's settlement (结算) come
// to more than that amount, they are normally deducted instead.
func (a *LiftAccount) sumRefundableAfter(spending quantity.Fen) quantity.Fen {
	claims := slicex.Sum(a.pledges, func(p PledgeView) quantity.Fen { return p.Standing.Refund.Claim })
	overpaid := slicex.Sum(a.parties, (*party).overpaid) // It goes back before any bill is paid.
	overpaid = min(overpaid, max(a.SumHeld()-spending, 0))
	if a.Current() != nil || !a.state.HasEnded() { // the claims already allow for these bills
		spending = max(spending, a.unpaidBills())
	}
	return max(min(claims, a.SumHeld()-spending), overpaid)
}
