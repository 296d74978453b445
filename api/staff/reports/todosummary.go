package reports

import (
	"cmp"
	"context"
	"time"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/reporting"
)

type openDangerBody struct {
	ID         string       `json:"id" doc:"the id of the case"`
	Danger     model.Danger `json:"danger" enum:"@danger"`
	Estate     string       `json:"estate,omitempty"`
	Building   string       `json:"building,omitempty"`
	Gist       string       `json:"gist" doc:"the start of the text, as in the caller's list of cases"`
	RaisedAt   time.Time    `json:"raised_at" doc:"the time at which the case became a danger, or was reopened"`
	DueAt      time.Time    `json:"due_at"`
	Unaccepted bool         `json:"unaccepted,omitempty" doc:"true if nobody has accepted the case, or acted on it since it was marked as a danger, returned or reopened; for a department, also until the case is taken (签收)"`
}

type todoSummaryBody struct {
	Dangers    []openDangerBody `json:"dangers" doc:"at most three open dangers (险情): the unaccepted before the others, and the newest first within each part"`
	Total      int              `json:"total" doc:"the number of open dangers"`
	Unaccepted int              `json:"unaccepted" doc:"the number of dangers, out of total, that are unaccepted"`
	Remarks    int64            `json:"survey_dangers" doc:"the count of the task survey_dangers"`
	SurveyID   string           `json:"survey_id,omitempty" doc:"the id of the first survey of that task"`

	Badges *reporting.Badges `json:"badges,omitempty" doc:"the numbers of the console's menu; omitted with dangers_only"`
}

func (h *handlers) summarizeTodo(ctx context.Context, in *struct {
	DangersOnly bool `query:"dangers_only" doc:"omits badges, which take as long to count as the whole list; set it when polling"`
}) (*api.Body[todoSummaryBody], error) {
	caller := api.Caller(ctx)
	found, err := h.Reporting.FindDangers(ctx, caller)
	if err != nil {
		return nil, err
	}
	body := todoSummaryBody{Total: found.Cases.Total, Unaccepted: found.Cases.Unaccepted, Remarks: found.Remarks,
		SurveyID: found.SurveyID}
	for i, c := range found.Cases.First {
		body.Dangers = append(body.Dangers, openDangerBody{ID: c.ID, Danger: c.Danger, Estate: c.Estate,
			Building: c.Building, Gist: c.Gist, RaisedAt: *cmp.Or(c.DangerAt, &c.DueFrom), DueAt: c.DueAt,
			Unaccepted: i < found.Cases.Unaccepted})
	}
	if in.DangersOnly {
		return api.Answer(body), nil
	}
	today, err := h.Reporting.Todo(ctx, caller)
	if err != nil {
		return nil, err
	}
	body.Badges = new(today.CountBadges())
	return api.Answer(body), nil
}
