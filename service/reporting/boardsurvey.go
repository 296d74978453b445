package reporting

import (
	"time"

	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/surveys"
)

// BoardSurvey is the latest published satisfaction survey on an estate's renewal, as shown on the progress board (进展表).
type BoardSurvey struct {
	SurveyID string             `json:"survey_id"`
	Title    string             `json:"title"`
	Status   model.SurveyStatus `json:"status" enum:"@survey_status"`
	EndsAt   time.Time          `json:"ends_at"`
	Homes    int64              `json:"homes" doc:"that it asks in this estate"`
	CanPost  bool               `json:"can_post" doc:"it runs in this estate alone, and the reader may yet tick post_notice"`
}

// isBoardSurvey is an SQL condition that a survey aliased s is one that the progress board can act on: for a whole
// estate, not attached to a vote, and with an overall satisfaction question.
const isBoardSurvey = `(s.audience_type = 'estate' AND s.motion_id = '' AND s.questions LIKE '%"overall":true%')`

func (s *Service) newBoardSurvey(caller model.Caller, e *surveys.EstateSurvey) *BoardSurvey {
	if e == nil {
		return nil
	}
	v := e.Survey
	status := v.StatusAt(s.Now())
	return &BoardSurvey{SurveyID: v.ID, Title: v.Title, Status: status, EndsAt: e.EndedAt, Homes: e.Homes,
		CanPost: status != model.SurveyClosed && awaitsPosting(v) && caller.Role.May(model.WriteSurveys)}
}

// awaitsPosting reports whether staff have yet to tick the checklist item for posting a survey's notice on site (张贴).
// It applies to a survey of one estate. It is false for a survey of a whole community or street, whose single tick
// cannot show which estates have the notice.
func awaitsPosting(v *model.Survey) bool {
	return v.AudienceType == model.ToEstate && !v.Ticks.Has(way.PostNotice)
}
