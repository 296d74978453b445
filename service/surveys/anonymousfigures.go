package surveys

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// turnoutColumns selects the opinion.Turnout of the anonymous survey with the alias v. The column earlier_papers counts
// the papers that releases up to 0.7.0 entered by door, and stored like phone answers.
const turnoutColumns = `v.earlier_papers + (SELECT COUNT(*) FROM survey_papers p WHERE p.survey_id = v.id) AS papers,
(SELECT COUNT(*) FROM survey_participants p WHERE p.survey_id = v.id) - v.earlier_papers AS phones`

func readTurnout(db *gorm.DB, surveyID string) (opinion.Turnout, error) {
	return store.Value[opinion.Turnout](db, "the count of the answers of survey "+surveyID,
		"SELECT "+turnoutColumns+" FROM surveys v WHERE v.id = ?", surveyID)
}

const countedAnswers = `SELECT survey_id, content FROM survey_papers WHERE survey_id IN @all AND content <> ''
UNION ALL SELECT survey_id, content FROM survey_answers
WHERE survey_id IN @all AND (released = 1 OR survey_id IN @withPhones)`

// eachCountedAnswer calls fn for each answer that counts in the given anonymous surveys, whose turnouts are keyed by
// survey ID. It is the only reader of their answers, and the caller must check that they have their result.
func (s *Service) eachCountedAnswer(db *gorm.DB, turnouts map[string]opinion.Turnout,
	fn func(surveyID string, answers opinion.Answers)) (err error) {
	var all, withPhones []string
	for id, came := range turnouts {
		all = append(all, id)
		if came.CountsPhones() {
			withPhones = append(withPhones, id)
		}
	}
	rows, err := db.Raw(countedAnswers, map[string]any{"all": all, "withPhones": withPhones}).Rows()
	if err != nil {
		return fmt.Errorf("read anonymous answers: %w", err)
	}
	defer func() { err = errors.Join(err, rows.Close()) }()
	for rows.Next() {
		var surveyID, encrypted string
		if err := rows.Scan(&surveyID, &encrypted); err != nil {
			return fmt.Errorf("read an anonymous answer: %w", err)
		}
		answers, err := s.decryptAnonymousAnswer(surveyID, encrypted)
		if err != nil {
			return err
		}
		fn(surveyID, answers)
	}
	return rows.Err()
}

// eachShownAnswer calls fn for each answer of an anonymous survey that staff may read: none before its result, and
// none if fewer than five count. The answers are sorted by their content, so that the order shows no channel or time.
func (s *Service) eachShownAnswer(db *gorm.DB, v *model.Survey, fn func(reply)) error {
	if !v.HasResult(s.Now()) {
		return nil
	}
	came, err := readTurnout(db, v.ID)
	if err != nil {
		return err
	}
	var all []opinion.Answers
	err = s.eachCountedAnswer(db, map[string]opinion.Turnout{v.ID: came}, func(_ string, answers opinion.Answers) {
		all = append(all, answers)
	})
	if err != nil || len(all) < opinion.FewestShown {
		return err
	}
	type sortable struct {
		text    string
		answers opinion.Answers
	}
	sorted := make([]sortable, len(all))
	for i, answers := range all {
		sorted[i].answers = answers
		if sorted[i].text, err = opinion.Encode(answers); err != nil {
			return err
		}
	}
	slices.SortFunc(sorted, func(a, b sortable) int { return strings.Compare(a.text, b.text) })
	for _, one := range sorted {
		fn(reply{&model.SurveyResponse{}, one.answers})
	}
	return nil
}

// countAnonymous adds an anonymous survey's turnout to k. If the survey has its result and its total is not stored
// yet, it also counts the answers.
func (s *Service) countAnonymous(db *gorm.DB, k *storedFigures) (err error) {
	if k.turnout, err = readTurnout(db, k.survey.ID); err != nil {
		return err
	}
	if !k.hasResult || k.whole != nil {
		return nil
	}
	total := k.tallyOf(whole)
	return s.eachCountedAnswer(db, map[string]opinion.Turnout{k.survey.ID: k.turnout},
		func(_ string, answers opinion.Answers) { total.Add(answers) })
}

// anonymousResults returns what staff may know of an anonymous survey. Until its result that is only its turnout.
func anonymousResults(k *storedFigures) *Results {
	r := &Results{Survey: k.survey, Base: k.survey.Base, Hidden: true, IsRunning: !k.hasResult}
	r.Responses = k.turnout.CountShown()
	if k.hasResult {
		total := k.wholeNow()
		r.Responses = total.N
		r.Counted = total.N
		r.Hidden = total.N < opinion.FewestShown
		r.PhonesLeftOut = k.turnout.CountLeftOut(total.N) > 0
		r.IsPapersOnly = k.turnout.IsPapersOnly(total.N)
		r.LacksRate = k.survey.EndedUncounted && k.turnout.LacksRate(total.N)
		if !r.Hidden {
			r.Questions = total.Figures()
		}
	}
	if r.LacksRate {
		removeRates(r.Questions)
	}
	r.Rate = opinion.ResponseRate(r.Responses, r.Base)
	r.Channels = map[string]int64{string(model.SurveyAtDoor): k.turnout.Papers}
	if phones := r.Responses - k.turnout.Papers; phones > 0 {
		r.Channels[string(model.SurveyByPhone)] = phones
	}
	r.turnout = k.turnout
	return r
}

// removeRates removes the satisfaction rates and scores from figures whose answers are too incomplete to give them.
func removeRates(figures []opinion.Figure) {
	for i := range figures {
		figures[i].Rate = nil
		figures[i].Score = nil
	}
}

// storeFinalTotal stores the total of an anonymous survey that has its result, unless it is stored already.
func (s *Service) storeFinalTotal(ctx context.Context, k *storedFigures) error {
	if !k.hasResult || k.whole != nil {
		return nil
	}
	k.recounted = true // Replace a total that another replica has stored meanwhile, instead of adding to it.
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.saveTallies(tx, k) })
}
