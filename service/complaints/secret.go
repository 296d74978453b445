package complaints

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// setSecret makes a case secret (保密). A secret case is anonymous too: departments do not call its reporter.
func setSecret(c *model.Complaint) {
	c.Secret = true
	c.Anonymous = true
}

// makeSecret makes a stored case secret, with the cases that it was split from or into, which have the same reporter.
func (s *Service) makeSecret(tx *gorm.DB, c *model.Complaint) error {
	setSecret(c)
	if err := s.hideEditedDoors(tx, c); err != nil {
		return err
	}
	const update = "UPDATE complaints SET secret = ?, anonymous = ?, outward_text = ?, outward_place = ? WHERE id = ?"
	if err := tx.Exec(update, c.Secret, c.Anonymous, c.OutwardText, c.OutwardPlace, c.ID).Error; err != nil {
		return fmt.Errorf("make case %s secret: %w", c.ID, err)
	}
	var relatives []model.Complaint
	const split = "SELECT * FROM complaints WHERE id = ? UNION ALL SELECT * FROM complaints WHERE split_from = ?"
	if err := tx.Raw(split, c.SplitFrom, c.ID).Scan(&relatives).Error; err != nil {
		return fmt.Errorf("find the cases split from %s: %w", c.ID, err)
	}
	for i := range relatives {
		if relatives[i].Secret {
			continue
		}
		if err := s.makeSecret(tx, &relatives[i]); err != nil {
			return err
		}
	}
	return nil
}

// stopCalls hides the reporter's name and numbers from departments, also in the cases that c was split from or into.
func stopCalls(tx *gorm.DB, c *model.Complaint) error {
	c.Anonymous = true
	first := cmp.Or(c.SplitFrom, c.ID)
	const update = "UPDATE complaints SET anonymous = ? WHERE id IN (?, ?) OR split_from IN (?, ?)"
	if err := tx.Exec(update, true, c.ID, first, c.ID, first).Error; err != nil {
		return fmt.Errorf("stop the calls of case %s: %w", c.ID, err)
	}
	return nil
}

// followWish makes a stored case secret, or stops departments' calls, if one of its reporter's texts asks for it.
func (s *Service) followWish(tx *gorm.DB, c *model.Complaint, texts ...string) error {
	if !c.Anonymous && slices.ContainsFunc(texts, refusesCalls) {
		if err := stopCalls(tx, c); err != nil {
			return err
		}
	}
	if c.Secret || !slices.ContainsFunc(texts, asksForSecrecy) {
		return nil
	}
	return s.makeSecret(tx, c)
}

// isReportersText reports whether the text of a step is by the reporter of case c, or a clerk's summary of her report.
func isReportersText(c *model.Complaint, step complaint.Step, actorID string) bool {
	return step == model.StepSummarize || actorID != "" && actorID == c.ResidentID
}

// readLaterTexts returns, by case, the texts that the reporters of some cases added after filing.
func (s *Service) readLaterTexts(db *gorm.DB, cases []model.Complaint) (map[string][]string, error) {
	byID := map[string]*model.Complaint{}
	var ids []string
	for i := range cases {
		byID[cases[i].ID] = &cases[i]
		ids = append(ids, cases[i].ID)
	}
	var steps []model.ComplaintStep
	const query = "SELECT complaint_id, step, actor_id, words FROM complaint_steps WHERE complaint_id IN ? AND words <> ''"
	if err := db.Raw(query, ids).Scan(&steps).Error; err != nil {
		return nil, fmt.Errorf("read what reporters added: %w", err)
	}
	texts := map[string][]string{}
	for _, step := range steps {
		if !isReportersText(byID[step.ComplaintID], step.Step, step.ActorID) {
			continue
		}
		text, err := s.Vault.Decrypt(stepWords, step.Words)
		if err != nil {
			return nil, fmt.Errorf("read a step of case %s: %w", step.ComplaintID, err)
		}
		texts[step.ComplaintID] = append(texts[step.ComplaintID], text)
	}
	return texts, nil
}

// BackfillSecrets makes the stored cases secret whose texts ask for it, and stops the calls that they refuse. Earlier
// releases read fewer wordings.
func (s *Service) BackfillSecrets(ctx context.Context) error {
	const next = "SELECT * FROM complaints WHERE id > ? ORDER BY id LIMIT 500"
	for after := ""; ; {
		var cases []model.Complaint
		if err := s.DB.Read(ctx).Raw(next, after).Scan(&cases).Error; err != nil {
			return fmt.Errorf("list the stored cases: %w", err)
		}
		if len(cases) == 0 {
			return nil
		}
		if err := s.backfillSecretsOf(ctx, cases); err != nil {
			return err
		}
		after = cases[len(cases)-1].ID
	}
}

func (s *Service) backfillSecretsOf(ctx context.Context, cases []model.Complaint) error {
	later, err := s.readLaterTexts(s.DB.Read(ctx), cases)
	if err != nil {
		return err
	}
	for i := range cases {
		c := &cases[i]
		own, err := s.decryptMatter(c)
		if err != nil {
			return err
		}
		name, _, err := s.decryptContact(c)
		if err != nil {
			return err
		}
		texts := append(later[c.ID], own.words, own.place, name)
		wantsSecrecy := !c.Secret && slices.ContainsFunc(texts, asksForSecrecy)
		wantsNoCalls := !c.Anonymous && slices.ContainsFunc(texts, refusesCalls)
		if !wantsSecrecy && !wantsNoCalls {
			continue
		}
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.followWish(tx, new(*c), texts...) }); err != nil {
			return err
		}
	}
	return nil
}
