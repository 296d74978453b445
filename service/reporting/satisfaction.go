package reporting

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/support/access"
	"gongdi/service/surveys"
)

// Satisfaction holds the results of one round of a satisfaction survey, for the overview.
type Satisfaction struct {
	SurveyID, Title, Audience string
	Round                     int // 1 for a first survey; otherwise one more than the round of the survey that it follows
	Results                   *surveys.Results
	Questions                 []opinion.Figure // only the satisfaction questions
	Rated                     string           // code of the question that surveys.FindRated selects; empty if none
}

// roundsShown is the number of satisfaction surveys that the overview shows, latest first.
const roundsShown = 6

const satisfactionSurveys = `SELECT * FROM surveys WHERE area_code BETWEEN ? AND stage = 'published'
AND questions LIKE '%"satisfaction"%'
ORDER BY created_at DESC, id DESC LIMIT ?`

func (s *Service) listSatisfaction(ctx context.Context, area string) ([]Satisfaction, error) {
	var rows []*model.Survey
	if err := s.DB.Read(ctx).Raw(satisfactionSurveys, access.Area(area), roundsShown).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("find the surveys of area %s: %w", area, err)
	}
	all, err := s.Surveys.WholeResults(ctx, rows)
	if err != nil {
		return nil, err
	}
	rounds, err := s.countRounds(ctx, rows)
	if err != nil {
		return nil, err
	}
	out := make([]Satisfaction, 0, len(rows))
	for i, results := range all {
		v := results.Survey
		one := Satisfaction{SurveyID: v.ID, Title: v.Title, Audience: v.AudienceLabel, Round: rounds[i], Results: results}
		var questions []opinion.Question
		for _, q := range results.Questions {
			questions = append(questions, *q.Question)
			if q.Question.Type == opinion.Satisfaction {
				one.Questions = append(one.Questions, q)
			}
		}
		if rated := surveys.FindRated(v, questions); rated >= 0 {
			one.Rated = questions[rated].Code
		}
		out = append(out, one)
	}
	return out, nil
}

// mostRounds limits how far back a chain of follow-up surveys is traced.
const mostRounds = 20

// countRounds returns each survey's round number: 1 for a first survey, 2 for one that follows it, and so on. It
// follows FollowsID for all the surveys at once, with one query per round.
func (s *Service) countRounds(ctx context.Context, all []*model.Survey) ([]int, error) {
	rounds, earlier := slices.Repeat([]int{1}, len(all)), make([]string, len(all))
	for i, v := range all {
		earlier[i] = v.FollowsID
	}
	for round := 2; round <= mostRounds && cmp.Or(earlier...) != ""; round++ {
		follows, err := store.ReadNames(s.DB.Read(ctx), "SELECT id, follows_id FROM surveys WHERE id IN ?", earlier)
		if err != nil {
			return nil, fmt.Errorf("find the rounds of surveys: %w", err)
		}
		for i, id := range earlier {
			if before, found := follows[id]; found {
				rounds[i], earlier[i] = round, before
			} else {
				earlier[i] = ""
			}
		}
	}
	return rounds, nil
}
