package registry

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry/roster"
	"gongdi/service/support/figurelog"
)

// ownersToReindex selects the next batch of owners for ReindexOwners to examine. That function converts old 15-digit ID
// numbers to the 18-character form. A number that still needs this has no search index, because it was stored as
// invalid. So the query returns an empty document column for a number that has an index, which saves decrypting it.
const ownersToReindex = `SELECT id, property_id, name, document_kind,
CASE WHEN document_index = '' THEN document ELSE '' END AS document FROM owners WHERE id > ? ORDER BY id LIMIT ?`

// ReindexOwners normalises the owners who were stored with a 15-digit ID number, or whose name uses an alternative code
// point for a character. A number that may belong to any of several owners is not converted. Owner ids and home
// versions do not change, so this counts as neither a sale nor a correction. A damaged row is logged and skipped,
// because an error would prevent the server from starting.
func (s *Service) ReindexOwners(ctx context.Context) error {
	for after := ""; ; {
		var owners []model.Owner
		if err := s.DB.Read(ctx).Raw(ownersToReindex, after, BatchSize).Scan(&owners).Error; err != nil {
			return fmt.Errorf("list owners to index: %w", err)
		}
		if len(owners) == 0 {
			return nil
		}
		after = owners[len(owners)-1].ID
		outdated := slices.DeleteFunc(owners, s.isStandardOwner)
		if len(outdated) == 0 {
			continue
		}
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.reindexHomesOf(ctx, tx, outdated) }); err != nil {
			return err
		}
	}
}

// isStandardOwner reports whether an owner's stored row can be decrypted and is already in the current format, with the
// name in standard characters, so that it need not be rewritten.
func (s *Service) isStandardOwner(o model.Owner) bool {
	p, err := s.decryptOwner(o)
	return err == nil && !p.needsExpansion() && p.Name == rule.StandardText(p.Name)
}

func (p Person) needsExpansion() bool {
	_, isOld := rule.ExpandOldNumber(p.DocumentKind, p.Document, p.Name)
	return isOld
}

func (s *Service) reindexHomesOf(ctx context.Context, tx *gorm.DB, outdated []model.Owner) error {
	ids := slicex.Map(outdated, func(o model.Owner) string { return o.PropertyID })
	if err := s.DB.LockRows(tx, "properties", "id IN ?", ids); err != nil {
		return err
	}
	var homes []model.Property
	if err := tx.Raw(HomesByID, ids).Scan(&homes).Error; err != nil {
		return fmt.Errorf("read homes to index: %w", err)
	}
	owners, err := ReadOwners(tx, ids)
	if err != nil {
		return err
	}
	var estates []string
	for _, home := range homes {
		err := s.reindexHome(tx, home, owners[home.ID])
		if errors.Is(err, vault.ErrDamaged) || errors.Is(err, vault.ErrUnknownKey) {
			slog.WarnContext(ctx, "a home cannot be decrypted, and its owners keep their indexes", "error", err)
		} else if err != nil {
			return fmt.Errorf("index the owners of home %s: %w", home.ID, err)
		}
		estates = append(estates, home.EstateID)
	}
	return figurelog.Record(tx, figurelog.Estate, slices.Compact(estates)...)
}

func (s *Service) reindexHome(tx *gorm.DB, home model.Property, owners []model.Owner) error {
	state, err := s.DecryptHome(home, owners)
	if err != nil {
		return err
	}
	state.standardizeOwners()
	for i, p := range state.Owners {
		stored := owners[i]
		owners[i] = s.encryptOwner(p, home.ID, stored.Position)
		owners[i].HomeEstateID = stored.HomeEstateID
		owners[i].PhoneEnteredAt = stored.PhoneEnteredAt
	}
	if err := UpdateRows(tx, owners); err != nil {
		return err
	}
	return tx.Exec("UPDATE properties SET incomplete = ? WHERE id = ?", state.Incomplete, home.ID).Error
}

// standardizeOwners normalises the owners' names in a stored state, and expands their 15-digit ID numbers. A number
// that may belong to any of several owners is not expanded; the home is flagged as incomplete instead.
func (h *HomeState) standardizeOwners() {
	const afterOldBirthdays quantity.Date = "2000-01-01"
	for i := range h.Owners {
		p := &h.Owners[i]
		p.Name = rule.StandardText(p.Name)
		switch {
		case !p.needsExpansion():
		case h.mayHaveUnassignedNumber():
			h.AssessCompleteness(string(roster.OwnerIDMismatch), h.Incomplete)
		default:
			p.setIdentity(p.DocumentKind, afterOldBirthdays)
			h.AssessCompleteness(h.Incomplete)
		}
	}
}

// mayHaveUnassignedNumber reports whether the imported list may have had one ID number for several owners. An import
// stores such a number with the first owner, though it may belong to any of them.
func (h *HomeState) mayHaveUnassignedNumber() bool {
	hasNumber := func(p Person) bool { return p.Document != "" }
	return len(h.Owners) > 1 && h.Owners[0].DocumentKind == "" && !slices.ContainsFunc(h.Owners[1:], hasNumber)
}
