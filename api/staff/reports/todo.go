package reports

import (
	"context"
	"io"
	"time"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/reporting"
)

// registerTodo declares the routes of the caller's tasks for today (今日待办), as JSON and as a printable list.
func (h *handlers) registerTodo(a *api.API) {
	const tag = "今日待办"
	api.Handle(a, staff.GetRoute("/todo", tag, "list the caller's tasks for today, by place", model.ReadTodo),
		h.listTodo)
	api.Handle(a, staff.GetRoute("/todo/summary", tag, "the newest open dangers and the number of tasks, for polling",
		model.ReadTodo),
		h.summarizeTodo)
	api.Handle(a, staff.GetRoute("/todo.pdf", tag, "the tasks in an estate or building, in walking order, A4",
		model.ReadTodo),
		h.printTodo)
}

type todoBody struct {
	AsOf  time.Time       `json:"as_of"`
	Items []reporting.Job `json:"items"`
	Total int64           `json:"total" doc:"the number of tasks in all items; a case that is in several items' lists counts only in the most urgent one"`

	Danger []casebody.CaseBody  `json:"danger" doc:"the open cases that report a danger (险情), the earliest deadline first"`
	Soon   []reporting.Deadline `json:"soon" doc:"the events that begin, end or are due within seven days, the soonest first"`

	Unchecked []casebody.CaseBody `json:"unchecked" doc:"the first 20 cases of the task cases_unchecked, the oldest first"`
	Badges    reporting.Badges    `json:"badges" doc:"the numbers of the console's menu"`
}

func (h *handlers) listTodo(ctx context.Context, _ *struct{}) (*api.Body[todoBody], error) {
	today, err := h.Reporting.Todo(ctx, api.Caller(ctx))
	if err != nil {
		return nil, err
	}
	now := h.Reporting.Now()
	body := todoBody{AsOf: now, Items: today.Jobs, Total: today.Total, Soon: today.Soon, Badges: today.CountBadges()}
	body.Danger = api.AllOf(today.Danger, casebody.ListedCase(now)).Items
	body.Unchecked = api.AllOf(today.Unchecked, casebody.ListedCase(now)).Items
	return api.Answer(body), nil
}

func (h *handlers) printTodo(ctx context.Context, in *struct {
	EstateID string `query:"estate_id" required:"true" minLength:"1" maxLength:"64"`
	Building string `query:"building" maxLength:"64" doc:"the building whose tasks are printed; all of the estate's buildings if omitted"`
}) (*api.File, error) {
	at, err := h.Reporting.Estate(ctx, api.Caller(ctx), in.EstateID)
	if err != nil {
		return nil, err
	}
	return api.NewDownload("application/pdf", "todo.pdf", func(w io.Writer) error {
		return h.Reporting.TodoSheet(ctx, api.Caller(ctx), at, in.Building, w)
	})
}
