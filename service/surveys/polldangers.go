package surveys

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// Of a poll's questionnaire (一户一表), the list of remarks shows only the texts that mention a danger (险情). Any other
// text or grade could give away the choice on the ballot.

const formsWithWords = `SELECT * FROM survey_forms WHERE survey_id = ? AND ? IN ('', property_id) AND sealed <> ''
ORDER BY laid_at, id`

// authorsOfForms selects the ballots that refer to some forms, a home's earliest last. It reads no choice.
const authorsOfForms = `SELECT b.form_id, COALESCE(w.resident_id, b.resident_id) AS author_id,
(b.channel = 'paper' AND b.proof <> ? AND b.relation IN ('', 'owner')) AS is_owners_paper
FROM ballots b LEFT JOIN waiting_answers w ON w.entry_id = b.id
WHERE b.motion_id = ? AND b.form_id IN ? ORDER BY b.version DESC`

type formAuthor struct {
	FormID, AuthorID string
	IsOwnersPaper    bool
}

// readPollDangers returns a Remark for each distinct danger that a home wrote in a poll's questionnaire, also on a form
// that waits for a clerk or no longer counts. Like readWritten, it also returns a Remark without text for every home. A
// non-empty home limits the result to that home.
func (s *Service) readPollDangers(db *gorm.DB, v *model.Survey, home string,
	questions []opinion.Question) ([]Remark, error) {
	written, err := s.readFormDangers(db, v, home, questions)
	if err != nil {
		return nil, err
	}
	waiting, err := s.ReadWaiting(db, v)
	if err != nil {
		return nil, err
	}
	doors, err := s.readDoorAnswers(db, v.ID, home)
	if err != nil {
		return nil, err
	}
	var all []Remark
	for _, d := range doors {
		dangers := written[d.PropertyID]
		for _, form := range waiting[d.PropertyID] {
			if words := listDangerWords(questions, form.Answers, form.AnsweredAt); len(words) > 0 {
				r := Remark{Words: words, Waiting: true, AuthorID: form.AuthorID, AnsweredAt: form.AnsweredAt,
					answers: form.Answers}
				dangers = appendNewWords(dangers, r)
			}
		}
		for _, danger := range dangers {
			r := d.newRemark(nil, nil, danger.AnsweredAt)
			r.Words = danger.Words
			r.answers = danger.answers
			r.Danger = true
			r.Waiting = danger.Waiting
			r.AuthorID = danger.AuthorID
			r.IsOwnersPaper = danger.IsOwnersPaper
			all = append(all, r)
		}
		all = append(all, d.newRemark(nil, nil, time.Time{}))
	}
	return all, nil
}

// readFormDangers returns, by home, the words, time and author of each danger on the forms of a poll's ballots.
func (s *Service) readFormDangers(db *gorm.DB, v *model.Survey, home string,
	questions []opinion.Question) (map[string][]Remark, error) {
	forms, err := store.All[model.SurveyForm](db, "the forms of survey "+v.ID, formsWithWords, v.ID, home)
	if err != nil {
		return nil, err
	}
	dangerOf := map[string]Remark{}
	var ids []string
	for _, form := range forms {
		answers, err := s.answersOf(&model.SurveyResponse{ID: form.ID, Answers: form.Answers, Sealed: form.Sealed})
		if err != nil {
			return nil, err
		}
		if words := listDangerWords(questions, answers, form.LaidAt); len(words) > 0 {
			dangerOf[form.ID] = Remark{Words: words, AnsweredAt: form.LaidAt, answers: answers}
			ids = append(ids, form.ID)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	rows, err := store.All[formAuthor](db, "the authors of the forms of survey "+v.ID, authorsOfForms,
		model.ProofAccepted, v.MotionID, ids)
	if err != nil {
		return nil, err
	}
	authors := slicex.KeyBy(rows, func(a formAuthor) string { return a.FormID })
	byHome := map[string][]Remark{}
	for _, form := range forms {
		if r, isDanger := dangerOf[form.ID]; isDanger {
			r.AuthorID = authors[form.ID].AuthorID
			r.IsOwnersPaper = authors[form.ID].IsOwnersPaper
			byHome[form.PropertyID] = appendNewWords(byHome[form.PropertyID], r)
		}
	}
	return byHome, nil
}

// NoteWaitingDanger creates a task for staff if the questionnaire in an unverified resident's answer to a poll mentions
// a danger. The form must be valid.
func (s *Service) NoteWaitingDanger(tx *gorm.DB, motionID string, f FilledForm) error {
	if !f.HasAnswers() {
		return nil
	}
	v, err := OfMotion(tx, motionID)
	if err != nil || v == nil {
		return err
	}
	questions, answers, err := f.Validate(v)
	if err != nil {
		return err
	}
	return s.noteWords(tx, v, f.PropertyID, f.AuthorID, questions, answers)
}

// BackfillPollDangers is a data upgrade that creates the tasks for the dangers in the questionnaires of polls that are
// running or ended within model.LateAnswerDays.
func (s *Service) BackfillPollDangers(ctx context.Context) error {
	const query = `SELECT * FROM surveys WHERE motion_id <> '' AND stage = 'published'
AND COALESCE(closed_at, closes_at) > ?`
	recent, err := store.All[*model.Survey](s.DB.Read(ctx), "the questionnaires of recent polls", query,
		s.Now().AddDate(0, 0, -model.LateAnswerDays))
	if err != nil {
		return err
	}
	for _, v := range recent {
		list, err := s.readRemarks(s.DB.Read(ctx), v, "")
		if err != nil {
			return err
		}
		for _, r := range list.Items {
			if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.raiseTask(tx, v.ID, r) }); err != nil {
				return err
			}
		}
	}
	return nil
}
