package resident

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/funds"
	"gongdi/service/funds/settlement"
	"gongdi/service/registry"
)

func (h *handlers) registerFunds(a *api.API) {
	const tag = "资金"
	h.registerCollections(a, tag)
	api.HandleOn(a, api.On(putRoute("/lift-plans/{id}/pledges/{property_id}", tag,
		"pledge for one's home on this version of a lift plan"), h.tieToPlanHome), h.pledgeLift)
	api.Handle(a, createRoute("/pledges", tag, "offer money, labour or goods to one's estate"), h.pledgeEstate)
	api.Handle(a, getRoute("/pledges", tag, "one's own pledges, with what came in"), h.myPledges)
	api.HandleOn(a, api.On(postRoute("/pledges/{id}/withdraw", tag,
		"withdraw a pledge; possible until the agreement is signed"), api.ByID(h.Funds.OwnPledge)), h.withdrawPledge)
	api.HandleOn(a, api.On(postRoute("/pledges/{id}/top-up", tag,
		"accept the top-up that a settlement asks beyond the signed share"), api.ByID(h.Funds.OwnPledge)), h.acceptTopUp)
	api.HandleOn(a, api.On(postRoute("/pledges/{id}/top-up/decline", tag,
		"decline the top-up that a settlement asks beyond the signed share"), api.ByID(h.Funds.OwnPledge)), h.declineTopUp)
	api.HandleOn(a, api.On(putRoute("/pledges/{id}/said-paid", tag,
		"say that one has paid, or take that back; it books nothing"), api.ByID(h.Funds.OwnPledge)), h.sayPaid)
	certificate := getRoute("/pledges/{id}/certificate.pdf", tag, "the certificate of what one has pledged and paid, A4")
	api.HandleOn(a, api.On(certificate, api.ByID(h.Funds.VisiblePledge)), h.ownCertificate)
	text := getRoute("/pledges/{id}/certificate", tag, "the certificate of what one has pledged and paid, as text")
	api.HandleOn(a, api.On(text, api.ByID(h.Funds.VisiblePledge)), h.transcribeCertificate)
	for _, of := range []struct {
		path string
		kind model.PurposeType
	}{{"/lift-plans/{id}/funds", model.ForLift}, {"/estates/{id}/funds", model.ForEstate}} {
		r := api.On(getRoute(of.path, tag, "what is pledged and what came in and went out, by source and use"),
			func(ctx context.Context, caller model.Caller, param api.Params) (*funds.Purpose, error) {
				return h.Funds.FindForResident(ctx, caller, model.Purpose{Type: of.kind, ID: param("id")})
			})
		api.HandleOn(a, r, h.fundsOverview)
	}
}

func (h *handlers) pledgeLift(ctx context.Context, home *registry.BoundHome, in *struct {
	api.IDPath
	PropertyID string `path:"property_id"`
	Body       struct {
		Version int                   `json:"plan_version" minimum:"1" maximum:"100000" doc:"the version of the lift plan that the caller read"`
		Sources []fundbody.SourceBody `json:"sources" minItems:"1" maxItems:"10"`
		OnlyIf  *fundbody.OnlyIfBody  `json:"only_if,omitempty"`
	}
}) (*api.Body[fundbody.PledgeBody], error) {
	d := funds.Draft{
		Purpose: model.Purpose{Type: model.ForLift, ID: in.ID}, Version: in.Body.Version, Contributor: model.Household,
		PropertyID: in.PropertyID, Parts: fundbody.Parts(in.Body.Sources),
	}
	if only := in.Body.OnlyIf; only != nil {
		d.Most, d.LeastHomes = only.Most, only.Homes
	}
	return fundbody.AnswerWithPledge(h.Funds.MakePledge(ctx, api.Caller(ctx), home.Relation, d))
}

func (h *handlers) pledgeEstate(ctx context.Context, in *struct {
	Body struct {
		EstateID   string                       `json:"estate_id" minLength:"1" maxLength:"64"`
		PropertyID string                       `json:"property_id" minLength:"1" maxLength:"64"`
		Sources    []fundbody.OfferedSourceBody `json:"sources" minItems:"1" maxItems:"10"`
		fundbody.OfferBody
	}
}) (*api.Body[fundbody.PledgeBody], error) {
	caller := api.Caller(ctx)
	tie, err := h.Funds.FindBinding(ctx, caller, in.Body.PropertyID)
	if err != nil {
		return nil, err
	}
	if tie.EstateID != in.Body.EstateID {
		return nil, fault.InvalidField("body.estate_id", "这一户不在这个小区")
	}
	d := funds.Draft{
		Purpose: model.Purpose{Type: model.ForEstate, ID: in.Body.EstateID}, Contributor: model.Household,
		PropertyID: tie.PropertyID,
	}
	in.Body.ApplyTo(&d, in.Body.Sources...)
	return fundbody.AnswerWithPledge(h.Funds.MakePledge(ctx, caller, tie.Relation, d))
}

func (h *handlers) myPledges(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[fundbody.PledgeBody]], error) {
	rows, total, err := h.Funds.PledgesOfResident(ctx, api.Caller(ctx), in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, fundbody.Pledge)
}

func (h *handlers) withdrawPledge(ctx context.Context, pledge *model.Pledge,
	_ *api.IDPath) (*api.Body[fundbody.PledgeBody], error) {
	return fundbody.AnswerWithPledge(h.Funds.Withdraw(ctx, api.Caller(ctx), pledge))
}

func (h *handlers) sayPaid(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body struct {
		IsPaid bool `json:"said_paid" doc:"true reports the pledge as paid, which pauses payment requests for 14 days while staff look for the money; false clears the report"`
	}
}) (*api.Body[fundbody.PledgeBody], error) {
	return fundbody.AnswerWithPledge(h.Funds.ReportPaid(ctx, api.Caller(ctx), pledge, in.Body.IsPaid))
}

func (h *handlers) acceptTopUp(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body fundbody.TopUpBody
}) (*api.Nothing, error) {
	return nil, h.Settlements.AnswerTopUp(ctx, api.Caller(ctx), pledge,
		settlement.Answer{SettlementID: in.Body.SettlementID, Part: in.Body.Part})
}

func (h *handlers) declineTopUp(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body fundbody.TopUpBody
}) (*api.Nothing, error) {
	return nil, h.Settlements.AnswerTopUp(ctx, api.Caller(ctx), pledge,
		settlement.Answer{Declines: true, SettlementID: in.Body.SettlementID, Part: in.Body.Part})
}

func (h *handlers) ownCertificate(ctx context.Context, pledge *model.Pledge, in *api.IDPath) (*api.File, error) {
	all, err := h.Funds.BuildCertificates(ctx, api.Caller(ctx), pledge)
	if err != nil {
		return nil, err
	}
	return api.NewDownload("application/pdf", "certificate-"+in.ID+".pdf",
		func(w io.Writer) error { return document.WriteCertificates(w, all) })
}

type certificateTextBody struct {
	Blocks []document.TextBlock `json:"blocks"`
}

func (h *handlers) transcribeCertificate(ctx context.Context, pledge *model.Pledge,
	_ *api.IDPath) (*api.Body[certificateTextBody], error) {
	all, err := h.Funds.BuildCertificates(ctx, api.Caller(ctx), pledge)
	if err != nil {
		return nil, err
	}
	return api.Answer(certificateTextBody{Blocks: document.TranscribeCertificates(all)}), nil
}

func (h *handlers) fundsOverview(ctx context.Context, purpose *funds.Purpose,
	_ *api.IDPath) (*api.Body[fundbody.OverviewBody], error) {
	o, err := h.Funds.OverviewOf(ctx, purpose.Purpose)
	if err != nil {
		return nil, err
	}
	uses, err := h.Funds.UsesOf(ctx, purpose.Purpose)
	if err != nil {
		return nil, err
	}
	body := fundbody.Overview(o)
	for _, use := range uses {
		body.Uses = append(body.Uses, fundbody.Use{Note: use.Note, Amount: use.Amount})
	}
	if purpose.Type == model.ForEstate {
		if body.AwaitsExpenses, err = h.Funds.AwaitsExpensesIn(ctx, purpose.ID); err != nil {
			return nil, err
		}
		plan, err := h.Projects.ReadMoneyPlan(ctx, purpose.ID)
		if err != nil {
			return nil, err
		}
		body.PlannedTotal = plan.Total
		body.PlannedNote = plan.Note
		for _, sum := range plan.Sources {
			body.Planned = append(body.Planned, fundbody.PlannedSumBody(sum))
		}
	}
	notice, err := h.Notices.LatestAnnouncement(ctx, api.Caller(ctx),
		model.About{Type: string(purpose.Type), ID: purpose.ID})
	if notice != nil {
		body.Published = &fundbody.PublishedLedger{NoticeID: notice.ID, At: *notice.PublishedAt}
	}
	return api.Answer(body), err
}
