package surveys

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/support/figurelog"
)

const (
	// toErase selects the next survey that ended before @before and still has answers.
	toErase = `SELECT s.* FROM surveys s WHERE s.stage = 'published' AND COALESCE(s.closed_at, s.closes_at) < @before
AND s.id > @after AND (
EXISTS (SELECT 1 FROM survey_responses r WHERE r.survey_id = s.id AND (r.answers <> '{}' OR r.sealed <> ''))
OR EXISTS (SELECT 1 FROM survey_answers a WHERE a.survey_id = s.id)
OR EXISTS (SELECT 1 FROM survey_papers p WHERE p.survey_id = s.id AND p.content <> '')) ORDER BY s.id LIMIT 1`
	partsKept      = "SELECT * FROM survey_tallies WHERE survey_id = ? AND id <> ?"
	replaceTally   = "UPDATE survey_tallies SET state = ? WHERE id = ?"
	eraseResponses = `UPDATE survey_responses SET answers = '{}', sealed = '', unread_since = NULL
WHERE id IN (SELECT id FROM (
SELECT id FROM survey_responses WHERE survey_id = ? AND (answers <> '{}' OR sealed <> '')
LIMIT 500) AS due)`
	eraseAnonymous = `DELETE FROM survey_answers WHERE id IN (SELECT id FROM (SELECT id FROM survey_answers
WHERE survey_id = ? LIMIT 500) AS due)`
	erasePapers = `UPDATE survey_papers SET content = '' WHERE id IN (SELECT id FROM (SELECT id FROM survey_papers
WHERE survey_id = ? AND content <> '' LIMIT 500) AS due)`
)

// Erase deletes the answers of surveys that ended before the given time. It also deletes the tallies of subgroups with
// fewer than five responses, except an estate's consent and satisfaction counts. The totals remain as the survey's
// published result, as does the record of which homes took part.
//
// Law: PIPL art. 19, art. 47.
func (s *Service) Erase(ctx context.Context, before time.Time) error {
	for after := ""; ctx.Err() == nil; {
		args := map[string]any{"before": before, "after": after}
		over, err := store.First[model.Survey](s.DB.Read(ctx), "an expired survey", toErase, args)
		if err != nil || over == nil {
			return err
		}
		after = over.ID
		if err := s.eraseAnswers(ctx, over); err != nil {
			return err
		}
	}
	return ctx.Err()
}

func (s *Service) eraseAnswers(ctx context.Context, v *model.Survey) error {
	k, err := s.newStoredFigures(v)
	if err != nil {
		return err
	}
	if err := s.storeFigures(ctx, v); errors.Is(err, figurelog.ErrTaken) {
		return nil // Try again on the next run.
	} else if err != nil {
		return err
	}
	if err := s.eraseParts(ctx, k); err != nil {
		return err
	}
	if !v.Anonymous {
		return s.eraseInBatches(ctx, v, eraseResponses)
	}
	if err := s.eraseInBatches(ctx, v, eraseAnonymous); err != nil {
		return err
	}
	return s.eraseInBatches(ctx, v, erasePapers)
}

// eraseInBatches repeats the statement erase, whose argument is the survey's ID, until it changes no row.
func (s *Service) eraseInBatches(ctx context.Context, v *model.Survey, erase string) error {
	for more := true; more; {
		err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
			done := tx.Exec(erase, v.ID)
			more = done.RowsAffected > 0
			return done.Error
		})
		if err != nil {
			return fmt.Errorf("erase the answers of survey %s: %w", v.ID, err)
		}
	}
	return nil
}

// eraseParts deletes a survey's stored statistics for subgroups, such as buildings, with so few responses that single
// answers could be inferred. As an exception, each estate in a community's or street's survey keeps its counts for
// consent to renewal and for satisfaction, just as it would in a survey of its own.
func (s *Service) eraseParts(ctx context.Context, k *storedFigures) error {
	outcomes := []int{markedConsent(k.questions), FindRated(k.survey, k.questions)}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		parts, err := s.queryTallies(tx, k, partsKept, k.survey.ID, k.tallyID(whole))
		if err != nil {
			return err
		}
		var few []string
		for part, t := range parts {
			switch {
			case t.N >= opinion.FewestShown:
			case isWide(k.survey) && slices.Max(outcomes) >= 0 && strings.HasPrefix(part, partOf(ByEstate, "")):
				t.KeepOnly(outcomes...)
				if err := tx.Exec(replaceTally, s.Vault.Encrypt(tallyField, t.Save()), k.tallyID(part)).Error; err != nil {
					return fmt.Errorf("reduce the figures %s: %w", k.tallyID(part), err)
				}
			default:
				few = append(few, k.tallyID(part))
			}
		}
		for some := range slices.Chunk(few, 500) {
			if err := tx.Exec("DELETE FROM survey_tallies WHERE id IN ?", some).Error; err != nil {
				return fmt.Errorf("erase small parts of survey %s: %w", k.survey.ID, err)
			}
		}
		return nil
	})
}

// Erasure rules for the personal data of individual survey responses.
var (
	EraseForm  = store.EmptyColumns("survey_forms", "sealed")
	EraseDraft = store.DeleteRows("begun_responses")

	EraseReplaced       = store.DeleteRows("replaced_responses")
	EraseReplacedAuthor = store.EmptyColumns("replaced_responses", "resident_id", "sealed")

	EraseRemarkOutcome = store.DeleteRows("survey_remarks")

	EraseRespondent    = store.EmptyColumns("survey_responses", "resident_id")
	UnlinkRespondents  = store.UnlinkColumn("survey_responses", "survey_id", "party_id")
	UnlinkParticipants = store.UnlinkColumn("survey_participants", "survey_id", "party_id")
)

// ForgetResident clears resident_id in the survey responses of a resident who deletes their account. It also erases
// their encrypted answers, which then drop out of the surveys' results. In a per-person survey, party_id still holds
// the resident's ID until UnlinkRespondents is applied.
func ForgetResident(tx *gorm.DB, residentID string) error {
	const encrypted = "SELECT survey_id FROM survey_responses WHERE resident_id = ? AND sealed <> ''"
	var surveys []string
	if err := tx.Raw(encrypted, residentID).Scan(&surveys).Error; err != nil {
		return fmt.Errorf("find the answers of a resident who leaves: %w", err)
	}
	const forget = "UPDATE survey_responses SET resident_id = '', sealed = '', unread_since = NULL WHERE resident_id = ?"
	if err := tx.Exec(forget, residentID).Error; err != nil {
		return fmt.Errorf("erase the answers of a resident who leaves: %w", err)
	}
	return figurelog.Record(tx, figurelog.Survey, surveys...)
}
