package lifts

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/lifts"
	"gongdi/service/support/versions"
)

func (h *handlers) registerLifts(a *api.API) {
	const tag = "加装电梯"
	api.Handle(a, staff.PostRoute("/lift-plans/preview", tag, "compute the shares of a lift plan; nothing is stored",
		model.PlanLifts), h.previewLift)
	create := staff.CreateRoute("/lift-plans", tag, "propose a lift plan to a stairwell", model.PlanLifts)
	api.Handle(a, create.Versioned(versions.LiftPlan), h.createLift)
	api.Handle(a, staff.GetRoute("/lift-plans", tag, "list the lift plans of one's area", model.ReadLifts), h.listLifts)
	api.HandleOn(a, h.onLift(staff.GetRoute("/lift-plans/{id}", tag, "a lift plan with every home's share",
		model.ReadLifts)).Versioned(versions.LiftPlan), h.showLift)
	api.Handle(a, h.onLift(staff.PutRoute("/lift-plans/{id}", tag,
		"edit a lift plan's text, or replace it by a new version, which needs new signatures unless homes only join; "+
			"one that is signed, voted on or paid for waits for another person", model.PlanLifts)).
		Versioned(versions.LiftPlan), h.reviseLift)
	api.Handle(a, h.onLift(staff.PostRoute("/lift-plans/{id}/revision/confirm", tag,
		"confirm another person's revision, which becomes the next version", model.PlanLifts)).
		Versioned(versions.LiftPlan), h.confirmLiftRevision)
	api.Handle(a, h.onLift(staff.DeleteRoute("/lift-plans/{id}/revision", tag,
		"discard the proposed revision", model.PlanLifts)), h.dropLiftRevision)
	api.Handle(a, h.onLift(staff.PostRoute("/lift-plans/{id}/withdraw", tag,
		"withdraw a lift plan; once money has come in, a second person must request it too",
		model.PlanLifts)), h.withdrawLift)
	api.Handle(a, h.onLift(staff.DeleteRoute("/lift-plans/{id}/withdrawal", tag,
		"discard a withdrawal that waits for a second person", model.PlanLifts)),
		func(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
			return nil, h.Lifts.DropWithdrawal(ctx, api.Caller(ctx), in.ID)
		})
	api.Handle(a, h.onLift(staff.PutRoute("/lift-plans/{id}/motion", tag,
		"link an owners' vote to this version", model.PlanLifts)).Versioned(versions.LiftPlan), h.linkMotion)
	api.Handle(a, h.onLift(staff.GetRoute("/lift-plans/{id}/drawings/{file_id}", tag,
		"a drawing of any version, or of the proposed one", model.ReadLifts)), h.showDrawing)
	h.registerJoining(a)
	api.Handle(a, h.onLift(staff.CreateRoute("/lift-plans/{id}/hearings", tag,
		"record the hearing of an affected neighbour", model.PlanLifts)), h.hearLift)
	api.Handle(a, staff.GetRoute("/lift-campaigns", tag, "stairwells that want a lift, the newest first",
		model.ReadLifts),
		h.listCampaigns)
	unit := func(ctx context.Context, caller model.Caller, param api.Params) (*lifts.Unit, error) {
		return h.Lifts.UnitOf(ctx, caller, param("unit_id"))
	}
	api.HandleOn(a, api.On(staff.GetRoute("/units/{unit_id}/lift-intents", tag,
		"the intents of a stairwell's homes on a lift", model.ReadLifts), unit).Versioned(versions.LiftRequest),
		h.listIntents)
	h.registerWishes(a, tag)
	api.HandleOn(a, api.On(staff.GetRoute("/units/{unit_id}/missing-floors", tag,
		"homes without a floor, each with a proposal from its room number", model.ReadLifts), unit), h.listMissingFloors)
	h.registerSheets(a)
	h.liftPapers(a)
	h.liftSteps(a)
	h.registerPresets(a)
}

// onLift extends the route with a loader for the lift plan in the path, which must be in the caller's area.
func (h *handlers) onLift(r api.Route) api.RouteOn[*model.LiftPlan] {
	return api.On(r, api.ByID(h.Lifts.PlanOf))
}

type liftPlanRequest struct {
	UnitID string `json:"unit_id" minLength:"1" maxLength:"64"`
	liftbody.LiftTermsBody
}

func (b *liftPlanRequest) toDraft() (lifts.Draft, error) {
	terms, err := b.Terms()
	return lifts.Draft{UnitID: b.UnitID, Title: b.Title, Terms: terms}, err
}

func (h *handlers) previewLift(ctx context.Context,
	in *struct{ Body liftPlanRequest }) (*api.Body[liftbody.LiftPlanBody], error) {
	d, err := in.Body.toDraft()
	if err != nil {
		return nil, err
	}
	return liftPlan(h.Lifts.Preview(ctx, api.Caller(ctx), d))
}

func (h *handlers) createLift(ctx context.Context,
	in *struct{ Body liftPlanRequest }) (*api.Body[liftbody.LiftPlanBody], error) {
	d, err := in.Body.toDraft()
	if err != nil {
		return nil, err
	}
	return liftPlan(h.Lifts.Create(ctx, api.Caller(ctx), d))
}

func liftPlan(p *lifts.Plan, err error) (*api.Body[liftbody.LiftPlanBody], error) {
	return api.Convert(p, err, liftbody.LiftPlan)
}

type liftListBody struct {
	ID        string          `json:"id"`
	UnitID    string          `json:"unit_id"`
	Unit      string          `json:"unit"`
	Title     string          `json:"title"`
	Version   int             `json:"version"`
	Status    model.LiftStage `json:"status" enum:"@plan_status"`
	Cost      quantity.Fen    `json:"cost_fen"`
	Subsidy   quantity.Fen    `json:"subsidy_fen"`
	ToShare   quantity.Fen    `json:"to_share_fen"`
	MotionID  string          `json:"motion_id,omitempty"`
	UpdatedAt time.Time       `json:"updated_at"`
}

func (h *handlers) listLifts(ctx context.Context, in *struct {
	api.Page
	UnitID string `query:"unit_id" maxLength:"64"`
}) (*api.Body[api.List[liftListBody]], error) {
	rows, total, err := h.Lifts.PlansIn(ctx, api.Caller(ctx), in.UnitID, in.Offset(), in.PageSize)
	return api.ConvertPage(rows, total, err, func(l lifts.ListedPlan) liftListBody {
		return liftListBody{
			ID: l.Plan.ID, UnitID: l.Plan.UnitID, Unit: l.Plan.UnitLabel, Title: l.As.Title, Version: l.Plan.Version,
			Status: l.Plan.Stage,
			Cost:   l.As.Terms.Bill.Cost, Subsidy: l.As.Subsidy, ToShare: l.As.ToShare,
			MotionID: l.As.MotionID, UpdatedAt: l.Plan.UpdatedAt,
		}
	})
}

func (h *handlers) showLift(ctx context.Context, plan *model.LiftPlan, in *struct {
	api.IDPath
	Version int `query:"version" minimum:"0" maximum:"100000" doc:"the number of an earlier version to return; defaults to the current version"`
}) (*api.Body[OfficeLiftBody], error) {
	p, err := h.Lifts.Read(ctx, plan, in.Version)
	return h.officeLift(ctx, p, err)
}

func (h *handlers) showDrawing(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.Content(ctx, lifts.DrawingsOf(in.ID), in.FileID))
}

// OfficeLiftBody is a lift plan for staff, with the actions that the caller may take on it.
type OfficeLiftBody struct {
	liftbody.LiftPlanBody
	Allowed []string `json:"allowed" enum:"edit,withdraw,hear,note_step,tie_motion,confirm_revision,drop_revision,enter_signature,confirm_signature" doc:"the actions that the caller may now take on the plan"`
}

// officeLift returns the staff response for a lift plan, with any proposed revision and the caller's allowed actions.
// It returns err if that is not nil.
func (h *handlers) officeLift(ctx context.Context, p *lifts.Plan, err error) (*api.Body[OfficeLiftBody], error) {
	if err != nil {
		return nil, err
	}
	present, err := h.Lifts.StateOf(ctx, &p.Plan, 0)
	if err != nil {
		return nil, err
	}
	return h.officeLiftIn(ctx, p, present)
}

func (h *handlers) officeLiftIn(ctx context.Context, p *lifts.Plan,
	present *lifts.State) (*api.Body[OfficeLiftBody], error) {
	proposed, touches, err := h.Lifts.RevisionOf(ctx, api.Caller(ctx), &p.Plan)
	if err != nil {
		return nil, err
	}
	allowed, err := h.Lifts.Allowed(ctx, api.Caller(ctx), present)
	if err != nil {
		return nil, err
	}
	body := OfficeLiftBody{liftbody.LiftPlan(p), allowed}
	body.Revision = liftbody.LiftRevision(proposed, touches)
	if proposed != nil {
		body.Warnings = liftbody.LiftWarnings(p, &proposed.Terms)
	}
	return api.Answer(body), nil
}

func (h *handlers) confirmLiftRevision(ctx context.Context, in *struct {
	api.IDPath
	Body *struct {
		Seen time.Time `json:"proposed_at,omitempty" doc:"the proposed_at of the revision that the caller read; the request is rejected if the pending revision is a different one"`
	}
}) (*api.Body[liftbody.LiftPlanBody], error) {
	var seen time.Time
	if in.Body != nil {
		seen = in.Body.Seen
	}
	return liftPlan(h.Lifts.ConfirmRevision(ctx, api.Caller(ctx), in.ID, seen))
}

func (h *handlers) dropLiftRevision(ctx context.Context, in *api.IDPath) (*api.Nothing, error) {
	return nil, h.Lifts.DropRevision(ctx, api.Caller(ctx), in.ID)
}

func (h *handlers) reviseLift(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		liftbody.LiftTermsBody
		Reason string `json:"reason" minLength:"1" maxLength:"500"`
	}
}) (*api.Body[OfficeLiftBody], error) {
	terms, err := in.Body.Terms()
	if err != nil {
		return nil, err
	}
	p, err := h.Lifts.Revise(ctx, api.Caller(ctx), in.ID, lifts.Draft{Title: in.Body.Title, Terms: terms,
		Reason: in.Body.Reason})
	return h.officeLift(ctx, p, err)
}

func (h *handlers) withdrawLift(ctx context.Context, in *staff.ReasonBody) (*api.Nothing, error) {
	return nil, h.Lifts.Withdraw(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
}

func (h *handlers) linkMotion(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		MotionID string `json:"motion_id" minLength:"1" maxLength:"64" doc:"the id of a special motion (特别事项) with the subject lift, for the plan's stairwell, building or estate"`
	}
	Keep string `query:"keep_shares" maxLength:"64" doc:"for a running motion: the digest of stale_shares in the refusal lift_shares_stale, to keep the shares although the registry has changed"`
}) (*api.Nothing, error) {
	return nil, h.Lifts.LinkMotionKeeping(ctx, api.Caller(ctx), in.ID, in.Body.MotionID, in.Keep)
}

func (h *handlers) hearLift(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		PropertyID string        `json:"property_id,omitempty" maxLength:"64" doc:"the id of the neighbour's home, which must be in the plan's estate"`
		Text       string        `json:"text" minLength:"1" maxLength:"2000"`
		HeardOn    quantity.Date `json:"heard_on" format:"date"`
	}
}) (*api.Body[lifts.RecordedHearing], error) {
	row, err := h.Lifts.RecordHearing(ctx, api.Caller(ctx), in.ID,
		model.LiftHearing{PropertyID: in.Body.PropertyID, HeardOn: in.Body.HeardOn}, in.Body.Text)
	if err != nil {
		return nil, err
	}
	return api.Answer(lifts.RecordedHearing{ID: row.ID, Version: row.Version, PropertyID: row.PropertyID,
		Text: in.Body.Text, HeardOn: row.HeardOn}), nil
}

func (h *handlers) listCampaigns(ctx context.Context,
	in *struct{ api.Page }) (*api.Body[api.List[lifts.Campaign]], error) {
	return api.AnswerPage(h.Lifts.Campaigns(ctx, api.Caller(ctx), in.Offset(), in.PageSize))
}

type officeIntentsBody struct {
	EstateID string                    `json:"estate_id"`
	UnitID   string                    `json:"unit_id"`
	Unit     string                    `json:"unit"`
	Homes    int                       `json:"homes"`
	Answers  int                       `json:"answers"`
	Counts   liftbody.LiftCountsBody   `json:"counts"`
	Items    []liftbody.LiftIntentBody `json:"items"`
	Campaign *time.Time                `json:"campaign_started_at,omitempty"`
	Request  *lifts.Campaign           `json:"request" doc:"whether drafting a plan is a task, as in GET /staff/lift-campaigns"`
	Deferrer *api.StaffName            `json:"deferred_staff,omitempty" doc:"the member of staff who last deferred the stairwell"`
	Doors    []liftHomeBody            `json:"doors" doc:"every home of the stairwell, with its floor and whether it wants a lift, but without the amounts of any plan"`

	Organiser *liftOrganiserBody `json:"organiser,omitempty" doc:"the stairwell's organiser (牵头人), or the owner who has volunteered"`
	Trial     *liftTrialBody     `json:"trial,omitempty" doc:"the trial that the organiser has handed in; omitted once a plan has been drafted"`
}

func (h *handlers) listIntents(ctx context.Context, u *lifts.Unit, _ *struct {
	UnitID string `path:"unit_id"`
}) (*api.Body[officeIntentsBody], error) {
	in, err := h.Lifts.IntentsOf(ctx, u.ID)
	if err != nil {
		return nil, err
	}
	body := officeIntentsBody{EstateID: u.EstateID, UnitID: u.ID, Unit: u.Label, Homes: in.Homes, Answers: in.Answers,
		Counts: liftbody.LiftCounts(in)}
	body.Items = slicex.Map(in.Said, liftbody.LiftIntent)
	if body.Request, err = h.Lifts.CampaignOf(ctx, u.ID); err != nil {
		return nil, err
	}
	body.Campaign = body.Request.AskedAt
	body.Deferrer = api.StaffOf(body.Request.DeferredBy)
	if body.Organiser, body.Trial, err = h.readOrganiser(ctx, u.ID); err != nil {
		return nil, err
	}
	body.Doors, err = h.listHomes(ctx, u.ID, in)
	return api.Answer(body), err
}
