package notices

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/identity"
)

// findIssuer returns the name of the office that issues a notice. If none is stored with the notice yet, it returns the
// office of the staff member who wrote the notice. If no staff account wrote it, it returns the office of the notice's
// area.
func (s *Service) findIssuer(db *gorm.DB, n *model.Notice) (string, error) {
	if n.Issuer != "" {
		return n.Issuer, nil
	}
	from, err := identity.Maker(db, s.Vault, n.CreatedBy, n.CreatedAt)
	if err != nil || from.Unit != "" {
		return from.Unit, err
	}
	return identity.OfficeOf(db, n.AreaCode)
}

const noticesWithoutIssuer = `SELECT id, area_code, created_by, created_at FROM notices
WHERE issuer = '' AND stage <> 'draft' ORDER BY published_at DESC`

// BackfillIssuers stores the issuer of each notice that was published without one, the newest first.
func (s *Service) BackfillIssuers(ctx context.Context) error {
	var rows []*model.Notice
	if err := s.DB.Read(ctx).Raw(noticesWithoutIssuer).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find the notices without an issuer: %w", err)
	}
	for _, n := range rows {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			issuer, err := s.findIssuer(tx, n)
			if err != nil {
				return err
			}
			return tx.Exec("UPDATE notices SET issuer = ? WHERE id = ? AND issuer = ''", issuer, n.ID).Error
		})
		if err != nil {
			return fmt.Errorf("store the issuer of notice %s: %w", n.ID, err)
		}
	}
	return nil
}
