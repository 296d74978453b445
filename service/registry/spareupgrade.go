package registry

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
)

// Queries for the data upgrade MoveSparePhones, which moves homes' extra phone numbers (listed under no owner's name)
// from their remarks to the column spare_phones. That column is NULL only in homes that an earlier release stored.
const (
	homesToUpgrade = `SELECT id FROM properties p WHERE spare_phones IS NULL AND id > ?
AND (note <> '' OR EXISTS (SELECT 1 FROM property_changes c WHERE c.property_id = p.id)) ORDER BY id LIMIT ?`
	remarksToUpgrade = "SELECT id, note FROM properties WHERE id IN ? AND spare_phones IS NULL ORDER BY id"
	statesToUpgrade  = `SELECT id, property_id, before_state, after_state FROM property_changes
WHERE property_id IN ? AND before_state <> '' ORDER BY property_id, version`
)

// MoveSparePhones is a data upgrade that moves homes' extra phone numbers (listed under no owner's name) from their
// remarks to a column of their own. It also upgrades the homes' change histories, because reverting an import or a sale
// restores data from them.
func (s *Service) MoveSparePhones(ctx context.Context) error {
	for after := ""; ; {
		var ids []string
		if err := s.DB.Read(ctx).Raw(homesToUpgrade, after, BatchSize).Scan(&ids).Error; err != nil {
			return fmt.Errorf("find remarks to upgrade: %w", err)
		}
		if len(ids) == 0 {
			return nil
		}
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.moveSparePhonesOf(ctx, tx, ids) }); err != nil {
			return fmt.Errorf("move spare numbers: %w", err)
		}
		after = ids[len(ids)-1]
	}
}

func (s *Service) moveSparePhonesOf(ctx context.Context, tx *gorm.DB, ids []string) error {
	var homes []model.Property
	if err := tx.Raw(s.DB.Locked(remarksToUpgrade), ids).Scan(&homes).Error; err != nil {
		return err
	}
	var rows []model.PropertyChange
	if err := tx.Raw(statesToUpgrade, ids).Scan(&rows).Error; err != nil {
		return err
	}
	changes := slicex.GroupBy(rows, func(row model.PropertyChange) string { return row.PropertyID })
	for _, p := range homes {
		rewritten, err := s.splitRemarks(&p, changes[p.ID])
		if err != nil { // one damaged home must not keep the server from starting
			slog.ErrorContext(ctx, "spare numbers stay in the remark of an unreadable home", "home", p.ID, "error", err)
			continue
		}
		for _, row := range rewritten {
			const update = "UPDATE property_changes SET before_state = ?, after_state = ? WHERE id = ?"
			if err := tx.Exec(update, row.BeforeState, row.AfterState, row.ID).Error; err != nil {
				return err
			}
		}
		const update = "UPDATE properties SET note = ?, spare_phones = ? WHERE id = ?"
		if err := tx.Exec(update, p.Note, p.SparePhones, p.ID).Error; err != nil {
			return err
		}
	}
	return nil
}

// splitRemarks is a data upgrade that moves a home's spare phone numbers from its remark (备注) into their own field, in
// memory. It does the same in the home's history rows, and returns the rows that it changed. It drops the numbers of
// former owners, which could stay in a remark after the home was sold.
func (s *Service) splitRemarks(p *model.Property, rows []model.PropertyChange) ([]model.PropertyChange, error) {
	var past OwnerHistory
	var rewritten []model.PropertyChange
	split := func(h *HomeState) {
		h.TakeSparePhones(nil)
		h.SparePhones = slices.DeleteFunc(h.SparePhones, past.IsSellersPhone)
	}
	for _, row := range rows {
		c, err := DecryptChange(s.Vault, &row)
		if err != nil {
			return nil, err
		}
		hasNumbers := strings.Contains(c.Before.Note+c.After.Note, sparePhonesLead)
		split(&c.Before)
		if !EqualOwners(c.Before.Owners, c.After.Owners) {
			past = append(past, c)
		}
		if !hasNumbers {
			continue
		}
		split(&c.After)
		entry, err := s.newChange(p, c.Before, c.After)
		if err != nil {
			return nil, err
		}
		entry.ID = row.ID
		rewritten = append(rewritten, entry)
	}
	home, err := s.DecryptHome(*p, nil)
	if err != nil {
		return nil, err
	}
	split(&home)
	s.EncryptHome(p, home)
	return rewritten, nil
}
