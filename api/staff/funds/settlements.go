package funds

import (
	"context"
	"errors"
	"time"

	"gongdi/api"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/funds"
	"gongdi/service/funds/settlement"
)

func (h *handlers) registerSettlements(a *api.API) {
	const all, one = "/lift-plans/{id}/settlements", "/lift-plans/{id}/settlements/{settlement_id}"
	plan := api.ByID(h.Lifts.PlanOf)
	settlement := func(ctx context.Context, caller model.Caller, param api.Params) (*model.LiftSettlement, error) {
		return h.Settlements.FindSettlement(ctx, caller, param("id"), param("settlement_id"))
	}
	api.HandleOn(a, api.On(staff.GetRoute(all, fundsTag, "a lift's settlements", model.ReadFunds), plan),
		h.listSettlements)
	api.Handle(a, api.On(staff.GetRoute("/lift-plans/{id}/settlement-preview", fundsTag,
		"preview a settlement", model.ReadFunds), plan), h.previewSettlement)
	api.Handle(a, api.On(staff.CreateRoute(all, fundsTag,
		"compute a settlement for a second person to confirm", model.EnterFunds), plan), h.proposeSettlement)
	api.HandleOn(a, api.On(staff.PostRoute(one+"/confirm", fundsTag, "put another person's settlement into effect",
		model.CheckFunds), settlement), h.confirmSettlement)
	api.HandleOn(a, api.On(staff.DeleteRoute(one, fundsTag, "discard a settlement that is not confirmed",
		model.EnterFunds), settlement), h.dropSettlement)
	api.HandleOn(a, api.On(staff.GetRoute(one+"/sheet.pdf", fundsTag, "a settlement for the stairwell, A4; logged",
		model.ReadFunds), settlement), h.printSettlement)

	const topUp = "/pledges/{id}/top-up"
	api.HandleOn(a, h.onPledge(staff.PostRoute(topUp, fundsTag, "enter a home's signed acceptance of its top-up",
		model.EnterFunds)), h.enterTopUp)
	api.HandleOn(a, h.onPledge(staff.PostRoute(topUp+"/decline", fundsTag, "record that a home declines its top-up",
		model.EnterFunds)), h.declineTopUp)
	api.HandleOn(a, h.onPledge(staff.PostRoute(topUp+"/revoke", fundsTag, "revoke a mistaken answer to a top-up",
		model.EnterFunds)), h.revokeTopUp)
	api.HandleOn(a, h.onPledge(staff.GetRoute(topUp+"/files/{file_id}", fundsTag, "a scan of a home's answer to a top-up",
		model.ReadFunds)), h.showTopUpFile)
}

// SettlementPath holds the path parameters that identify a lift plan's settlement (结算).
type SettlementPath struct {
	ID           string `path:"id"`
	SettlementID string `path:"settlement_id"`
}

type settlementBody struct {
	ID     string                `json:"id"`
	Number int                   `json:"number" doc:"the settlement's serial number; 0 until the settlement is confirmed"`
	Status model.SettlementStage `json:"status" enum:"@settlement_status"`
	fundbody.BurdenBody
	Homes      []settledPartyBody `json:"homes"`
	Givers     []settledPartyBody `json:"givers"`
	ComputedAt time.Time          `json:"computed_at"`
	Computer   *api.StaffName     `json:"computed_staff,omitempty"`
	Confirmer  *api.StaffName     `json:"confirmed_staff,omitempty"`
}

type settledPartyBody struct {
	PropertyID string `json:"property_id,omitempty"`
	PledgeID   string `json:"pledge_id"`
	Label      string `json:"label"`
	fundbody.SettledLineBody
	RefundDue quantity.Fen `json:"refund_due_fen,omitempty" doc:"in the settlement that is in effect: the refund that can be entered now"`
	Leaving   quantity.Fen `json:"leaving_fen,omitempty" doc:"in the settlement that is in effect: the refunds that await their second check"`
	Reversing quantity.Fen `json:"reversing_fen,omitempty" doc:"in the settlement that is in effect: the receipts whose reversal awaits its second check"`
	Files     []string     `json:"file_ids,omitempty" doc:"the ids of the scans of the home's answers to top-ups (补交)"`
}

func newSettlementBody(s *funds.Settlement, scans map[string][]string) settlementBody {
	show := func(l funds.SettledLine) settledPartyBody {
		b := settledPartyBody{PledgeID: l.PledgeID, Label: l.Label, SettledLineBody: fundbody.SettledLine(&l),
			RefundDue: l.RefundDue, Leaving: l.Leaving, Reversing: l.Reversing}
		if !l.Outside {
			b.PropertyID = l.ID
		}
		for _, id := range l.ListPapers() {
			b.Files = append(b.Files, scans[id]...)
		}
		return b
	}
	return settlementBody{
		ID: s.ID, Number: s.Number, Status: s.Stage, BurdenBody: fundbody.Burden(s), Homes: slicex.Map(s.Homes, show),
		Givers: slicex.Map(s.Givers, show), ComputedAt: s.ComputedAt, Computer: api.StaffOf(s.ComputedBy),
		Confirmer: api.StaffOf(s.ConfirmedBy),
	}
}

func answerWithSettlement(s *funds.Settlement, err error) (*api.Body[settlementBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(newSettlementBody(s, nil)), nil
}

type settlementsBody struct {
	api.List[settlementBody]
	Current    *settlementBody `json:"current,omitempty" doc:"the confirmed settlement, even if it is outdated, with the payments made up to today"`
	Held       quantity.Fen    `json:"held_fen" doc:"the money in the lift's account"`
	Payable    quantity.Fen    `json:"payable_fen" doc:"held_fen less the expenses, refunds and reversals that await their second check"`
	Unpaid     quantity.Fen    `json:"unpaid_fen" doc:"the suggested amount of unpaid bills for the next settlement"`
	Bookings   int             `json:"bookings"`
	Waiting    int             `json:"waiting" doc:"the number of vouchers that are not checked yet; no settlement can be confirmed until it is 0"`
	GivenUp    bool            `json:"given_up"`
	End        model.LiftEnd   `json:"ended,omitempty" enum:"withdrawn,vote_ended,vote_lost,other_variant"`
	EndWords   string          `json:"ended_words,omitempty"`
	Withdrawal *withdrawalBody `json:"withdrawal,omitempty" doc:"the request to withdraw the lift plan that awaits a second person's confirmation"`
}

type withdrawalBody struct {
	Reason    string        `json:"reason"`
	At        time.Time     `json:"requested_at"`
	Requester api.StaffName `json:"requested_staff"`
}

func (h *handlers) listSettlements(ctx context.Context, plan *model.LiftPlan,
	_ *api.IDPath) (*api.Body[settlementsBody], error) {
	found, err := h.Settlements.ListSettlements(ctx, plan.ID)
	if err != nil {
		return nil, err
	}
	body := settlementsBody{
		List: api.AllOf(found.All, func(s *funds.Settlement) settlementBody { return newSettlementBody(s, nil) }),
		Held: found.Held, Payable: found.Payable, Unpaid: found.Unpaid, Bookings: found.Bookings, Waiting: found.Waiting,
		GivenUp: found.End == model.LiftEndWithdrawn, End: found.End, EndWords: model.LiftEndWords[found.End],
	}
	if found.Current != nil {
		scans, err := h.Settlements.TopUpScans(ctx, found.Current)
		if err != nil {
			return nil, err
		}
		body.Current = new(newSettlementBody(found.Current, scans))
	}
	w, err := h.Lifts.FindWithdrawal(ctx, plan)
	if w != nil {
		body.Withdrawal = &withdrawalBody{Reason: w.Reason, At: w.RequestedAt, Requester: api.StaffName{ID: w.RequestedBy}}
	}
	return api.Answer(body), err
}

func (h *handlers) previewSettlement(ctx context.Context, in *struct {
	api.IDPath
	Unpaid int64 `query:"unpaid_fen" minimum:"0" maximum:"1000000000000"`
}) (*api.Body[settlementBody], error) {
	return answerWithSettlement(h.Settlements.PreviewSettlement(ctx, in.ID, quantity.Fen(in.Unpaid)))
}

func (h *handlers) proposeSettlement(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Reason string       `json:"reason" minLength:"1" maxLength:"500" doc:"the reason for the settlement, which is shown to the homes"`
		Unpaid quantity.Fen `json:"unpaid_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the total of the bills that are still to be paid"`
	}
}) (*api.Body[settlementBody], error) {
	return answerWithSettlement(
		h.Settlements.ProposeSettlement(ctx, api.Caller(ctx), in.ID, in.Body.Reason, in.Body.Unpaid))
}

func (h *handlers) confirmSettlement(ctx context.Context, row *model.LiftSettlement, in *struct {
	SettlementPath
	Body *struct {
		Reason string `json:"reason,omitempty" maxLength:"500"`
	}
}) (*api.Body[settlementBody], error) {
	reason := ""
	if in.Body != nil {
		reason = in.Body.Reason
	}
	return answerWithSettlement(h.Settlements.ConfirmSettlement(ctx, api.Caller(ctx), row, reason))
}

func (h *handlers) dropSettlement(ctx context.Context, row *model.LiftSettlement,
	_ *SettlementPath) (*api.Nothing, error) {
	return nil, h.Settlements.DropSettlement(ctx, api.Caller(ctx), row)
}

func (h *handlers) printSettlement(ctx context.Context, row *model.LiftSettlement,
	_ *SettlementPath) (*api.File, error) {
	paper, err := h.Settlements.SettlementPaper(ctx, api.Caller(ctx), row)
	return answerWithFile(staff.PDFType, "settlement-"+row.ID+".pdf", document.WriteSettlement, paper, err)
}

func (h *handlers) enterTopUp(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body struct {
		fundbody.TopUpBody
		SignedOn quantity.Date `json:"signed_on" format:"date"`
		Files    []string      `json:"file_ids" minItems:"1" maxItems:"20"`
	}
}) (*api.Nothing, error) {
	b := in.Body
	return nil, h.Settlements.EnterTopUp(ctx, api.Caller(ctx), pledge,
		settlement.Answer{SettlementID: b.SettlementID, Part: b.Part, SignedOn: b.SignedOn, Scans: b.Files})
}

func (h *handlers) declineTopUp(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	Body struct {
		fundbody.TopUpBody
		SignedOn quantity.Date `json:"signed_on" format:"date" doc:"the date on which the home answered"`
		Files    []string      `json:"file_ids,omitempty" maxItems:"20"`
	}
}) (*api.Nothing, error) {
	b := in.Body
	return nil, h.Settlements.EnterTopUp(ctx, api.Caller(ctx), pledge,
		settlement.Answer{Declines: true, SettlementID: b.SettlementID, Part: b.Part, SignedOn: b.SignedOn, Scans: b.Files})
}

func (h *handlers) revokeTopUp(ctx context.Context, pledge *model.Pledge, in *staff.ReasonBody) (*api.Nothing, error) {
	return nil, h.Settlements.RevokeTopUp(ctx, api.Caller(ctx), pledge, in.Body.Reason)
}

func (h *handlers) showTopUpFile(ctx context.Context, pledge *model.Pledge, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
}) (*api.File, error) {
	p, err := h.Funds.ReadStanding(ctx, pledge)
	if err != nil {
		return nil, err
	}
	line := p.Standing.Line()
	if line == nil {
		return nil, fault.ErrNotFound
	}
	for _, id := range line.ListPapers() {
		paper, err := api.ShowFile(h.Files.Content(ctx, settlement.TopUpFiles(id), in.FileID))
		if !errors.Is(err, fault.ErrNotFound) {
			return paper, err
		}
	}
	return nil, fault.ErrNotFound
}
