package funds

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// sharePledges is the SQL condition for homes' pledges of lift shares that are not withdrawn. Until the home signs the
// cost agreement, such a pledge is only its author's intention, and can lapse when the author sells the home or dies.

const sharePledges = "+purpose_type = 'lift' AND property_id <> '' AND gift = 0 AND stage <> 'withdrawn'"

// isOfFormerOwner reports whether a home's pledge (认缴) to a lift was made by former owners, all of whom have since sold
// the home or died. If its authors are unknown, it is enough that any owner has left. It is false for a personal gift,
// and for a pledge that stays with a former owner (KeptBy).
func (h *household) isOfFormerOwner(p *model.Pledge) bool {
	if p.PurposeType != model.ForLift || p.KeptBy != "" || h.isPersonal(p) || h.isOwner(p.ResidentID) {
		return false
	}
	authors := h.promiserOf(p)
	if a := h.AccountOf(p.ResidentID); a != nil && h.soldAs(a, p) != model.UnknownPayer {
		authors = h.soldAs(a, p)
	}
	hasOwnerLeft := false
	for _, m := range h.Members {
		isPresent := h.owners().Has(m.ID) && m.DiedOn == ""
		if isPresent && authors.Has(m.ID) {
			return false
		}
		if m.IsOwner && !isPresent {
			hasOwnerLeft = true
		}
	}
	return hasOwnerLeft || authors != model.UnknownPayer
}

// isEndedIntention reports whether a pledge (认缴) has ended without ever becoming binding. That is so if nothing was
// paid on it, it has no final account (结算), and it is known not to result from signing a lift's cost agreement.
//
// The last point is judged from the pledge alone. It holds only for an owner's pledge in the mini-program, a pledge
// entered by staff, and one that lapsed because its owner sold the home or died.
func (p *PledgeView) isEndedIntention() bool {
	isUnsigned := p.AsOwner || p.CreatedBy != "" || Lapse(p.Lapse) == LapseOwnerLeft
	return isUnsigned && p.Standing.Ended && p.Standing.Received == 0 && p.Standing.Settlement == nil
}

// LapseIntentions returns a step for the change record (变更登记) of a sale or death. The step makes the former owners'
// unsigned pledges to a lift lapse (失效); ReviewIntentions has the rules. Reverting the record restores such a pledge.
// The step runs after the home's owners and their account bindings have changed.
func (s *Service) LapseIntentions() endings.Consequence {
	review := registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		lapsed, err := s.reviewIntentions(r.Tx, "property_id IN ?", d.Homes)
		if lapsed > 0 {
			r.Describe("原产权人尚未签约的 %d 笔电梯出资失效，不再计入总额；已到账的款项在本户重新答应或签约后接着算", lapsed)
		}
		return err
	})
	return endings.Consequence{Tables: "pledges", Apply: review, Revert: review}
}

// ReviewIntentions implements lifts.Pledges. It marks a pledge (认缴) to a lift plan as lapsed if the owners who made it
// have sold the home or died. A pledge does not lapse if it is a gift, stays with a former owner (KeptBy), or is
// signed, paid in full or in the lift's final account (结算).
func (s *Service) ReviewIntentions(tx *gorm.DB, planID string) error {
	_, err := s.reviewIntentions(tx, "purpose_type = 'lift' AND purpose_id = ?", planID)
	return err
}

// BackfillIntentions is a data upgrade for lift pledges (认缴) whose owner sold the home or died before signing the cost
// agreement. Earlier releases left such pledges valid; it marks them as lapsed (失效) under the rules of
// ReviewIntentions.
func (s *Service) BackfillIntentions(ctx context.Context) error {
	var plans []string
	err := s.DB.Read(ctx).Raw("SELECT DISTINCT purpose_id FROM pledges WHERE " + sharePledges).Scan(&plans).Error
	if err != nil {
		return fmt.Errorf("list the lifts that have pledges: %w", err)
	}
	for _, id := range plans {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			if err := s.storePromisers(tx, id); err != nil {
				return err
			}
			return s.ReviewIntentions(tx, id)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// storePromisers fills in who made the homes' pledges (认缴) of lift shares that staff entered for a plan in an earlier
// release, which did not store this. It works the people out from the history of owners of the pledge's home.
//
// This is done during the upgrade, and not when a home is later sold, because that history is incomplete while a sale
// is being recorded.
func (s *Service) storePromisers(tx *gorm.DB, planID string) error {
	rows, err := findPledges(tx, "payer = '' AND resident_id = '' AND property_id <> '' AND gift = 0 AND "+pledgesOfPlan,
		planID)
	if err != nil {
		return err
	}
	homes, err := s.readHouseholds(tx, rows)
	if err != nil {
		return err
	}
	for _, p := range rows {
		payer := homes[p.PropertyID].promiserOf(&p)
		if err := tx.Exec("UPDATE pledges SET payer = ? WHERE id = ? AND payer = ''", payer, p.ID).Error; err != nil {
			return fmt.Errorf("store who made pledge %s: %w", p.ID, err)
		}
	}
	return nil
}

// reviewIntentions marks pledges to a lift (认缴) as lapsed (失效, LapseOwnerLeft) if they were made by former owners; see
// isOfFormerOwner. A pledge does not lapse if the home has signed the cost agreement, is in the lift's final account
// (结算) or has paid in full. The mark is cleared again if the pledge no longer belongs to a former owner.
//
// It checks the pledges that match the SQL condition where, and returns how many newly lapsed.
func (s *Service) reviewIntentions(tx *gorm.DB, where string, arg any) (lapsed int, _ error) {
	rows, err := findPledges(tx, where+" AND lapse IN ('', ?) AND "+sharePledges, arg, LapseOwnerLeft)
	if err != nil || len(rows) == 0 {
		return 0, err
	}
	homes, err := s.readHouseholds(tx, rows)
	if err != nil {
		return 0, err
	}
	rows = slices.DeleteFunc(rows, func(p model.Pledge) bool {
		return homes[p.PropertyID].isOfFormerOwner(&p) == (p.Lapse != "")
	})
	for _, row := range rows {
		if err := s.LockLedger(tx, liftOf(row.PurposeID)); err != nil {
			return 0, err
		}
		p, _, err := s.readPledgeState(tx, &row)
		if err != nil {
			return 0, err
		}
		isOnlyIntended := !p.signed && p.Standing.Line() == nil && p.Standing.StillToCome() > p.Arriving
		const setLapse = "UPDATE pledges SET lapse = ?, lapsed_by = ? WHERE id = ? AND resident_id = ?"
		switch {
		case p.Lapse != "":
			err = tx.Exec(setLapse, "", "", p.ID, p.ResidentID).Error
		case isOnlyIntended:
			err = tx.Exec(setLapse, LapseOwnerLeft, p.PurposeID, p.ID, p.ResidentID).Error
			lapsed++
		}
		if err != nil {
			return 0, fmt.Errorf("store whether pledge %s has lapsed: %w", p.ID, err)
		}
		if err := s.reviewLedger(tx, liftOf(p.PurposeID)); err != nil {
			return 0, err
		}
	}
	return lapsed, nil
}
