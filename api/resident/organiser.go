package resident

import (
	"cmp"
	"context"
	"io"
	"slices"
	"time"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/reporting"
)

func (h *handlers) registerOrganiser(a *api.API, tag string) {
	api.HandleOn(a, h.asOwnerInUnit(postRoute("/units/{unit_id}/lift-trial", tag,
		"try a price on the floors of one's stairwell; only the organiser's proposal is stored")), h.tryPrices)
	api.HandleOn(a, h.asOwnerInUnit(getRoute("/units/{unit_id}/organiser", tag,
		"the organiser of one's stairwell; for the organiser, also the doors and the next step")), h.showOrganiser)
	api.HandleOn(a, h.asOwnerInUnit(putRoute("/units/{unit_id}/organiser", tag,
		"volunteer as the organiser of one's stairwell, or step down")), h.volunteer)
}

// ownedHomes are the homes that the caller owns in one stairwell. There is at least one.
type ownedHomes []registry.BoundHome

// choose returns the home with the given id, or the first home if the id is empty.
func (homes ownedHomes) choose(propertyID string) (*registry.BoundHome, error) {
	for i := range homes {
		if propertyID == "" || homes[i].PropertyID == propertyID {
			return &homes[i], nil
		}
	}
	return nil, lifts.ErrNotYourHome
}

func (h *handlers) asOwnerInUnit(r api.Route) api.RouteOn[ownedHomes] {
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (ownedHomes, error) {
		homes, err := h.Lifts.ListBindings(ctx, caller, param("unit_id"))
		homes = slices.DeleteFunc(homes, func(home registry.BoundHome) bool { return home.Relation != model.RelationOwner })
		if err == nil && len(homes) == 0 {
			return nil, lifts.ErrOwnersOnly
		}
		return homes, err
	})
}

type trialBody struct {
	Floors     []lifts.FloorSum `json:"floors" doc:"the floors of the stairwell, the lowest first; all areas count as equal"`
	OwnFloor   *int             `json:"own_floor" nullable:"true" doc:"the floor of the caller's home" example:"3"`
	PresetID   string           `json:"preset_id"`
	PresetName string           `json:"preset_name" example:"广州参考系数（三层为 1）"`
}

func (h *handlers) tryPrices(ctx context.Context, homes ownedHomes, in *struct {
	UnitPath
	Body struct {
		Cost       quantity.Fen `json:"cost_fen" minimum:"1" maximum:"10000000000" example:"58000000"`
		Subsidy    quantity.Fen `json:"subsidy_fen" minimum:"0" maximum:"10000000000" example:"20000000"`
		PresetID   string       `json:"preset_id,omitempty" maxLength:"64" doc:"one of the presets of GET /units/{unit_id}/organiser; defaults to the first"`
		PropertyID string       `json:"property_id,omitempty" maxLength:"64" doc:"the home that own_floor describes; defaults to the caller's first home in the stairwell"`
		Propose    bool         `json:"propose,omitempty" doc:"true hands the trial to the community and shows it to the owners, until there is a plan; for the confirmed organiser only"`
	}
}) (*api.Body[trialBody], error) {
	home, err := homes.choose(in.Body.PropertyID)
	if err != nil {
		return nil, err
	}
	estimate, err := h.Lifts.TryPrices(ctx, home,
		lifts.Prices{Cost: in.Body.Cost, Subsidy: in.Body.Subsidy, PresetID: in.Body.PresetID})
	if err != nil {
		return nil, err
	}
	if in.Body.Propose {
		if err := h.Lifts.ProposeTrial(ctx, api.Caller(ctx), estimate.LiftTrial); err != nil {
			return nil, err
		}
	}
	body := trialBody{Floors: estimate.Floors, PresetID: estimate.PresetID, PresetName: estimate.PresetName}
	if own := estimate.FindFloor(home.PropertyID); own != nil {
		body.OwnFloor = &own.Floor
	}
	return api.Answer(body), nil
}

type organiserBody struct {
	UnitID     string `json:"unit_id"`
	PropertyID string `json:"property_id" doc:"the id of the caller's home"`
	Label      string `json:"label" doc:"the label of the caller's home" example:"1栋1单元502"`

	Role         string `json:"role" example:"neighbour" doc:"the caller's role: organiser, volunteer (who waits for a clerk's confirmation) or neighbour"`
	MayVolunteer bool   `json:"may_volunteer" doc:"true if the stairwell has neither an organiser nor a volunteer"`
	ShowsPhone   bool   `json:"shows_phone" doc:"true if the caller, as the volunteer or organiser, lets the owners read the phone number"`

	Organiser *ownerCard     `json:"organiser,omitempty" doc:"the confirmed organiser, with the phone number only if the organiser allows it"`
	Me        *ownerCard     `json:"me,omitempty" doc:"the caller as the owners would see their organiser; omitted if another owner holds the place"`
	Estimate  *estimateBody  `json:"estimate,omitempty" doc:"the trial that the organiser has handed in; omitted once there is a plan"`
	Presets   []presetChoice `json:"presets" doc:"the street's tables for a trial"`

	Doors  []reporting.LedDoor `json:"doors,omitempty" doc:"for the organiser: the stairwell's doors under its leading plan"`
	Next   *leadStep           `json:"next,omitempty" doc:"for the organiser: the one thing to do next"`
	PlanID string              `json:"plan_id,omitempty" doc:"for the organiser: the id of the stairwell's leading plan"`
	Way    *liftStageBody      `json:"way,omitempty" doc:"for the organiser: the progress of that plan"`
}

type ownerCard struct {
	Name  string `json:"name" example:"吴国庆"`
	Room  string `json:"room" example:"502"`
	Phone string `json:"phone,omitempty" example:"19900000502"`
}

type estimateBody struct {
	Cost       quantity.Fen  `json:"cost_fen" example:"58000000"`
	Subsidy    quantity.Fen  `json:"subsidy_fen" example:"20000000"`
	PresetID   string        `json:"preset_id"`
	Each       *quantity.Fen `json:"each_fen,omitempty" doc:"the sum for each home on the caller's floor, net of the subsidy" example:"3725490"`
	ProposedAt time.Time     `json:"proposed_at"`
}

type presetChoice struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

func (h *handlers) showOrganiser(ctx context.Context, homes ownedHomes, in *struct {
	UnitPath
	PropertyID string `query:"property_id" maxLength:"64" doc:"the id of the home; defaults to the caller's first home in the stairwell"`
}) (*api.Body[organiserBody], error) {
	home, err := homes.choose(in.PropertyID)
	if err != nil {
		return nil, err
	}
	return api.AnswerWith(h.readOrganiser(ctx, home))
}

func (h *handlers) volunteer(ctx context.Context, homes ownedHomes, in *struct {
	UnitPath
	Body struct {
		Volunteer  *bool  `json:"volunteer,omitempty" doc:"true volunteers; false steps down, or takes the offer back; omit it to change only shows_phone"`
		ShowsPhone *bool  `json:"shows_phone,omitempty" doc:"whether the stairwell's owners may read the caller's phone number; at first false, and unchanged if omitted"`
		PropertyID string `json:"property_id,omitempty" maxLength:"64" doc:"the id of the home; defaults to the caller's first home in the stairwell"`
	}
}) (*api.Body[organiserBody], error) {
	home, err := homes.choose(in.Body.PropertyID)
	if err != nil {
		return nil, err
	}
	switch volunteers := in.Body.Volunteer; {
	case volunteers == nil && in.Body.ShowsPhone == nil:
		err = fault.InvalidField("body.volunteer", "请说明愿不愿意牵头")
	case volunteers == nil:
		err = h.Lifts.SetShowsPhone(ctx, api.Caller(ctx), home.UnitID, *in.Body.ShowsPhone)
	case *volunteers:
		err = h.Lifts.Volunteer(ctx, api.Caller(ctx), home, in.Body.ShowsPhone)
	default:
		err = h.Lifts.StepDown(ctx, api.Caller(ctx), home.UnitID)
	}
	if err != nil {
		return nil, err
	}
	return api.AnswerWith(h.readOrganiser(ctx, home))
}

func (h *handlers) readOrganiser(ctx context.Context, home *registry.BoundHome) (*organiserBody, error) {
	o, err := h.Lifts.FindOrganiser(ctx, home.UnitID)
	if err != nil {
		return nil, err
	}
	presets, err := h.Lifts.ListPresetsFor(ctx, home)
	if err != nil {
		return nil, err
	}
	body := &organiserBody{UnitID: home.UnitID, PropertyID: home.PropertyID, Label: home.Label, Role: "neighbour",
		MayVolunteer: o == nil}
	body.Presets = slicex.Map(presets, func(p model.LiftPreset) presetChoice { return presetChoice{p.ID, p.Name} })
	if err := h.addOwnCard(ctx, o, body); err != nil {
		return nil, err
	}
	if o == nil || o.ConfirmedAt == nil {
		return body, nil
	}
	body.Organiser = &ownerCard{Name: o.Name, Room: o.Room}
	if o.ShowsPhone {
		if body.Organiser, err = h.newOwnerCard(ctx, o.ResidentID, &o.Owner); err != nil {
			return nil, err
		}
	}
	if body.Estimate, err = h.readEstimate(ctx, o, home.PropertyID); err != nil {
		return nil, err
	}
	if !o.IsConfirmedAs(api.Caller(ctx).ID) {
		return body, nil
	}
	body.Role = "organiser"
	return body, h.addLead(ctx, body)
}

// addOwnCard adds what the neighbours read of the caller, or would read if the caller volunteered.
func (h *handlers) addOwnCard(ctx context.Context, o *lifts.Organiser, body *organiserBody) (err error) {
	callerID := api.Caller(ctx).ID
	var me *lifts.Owner
	switch {
	case o == nil:
		if me, err = h.Lifts.ReadOwner(ctx, callerID, body.PropertyID); err != nil {
			return err
		}
	case o.ResidentID == callerID:
		me = &o.Owner
		body.Role = "volunteer"
		body.ShowsPhone = o.ShowsPhone
	default:
		return nil
	}
	body.Me, err = h.newOwnerCard(ctx, callerID, me)
	return err
}

// newOwnerCard returns an owner's name and door with the account's present phone number, or else the binding's.
func (h *handlers) newOwnerCard(ctx context.Context, residentID string, owner *lifts.Owner) (*ownerCard, error) {
	phones, err := h.Identity.ReadPhones(h.Lifts.DB.Read(ctx), []string{residentID})
	return &ownerCard{Name: owner.Name, Room: owner.Room, Phone: cmp.Or(phones[residentID], owner.Phone)}, err
}

func (h *handlers) readEstimate(ctx context.Context, o *lifts.Organiser, propertyID string) (*estimateBody, error) {
	e, err := h.Lifts.FindEstimate(ctx, o)
	if err != nil || e == nil {
		return nil, err
	}
	body := &estimateBody{Cost: e.Cost, Subsidy: e.Subsidy, PresetID: e.PresetID, ProposedAt: e.ProposedAt}
	if own := e.FindFloor(propertyID); own != nil {
		body.Each = &own.Each
	}
	return body, nil
}

// addLead adds the organiser's own page.
func (h *handlers) addLead(ctx context.Context, body *organiserBody) error {
	lead, err := h.Reporting.ReadLead(ctx, body.UnitID)
	if err != nil {
		return err
	}
	body.Doors = lead.Doors
	if lead.Way != nil {
		body.Next = findLeadStep(lead)
		body.PlanID = lead.Way.PlanID
		body.Way = new(newLiftStage(lead.Way))
		return nil
	}
	request, err := h.Lifts.RequestOf(ctx, body.UnitID)
	if err != nil {
		return err
	}
	body.Next = findStepBeforePlan(request.IsDeferred(), body.Estimate != nil)
	return nil
}

// printBlankSheet returns a plan's signature sheet as if no home had signed, if the caller is the organiser.
func (h *handlers) printBlankSheet(ctx context.Context, state *lifts.State) (*api.File, error) {
	o, err := h.Lifts.FindOrganiser(ctx, state.Plan.Plan.UnitID)
	if err != nil {
		return nil, err
	}
	if !o.IsConfirmedAs(api.Caller(ctx).ID) {
		return nil, lifts.ErrOrganiserOnly
	}
	paper := state.Paper()
	for i := range paper.Homes {
		paper.Homes[i].SignedOn = ""
		paper.Homes[i].SignedVersion = 0
	}
	return api.NewDownload("application/pdf", "signatures.pdf",
		func(w io.Writer) error { return document.LiftSignatures(w, paper) })
}

// markLedHomes marks the home from which the caller leads a stairwell's lift.
func (h *handlers) markLedHomes(ctx context.Context, r homeReader, body *homeBody) error {
	led, err := h.Lifts.ListLedHomes(ctx, r.caller.ID)
	for i := range body.Homes {
		home := &body.Homes[i]
		home.LeadsLift = home.Status == model.BindingVerified && slices.Contains(led, home.PropertyID)
	}
	return err
}
