package registry

import (
	"context"
	"net/http"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/support/versions"
)

// HomeFacts holds the fields that the staff's list of homes and a home's detail view share.
type HomeFacts struct {
	ID         string           `json:"id"`
	EstateID   string           `json:"estate_id"`
	Estate     string           `json:"estate"`
	Label      string           `json:"label"`
	BuildingID string           `json:"building_id"`
	Building   string           `json:"building"`
	Unit       string           `json:"unit"`
	Room       string           `json:"room"`
	Floor      *int             `json:"floor" nullable:"true"`
	Use        model.Use        `json:"use" enum:"@use," doc:"the use of the home; empty if unknown"`
	Area       *quantity.Area   `json:"area_m2" nullable:"true"`
	AreaSource model.AreaSource `json:"area_source" enum:"@area_source," doc:"the source of area_m2: registry, survey, contract or declared; empty if unknown"`
	Tenure     model.Tenure     `json:"tenure" enum:"@tenure,"`
	Incomplete string           `json:"incomplete" enum:"@incomplete," doc:"the code of the problem in the home's data that is still to be corrected; empty if there is none"`
	Occupancy  model.Occupancy  `json:"occupancy,omitempty" enum:"@occupancy"`
	Version    int              `json:"version"`
	UpdatedAt  time.Time        `json:"updated_at"`
	RetiredAt  *time.Time       `json:"retired_at,omitempty"`
}

// HomeBody is a home in the staff's list of homes, with its masked owners and its bindings.
type HomeBody struct {
	HomeFacts
	Owners      []string           `json:"owners_masked"`
	Bindings    []binding.Occupant `json:"bindings" doc:"the residents who are bound to the home or have a pending binding request"`
	WrongNumber bool               `json:"wrong_number,omitempty" doc:"true if an owner's phone number is marked as wrong"`
	Note        string             `json:"note_masked,omitempty" doc:"the home's remark, with the numbers in it masked"`
	Hints       []roster.HintKind  `json:"note_hints,omitempty" enum:"@remark_hint" doc:"the events that the home's remark mentions and nobody has recorded"`
}

// sheetBody is the detail view of a home, with its owners' personal data masked.
type sheetBody struct {
	HomeFacts
	LabelPrinted      string           `json:"label_printed" doc:"the home's label as written in the owners' list"`
	FloorPrinted      string           `json:"floor_printed"`
	CertificateMasked string           `json:"certificate_masked"`
	Owners            []registry.Owner `json:"owners"`
	Note              string           `json:"note_masked,omitempty" doc:"the home's remark, with the numbers in it masked"`
	OtherPhones       []string         `json:"other_phones_masked,omitempty" doc:"the home's spare phone numbers, masked"`
	AddedByHand       bool             `json:"added_by_hand" doc:"true if no imported owners' list has written this home's record"`
	Votes             []stayingVote    `json:"votes_unchanged,omitempty" doc:"after a change of owners: the votes under way in which the home's ballot still belongs to whoever owned the home when the roll was published"`
	Consequences      []string         `json:"consequences,omitempty" doc:"sentences that describe the effects of the change; returned for a transfer, and for a dry run, which returns the home unchanged"`
}

type stayingVote struct {
	ID    string `json:"id"`
	Title string `json:"title"`
}

func (h *handlers) registerProperties(a *api.API) {
	const tag = "房屋档案"
	api.Handle(a, staff.GetRoute("/properties", tag, "list the homes of the caller's area, or only the incomplete ones",
		model.ReadRegistry),
		h.listHomes)
	api.Handle(a, h.onHome(staff.GetRoute("/properties/{id}", tag, "a home, its owners masked", model.ReadRegistry)).
		Versioned(versions.Home), h.showHome)
	api.Handle(a, h.onHome(staff.GetRoute("/properties/{id}/page", tag,
		"everything about a home in one response, for the counter and the telephone", model.ReadRegistry)).
		Versioned(versions.Home), h.showPage)
	api.Handle(a, h.onHome(staff.NewRoute(http.MethodPatch, "/properties/{id}", tag, "complete or correct a home",
		model.EditRegistry)).Versioned(versions.Home), h.correctHome)
	api.Handle(a, h.onHome(staff.GetRoute("/properties/{id}/history", tag,
		"the change history of a home, the latest first", model.ReadRegistry)), h.listHomeChanges)
	api.Handle(a, h.onHome(staff.PostRoute("/properties/{id}/reveal", tag,
		"reveal a home's owners unmasked; logged with the reason", model.RevealPerson)), h.revealPerson)
	api.Handle(a, h.onHome(staff.PostRoute("/properties/{id}/complaints/reveal", tag,
		"reveal a home's cases, including those filed without a contact; logged with the reason", model.RevealPerson)),
		h.revealHomeCases)
	api.Handle(a, h.onPlace(model.PlaceBuilding, staff.PostRoute("/buildings/{id}/reveal", tag,
		"reveal the names and phones of a building; each home is logged with the reason",
		model.RevealPerson)), h.revealBuilding)
}

// withCheck extends the route with a check of the object whose id is in the named path parameter.
func withCheck(r api.Route, name string, check func(context.Context, model.Caller, string) error) api.Route {
	r.Check = func(ctx context.Context, caller model.Caller, param api.Params) error {
		return check(ctx, caller, param(name))
	}
	return r
}

// onHome extends the route with a check that the home in the path is in the caller's area.
func (h *handlers) onHome(r api.Route) api.Route {
	return withCheck(r, "id", h.Registry.CheckPropertyInArea)
}

func (h *handlers) listHomes(ctx context.Context, in *struct {
	api.Page
	staff.DoorQuery
	registry.HomeFilter
}) (*api.Body[api.List[HomeBody]], error) {
	filter := in.HomeFilter
	filter.Door = in.DoorQuery.Door()
	filter.Page = toPage(in.Page)
	homes, total, err := h.Registry.Listing(ctx, api.Caller(ctx), filter)
	if err != nil {
		return nil, err
	}
	ids := slicex.Map(homes, func(home registry.ListedHome) string { return home.ID })
	remarks, err := registry.ReadMaskedRemarks(h.Registry.DB.Read(ctx), h.Registry.Vault, ids)
	if err != nil {
		return nil, err
	}
	hints, err := h.Registry.OpenHintsOf(ctx, ids...)
	if err != nil {
		return nil, err
	}
	occupants, err := h.Bindings.ListOccupants(ctx, ids)
	return api.ConvertPage(homes, total, err, func(l registry.ListedHome) HomeBody {
		return HomeBody{HomeFacts: homeOf(l.Property), Owners: l.Owners, Bindings: occupants[l.ID],
			WrongNumber: l.WrongNumber, Note: remarks[l.ID], Hints: hints[l.ID]}
	})
}

func (h *handlers) showHome(ctx context.Context, in *api.IDPath) (*api.Body[sheetBody], error) {
	return answerWithSheet(h.Registry.Home(ctx, api.Caller(ctx), in.ID))
}

type correctionBody struct {
	Area        *api.Area                  `json:"area_m2,omitempty"`
	AreaSource  *model.AreaSource          `json:"area_source,omitempty" enum:"@area_source"`
	Owners      []registry.OwnerCorrection `json:"owners,omitempty" maxItems:"200" doc:"the complete list of the home's owners, in order"`
	Floor       *int                       `json:"floor,omitempty" minimum:"-99999" maximum:"999999"`
	Use         *model.Use                 `json:"use,omitempty" enum:"@use"`
	Certificate *string                    `json:"certificate,omitempty" maxLength:"100" doc:"the number of the property certificate; an empty string removes the number"`
	Tenure      *model.Tenure              `json:"tenure,omitempty" enum:"@tenure"`
	Note        *string                    `json:"note,omitempty" maxLength:"2000" doc:"the home's remark; a masked number that is sent back unchanged keeps its stored value; an empty string removes the remark"`
	Version     *int                       `json:"version,omitempty" doc:"the version of the home that the client read; returns 409 if the home has changed since then"`
	Reason      string                     `json:"reason" minLength:"1" maxLength:"500"`
}

func (h *handlers) correctHome(ctx context.Context, in *struct {
	staff.EndingPath
	Body correctionBody
}) (*api.Body[sheetBody], error) {
	b := &in.Body
	c := registry.Correction{
		Area: (*quantity.Area)(b.Area), AreaSource: b.AreaSource, Owners: b.Owners, Floor: b.Floor, Use: b.Use,
		Certificate: b.Certificate, Tenure: b.Tenure, Note: b.Note, Reason: b.Reason, Version: b.Version,
	}
	if in.DryRun {
		consequences, err := h.Registry.PreviewCorrection(ctx, api.Caller(ctx), in.ID, c)
		if err != nil {
			return nil, err
		}
		return h.answerWithNewOwners(ctx, in.ID, consequences)
	}
	body, err := answerWithSheet(h.Registry.Correct(ctx, api.Caller(ctx), in.ID, c))
	if err != nil || in.Body.Owners == nil {
		return body, err
	}
	return h.answerWithNewOwners(ctx, in.ID, nil)
}

type changeBody struct {
	registry.Change
	Staff api.StaffName `json:"staff"`
}

func (h *handlers) listHomeChanges(ctx context.Context, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[api.List[changeBody]], error) {
	changes, total, err := h.Registry.HistoryOf(ctx, in.ID, toPage(in.Page))
	return api.ConvertPage(changes, total, err, func(c registry.Change) changeBody {
		return changeBody{Change: c, Staff: api.StaffName{ID: c.StaffID}}
	})
}

func (h *handlers) revealPerson(ctx context.Context,
	in *staff.ReasonBody) (*api.Body[registry.RevealedHomeData], error) {
	full, err := h.Registry.Reveal(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
	return api.Answer(full), err
}

type revealedBuilding struct {
	Homes []registry.RevealedHome `json:"homes"`
}

func (h *handlers) revealBuilding(ctx context.Context, in *staff.ReasonBody) (*api.Body[revealedBuilding], error) {
	homes, err := h.Registry.RevealBuilding(ctx, api.Caller(ctx), in.ID, in.Body.Reason)
	return api.Answer(revealedBuilding{Homes: homes}), err
}

func homeOf(p registry.Property) HomeFacts {
	return HomeFacts{
		ID: p.ID, EstateID: p.EstateID, Estate: p.Estate, Label: p.Label, Building: p.Building, Unit: p.Unit, Room: p.Room,
		BuildingID: p.BuildingID, Floor: p.Floor, Use: p.Use, Area: p.Area, AreaSource: p.AreaSource,
		Tenure: p.Tenure, Occupancy: p.Occupancy,
		Incomplete: p.Incomplete, Version: p.Version, UpdatedAt: p.UpdatedAt, RetiredAt: p.RetiredAt,
	}
}

func answerWithSheet(s registry.HomeRecord, err error) (*api.Body[sheetBody], error) {
	if err != nil {
		return nil, err
	}
	return api.Answer(sheetBody{
		HomeFacts: homeOf(s.Property), LabelPrinted: s.LabelPrinted, FloorPrinted: s.FloorPrinted,
		CertificateMasked: s.CertificateMasked, Owners: s.Owners, AddedByHand: s.ImportID == "",
		Note: s.NoteMasked, OtherPhones: s.SparePhonesMasked,
	}), nil
}
