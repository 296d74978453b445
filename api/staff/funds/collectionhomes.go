package funds

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/funds/collection"
	"gongdi/service/funds/dues"
	"gongdi/service/support/versions"
)

func (h *handlers) registerCollectionHomes(a *api.API) {
	api.HandleOn(a, h.onCollection(staff.GetRoute, "/homes", "what each home is asked for and has paid").
		Versioned(versions.Collection), h.listAskedHomes)
	api.HandleOn(a, h.onCollection(staff.GetRoute, "/slips.pdf",
		"a payment slip for each home that has yet to pay, A4; logged"), h.writeSlips)
	api.HandleOn(a, h.onCollection(staff.PutRoute, "/homes/{property_id}",
		"exempt a home, correct its amount, or add it").Versioned(versions.Collection), h.correctAmount)
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/area-reviews",
		"recompute or keep the amounts of homes whose area was corrected"), h.reviewAreas)
	api.HandleOn(a, h.onCollection(staff.CreateRoute, "/homes/{property_id}/receipts",
		"enter a home's payment, with or without a pledge; another person books it"), h.receiveForHome)
}

// AskedHomesQuery holds the parameters that filter the homes of a collection (筹资).
type AskedHomesQuery struct {
	api.IDPath
	staff.DoorQuery
	Building   string `query:"building" maxLength:"100" doc:"returns only the homes of the building with this label"`
	PropertyID string `query:"property_id" maxLength:"64"`
}

func (q *AskedHomesQuery) toFilter() collection.HomeFilter {
	return collection.HomeFilter{Building: q.Building, PropertyID: q.PropertyID, Door: q.Door()}
}

type collectionHomeBody struct {
	fundbody.AskedHomeBody
	Building string                `json:"building"`
	Unit     string                `json:"unit"`
	Room     string                `json:"room"`
	Floor    *int                  `json:"floor,omitempty"`
	Reason   string                `json:"reason,omitempty" doc:"the reason for the home's exemption, or for the last correction of its amount"`
	ToSeller bool                  `json:"refund_to_seller,omitempty" doc:"true if refunds go to the home's seller, as seller and buyer agreed"`
	Refunds  []fundbody.SourceBody `json:"refunds_due" doc:"the amount in refund_due_fen, broken down by source of money"`
	Certain  bool                  `json:"certain,omitempty" doc:"true if the parameter q identifies this home and no other home in the list"`
	NotedBy  *api.StaffName        `json:"decline_noted_staff,omitempty"`
}

func newCollectionHomeBody(h dues.AskedHome) collectionHomeBody {
	body := collectionHomeBody{AskedHomeBody: fundbody.NewAskedHomeBody(h), Building: h.Building, Unit: h.Unit,
		Room: h.Room, Floor: h.Floor, Reason: h.Reason, ToSeller: h.SellerKeeps}
	if h.IsDeclineNoted() {
		body.NotedBy = api.StaffOf(h.NotedBy)
	}
	for _, part := range h.Refunds {
		body.Refunds = append(body.Refunds, fundbody.SourceBody{Source: part.Source, Amount: part.Amount})
	}
	return body
}

func (h *handlers) listAskedHomes(ctx context.Context, c *model.Collection, in *struct {
	api.Page
	AskedHomesQuery
}) (*api.Body[api.List[collectionHomeBody]], error) {
	page, err := h.Collections.ListHomes(ctx, c, in.toFilter(), in.Offset(), in.PageSize)
	if err != nil {
		return nil, err
	}
	list := api.ListOf(page.Homes, int64(page.Total), newCollectionHomeBody)
	for i := range list.Items {
		list.Items[i].Certain = list.Items[i].PropertyID == page.Certain
	}
	return api.Answer(list), nil
}

func (h *handlers) writeSlips(ctx context.Context, c *model.Collection, in *AskedHomesQuery) (*api.File, error) {
	slips, err := h.Collections.ListSlips(ctx, api.Caller(ctx), c, in.toFilter())
	return answerWithFile(staff.PDFType, "slips-"+c.ID+".pdf", document.WriteSlips, slips, err)
}

func (h *handlers) correctAmount(ctx context.Context, c *model.Collection, in *struct {
	api.IDPath
	PropertyID string `path:"property_id"`
	Body       struct {
		Asked  quantity.Fen `json:"asked_fen" minimum:"0" maximum:"10000000000" doc:"the amount to ask of the home, in fen; 0 exempts the home"`
		Reason string       `json:"reason" minLength:"1" maxLength:"200" doc:"the reason for the change; only the office can read it"`
	}
}) (*collectionAnswer, error) {
	return answerWithStage(c, c.Stage,
		h.Collections.CorrectAmount(ctx, api.Caller(ctx), c, in.PropertyID, in.Body.Asked, in.Body.Reason))
}

func (h *handlers) reviewAreas(ctx context.Context, c *model.Collection, in *struct {
	api.IDPath
	Body struct {
		Decision string                `json:"decision" enum:"@area_review"`
		Homes    []collection.HomeArea `json:"homes" minItems:"1" maxItems:"200" doc:"the homes to decide on, with the values that the client read in area_changes"`
		Reason   string                `json:"reason" minLength:"1" maxLength:"200" doc:"the reason for the decision; only the office can read it"`
	}
}) (*collectionAnswer, error) {
	recompute := in.Body.Decision == "recompute"
	return answerWithStage(c, c.Stage,
		h.Collections.ReviewAreas(ctx, api.Caller(ctx), c, in.Body.Homes, recompute, in.Body.Reason))
}

// EntryRequest is an exported alias of entryRequest, for embedding in a request: huma reads only exported fields.
type EntryRequest = entryRequest

func (h *handlers) receiveForHome(ctx context.Context, c *model.Collection, in *struct {
	EntryRequest
	PropertyID string `path:"property_id"`
}) (*api.Body[voucherBody], error) {
	v, err := h.Collections.ReceiveForHome(ctx, api.Caller(ctx), c, in.PropertyID, in.Body.Entry)
	if err != nil {
		return nil, err
	}
	return h.showVoucher(ctx, v, nil)
}
