package funds

import (
	"fmt"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// ErrMoneyOutstanding means that a home or estate cannot be retired (注销), because it still has unrefunded payments,
// unchecked vouchers or a maintenance fund balance.
var ErrMoneyOutstanding = fault.New(fault.Conflict, "money_stands",
	"名下还有未退还的到账款、待复核的凭证或维修资金余额，请先退还、复核或更正")

// SQL about the money of one home or estate, whose id is the parameter @subject. ofSubject is the condition that a row
// belongs to that home or estate. An estate's rows include those of contributors other than households. standingMoney
// asks whether the home or estate still has unrefunded payments, vouchers that a second person has yet to check, or a
// maintenance fund balance.
const (
	ofSubject     = "estate_id = @estate AND @subject IN (property_id, estate_id)"
	standingMoney = `SELECT EXISTS (SELECT 1 FROM ledger_lines WHERE account = 'assets'
AND pledge_id IN (SELECT id FROM pledges WHERE ` + ofSubject + `) GROUP BY pledge_id HAVING SUM(debit) <> SUM(credit))
OR EXISTS (SELECT 1 FROM vouchers WHERE stage = 'entered' AND ` + ofSubject + `)
OR EXISTS (SELECT 1 FROM fund_raises WHERE stage = 'entered' AND ` + ofSubject + `)
OR EXISTS (SELECT 1 FROM maintenance_balances WHERE balance <> 0 AND property_id IN @homes )`
)

func subjectArgs(r *endings.Run) map[string]any {
	return map[string]any{"estate": r.EstateID, "subject": r.SubjectID, "homes": registry.HomesAt(r.EstateID, r.SubjectID)}
}

// lockPledgesOfPlace returns the pledges of the home or estate that the change record (变更登记) r is about, and locks
// their ledgers.
func (s *Service) lockPledgesOfPlace(r *endings.Run) (pledges []model.Pledge, _ error) {
	err := r.Tx.Raw("SELECT * FROM pledges WHERE "+ofSubject+" ORDER BY purpose_id", subjectArgs(r)).Scan(&pledges).Error
	if err != nil {
		return nil, fmt.Errorf("read the pledges of %s: %w", r.SubjectID, err)
	}
	for i, p := range pledges {
		if i > 0 && p.PurposeID == pledges[i-1].PurposeID {
			continue
		}
		if err := s.LockLedger(r.Tx, model.Purpose{Type: p.PurposeType, ID: p.PurposeID}); err != nil {
			return nil, err
		}
	}
	return pledges, nil
}

// CheckNoMoney stops a home or estate from being retired from the registry (注销) while it still has money recorded. r is
// the retirement in progress. It returns ErrMoneyOutstanding if there are unrefunded payments, vouchers that a second
// person has yet to check, or a maintenance fund balance.
func (s *Service) CheckNoMoney(r *endings.Run) error {
	if _, err := s.lockPledgesOfPlace(r); err != nil {
		return err
	}
	stands, err := store.Value[bool](r.Tx, "the money of "+r.SubjectID, standingMoney, subjectArgs(r))
	if stands {
		return ErrMoneyOutstanding
	}
	return err
}

const withdrawnPledgesKey = "withdrawn_pledges"

// WithdrawPledgesOfPlace returns a handler for the retirement (注销) of a home or estate. The handler withdraws its
// pledges, and restores them if the retirement is reverted.
func (s *Service) WithdrawPledgesOfPlace() endings.Consequence {
	return endings.Consequence{Tables: "pledges", Apply: s.withdrawPledgesOfPlace, Revert: s.restorePledgesOfPlace}
}

func (s *Service) withdrawPledgesOfPlace(r *endings.Run) error {
	pledges, err := s.lockPledgesOfPlace(r)
	if err != nil {
		return err
	}
	before, after := map[string]model.PledgeStage{}, map[string]model.PledgeStage{}
	for _, p := range pledges {
		if p.Stage != model.PledgeWithdrawn {
			before[p.ID], after[p.ID] = p.Stage, model.PledgeWithdrawn
		}
	}
	if err := r.Save(withdrawnPledgesKey, before); err != nil {
		return err
	}
	return setPledgeStages(r, after, "撤回 %d 笔尚未到账的认缴")
}

func (s *Service) restorePledgesOfPlace(r *endings.Run) error {
	if _, err := s.lockPledgesOfPlace(r); err != nil {
		return err
	}
	var before map[string]model.PledgeStage
	if err := r.Load(withdrawnPledgesKey, &before); err != nil {
		return err
	}
	return setPledgeStages(r, before, "恢复 %d 笔认缴")
}

func setPledgeStages(r *endings.Run, stages map[string]model.PledgeStage, format string) error {
	for id, stage := range stages {
		if err := r.Tx.Exec("UPDATE pledges SET stage = ?, updated_at = ? WHERE id = ?", stage, r.Now, id).Error; err != nil {
			return fmt.Errorf("change pledge %s: %w", id, err)
		}
	}
	if len(stages) > 0 {
		r.Describe(format, len(stages))
	}
	return nil
}

const relabelPledges = `UPDATE pledges SET label = (SELECT p.label FROM properties p WHERE p.id = pledges.property_id)
WHERE estate_id = @estate AND property_id IN @homes`

// FollowHomeLabels returns a handler for change records (变更登记), such as a renumbering, that copies the homes' current
// labels to their pledges. Bank statements are matched by these labels.
func FollowHomeLabels() endings.Consequence {
	follow := func(r *endings.Run) error {
		return store.Exec(r.Tx, "renumber the pledges of "+r.SubjectID, relabelPledges, subjectArgs(r))
	}
	return endings.Consequence{Tables: "pledges", Apply: follow, Revert: follow}
}
