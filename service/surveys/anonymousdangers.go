package surveys

import (
	"context"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/waiting/answercount"
)

// readAnonymousDangers returns a Remark without a home for each different text of an anonymous survey that mentions a
// danger (险情). It reads only the answers that staff may read, so it returns none before the survey's result.
func (s *Service) readAnonymousDangers(db *gorm.DB, v *model.Survey, questions []opinion.Question) ([]Remark, error) {
	var all []Remark
	err := s.eachShownAnswer(db, v, func(one reply) {
		if words := listDangerWords(questions, one.answers, v.EndsAt()); len(words) > 0 {
			r := Remark{Words: words, Danger: true, AnsweredAt: v.EndsAt(), answers: one.answers, homeHasTask: true}
			all = appendNewWords(all, r)
		}
	})
	if err != nil || len(all) == 0 {
		return nil, err
	}
	var estateID string
	if !isWide(v) {
		const query = "SELECT estate_id FROM survey_homes WHERE survey_id = ? LIMIT 1"
		if estateID, err = store.Value[string](db, "the estate of survey "+v.ID, query, v.ID); err != nil {
			return nil, err
		}
	}
	for i := range all {
		all[i].EstateID = estateID
		all[i].Estate = v.AudienceLabel
		all[i].Stairwell = v.AudienceLabel
	}
	return all, nil
}

// listWordlessTasks returns a Remark without text for each open task of an anonymous survey whose words are no longer
// listed, for example because the rule for dangers has changed. Staff can still end such a task.
func listWordlessTasks(v *model.Survey, listed []Remark, outcomes map[string]model.SurveyRemark) (wordless []Remark) {
	for _, digest := range slices.Sorted(maps.Keys(outcomes)) {
		isListed := slices.ContainsFunc(listed, func(r Remark) bool { return r.Digest == digest })
		if outcomes[digest].DangerAt != nil && !isListed {
			wordless = append(wordless, Remark{Estate: v.AudienceLabel, Digest: digest, IsTask: true})
		}
	}
	return wordless
}

// dangersToRaise selects the anonymous surveys that had their result at @now, closed after @recent, and whose words
// have not been searched for dangers.
const dangersToRaise = `SELECT v.* FROM surveys v WHERE v.anonymous = 1 AND v.dangers_raised = 0
AND v.stage = 'published' AND (v.closes_at <= @now OR v.closed_at IS NOT NULL) AND NOT ` + IsCounting + `
AND COALESCE(v.closed_at, v.closes_at) > @recent ORDER BY v.id`

// RaiseAnonymousDangers creates the tasks for the dangers (险情) in the anonymous surveys that got their result by the
// clock. It leaves alone those that an earlier release ended long ago.
func (s *Service) RaiseAnonymousDangers(ctx context.Context) error {
	values := answercount.Parameters(s.Now().Add(-extensionMargin))
	values["recent"] = s.Now().AddDate(0, 0, -2*model.LateAnswerDays) // The counting alone may take LateAnswerDays.
	ended, err := store.All[*model.Survey](s.DB.Read(ctx), "the anonymous surveys that have ended", dangersToRaise, values)
	if err != nil {
		return err
	}
	for _, v := range ended {
		if err := s.raiseDangersOf(ctx, v); err != nil {
			return err
		}
	}
	return nil
}

// raiseDangersOf creates a task for each undecided danger in an anonymous survey that has its result. A task stores
// only an HMAC of the words, and the present time.
func (s *Service) raiseDangersOf(ctx context.Context, v *model.Survey) error {
	list, k, err := s.readRemarksAndSecrets(s.DB.Read(ctx), v) // The answers no longer change, so this needs no lock.
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		const finish = "UPDATE surveys SET dangers_raised = 1 WHERE id = ?"
		if err := store.Exec(tx, "raise the dangers of survey "+v.ID, finish, v.ID); err != nil {
			return err
		}
		outcomes, err := readOutcomes(tx, v.ID, "")
		if err != nil {
			return err
		}
		for _, r := range list.Items {
			if _, isStored := outcomes[r.Digest]; isStored {
				continue
			}
			const raise = `INSERT INTO survey_remarks (id, survey_id, property_id, complaint_id, no_danger, danger_at, is_secret)
VALUES (?, ?, '', '', 0, ?, ?)`
			err := store.Exec(tx, "raise a danger of survey "+v.ID, raise, r.Digest, v.ID, s.Now(), k.isSecret("", r.answers))
			if err != nil {
				return err
			}
		}
		return nil
	})
}
