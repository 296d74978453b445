package notices

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"gorm.io/gorm"

	"gongdi/internal/store"
)

// ImportTerms stores minimum publicity periods (公示期), given in days by subject, for the subjects that have none stored.
// A period below the legal minimum is raised to it.
func (s *Service) ImportTerms(ctx context.Context, days map[string]int) error {
	for subject, wanted := range days {
		i := indexOfTerm(subject)
		if i < 0 {
			return fmt.Errorf("there is no subject %q", subject)
		}
		var stored int
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			err := tx.Exec("INSERT INTO publicity_terms (subject, least_days) VALUES (?, ?)", subject,
				max(wanted, DefaultTerms[i].Lawful)).Error
			if err != nil && !errors.Is(err, gorm.ErrDuplicatedKey) {
				return err
			}
			return tx.Raw("SELECT least_days FROM publicity_terms WHERE subject = ?", subject).Row().Scan(&stored)
		})
		if err != nil {
			return fmt.Errorf("store the term of %s: %w", subject, err)
		}
		if stored != wanted {
			slog.WarnContext(ctx, "the law or the console sets another publicity period than the settings",
				"subject", subject, "days", stored, "setting", wanted)
		}
	}
	return nil
}
