package reports

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/reporting"
)

func (h *handlers) registerSearch(a *api.API) {
	api.Handle(a, staff.GetRoute("/search", "搜索",
		"search the estates, homes, people, motions, cases, schemes and projects of one's area", model.Search),
		h.searchEverything)
}

type hitsBody struct {
	Items []reporting.Hit `json:"items"`
	Total int             `json:"total" doc:"of this page"`
	More  bool            `json:"more" doc:"there is another page, or of some kind more than the five that are shown"`
}

func (h *handlers) searchEverything(ctx context.Context, in *struct {
	api.Page
	Q        string `query:"q" required:"true" minLength:"1" maxLength:"60" doc:"two characters at least; people by the whole name, the whole or the last four of a phone, or the whole, the last six or the last four of a document's number"`
	Kind     string `query:"kind" enum:"estate,home,person,motion,case,scheme,project" doc:"five of each unless given"`
	EstateID string `query:"estate_id" maxLength:"64" doc:"homes of this estate only"`
}) (*api.Body[hitsBody], error) {
	hits, more, err := h.Reporting.Search(ctx, api.Caller(ctx), reporting.Query{
		Words: in.Q, Kind: in.Kind, EstateID: in.EstateID, Offset: in.Offset(), Limit: in.PageSize,
	})
	if err != nil {
		return nil, err
	}
	list := api.List[reporting.Hit]{Items: hits, Total: int64(len(hits))}
	return api.Answer(hitsBody{Items: list.Items, Total: len(hits), More: more}), nil
}
