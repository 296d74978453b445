package funds

import (
	"context"
	"math"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

type listedPledge struct {
	fundbody.StaffPledgeBody
	Certain bool         `json:"certain,omitempty" doc:"true if q clearly identifies this pledge's home and no other home in the list"`
	Open    []openSource `json:"open,omitempty" doc:"with q: the amounts for which receipts can still be entered, by source"`
}

type openSource struct {
	Source model.Source `json:"source" enum:"@source"`
	Amount quantity.Fen `json:"amount_fen" doc:"the amount that can still be entered from this source, after deducting receipts that await their check"`
}

func newListedPledge(p funds.PledgeView) listedPledge {
	return listedPledge{StaffPledgeBody: fundbody.StaffPledge(p)}
}

func answerWithPledges(rows []funds.PledgeView, total int64, err error) (*api.Body[api.List[listedPledge]], error) {
	return api.Answer(api.ListOf(rows, total, newListedPledge)), err
}

// listPledgesAtDoor returns a page of the pledges of the homes that match a door number, best match first.
func (h *handlers) listPledgesAtDoor(ctx context.Context, of *funds.Purpose, door string,
	page api.Page) (*api.Body[api.List[listedPledge]], error) {
	all, _, err := h.Funds.PledgesTo(ctx, of.Purpose, 0, math.MaxInt32)
	if err != nil {
		return nil, err
	}
	rows, certain, err := funds.NarrowToDoor(ctx, h.Funds.DB, of.EstateID, door, all,
		func(p funds.PledgeView) string { return p.PropertyID })
	if err != nil {
		return nil, err
	}
	rest := rows[min(page.Offset(), len(rows)):]
	list := api.ListOf(rest[:min(page.PageSize, len(rest))], int64(len(rows)), newListedPledge)
	ids := slicex.Map(list.Items, func(p listedPledge) string { return p.ID })
	receivables, err := h.Funds.ReadReceivables(ctx, ids)
	for i := range list.Items {
		p := &list.Items[i]
		p.Certain = p.Contributor.PropertyID == certain
		for _, part := range receivables[p.ID].BySource {
			p.Open = append(p.Open, openSource{Source: part.Source, Amount: part.Amount})
		}
	}
	return api.Answer(list), err
}
