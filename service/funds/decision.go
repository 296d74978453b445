package funds

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/endings"
	"gongdi/service/voting/motion"
)

const (
	drawnOnMotion = `SELECT COUNT(*) AS entries, COALESCE(SUM(amount), 0) AS fen FROM vouchers
WHERE estate_id = ? AND motion_id = ? AND kind = 'receipt' AND stage IN ?`
	raisedOnMotion = `SELECT COUNT(*) AS entries, COALESCE(SUM(amount), 0) AS fen FROM fund_raises
WHERE estate_id = ? AND motion_id = ? AND reverses = '' AND stage IN ?`
)

// ReviewDecision creates a task for the street if maintenance funds (维修资金) were drawn or raised on the basis of the
// motion m, whose decision is no longer valid.
func ReviewDecision(r *endings.Run, m *model.Motion) error {
	query, words := drawnOnMotion, "动用"
	if m.Subject == "fund_raise" {
		query, words = raisedOnMotion, "续筹"
	}
	var sum struct {
		Entries int
		Fen     quantity.Fen
	}
	stages := []model.VoucherStage{model.VoucherEntered, model.VoucherBooked}
	if err := r.Tx.Raw(query, m.EstateID, m.ID, stages).Scan(&sum).Error; err != nil {
		return fmt.Errorf("add up the money that rests on motion %s: %w", m.ID, err)
	}
	if sum.Entries == 0 {
		return nil
	}
	return r.AddTask(fmt.Sprintf("已依据“%s”%s维修资金 %d 笔，共 %s 元（含待复核），请决定退回还是重新表决",
		m.Title, words, sum.Entries, sum.Fen), "/funds")
}

// drawnByUnit finds the stairwells in which homes have paid for a lift or an estate's works from their maintenance fund
// (维修资金), and have not been refunded in full. It returns one home's id for each such stairwell. That is enough to tell
// whether a vote covers the stairwell, because a vote always covers whole stairwells.
const drawnByUnit = `SELECT MIN(v.property_id) FROM vouchers v JOIN properties p ON p.id = v.property_id
WHERE v.purpose_type = ? AND v.purpose_id = ? AND v.source = ? AND v.stage = ? AND v.kind IN ('receipt', 'refund')
GROUP BY p.building_id, p.unit_id HAVING SUM(CASE WHEN v.kind = 'receipt' THEN v.amount ELSE -v.amount END) > 0`

// checkFundDecision rejects a voucher that draws or spends maintenance funds (维修资金) without a valid owners' vote.
// Refunds and reversals need no vote.
func (s *Service) checkFundDecision(tx *gorm.DB, v *model.Voucher) error {
	switch {
	case v.Source != model.MaintenanceFund, v.Kind == model.Refund, v.Kind == model.Reversal:
		return nil
	case v.Kind == model.Receipt:
		return s.checkLawful(tx, v)
	}
	var homes []string
	err := tx.Raw(drawnByUnit, v.PurposeType, v.PurposeID, v.Source, model.VoucherBooked).Scan(&homes).Error
	if err != nil {
		return fmt.Errorf("find whose maintenance funds %s %s holds: %w", v.PurposeType, v.PurposeID, err)
	}
	for _, home := range homes {
		drawn := &model.Voucher{PropertyID: home, PurposeType: v.PurposeType, PurposeID: v.PurposeID}
		if _, err := s.fundMotion(tx, drawn); err != nil {
			return err
		}
	}
	return nil
}

// describeEndedVotes returns, by motion id, a Chinese note for each vote that the ledger entries cite, saying that it
// was annulled, replaced or challenged. The note is empty for a vote that is still valid.
func describeEndedVotes(db *gorm.DB, rows []LedgerEntry) (map[string]string, error) {
	words := map[string]string{"": ""}
	for i := range rows {
		if _, known := words[rows[i].MotionID]; known {
			continue
		}
		m, err := motion.Read(db, rows[i].MotionID)
		if err != nil {
			return nil, err
		}
		if words[m.ID] = ""; m.Caveat() != "" {
			words[m.ID] = "业主表决" + m.Caveat().Words()
		}
	}
	return words, nil
}
