package funds

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/funds/collection"
	"gongdi/service/support/versions"
)

func (h *handlers) registerCollections(a *api.API) {
	api.Handle(a, staff.CreateRoute("/collections", fundsTag, "draft a collection",
		model.EnterFunds).Versioned(versions.Collection), h.createCollection)
	api.Handle(a, staff.GetRoute("/collections", fundsTag, "list collections, each with the fraction that is paid",
		model.ReadOverview), h.listCollections)
	api.HandleOn(a, h.onCollection(staff.GetRoute, "", "a collection; the figures of a draft are a preview").
		Versioned(versions.Collection), h.showCollection)
	api.HandleOn(a, h.onCollection(staff.PutRoute, "", "replace a draft").Versioned(versions.Collection),
		h.editCollection)
	discard := h.onCollection(staff.DeleteRoute, "", "delete a draft").Versioned(versions.Collection)
	api.HandleOn(a, discard, func(ctx context.Context, c *model.Collection, _ *api.IDPath) (*struct{}, error) {
		return &struct{}{}, h.Collections.DiscardCollection(ctx, api.Caller(ctx), c)
	})
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/publish",
		"publish a collection: freeze the amounts and notify the owners").Versioned(versions.Collection),
		func(ctx context.Context, c *model.Collection, _ *api.IDPath) (*collectionAnswer, error) {
			return answerWithStage(c, model.CollectionOpen, h.Collections.PublishCollection(ctx, api.Caller(ctx), c))
		})
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/close", "close a collection; the remaining money is to be refunded"),
		h.endCollection(model.CollectionClosed))
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/cancel",
		"cancel a collection; the remaining money is to be refunded"), h.endCollection(model.CollectionCancelled))
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/reopen", "reopen an ended collection, before the first refund"),
		func(ctx context.Context, c *model.Collection, in *staff.ReasonBody) (*collectionAnswer, error) {
			return answerWithStage(c, model.CollectionOpen,
				h.Collections.ReopenCollection(ctx, api.Caller(ctx), c, in.Body.Reason))
		})
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/extend", "move the due date of a running collection"),
		h.extendCollection)
	api.HandleOn(a, h.onCollection(staff.PostRoute, "/continue", "let a collection go on after a project was stopped"),
		func(ctx context.Context, c *model.Collection, in *staff.ReasonBody) (*collectionAnswer, error) {
			return answerWithStage(c, model.CollectionOpen,
				h.Collections.ContinueCollection(ctx, api.Caller(ctx), c, in.Body.Reason))
		})
	h.registerCollectionHomes(a)
}

func (h *handlers) extendCollection(ctx context.Context, c *model.Collection, in *struct {
	api.IDPath
	Body struct {
		DueOn  quantity.Date `json:"due_on" format:"date"`
		Reason string        `json:"reason" minLength:"1" maxLength:"200"`
	}
}) (*collectionAnswer, error) {
	return answerWithStage(c, model.CollectionOpen,
		h.Collections.ExtendCollection(ctx, api.Caller(ctx), c, in.Body.DueOn, in.Body.Reason))
}

func (h *handlers) onCollection(newRoute func(path, tag, name string, right model.Right) api.Route,
	below, name string) api.RouteOn[*model.Collection] {
	r := newRoute("/collections/{id}"+below, fundsTag, name, model.EnterFunds)
	if r.Method == http.MethodGet {
		r.Right = model.ReadFunds
	}
	return api.On(r, api.ByID(h.Collections.FindCollection))
}

type collectionRequest struct {
	fundbody.CollectionTerms
	Exemptions []collection.Exemption `json:"exemptions,omitempty" maxItems:"2000"`
}

func (b *collectionRequest) toCollection() model.Collection {
	return model.Collection{ScopeType: b.Scope.Type, ScopeID: b.Scope.ID, Title: b.Title, Basis: b.Basis,
		Amount: b.Amount, DueOn: b.DueOn, Target: b.Target, WithAccessories: b.WithAccessories, WholeYuan: b.WholeYuan}
}

type collectionRef struct {
	ID     string                `json:"id"`
	Status model.CollectionStage `json:"status" enum:"@collection_status"`
}

type collectionAnswer = api.Body[collectionRef]

func answerWithStage(c *model.Collection, stage model.CollectionStage, err error) (*collectionAnswer, error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(collectionRef{ID: c.ID, Status: stage}), nil
}

func (h *handlers) createCollection(ctx context.Context,
	in *struct{ Body collectionRequest }) (*collectionAnswer, error) {
	c, err := h.Collections.CreateCollection(ctx, api.Caller(ctx), in.Body.toCollection(), in.Body.Exemptions)
	return answerWithStage(c, model.CollectionDraft, err)
}

func (h *handlers) editCollection(ctx context.Context, c *model.Collection, in *struct {
	api.IDPath
	Body collectionRequest
}) (*collectionAnswer, error) {
	return answerWithStage(c, model.CollectionDraft,
		h.Collections.EditCollection(ctx, api.Caller(ctx), c, in.Body.toCollection(), in.Body.Exemptions))
}

func (h *handlers) endCollection(stage model.CollectionStage) func(context.Context, *model.Collection,
	*staff.ReasonBody) (*collectionAnswer, error) {
	return func(ctx context.Context, c *model.Collection, in *staff.ReasonBody) (*collectionAnswer, error) {
		return answerWithStage(c, stage, h.Collections.EndCollection(ctx, api.Caller(ctx), c, stage, in.Body.Reason))
	}
}

func (h *handlers) listCollections(ctx context.Context, in *struct {
	api.Page
	EstateID string                `query:"estate_id" maxLength:"64"`
	Status   model.CollectionStage `query:"status" enum:"@collection_status"`
}) (*api.Body[api.List[fundbody.CollectionBody]], error) {
	views, total, err := h.Collections.ListCollections(ctx, api.Caller(ctx), in.EstateID, in.Status,
		in.Offset(), in.PageSize)
	return api.ConvertPage(views, total, err, fundbody.NewCollectionBody)
}

type collectionDetail struct {
	fundbody.CollectionBody
	Obstacle   string                   `json:"obstacle,omitempty" doc:"the reason why the draft cannot be published"`
	Exemptions []collection.Exemption   `json:"exemptions"`
	Buildings  []collectionBuilding     `json:"buildings"`
	Unasked    []fundbody.AskedHomeBody `json:"unasked" doc:"the homes that came into the collection's scope after it was published"`

	AreaChanges []collection.AreaChange `json:"area_changes" doc:"the homes whose area was corrected, and whose amount awaits a clerk's decision"`
}

type collectionBuilding struct {
	Building string       `json:"building"`
	Claim    quantity.Fen `json:"refund_claim_fen"`
	Slips    int          `json:"slips" doc:"the number of homes in the building that get a payment slip; each slip is one page"`
	fundbody.CollectionProgress
}

func (h *handlers) showCollection(ctx context.Context, c *model.Collection,
	_ *api.IDPath) (*api.Body[collectionDetail], error) {
	v, err := h.Collections.ViewCollection(ctx, c)
	if err != nil {
		return nil, err
	}
	body := collectionDetail{CollectionBody: fundbody.NewCollectionBody(v), Obstacle: v.Obstacle}
	progress := map[string]*collect.Progress{}
	claims := map[string]quantity.Fen{}
	slips := map[string]int{}
	for i := range v.Homes {
		home := &v.Homes[i]
		if progress[home.Building] == nil {
			progress[home.Building] = &collect.Progress{}
			body.Buildings = append(body.Buildings, collectionBuilding{Building: home.Building})
		}
		progress[home.Building].Add(home.Dues())
		claims[home.Building] += home.Claim
		if c.Stage == model.CollectionOpen && home.IsToRemind(h.Funds.Now()) {
			slips[home.Building]++
		}
		if home.IsExempt() {
			body.Exemptions = append(body.Exemptions, collection.Exemption{PropertyID: home.PropertyID, Reason: home.Reason})
		}
	}
	for i, b := range body.Buildings {
		body.Buildings[i].Claim = claims[b.Building]
		body.Buildings[i].Slips = slips[b.Building]
		body.Buildings[i].CollectionProgress = fundbody.NewCollectionProgress(*progress[b.Building], v.Target)
	}
	if body.AreaChanges, err = h.Collections.ListAreaChanges(ctx, v); err != nil {
		return nil, err
	}
	unasked, err := h.Collections.ListUnaskedHomes(ctx, v)
	body.Unasked = slicex.Map(unasked, fundbody.NewAskedHomeBody)
	return api.Answer(body), err
}
