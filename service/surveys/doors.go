package surveys

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// Door is one home in a survey's door-to-door list, with the status of its visit and its answer.
type Door struct {
	PropertyID string            `json:"property_id"`
	Label      string            `json:"label"`
	Estate     string            `json:"estate"`
	Building   string            `json:"building"`
	Unit       string            `json:"unit"`
	Floor      *int              `json:"floor,omitempty"`
	Visit      model.SurveyVisit `json:"visit,omitempty" enum:"@survey_visit"`
	Answered   bool              `json:"answered"`
	Final      bool              `json:"final,omitempty" doc:"true if staff cannot replace the response because it was given by an owner in the mini-program, verified or accepted by a clerk"`
	Certain    bool              `json:"certain,omitempty" doc:"true if the search text q identifies this home unambiguously among the homes of the list"`

	Channel       model.SurveyChannel `json:"channel,omitempty" enum:"@survey_channel" doc:"the channel through which the home's response came"`
	Relation      model.Relation      `json:"relation,omitempty" enum:"@relation" doc:"the respondent's relation to the home, if staff entered the response"`
	AnsweredAt    *time.Time          `json:"answered_at,omitempty" doc:"the time when the home answered"`
	Late          bool                `json:"late,omitempty" doc:"true if staff entered or accepted the response after the survey closed"`
	OwnAcceptance bool                `json:"own_acceptance,omitempty" doc:"true if the caller accepted the response and therefore cannot take it back"`
	Waiting       bool                `json:"waiting,omitempty" doc:"true if an unverified resident's answer for the home awaits a clerk's decision"`
	EnteredBy     string              `json:"-"`
}

const doorColumns = `h.property_id, p.label, e.name AS estate, b.label AS building, u.label AS unit, h.visit,
p.floor, r.party_id IS NOT NULL AS answered`

// answerColumns are the SQL columns that describe a home's answer in a survey's door-to-door list, such as its channel
// and time. The column "final" is true if staff may not overwrite the answer.
const answerColumns = `, COALESCE(r.channel, '') AS channel, COALESCE(r.entered_by, '') AS entered_by, r.answered_at,
COALESCE(r.late, 0) AS late, CASE WHEN r.channel = 'door' THEN r.relation ELSE '' END AS relation,
EXISTS (SELECT 1 FROM waiting_answers w WHERE w.property_id = h.property_id AND w.survey_id = h.survey_id
AND w.state = 'waiting') AS waiting,
COALESCE(r.channel <> 'door' AND r.relation = 'owner', 0) AS final`

// joinAnswer is the SQL join from a survey's homes (alias h) to their responses (alias r).
const joinAnswer = " LEFT JOIN survey_responses r ON r.survey_id = h.survey_id AND r.party_id = h.property_id"

// Doors lists the survey's homes that the caller looks after, in door-to-door order: by estate, building, stairwell,
// floor (lowest first) and room. A search for a door number returns the best matches first. With q.Pending it lists
// only homes that must still be asked. An anonymous survey has no such list.
func (s *Service) Doors(ctx context.Context, caller model.Caller, v *model.Survey,
	q registry.DoorFilter) ([]Door, int64, error) {
	if v.Anonymous {
		return nil, 0, ErrNoDoors
	}
	doors, total, err := s.readDoors(ctx, caller, v, q)
	for i, d := range doors {
		doors[i].OwnAcceptance = d.Channel == model.SurveyAccepted && d.EnteredBy == caller.ID
		if v.MotionID != "" && d.AnsweredAt != nil { // The answers came with a ballot.
			doors[i].AnsweredAt = new(model.HideTimeOfDay(*d.AnsweredAt))
		}
	}
	return doors, total, err
}

func (s *Service) readDoors(ctx context.Context, caller model.Caller, v *model.Survey,
	q registry.DoorFilter) ([]Door, int64, error) {
	homes := "survey_homes h"
	if q.Door == "" { // a search finds each home by its key
		homes += s.DB.ForceIndex("survey_homes_listed")
	}
	l := registry.DoorList{
		Of: "the doors of survey " + v.ID, Caller: caller,
		AreaCode: caller.AreaCode, // Some of a survey's homes may now lie outside its own area.
		Tables:   homes, Alias: "h",
		JoinHomes: "CROSS JOIN properties p ON p.id = h.property_id", Where: "h.survey_id = ?", Args: []any{v.ID},
		Columns: doorColumns + answerColumns, JoinArgs: []any{v.ID},
		Joins: "JOIN survey_homes h ON h.survey_id = ? AND h.property_id = p.id" + joinAnswer,
	}
	if q.Pending {
		l.Tables, l.Where = l.Tables+joinAnswer, l.Where+" AND r.party_id IS NULL AND h.visit <> 'refused'"
	}
	if q.Door == "" {
		return registry.PageOfDoors[Door](s.DB.Read(ctx), l, q)
	}
	estateIDs, err := listEstates(s.DB.Read(ctx), v.ID)
	if err != nil {
		return nil, 0, err
	}
	doors, found, err := registry.SearchDoors[Door](ctx, s.DB, l, q, estateIDs)
	if len(doors) > 0 && doors[0].PropertyID == found[0].ID {
		doors[0].Certain = found[0].Certain
	}
	return doors, int64(len(found)), err
}

func listEstates(db *gorm.DB, surveyID string) ([]string, error) {
	return store.All[string](db, "the estates of survey "+surveyID,
		"SELECT DISTINCT estate_id FROM survey_homes WHERE survey_id = ?", surveyID)
}
