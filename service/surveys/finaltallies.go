package surveys

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/support/figurelog"
)

const responsesOfSurveys = `SELECT id, survey_id, estate_id, answers, sealed FROM survey_responses
WHERE survey_id IN ?`

// addFinalTallies fills in the answer counts of closed surveys, in total and per estate. It uses the stored counts if
// they are up to date, and otherwise recounts the answers. Unlike readFigures, it needs no database snapshot and waits
// for no lock, so it can run in a write transaction.
func (s *Service) addFinalTallies(tx *gorm.DB, closed []*askedSurvey) error {
	if len(closed) == 0 {
		return nil
	}
	byID := make(map[string]*askedSurvey, len(closed))
	for _, a := range closed {
		a.tallies = map[string]*opinion.Tally{}
		byID[a.ID] = a
	}
	behind, err := listBehind(tx)
	if err != nil {
		return err
	}
	if err := s.addStoredTallies(tx, byID); err != nil {
		return err
	}
	needsRecount := func(a *askedSurvey) bool {
		return slices.Contains(behind, a.ID) ||
			a.tallies[whole] == nil && slices.ContainsFunc(a.estates, func(e askedEstate) bool { return e.Answered > 0 })
	}
	named := surveyIDs(closed, func(a *askedSurvey) bool { return !a.Anonymous && needsRecount(a) })
	if err := s.recountResponses(tx, byID, named); err != nil {
		return err
	}
	return s.countMissingTotals(tx, byID)
}

// listBehind returns the IDs of the surveys with changes that the background job has not yet applied to the stored
// tallies.
func listBehind(db *gorm.DB) (ids []string, _ error) {
	changed, err := figurelog.ListSubjects(db, figurelog.Survey)
	return slicex.Map(changed, func(subject figurelog.Subject) string { return subject.ID }), err
}

// mostTalliesAtOnce is the maximum number of tally IDs in one query. It is below SQLite's limit on arguments.
const mostTalliesAtOnce = 30_000

func (s *Service) addStoredTallies(tx *gorm.DB, byID map[string]*askedSurvey) error {
	var ids []string
	for _, a := range byID {
		ids = append(ids, a.ID+"/"+whole)
		if !isWide(a.Survey) {
			continue
		}
		for _, e := range a.estates {
			ids = append(ids, a.ID+"/"+partOf(ByEstate, e.EstateID))
		}
	}
	var rows []*model.SurveyTally
	for some := range slices.Chunk(ids, mostTalliesAtOnce) {
		where, args := store.WhereIn("id", some)
		err := store.RunQueries(tx, store.Query{SQL: "SELECT id, state FROM survey_tallies WHERE " + where, Args: args,
			NextRow: store.AppendTo(&rows, func(t *model.SurveyTally) []any { return []any{&t.ID, &t.State} })})
		if err != nil {
			return fmt.Errorf("read the figures of surveys: %w", err)
		}
	}
	for _, row := range rows {
		state, err := s.Vault.Decrypt(tallyField, row.State)
		if err != nil {
			return fmt.Errorf("open the figures %s: %w", row.ID, err)
		}
		surveyID, part, _ := strings.Cut(row.ID, "/")
		if err := byID[surveyID].tallyOf(part).Restore(state); err != nil {
			return fmt.Errorf("read the figures %s: %w", row.ID, err)
		}
	}
	return nil
}

func (a *askedSurvey) tallyOf(part string) *opinion.Tally {
	if a.tallies[part] == nil {
		a.tallies[part] = a.blank.NewEmpty()
	}
	return a.tallies[part]
}

func (s *Service) recountResponses(tx *gorm.DB, byID map[string]*askedSurvey, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	var rows []model.SurveyResponse
	if err := tx.Raw(responsesOfSurveys, ids).Scan(&rows).Error; err != nil {
		return fmt.Errorf("read the responses of surveys: %w", err)
	}
	for _, id := range ids {
		clear(byID[id].tallies)
	}
	for i := range rows {
		answers, err := s.answersOf(&rows[i])
		if err != nil {
			return err
		}
		a := byID[rows[i].SurveyID]
		a.tallyOf(whole).Add(answers)
		a.tallyOf(partOf(ByEstate, rows[i].EstateID)).Add(answers)
	}
	return nil
}

// countMissingTotals counts the answers of the closed anonymous surveys whose total is not stored yet.
func (s *Service) countMissingTotals(tx *gorm.DB, byID map[string]*askedSurvey) error {
	turnouts := map[string]opinion.Turnout{}
	for id, a := range byID {
		if a.Anonymous && a.tallies[whole] == nil {
			turnouts[id] = a.turnout
		}
	}
	if len(turnouts) == 0 {
		return nil
	}
	return s.eachCountedAnswer(tx, turnouts, func(surveyID string, answers opinion.Answers) {
		byID[surveyID].tallyOf(whole).Add(answers)
	})
}
