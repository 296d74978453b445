package reporting

import (
	"time"

	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/surveys"
)

// BoardSurvey is a published survey of overall satisfaction with an estate's renewal, as shown on the progress board
// (进展表). Of several, the board shows the one that ends last.
type BoardSurvey struct {
	SurveyID string             `json:"survey_id"`
	Title    string             `json:"title"`
	Status   model.SurveyStatus `json:"status" enum:"@survey_status"`
	Counting bool               `json:"counting,omitempty" doc:"true if the survey is closed and staff still type its papers, so that it gives no rate yet"`
	EndsAt   time.Time          `json:"ends_at"`
	Homes    int64              `json:"homes" doc:"the number of this estate's homes in the survey"`
	CanPost  bool               `json:"can_post" doc:"true if the survey covers only this estate and is not closed, and the caller can still tick the step post_notice"`
	CanClose bool               `json:"can_close,omitempty" doc:"true if the survey covers only this estate and is being counted, and the caller can close it (出结果)"`
}

// isBoardSurvey is an SQL condition on a survey aliased v. It selects the surveys that staff can manage from an
// estate's row of the progress board (进展表): those addressed to one whole estate, not attached to a vote, and with an
// overall satisfaction question.
const isBoardSurvey = `(v.audience_type = 'estate' AND +v.motion_id = '' AND v.questions LIKE '%"overall":true%')`

func (s *Service) newBoardSurvey(caller model.Caller, e *surveys.EstateSurvey) *BoardSurvey {
	if e == nil {
		return nil
	}
	v := e.Survey
	status := v.StatusAt(s.Now())
	isCounting := v.IsCounting(s.Now())
	mayManage := caller.Role.May(model.WriteSurveys)
	return &BoardSurvey{SurveyID: v.ID, Title: v.Title, Status: status, EndsAt: e.EndedAt, Homes: e.Homes,
		Counting: isCounting, CanClose: isCounting && v.AudienceType == model.ToEstate && mayManage,
		CanPost: status != model.SurveyClosed && awaitsPosting(v) && mayManage}
}

// awaitsPosting reports whether a survey is addressed to one estate, and staff have not yet ticked its checklist item
// for posting the notice on site (张贴). A survey of a whole community or street never counts: it has one checklist for
// all its estates, so nobody can tell which of them still lack the notice.
func awaitsPosting(v *model.Survey) bool {
	return v.AudienceType == model.ToEstate && !v.Ticks.Has(way.PostNotice)
}
