package collection

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// DeclineAmount stores an owner's answer that the home will pay nothing to a collection (这次不出), and withdraws the
// home's pledge. The amounts asked of this home and of the others stay unchanged. It returns funds.ErrMoneyCameIn if
// the home has already paid.
func (s *Service) DeclineAmount(ctx context.Context, caller model.Caller, of *model.Collection,
	propertyID string) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		c, h, err := s.lockOwnHome(tx, caller, of, propertyID)
		switch {
		case err != nil:
			return err
		case h.Received+h.Arriving > 0:
			return funds.ErrMoneyCameIn
		case h.Asked == 0 || h.DeclinedBy != "":
			return nil
		}
		if err := storeOwnAnswer(tx, h, caller.ID); err != nil {
			return err
		}
		if err := funds.EndSaidPaid(tx, h.ID); err != nil {
			return err
		}
		return s.SetPromise(tx, c, h.ID, 0)
	})
}

// storeOwnAnswer stores which owner declined to pay the home's amount in a collection (筹资); an empty declinedBy clears
// the refusal. The owner's own answer takes priority, so any refusal that a clerk noted for the home is deleted.
func storeOwnAnswer(tx *gorm.DB, h *dues.AskedHome, declinedBy string) error {
	if err := tx.Exec("UPDATE collection_homes SET declined_by = ? WHERE id = ?", declinedBy, h.ID).Error; err != nil {
		return fmt.Errorf("store who declined amount %s: %w", h.ID, err)
	}
	return funds.DropDeclineNote(tx, h.PropertyID, h.CollectionID, 0)
}

// NoteDecline stores or deletes a clerk's note that a home will pay nothing to a running collection. It returns an
// error once the home has answered. It stores no note for a home that has paid.
func (s *Service) NoteDecline(ctx context.Context, caller model.Caller, of *model.Collection, propertyID string,
	isDeclined bool) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		c, err := s.lockOpen(tx, of)
		if err != nil {
			return err
		}
		h, err := dues.ReadAskedHome(tx, c.ID, propertyID)
		switch {
		case err != nil:
			return err
		case h.DeclinedBy != "" || h.Promised > 0 || h.SaidPaidOn != "":
			return funds.ErrHomeHasAnswered
		case isDeclined && h.Received+h.Arriving > 0:
			return funds.ErrMoneyCameIn
		case isDeclined && h.Asked == 0:
			return funds.ErrHomeNotAsked
		}
		return s.StoreDeclineNote(ctx, tx, caller, funds.DeclineNote{Subject: c.AuditObject(), PropertyID: propertyID,
			IsDeclined: isDeclined, Refusal: "“" + c.Title + "”这次不出"})
	})
}

const endDeclines = `UPDATE collection_homes SET declined_by = '' WHERE property_id IN ? AND declined_by <> ''
AND collection_id IN (SELECT id FROM collections WHERE estate_id = ?)
AND NOT EXISTS (SELECT 1 FROM ` + registry.ActiveBindings + ` b WHERE b.resident_id = collection_homes.declined_by
AND b.property_id = collection_homes.property_id AND b.relation = 'owner')`

// EndDeclines returns a handler for change records (变更登记) such as a sale or death. It clears a home's refusal to pay
// into a fund-raising collection (筹资) if the resident who refused is no longer the home's verified owner. The home is
// then asked again. Refusals in ended collections are cleared too, because a collection may be reopened.
//
// The handler must run after the accounts' links to the home (绑定) have changed, and before HandOverAmounts.
func EndDeclines() endings.Consequence {
	end := registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		return r.Tx.Exec(endDeclines, d.Homes, r.EstateID, r.Now).Error
	})
	return endings.Consequence{Tables: "collection_homes", Apply: end, Revert: end}
}
