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
	Total int             `json:"total" doc:"the number of results on this page"`
	More  bool            `json:"more" doc:"true if there is another page or, when kind is omitted, if some kind has more results than the five returned"`
}

func (h *handlers) searchEverything(ctx context.Context, in *struct {
	api.Page
	Q        string `query:"q" required:"true" minLength:"1" maxLength:"60" doc:"the search text, at least two characters. People are found by full name, by phone number (whole or last four digits) or by ID document number (whole, last six or last four characters)"`
	Kind     string `query:"kind" enum:"estate,home,person,motion,case,scheme,project" doc:"the kind of object to search for; if omitted, up to five results of each kind are returned"`
	EstateID string `query:"estate_id" maxLength:"64" doc:"limits the search for homes to this estate"`
}) (*api.Body[hitsBody], error) {
	hits, more, err := h.Reporting.Search(ctx, api.Caller(ctx), reporting.Query{
		Words: in.Q, Kind: in.Kind, EstateID: in.EstateID, Offset: in.Offset(), Limit: in.PageSize,
	})
	return api.Answer(hitsBody{Items: hits, Total: len(hits), More: more}), err
}
