package demo

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/registry"
	"gongdi/service/support/figurelog"
	"gongdi/service/surveys"
)

// surveySatisfaction seeds a finished satisfaction survey of a renewed estate, with public results. The survey began
// the given number of days ago.
func (s *Street) surveySatisfaction(ctx context.Context, estate string, ago float64) error {
	s.clock.daysAgo(ago)
	survey, err := s.publishSurvey(ctx, "satisfaction", estate, 14)
	if err != nil {
		return err
	}
	s.clock.daysAgo(ago - 5)
	if err := s.answeredByMany(ctx, survey); err != nil {
		return err
	}
	s.clock.daysAgo(ago - 16)
	_, err = s.Surveys.SetResultsPublic(ctx, s.clerk, survey.ID, true)
	return err
}

// surveyWishes seeds an open survey of the households' wishes.
func (s *Street) surveyWishes(ctx context.Context) error {
	s.clock.daysAgo(2)
	running, err := s.publishSurvey(ctx, "household_wishes", "临江花园", 10)
	if err != nil {
		return err
	}
	s.clock.daysAgo(1)
	return s.doorToDoor(ctx, running, 1, 2)
}

func (s *Street) publishSurvey(ctx context.Context, code, estate string, days int) (*model.Survey, error) {
	templates, err := surveys.Templates()
	if err != nil {
		return nil, err
	}
	now := s.clock.Now()
	for _, t := range templates {
		if t.Code != code {
			continue
		}
		v, err := s.Surveys.Write(ctx, s.clerk, surveys.Draft{
			Title: estate + t.Title, Intro: t.Intro, AudienceType: model.ToEstate, AudienceID: s.estates[estate],
			Unit: t.Unit, OpensAt: now, ClosesAt: now.AddDate(0, 0, days), Questions: t.Questions,
		})
		if err != nil {
			return nil, err
		}
		return s.Surveys.Publish(ctx, s.clerk, v.ID)
	}
	return nil, fmt.Errorf("there is no questionnaire %q", code)
}

const (
	homesAsked   = "SELECT * FROM survey_homes WHERE survey_id = ? ORDER BY property_id"
	visitedThere = `UPDATE survey_homes SET visit = 'answered', visited_by = ?, visited_at = ? WHERE survey_id = ?
AND EXISTS (SELECT 1 FROM survey_responses r WHERE r.survey_id = survey_homes.survey_id
AND r.party_id = survey_homes.property_id AND r.channel = 'door')`
	visitedInVain = `UPDATE survey_homes SET visit = 'nobody_home', visited_by = ?, visited_at = ? WHERE survey_id = ?
AND NOT EXISTS (SELECT 1 FROM survey_responses r WHERE r.survey_id = survey_homes.survey_id
AND r.party_id = survey_homes.property_id)`
)

// answeredByMany stores survey responses for nine in ten homes, a third of them from the phone. It inserts the rows
// directly in one transaction, so that the demo starts quickly.
func (s *Street) answeredByMany(ctx context.Context, v *model.Survey) error {
	questions, err := surveys.Questions(v)
	if err != nil {
		return err
	}
	var homes []model.SurveyHome
	if err := s.DB.Read(ctx).Raw(homesAsked, v.ID).Scan(&homes).Error; err != nil {
		return fmt.Errorf("read the homes of the survey: %w", err)
	}
	rows := make([]model.SurveyResponse, 0, len(homes))
	for i, h := range homes {
		if i%10 == 9 {
			continue
		}
		answers, err := opinion.Encode(householdAnswers(questions, i))
		if err != nil {
			return err
		}
		row := model.SurveyResponse{
			ID: store.NewID(), SurveyID: v.ID, PartyID: h.PropertyID, PropertyID: h.PropertyID, EstateID: h.EstateID,
			BuildingID: h.BuildingID, UnitID: h.UnitID,
			FloorGroup: h.FloorGroup, Relation: []model.Relation{model.RelationOwner, model.RelationOwner,
				model.RelationTenant}[i/3%3], Channel: model.SurveyAtDoor,
			EnteredBy: s.clerk.ID, Answers: answers, Version: 1, AnsweredAt: s.clock.Now(),
			UpdatedAt: s.clock.Now(),
		}
		if i%3 == 0 {
			row.Channel, row.EnteredBy = model.SurveyByPhone, ""
		}
		rows = append(rows, row)
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return errors.Join(tx.CreateInBatches(rows, 200).Error, figurelog.Record(tx, figurelog.Survey, v.ID),
			tx.Exec(visitedThere, s.clerk.ID, s.clock.Now(), v.ID).Error,
			tx.Exec(visitedInVain, s.clerk.ID, s.clock.Now(), v.ID).Error)
	})
}

// doorToDoor enters a survey's door-to-door visits. The last two arguments give the fraction of homes that answer, such
// as 9 in 10. At the other homes nobody is in.
func (s *Street) doorToDoor(ctx context.Context, v *model.Survey, some, of int) error {
	doors, _, err := s.Surveys.Doors(ctx, s.clerk, v, registry.DoorFilter{Page: registry.Page{Limit: 2000}})
	if err != nil {
		return err
	}
	questions, err := surveys.Questions(v)
	if err != nil {
		return err
	}
	for i, d := range doors {
		reply := surveys.Reply{Visit: model.VisitNobodyHome}
		if i%of < some {
			reply = surveys.Reply{Visit: model.VisitAnswered, Relation: model.RelationOwner,
				Answers: householdAnswers(questions, i)}
		}
		home, err := s.Surveys.FindHome(ctx, s.clerk, v, d.PropertyID)
		if err != nil {
			return err
		}
		if _, err := s.Surveys.EnterPaper(ctx, s.clerk, v, home, reply); err != nil {
			return err
		}
	}
	return nil
}

// householdAnswers returns the survey answers of the i-th household. Most households are satisfied, and each answers a
// little differently.
func householdAnswers(questions []opinion.Question, i int) opinion.Answers {
	answers := opinion.Answers{}
	for j := range questions {
		q := &questions[j]
		if q.Sensitive || !opinion.Shown(questions, answers)[j] {
			continue
		}
		turn := (i*(j+3) + i/7) % 11
		switch choices := q.Choices(); q.Type {
		case opinion.Satisfaction:
			answers[q.Code] = opinion.Value{Kind: opinion.Word, Text: choices[[]int{0, 0, 0, 1, 1, 1, 1, 2, 2, 3, 4}[turn]].Code}
		case opinion.Single:
			answers[q.Code] = opinion.Value{Kind: opinion.Word, Text: choices[turn*turn%len(choices)].Code}
			if q.Consent && i%8 != 7 {
				answers[q.Code] = opinion.Value{Kind: opinion.Word, Text: "agree"}
			}
		case opinion.Multiple, opinion.Ranking:
			first, second := turn%len(choices), (turn+1+j)%len(choices)
			answers[q.Code] = opinion.Value{Kind: opinion.List, Codes: []string{choices[first].Code}}
			if second != first {
				answers[q.Code] = opinion.Value{Kind: opinion.List, Codes: []string{choices[first].Code, choices[second].Code}}
			}
		case opinion.Scale:
			answers[q.Code] = opinion.Value{Kind: opinion.Numeral, Number: opinion.Decimal(10-turn/3) * opinion.DecimalUnit}
		case opinion.YesNo:
			answers[q.Code] = opinion.Value{Kind: opinion.Flag, Yes: turn%4 != 0}
		case opinion.Number, opinion.Text:
		}
	}
	return answers
}
