package assessment

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/service/support/county"
)

// mostItems limits the sum of one unit's manually added or deducted points (加减分) in one period, in either direction. It
// is checked when points are entered, but not when they are cancelled.
//
// Choice: ten points, docs/adr/0017.
const mostItems assess.Hundredths = 10_00

const standingItems = `SELECT * FROM assessment_items WHERE period = ? AND area_code = ? AND struck_at IS NULL
ORDER BY at, id`

func itemsOf(db *gorm.DB, period, area string) (map[model.Assessed][]model.AssessmentItem, error) {
	rows, err := store.All[model.AssessmentItem](db, "the items of "+period, standingItems, period, area)
	return slicex.GroupBy(rows, func(r model.AssessmentItem) model.Assessed { return r.Assessed }), err
}

// Items lists the manual bonuses and deductions (加减分) of an assessment period (考核), including cancelled ones. It
// returns none if the county's profile hides scores and ranks (HideRanks).
func (s *Service) Items(ctx context.Context, caller model.Caller, p assess.Period) ([]model.AssessmentItem, error) {
	if profile, err := county.ReadProfile(s.DB.Read(ctx)); err != nil || profile.HideRanks {
		return nil, err
	}
	query := "SELECT * FROM assessment_items WHERE period = ? AND area_code = ? ORDER BY at, id"
	return store.All[model.AssessmentItem](s.DB.Read(ctx), "the items of "+p.Name, query, p.Name, tableArea(caller))
}

// AddItem adds or deducts points by hand (加减分) in the assessment of a community or department, with a reason. If the
// period's score table is already frozen, it stays unchanged, and the points count in its next version.
func (s *Service) AddItem(ctx context.Context, caller model.Caller, p assess.Period,
	item model.AssessmentItem) (*model.AssessmentItem, error) {
	if item.Points == 0 {
		return nil, fault.ErrInvalid.At("body.points", "不能为0")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.AssessmentItem, error) {
		if profile, err := county.ReadProfile(tx); err != nil {
			return nil, err
		} else if profile.HideRanks {
			return nil, ErrRanksHidden
		}
		area := tableArea(caller)
		if err := s.requireUnitInArea(tx, area, item.Assessed, "body.unit.code"); err != nil {
			return nil, err
		}
		if err := s.DB.LockRows(tx, "areas", "code = ?", area); err != nil {
			return nil, err
		}
		standing, err := itemsOf(tx, p.Name, area)
		if err != nil {
			return nil, err
		}
		sum := item.Points
		for _, r := range standing[item.Assessed] {
			sum += r.Points
		}
		if sum > mostItems || sum < -mostItems {
			return nil, fault.ErrInvalid.At("body.points", "同一单位一期加分、减分合计不超过10分")
		}
		item.ID, item.Period, item.AreaCode, item.StaffID, item.At = store.NewID(), p.Name, area, caller.ID, s.Now()
		if err := tx.Create(&item).Error; err != nil {
			return nil, fmt.Errorf("enter an item of %s: %w", p.Name, err)
		}
		return &item, s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "assessment_item", ID: item.ID, AreaCode: area}, "enter_item", "")
	})
}

// ErrRanksHidden rejects a manual point adjustment while the county hides ranks and points.
var ErrRanksHidden = fault.New(fault.Conflict, "ranks_hidden", "考核不计分、不排名，不能加分或减分")

// ErrStruck is returned when a manual point adjustment has already been cancelled.
var ErrStruck = fault.New(fault.Conflict, "item_struck", "这一项已经撤销")

// ItemOf returns the manual bonus or deduction (加减分) with the given ID. It returns fault.ErrNotFound unless the item
// belongs to the assessment (考核) of period p in the caller's street or county.
func (s *Service) ItemOf(ctx context.Context, caller model.Caller, p assess.Period,
	id string) (*model.AssessmentItem, error) {
	const query = "SELECT * FROM assessment_items WHERE id = ? AND period = ? AND area_code = ?"
	return store.One[model.AssessmentItem](s.DB.Read(ctx), "item "+id, query, id, p.Name, tableArea(caller))
}

// StrikeItem cancels a manual point adjustment and stores the reason. The item remains on record.
func (s *Service) StrikeItem(ctx context.Context, caller model.Caller, item *model.AssessmentItem,
	reason string) error {
	const strike = `UPDATE assessment_items SET struck_at = ?, struck_by = ?, struck_reason = ?
WHERE id = ? AND struck_at IS NULL`
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		err := store.ExecOrFail(tx, ErrStruck, "strike item "+item.ID, strike, s.Now(), caller.ID, reason, item.ID)
		if err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.ConductAssessments,
			model.Object{Type: "assessment_item", ID: item.ID, AreaCode: item.AreaCode}, "strike_item", reason)
	})
}
