package resident

import (
	"context"
	"io"
	"slices"
	"time"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/api/body/outsidebody"
	"gongdi/api/body/votebody"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/doubts"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/voting"
)

func (h *handlers) registerLifts(a *api.API) {
	const tag = "加装电梯"
	h.registerLiftDrawings(a, tag)
	h.registerOrganiser(a, tag)
	api.HandleOn(a, api.On(putRoute("/units/{unit_id}/lift-intents/{property_id}", tag,
		"say what one's household thinks of a lift; it binds nobody"), h.tieToUnitHome), h.recordIntent)
	api.HandleOn(a, h.inUnit(getRoute("/units/{unit_id}/lift-intents", tag,
		"the neighbours' intents as counts, once five have answered")), h.listLiftIntents)
	api.HandleOn(a, h.inUnit(postRoute("/units/{unit_id}/lift-campaigns", tag,
		"ask the neighbours for their wishes, and the community for a plan")), h.startCampaign)
	api.HandleOn(a, h.onLift(getRoute("/lift-plans/{id}", tag, "a lift plan with every home's share")), h.showLift)
	api.HandleOn(a, h.onLift(getRoute("/lift-plans/{id}/my-share", tag,
		"what one's home pays under each lift plan, and how that is computed")), h.myShare)
	api.HandleOn(a, h.onAgreement(getRoute("/lift-plans/{id}/agreement.pdf", tag, "the agreement on this version, A4")),
		h.readAgreement)
	api.HandleOn(a, h.onAgreement(getRoute("/lift-plans/{id}/agreement", tag, "the agreement on this version, as text")),
		h.transcribeAgreement)
	api.HandleOn(a, api.On(putRoute("/lift-plans/{id}/agreement/{property_id}", tag,
		"sign the cost agreement on this version"), h.tieToPlanHome), h.signLift(model.LiftAgreement))
	api.HandleOn(a, api.On(putRoute("/lift-plans/{id}/consent/{property_id}", tag,
		"consent to the lift occupying part of one's property"), h.tieToPlanHome), h.signLift(model.LiftConsent))
	api.HandleOn(a, api.On(putRoute("/lift-plans/{id}/compensation/{property_id}", tag,
		"accept or refuse one's home's compensation; it is no vote"), h.tieToPlanHome), h.answerCompensation)
}

func (h *handlers) inUnit(r api.Route) api.RouteOn[[]registry.BoundHome] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) ([]registry.BoundHome, error) {
		return h.Lifts.ListBindings(ctx, caller, param("unit_id"))
	})
}

func (h *handlers) onLift(r api.Route) api.RouteOn[*lifts.SeenPlan] {
	return api.On(r, api.ByID(h.Lifts.FindPlanForResident))
}

func (h *handlers) tieToUnitHome(ctx context.Context, caller model.Caller,
	param api.Params) (*registry.BoundHome, error) {
	return h.Lifts.FindBinding(ctx, caller, param("unit_id"), param("property_id"))
}

func (h *handlers) tieToPlanHome(ctx context.Context, caller model.Caller,
	param api.Params) (*registry.BoundHome, error) {
	p, err := h.Lifts.FindPlanForResident(ctx, caller, param("id"))
	if err != nil {
		return nil, err
	}
	return h.Lifts.FindBinding(ctx, caller, p.UnitID, param("property_id"))
}

type unitIntentsBody struct {
	UnitID string `json:"unit_id"`
	Homes  int    `json:"homes"`
	Least  int    `json:"shown_from" doc:"the minimum number of answers at which counts are shown"`
	Shown  bool   `json:"shown"`

	Answers  *int                               `json:"answers" nullable:"true" doc:"the number of answers; null until the counts are shown"`
	Counts   api.Maybe[liftbody.LiftCountsBody] `json:"counts" doc:"the answers counted by stance, willingness to pay and concern; null until the counts are shown"`
	Mine     []liftbody.LiftIntentBody          `json:"mine" doc:"the intents (意愿摸底) of the caller's own homes, as far as the caller may read them"`
	Campaign *time.Time                         `json:"campaign_started_at,omitempty"`

	IsWithheld bool `json:"withheld,omitempty" example:"true" doc:"true if the counts are not shown because the caller is the stairwell's organiser"`

	IsAsking bool          `json:"asking_neighbours" doc:"true if an owner has asked the neighbours, and neither a plan nor a deferral has followed"`
	Deferral *liftDeferral `json:"deferral,omitempty" doc:"why the community drafts no plan for now (暂不办理); omitted after a new request or a plan"`
}

type liftDeferral struct {
	Reason string    `json:"reason"`
	At     time.Time `json:"at"`
}

func (h *handlers) listLiftIntents(ctx context.Context, ties []registry.BoundHome,
	path *UnitPath) (*api.Body[unitIntentsBody], error) {
	in, err := h.Lifts.IntentsOf(ctx, path.UnitID)
	if err != nil {
		return nil, err
	}
	body := unitIntentsBody{UnitID: path.UnitID, Homes: in.Homes, Least: lifts.MinAnswersShown, Shown: in.Shown()}
	if body.Shown {
		// The organiser knocks on one door at a time, so a count that moves would disclose that home's answer.
		organiser, err := h.Lifts.FindOrganiser(ctx, path.UnitID)
		if err != nil {
			return nil, err
		}
		body.IsWithheld = organiser.IsConfirmedAs(api.Caller(ctx).ID)
		body.Shown = !body.IsWithheld
	}
	if body.Shown {
		body.Answers, body.Counts = &in.Answers, api.Some(liftbody.LiftCounts(in))
	}
	for _, said := range slices.Concat(in.Said, in.Others) {
		for _, t := range ties {
			isOwnersWord := said.Relation == model.RelationOwner && t.Relation != model.RelationTenant
			mayRead := isOwnersWord || t.Relation == model.RelationFamily || said.ResidentID == api.Caller(ctx).ID
			isOfHousehold := said.AuthorBound || said.NotedBy != ""
			if t.PropertyID == said.PropertyID && isOfHousehold && mayRead {
				body.Mine = append(body.Mine, liftbody.LiftIntent(said))
			}
		}
	}
	request, err := h.Lifts.RequestOf(ctx, path.UnitID)
	if err != nil {
		return nil, err
	}
	body.Campaign = request.AskedAt
	body.IsAsking = request.IsAsking()
	if request.IsDeferred() {
		body.Deferral = &liftDeferral{Reason: request.DeferralReason, At: *request.DeferredAt}
	}
	return api.Answer(body), nil
}

// UnitPath is the path parameter that identifies a stairwell (单元).
type UnitPath struct {
	UnitID string `path:"unit_id"`
}

func (h *handlers) startCampaign(ctx context.Context, home []registry.BoundHome,
	in *UnitPath) (*api.Body[unitIntentsBody], error) {
	if err := h.Lifts.Start(ctx, api.Caller(ctx), in.UnitID); err != nil {
		return nil, err
	}
	return h.listLiftIntents(ctx, home, in)
}

func (h *handlers) recordIntent(ctx context.Context, tie *registry.BoundHome, in *struct {
	UnitPath
	PropertyID string `path:"property_id"`
	Body       struct {
		Stance   model.Stance    `json:"stance" enum:"@stance"`
		WillPay  model.WillPay   `json:"will_pay" enum:"@will_pay"`
		MaxFen   *quantity.Fen   `json:"max_fen,omitempty" minimum:"0" maximum:"1000000000000" doc:"the maximum amount that the household would pay"`
		Concerns []model.Concern `json:"concerns,omitempty" maxItems:"5" enum:"@lift_concern"`

		PlanID  string `json:"plan_id,omitempty" maxLength:"64" example:"01k7g3m9q2v8x4c6b5n0r1t7wz" doc:"required with an owner's will_pay no: the id of the lift plan whose share the owner declines. The home's pledge to that plan is withdrawn; an owner's earlier stance and concerns are kept"`
		Version int    `json:"plan_version,omitempty" minimum:"1" maximum:"100000" example:"1" doc:"with plan_id: the version of the plan that the caller read"`
	}
}) (*api.Body[unitIntentsBody], error) {
	said := model.LiftIntent{Stance: in.Body.Stance, WillPay: in.Body.WillPay,
		MaxFen: in.Body.MaxFen, Concerns: in.Body.Concerns}
	var err error
	switch {
	case in.Body.PlanID == "":
		err = h.Lifts.RecordIntent(ctx, api.Caller(ctx), tie, said)
	case said.WillPay != model.WouldNotPay:
		err = fault.InvalidField("body.will_pay", "写明方案时只能回答不愿意；愿意的，请答应出钱")
	default:
		err = h.Funds.DeclineLift(ctx, api.Caller(ctx), tie, in.Body.PlanID, in.Body.Version, said)
	}
	if err != nil {
		return nil, err
	}
	return h.listLiftIntents(ctx, []registry.BoundHome{*tie}, &in.UnitPath)
}

func (h *handlers) showLift(ctx context.Context, plan *lifts.SeenPlan,
	_ *api.IDPath) (*api.Body[liftbody.LiftPlanBody], error) {
	p, err := h.Lifts.Read(ctx, plan.LiftPlan, 0)
	if err != nil {
		return nil, err
	}
	return api.Answer(newPlanBody(p, plan.Ties)), nil
}

func (h *handlers) readAgreement(ctx context.Context, plan *lifts.SeenPlan, in *struct {
	api.IDPath
	Sheet bool `query:"blank_sheet" doc:"true returns the blank signature sheet (签字表) instead; for the stairwell's organiser only"`
}) (*api.File, error) {
	state, err := h.Lifts.StateOf(ctx, plan.LiftPlan, 0)
	if err != nil {
		return nil, err
	}
	if in.Sheet {
		return h.printBlankSheet(ctx, state)
	}
	return api.NewDownload("application/pdf", "agreement.pdf",
		func(w io.Writer) error { return document.WriteLiftAgreement(w, state.Paper()) })
}

type agreementTextBody struct {
	Version int                  `json:"version" doc:"the version to send as agreement_version when signing this text"`
	Blocks  []document.TextBlock `json:"blocks"`
}

func (h *handlers) transcribeAgreement(ctx context.Context, plan *lifts.SeenPlan,
	_ *api.IDPath) (*api.Body[agreementTextBody], error) {
	state, err := h.Lifts.StateOf(ctx, plan.LiftPlan, 0)
	if err != nil {
		return nil, err
	}
	blocks := document.TranscribeAgreement(state.Paper())
	return api.Answer(agreementTextBody{Version: state.Plan.As.Version, Blocks: blocks}), nil
}

// VariantBody holds one home's share and related amounts under one of its stairwell's lift plans.
type VariantBody struct {
	PlanID  string          `json:"plan_id"`
	Title   string          `json:"title"`
	Version int             `json:"version"`
	Status  model.LiftStage `json:"status" enum:"@plan_status"`
	ToShare quantity.Fen    `json:"to_share_fen"`
	Share   quantity.Fen    `json:"share_fen"`
	Floor   *int            `json:"floor" nullable:"true"`
	Area    *quantity.Area  `json:"area_m2" nullable:"true"`
	Joins   bool            `json:"joins"`
	Reason  string          `json:"reason" doc:"a sentence that explains the home's share"`
	Yearly  quantity.Fen    `json:"yearly_fen"`

	Compensation quantity.Fen `json:"compensation_fen" doc:"the compensation that the home receives"`
	Advance      quantity.Fen `json:"back_fen" example:"1960800" doc:"the part of the subsidy that the home pays on top of share_fen, and gets back when the subsidy arrives"`
}

type myShareBody struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label"`
	VariantBody
	Agreement *liftbody.LiftSignatureBody `json:"agreement,omitempty" doc:"the home's signature or refusal on this version of the cost agreement"`
	Variants  []VariantBody               `json:"variants" doc:"the home's share under each lift plan proposed to the stairwell, including this one"`

	Relation   model.Relation              `json:"relation" enum:"owner,tenant,family" doc:"the caller's relation to the home"`
	Occupied   bool                        `json:"occupied" doc:"true if the lift occupies part of the home (专有部分), which requires the home's consent"`
	Consent    *liftbody.LiftSignatureBody `json:"consent,omitempty" doc:"the home's consent, or refusal, to the lift occupying part of the home"`
	Formed     bool                        `json:"agreement_formed" doc:"true if all paying homes have signed, so that the home's signature cannot be withdrawn; unless the caller is a tenant, also true if the home's earlier signature stays binding during a buy-in"`
	Ended      bool                        `json:"ended" doc:"true if the plan is withdrawn, its vote failed or was annulled or replaced, or another plan is in force"`
	VoteEnded  bool                        `json:"vote_ended,omitempty" doc:"true if the vote on the plan was annulled or replaced"`
	OtherHomes []votebody.Home             `json:"other_homes" doc:"the caller's other homes in the same stairwell"`
	Telephone  string                      `json:"telephone" doc:"the telephone number of the community, or else of the street office; empty if neither has one"`

	SharesHidden bool `json:"shares_hidden,omitempty" doc:"true if the caller is a tenant; the home's amounts are then 0, and the owner's answers are omitted" example:"true"`

	WithdrawalReason string `json:"withdrawal_reason,omitempty" doc:"for a withdrawn plan: the reason that the office gave"`

	OtherInForce string        `json:"other_in_force,omitempty" doc:"the id of the rival lift plan that is in force instead of this one"`
	Note         string        `json:"note,omitempty" doc:"a note for the resident on what applies and what to do, such as after a lapsed signature, during a buy-in, or when another plan is in force"`
	SettledPart  *quantity.Fen `json:"settled_part_fen,omitempty" doc:"for a version that lets homes join after a settlement (结算): this home's part of the settled cost that the homes bear"`

	Way          liftStageBody  `json:"way" doc:"the plan's progress, with the same stage that staff see"`
	Verdict      voting.Verdict `json:"verdict" enum:"@verdict" doc:"the outcome of the owners' vote on this version"`
	Suspended    bool           `json:"suspended,omitempty" doc:"true if the vote is challenged and the plan has not ended; meanwhile no signature is accepted and no payment is requested"`
	Refused      bool           `json:"refused,omitempty" doc:"true if the home has refused to sign this version"`
	PaperWaiting bool           `json:"paper_waiting,omitempty" doc:"true if the home's paper signature on the agreement awaits the second check"`
	PaperOnly    bool           `json:"paper_only,omitempty" doc:"true if an organisation owns the home and must therefore sign on paper"`

	Summary *lifts.AgreementSummary `json:"summary,omitempty" doc:"a plain-language summary of this version's agreement; omitted if the home signed the owners' own paper agreement or is not in this version"`

	MayAnswer bool                     `json:"may_answer,omitempty" example:"true" doc:"true if the caller may give or change the answer on whether the home would pay its share"`
	Answer    *liftbody.LiftAnswerBody `json:"answer,omitempty" doc:"for an owner before the vote: the home's answer on whether it would pay its share"`

	CompensationAnswer *liftbody.CompensationBody `json:"compensation,omitempty" doc:"for an owner of a compensated home: the sum with the home's answer"`

	Denied []doubts.OwnEntry `json:"denied,omitempty" doc:"the home's denied (否认) entries on this plan, in the format of GET /me/entries"`

	OutsideRecords []outsidebody.OutsideRecordBody `json:"outside_records,omitempty"`
}

func newVariantBody(m lifts.OwnShare) VariantBody {
	return VariantBody{
		PlanID: m.Plan.ID, Title: m.As.Title, Version: m.As.Version, Status: m.Plan.Stage,
		ToShare: m.As.ToShare, Share: m.Share.Fen,
		Floor: m.Share.Floor, Area: m.Share.Area,
		Joins: m.Share.Joins, Reason: m.Reason,
		Yearly: m.Share.Yearly, Compensation: m.Share.Compensation, Advance: m.Share.Advance,
	}
}

func (h *handlers) myShare(ctx context.Context, p *lifts.SeenPlan, in *struct {
	api.IDPath
	PropertyID string `query:"property_id" maxLength:"64" doc:"the id of the home; defaults to the caller's first home in the stairwell"`
}) (*api.Body[myShareBody], error) {
	tie, err := h.findOwnHome(ctx, p, in.PropertyID)
	if err != nil {
		return nil, err
	}
	way, err := h.Reporting.ReadLiftWay(ctx, p.LiftPlan)
	if err != nil {
		return nil, err
	}
	state := way.State
	of, variants := lifts.MyShare(state.Plan, way.Variants, tie)
	body := myShareBody{PropertyID: tie.PropertyID, Label: tie.Label, VariantBody: newVariantBody(*of),
		Way: newLiftStage(way), Verdict: state.Verdict, PaperOnly: tie.Tenure == model.TenureOrganisation}
	body.Variants = slicex.Map(variants, newVariantBody)
	body.Relation = tie.Relation
	body.OutsideRecords = outsidebody.ListConfirmed(state.ListRecords())
	body.Ended = state.HasEnded()
	if body.WithdrawalReason, err = h.findWithdrawalReason(ctx, &state.Plan.Plan); err != nil {
		return nil, err
	}
	body.Suspended = state.IsSuspended()
	body.VoteEnded = state.Verdict.HasEnded()
	if state.Rival != nil {
		body.OtherInForce = state.Rival.Plan.ID
	}
	if err := h.addOtherHomes(ctx, p.UnitID, &body); err != nil {
		return nil, err
	}
	if tie.Relation == model.RelationTenant {
		body.SharesHidden = true
		body.Formed = state.Formed()
		return api.Answer(body), nil
	}
	body.Summary = state.Summarize(tie.PropertyID, way.Facts.Money.HasAccount)
	body.Formed = state.IsFinalFor(tie.PropertyID)
	body.Note = state.NoteFor(tie.PropertyID)
	if body.SettledPart, err = h.Lifts.SettledPart(ctx, state.Plan, tie.PropertyID); err != nil {
		return nil, err
	}
	if own := state.Home(tie.PropertyID); own != nil {
		body.Occupied = own.Share.Occupied
		body.Agreement, body.Consent = liftbody.LiftSignature(own.Agreement), liftbody.LiftSignature(own.Consent)
		body.Refused = own.Refuses(model.LiftAgreement)
		body.PaperWaiting = own.AwaitsCheck(model.LiftAgreement)
	}
	if way.Facts.IsBeforeVote() {
		answer, mayAnswer, err := h.readShareQuestion(ctx, state.State, tie.PropertyID, tie.Relation)
		if err != nil {
			return nil, err
		}
		body.Answer = liftbody.NewLiftAnswer(answer)
		body.MayAnswer = mayAnswer
	}
	if body.CompensationAnswer, err = h.readOwnCompensation(ctx, state.Plan, tie); err != nil {
		return nil, err
	}
	if body.Denied, err = h.Doubts.ListDenied(ctx, api.Caller(ctx).ID); err != nil {
		return nil, err
	}
	body.Denied = slices.DeleteFunc(body.Denied, func(e doubts.OwnEntry) bool {
		return e.PlanID != p.ID || e.PropertyID != tie.PropertyID
	})
	return api.Answer(body), nil
}

// addOtherHomes adds the caller's other verified homes in the stairwell, and the telephone number of the community or,
// failing that, of the street office.
func (h *handlers) addOtherHomes(ctx context.Context, unitID string, body *myShareBody) error {
	bindings, err := h.Bindings.BindingsOf(ctx, api.Caller(ctx).ID)
	for i := range bindings {
		b := newBindingBody(bindings[i])
		if b.UnitID != unitID || b.Status != model.BindingVerified {
			continue
		}
		body.Telephone = b.Telephone
		if home := (votebody.Home{ID: b.PropertyID, Label: b.Label}); home.ID != body.PropertyID &&
			!slices.Contains(body.OtherHomes, home) {
			body.OtherHomes = append(body.OtherHomes, home)
		}
	}
	return err
}

// findOwnHome returns the caller's home with the given ID in a lift plan's stairwell, or the caller's first home there
// if propertyID is empty.
func (h *handlers) findOwnHome(ctx context.Context, p *lifts.SeenPlan, propertyID string) (*registry.BoundHome, error) {
	if propertyID != "" {
		return h.Lifts.FindBinding(ctx, api.Caller(ctx), p.UnitID, propertyID)
	}
	return &p.Ties[0], nil
}

type signRequest struct {
	api.IDPath
	PropertyID string `path:"property_id"`
	Body       struct {
		Version int  `json:"agreement_version" minimum:"1" maximum:"100000" doc:"the version of the agreement that the caller read"`
		Accept  bool `json:"accept" doc:"true signs; false refuses this version or withdraws a signature. A signature on the cost agreement can be withdrawn until it is final, normally when all paying homes have signed"`
	}
}

type signatureAnswer = api.Body[liftbody.LiftSignatureBody]

func (h *handlers) signLift(kind model.LiftPaper) func(context.Context, *registry.BoundHome,
	*signRequest) (*signatureAnswer, error) {
	return func(ctx context.Context, tie *registry.BoundHome, in *signRequest) (*signatureAnswer, error) {
		row, err := h.Lifts.Sign(ctx, api.Caller(ctx), in.ID, tie, lifts.Declaration{
			PropertyID: in.PropertyID, Version: in.Body.Version, Kind: kind, Accept: in.Body.Accept,
		})
		if err != nil {
			return nil, err
		}
		return api.Answer(*liftbody.LiftSignature(row)), nil
	}
}
