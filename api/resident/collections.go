package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds/collection"
)

func (h *handlers) registerCollections(a *api.API, tag string) {
	own := api.ByID(h.Collections.FindOwnCollection)
	api.HandleOn(a, api.On(getRoute("/collections/{id}", tag, "what a collection asks of one's homes, and its total"),
		own), h.showCollection)
	api.HandleOn(a, api.On(putRoute("/collections/{id}/pledges/{property_id}", tag,
		"pledge or decline what one's home is asked for"), own), h.promiseAmount)
}

// ownCollectionBody is a fund-raising collection (筹资) as a resident sees it. It omits the total requested and the exact
// percentage paid, from which a reader could work out that other homes are exempt.
type ownCollectionBody struct {
	fundbody.CollectionHead
	collect.Takings                          // of all homes
	Progress        string                   `json:"progress_words"`
	Homes           []fundbody.AskedHomeBody `json:"homes" doc:"the homes that the caller owns, or in which the caller is a confirmed relative"`
	ReadOnly        []string                 `json:"read_only_property_ids,omitempty" doc:"the ids of the entries in homes for which the caller is only a relative, and so cannot answer"`
}

func (h *handlers) showCollection(ctx context.Context, own *collection.OwnCollection,
	_ *api.IDPath) (*api.Body[ownCollectionBody], error) {
	v, err := h.Collections.ViewOwnCollection(ctx, own)
	if err != nil {
		return nil, err
	}
	body := ownCollectionBody{CollectionHead: fundbody.NewCollectionHead(v), Takings: v.Progress.Takings,
		Progress: v.DescribePublicProgress(), ReadOnly: own.ReadOnlyIDs}
	body.Homes = slicex.Map(v.Homes, fundbody.NewAskedHomeBody)
	return api.Answer(body), nil
}

func (h *handlers) promiseAmount(ctx context.Context, own *collection.OwnCollection, in *struct {
	api.IDPath
	PropertyID string `path:"property_id"`
	Body       struct {
		Amount  quantity.Fen `json:"amount_fen" minimum:"0" maximum:"1000000000000" doc:"the amount asked of the home, as the client read it; 0 if decline is true"`
		Decline bool         `json:"decline,omitempty" doc:"declines to contribute to this collection; possible until money has been received from the home"`
	}
}) (*api.Body[ownCollectionBody], error) {
	var err error
	switch {
	case in.Body.Decline != (in.Body.Amount == 0):
		err = fault.InvalidField("body.amount_fen", "愿意出，金额要大于 0；这次不出，金额要填 0")
	case in.Body.Decline:
		err = h.Collections.DeclineAmount(ctx, api.Caller(ctx), own.Collection, in.PropertyID)
	default:
		err = h.Collections.PromiseAmount(ctx, api.Caller(ctx), own.Collection, in.PropertyID, in.Body.Amount)
	}
	if err != nil {
		return nil, err
	}
	return h.showCollection(ctx, own, nil)
}
