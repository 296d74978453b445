package resident

import (
	"cmp"
	"context"

	"gongdi/api"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/voting"
)

type doorListBody struct {
	Items     []voting.ListedDoor `json:"items"`
	Total     int                 `json:"total"`
	Title     string              `json:"title" doc:"the title of the vote"`
	Own       []voting.OwnDoor    `json:"own" doc:"the caller's own homes, regardless of the parameters page and building"`
	Buildings []string            `json:"buildings"`
}

func (h *handlers) registerDoorList(a *api.API, tag string) {
	route := getRoute("/motions/{id}/participation", tag, "which doors took part, and how; for the owners on the roll")
	api.HandleOn(a, api.On(route, h.seesMotion), h.showDoorList)
}

func (h *handlers) showDoorList(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Building string `query:"building" maxLength:"200" doc:"returns only this building, one of the response's buildings; all buildings if omitted"`
	api.Page
}) (*api.Body[doorListBody], error) {
	all, own, err := h.Voting.ReadDoorList(ctx, api.Caller(ctx), m)
	if err != nil {
		return nil, err
	}
	m = m.Masked()
	body := doorListBody{Title: cmp.Or(m.AssemblyTitle, m.Title), Own: own}
	for _, door := range all {
		body.Buildings = slicex.AppendNew(body.Buildings, door.Building)
		if in.Building != "" && door.Building != in.Building {
			continue
		}
		if body.Total >= in.Offset() && len(body.Items) < in.PageSize {
			body.Items = append(body.Items, door)
		}
		body.Total++
	}
	return api.Answer(body), nil
}
