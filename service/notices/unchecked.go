package notices

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/safety"
)

// uncheckedText is a suggestion or objection that was stored before moderation (内容审核) existed.
type uncheckedText struct {
	ID, AreaCode, Words, ResidentID, StaffID string
}

var (
	uncheckedSuggestions = `SELECT g.id, n.area_code, g.words, g.resident_id, '' AS staff_id FROM suggestions g
JOIN notices n ON n.id = g.notice_id
WHERE ` + safety.NeverChecked(suggestionType, "g.id") + ` AND g.id > ? ORDER BY g.id LIMIT 200`
	uncheckedObjections = `SELECT o.id, n.area_code, o.words, o.resident_id, s.staff_id FROM objections o
JOIN notices n ON n.id = o.notice_id
JOIN objection_steps s ON s.objection_id = o.id AND s.number = 1
WHERE ` + safety.NeverChecked("objection", "o.id") + ` AND o.id > ? ORDER BY o.id LIMIT 200`
)

// BackfillModeration submits to moderation (内容审核) the suggestions and objections that were stored before moderation
// existed. Other residents cannot see them until they pass. Every replica may run it.
func (s *Service) BackfillModeration(ctx context.Context) error {
	for _, sort := range []struct {
		query string
		field vault.Field
		about func(id string) model.About
	}{
		{uncheckedSuggestions, suggestionWords,
			func(id string) model.About { return model.About{Type: suggestionType, ID: id} }},
		{uncheckedObjections, objectionWords, ObjectionPapers},
	} {
		for last := ""; ; {
			var rows []uncheckedText
			if err := s.DB.Read(ctx).Raw(sort.query, last).Scan(&rows).Error; err != nil {
				return fmt.Errorf("find what was never checked: %w", err)
			}
			for _, row := range rows {
				words, err := s.Vault.Decrypt(sort.field, row.Words)
				if err != nil {
					return fmt.Errorf("read %s: %w", row.ID, err)
				}
				if err := s.submitEarlier(ctx, row, sort.about(row.ID), words); err != nil {
					return err
				}
				last = row.ID
			}
			if len(rows) == 0 {
				break
			}
		}
	}
	return nil
}

func (s *Service) submitEarlier(ctx context.Context, row uncheckedText, about model.About, words string) error {
	by := model.Caller{Kind: model.ResidentSession, ID: row.ResidentID}
	if row.ResidentID == "" {
		by = model.Caller{Kind: model.StaffSession, ID: row.StaffID}
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		papers, err := files.IDsOf(tx, about.Type, []string{about.ID})
		if err != nil {
			return err
		}
		return s.Safety.SubmitOnce(tx, by, safety.Item{About: about, AreaCode: row.AreaCode, Words: words,
			Files: papers[about.ID]})
	})
}
