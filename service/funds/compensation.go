package funds

import (
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
)

// ErrAboveCompensation refuses an expense with which a home would be paid more than its compensation.
var ErrAboveCompensation = fault.New(fault.Conflict, "above_compensation", "连同已经登记的，超过了方案给这一户的补偿")

const (
	compensationsPaid = `SELECT compensated_id, amount, on_date FROM vouchers
WHERE purpose_type = 'lift' AND purpose_id = ? AND kind = 'expense' AND +stage IN ('entered', 'booked')
AND compensated_id <> ''`
	compensationOffered = `SELECT COALESCE(MAX(s.compensation), 0) FROM lift_plans p
JOIN lift_shares s ON s.plan_id = p.id AND s.version = p.version WHERE p.id = ? AND s.property_id = ?`
)

func sumPayouts(tx *gorm.DB, planID string) (map[string]lifts.Payout, error) {
	expenses, err := store.All[model.Voucher](tx, "the compensations of lift plan "+planID, compensationsPaid, planID)
	byHome := map[string]lifts.Payout{}
	for _, v := range expenses {
		paid := byHome[v.CompensatedID]
		byHome[v.CompensatedID] = lifts.Payout{Fen: paid.Fen + v.Amount, LastOn: max(paid.LastOn, v.OnDate)}
	}
	return byHome, err
}

// ReadPayouts implements lifts.Pledges. An expense counts from its entry until it is rejected or reversed.
func (s *Service) ReadPayouts(tx *gorm.DB, planID string) (lifts.Payouts, error) {
	byHome, err := sumPayouts(tx, planID)
	if err != nil {
		return lifts.Payouts{}, err
	}
	payouts := lifts.Payouts{ByHome: byHome}
	a, err := s.readAdjustedAccount(tx, liftOf(planID))
	// The settlement of an abandoned lift says nothing about one that has resumed.
	if a != nil && a.Confirmed != nil && a.Confirmed.LiftEnd == "" && a.unpaidBills() == 0 {
		payouts.SettledOn = quantity.DateOf(*a.Confirmed.ConfirmedAt)
	}
	return payouts, err
}

// checkCompensated validates an expense that names the home whose compensation it pays. The ledger must be locked.
func checkCompensated(tx *gorm.DB, v *model.Voucher) error {
	if v.CompensatedID == "" {
		return nil
	}
	offered, err := store.Value[quantity.Fen](tx, "the compensation of home "+v.CompensatedID, compensationOffered,
		v.PurposeID, v.CompensatedID)
	if err != nil {
		return err
	}
	if offered == 0 {
		return fault.InvalidField("body.compensated_id", "电梯方案没有给这一户补偿")
	}
	paid, err := sumPayouts(tx, v.PurposeID)
	if err != nil {
		return err
	}
	if left := offered - paid[v.CompensatedID].Fen; v.Amount > left {
		return ErrAboveCompensation.WithExtra("at_most_fen", int64(max(left, 0)))
	}
	return nil
}
