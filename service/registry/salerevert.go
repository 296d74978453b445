package registry

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/endings"
)

type importRevertInContext struct{}

// RevertSales reverts the sale events that an import recorded. Call it after RestoreOwners has run for all homes of the
// import.
func (s *Service) RevertSales(ctx context.Context, tx *gorm.DB, caller model.Caller, importID, reason string) error {
	ids, err := store.All[string](tx, "the sales of import "+importID,
		"SELECT id FROM "+endings.Effective+" e WHERE e.subject_id = ? AND e.kind = ? ORDER BY id", importID, KindSale)
	if err != nil {
		return err
	}
	ctx = context.WithValue(ctx, importRevertInContext{}, true)
	for _, id := range ids {
		if _, err := s.Endings.RevertIn(ctx, tx, caller, id, reason); err != nil {
			return err
		}
	}
	return nil
}

// RevertOwnerChange reverts the change of owners that an entry of a home's history recorded. It reports false, and
// changes nothing, if later work depends on that change.
func (s *Service) RevertOwnerChange(ctx context.Context, tx *gorm.DB, caller model.Caller, estateID, changeID,
	reason string) (bool, error) {
	runs, err := s.Endings.ListApplied(tx, []string{estateID}, KindSale)
	if err != nil {
		return false, err
	}
	for _, r := range runs {
		var sales []homeSale
		if err := r.ReadInput(&sales); err != nil {
			return false, err
		}
		if sales[0].ChangeID != changeID {
			continue
		}
		_, err := s.Endings.RevertIn(ctx, tx, caller, r.ID, reason)
		if refusal, isRefused := errors.AsType[*fault.Error](err); isRefused && refusal.Code == "ending_built_on" {
			return false, nil
		}
		return err == nil, err
	}
	return false, nil
}

// RestoreOwners stores the earlier owners of homes when a sale or an import is reverted. The caller must have locked
// the homes' rows. Owners whom the sale or import had added are deleted as if they had never owned the home: they keep
// no right to vote, and their residents' accounts must be verified again.
func (s *Service) RestoreOwners(tx *gorm.DB, revisions []*Revision) error {
	var sales []homeSale
	var returning []string
	for _, r := range revisions {
		sale := newHomeSale(r)
		if returning = append(returning, sale.Buyers...); len(sale.Sellers) > 0 {
			sales = append(sales, sale)
		}
	}
	d, err := s.findTiesOfSellers(tx, sales)
	if err != nil {
		return err
	}
	if _, err := s.reopenBindings(tx, d, KindSale); err != nil {
		return err
	}
	if err := tx.Exec(forgetFormer, returning).Error; err != nil {
		return fmt.Errorf("forget former owners: %w", err)
	}
	if err := tx.Exec(dropOwners, d.Owners).Error; err != nil {
		return fmt.Errorf("remove owners: %w", err)
	}
	return s.saveOwners(tx, revisions)
}

// PrepareSaleRevert checks that a sale can be reverted. It returns an error if the owners have changed again, or if a
// vote published since then has the home on its voter roll. A sale that came from an import can be reverted only with
// that import, which makes its own checks.
func (s *Service) PrepareSaleRevert(r *endings.Run, d *Departure) error {
	if r.Ctx.Value(importRevertInContext{}) != nil {
		return nil
	}
	if r.Cause == CauseImport {
		return RefuseRevert("这项变更来自导入名册，请撤销那次导入，或者逐户登记过户")
	}
	if _, err := s.planSaleRevert(r); err != nil {
		return err
	}
	if voted, err := s.Voted(r.Tx, d.Homes, *r.EffectiveAt); err != nil || voted {
		return cmp.Or(err, RefuseRevert("此后发布的表决已按新产权人编制名册，不能撤回；请重新登记过户，并更正表决名册"))
	}
	return nil
}

// planSaleRevert prepares the revert of a recorded sale. It locks the home and returns an edit that restores the
// previous owners and their shares, without storing the edit. Most other corrections made after the sale are preserved.
// If the revert removes a buyer, the spare phone numbers added since the sale are dropped.
func (s *Service) planSaleRevert(r *endings.Run) (*Revision, error) {
	var sales []homeSale
	if err := r.ReadInput(&sales); err != nil {
		return nil, err
	}
	v, err := s.LockRevision(r.Tx, sales[0].PropertyID, nil)
	if err != nil {
		return nil, err
	}
	change, err := s.readChangeOf(r.Tx, &sales[0])
	if err != nil {
		return nil, err
	}
	before := change.Before
	after := change.After
	dead, err := ReadDeaths(r.Tx, []string{v.Property.ID})
	if err != nil {
		return nil, err
	}
	if len(RemovedOwners(after, v.Before))+len(RemovedOwners(v.Before, after)) > 0 ||
		slices.ContainsFunc(sales[0].Buyers, func(id string) bool { return dead[id] != "" }) {
		return nil, RefuseRevert("产权人此后又有变动，请先撤回后来的变更，或者重新登记过户")
	}
	v.After.Owners = before.Owners
	for i, was := range before.Owners {
		if now, stayed := v.Before.findOwner(was.ID); stayed {
			now.ShareNum, now.ShareDen = was.ShareNum, was.ShareDen
			v.After.Owners[i] = now
		}
	}
	if v.After.Certificate == after.Certificate {
		v.After.Certificate = before.Certificate
	}
	if v.After.Tenure == after.Tenure {
		v.After.Tenure = before.Tenure
	}
	if v.After.Occupancy == after.Occupancy {
		v.After.Occupancy = before.Occupancy
	}
	v.After.DropSellersPhones(v.Before)
	v.After.SparePhones = listValidPhones("", slices.Concat(before.SparePhones, v.After.SparePhones))
	v.After.AssessCompleteness(before.Incomplete)
	return v, nil
}

func (s *Service) restoreSellers(r *endings.Run) error {
	r.Describe("产权人恢复为变更之前的；新产权人及其家属已绑定的，须重新核实")
	if r.Cause == CauseImport { // reverting the import restores its homes
		return nil
	}
	v, err := s.planSaleRevert(r)
	if err != nil {
		return err
	}
	if err := s.ReviseHome(v); err != nil {
		return err
	}
	v.Entry.StaffID, v.Entry.Reason = r.Caller.ID, store.FitColumn("撤回产权人变更："+r.Reason, 500)
	if err := s.RestoreOwners(r.Tx, []*Revision{v}); err != nil {
		return err
	}
	return saveRevision(r.Tx, v)
}
