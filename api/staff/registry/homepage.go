package registry

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/casebody"
	"gongdi/api/body/fundbody"
	"gongdi/api/staff"
	stafffunds "gongdi/api/staff/funds"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/complaints"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/voting/doors"
)

// homePage is the overview of a home, for staff who serve a resident at the counter or on the telephone. Residents'
// personal data is masked, but free text may still contain names. Votes show participation, never the choice.
type homePage struct {
	Home     sheetBody                  `json:"home"`
	Bindings []boundBody                `json:"bindings" doc:"the bindings of residents' accounts to the home"`
	Past     []pastBinding              `json:"past_bindings" doc:"the bindings that are over but that the office has not ended; the office can still end them"`
	Deaths   map[string]quantity.Date   `json:"deaths" doc:"the day of death of each deceased owner, keyed by owner id"`
	Former   []registry.FormerOwner     `json:"former_owners,omitempty"`
	Hints    []roster.HintKind          `json:"note_hints,omitempty" enum:"@remark_hint" doc:"the events that the home's remark mentions and nobody has recorded"`
	Contacts []maskedContact            `json:"contacts"`
	Motions  []homeMotion               `json:"motions" doc:"the ten newest motions whose roll includes the home, without cancelled ones"`
	Cases    []casebody.CaseBody        `json:"cases" doc:"the ten newest cases that residents bound to the home filed with a contact number; revealing all cases requires a reason"`
	Pledges  []fundbody.StaffPledgeBody `json:"pledges"`
	Raised   []stafffunds.RaiseBody     `json:"raised" doc:"the payments into the home's maintenance fund (续筹)"`
}

type boundBody struct {
	ID          string              `json:"id"`
	Relation    model.Relation      `json:"relation" enum:"owner,tenant,family"`
	Status      model.BindingStatus `json:"status" enum:"pending,verified,rejected"`
	Proof       model.Proof         `json:"proof,omitempty" enum:"@proof"`
	NameMasked  string              `json:"name_masked" doc:"the resident's masked name; empty if the resident gave only a phone number"`
	PhoneMasked string              `json:"phone_masked"`
	CreatedAt   time.Time           `json:"created_at"`
	Endable     bool                `json:"endable"`
	Former      bool                `json:"former_owner" doc:"true if the resident, as a seller, may still vote in votes published before the sale"`
	OnOldPhone  bool                `json:"on_old_phone" doc:"true if the binding was verified by a phone number that the owners' list no longer has for that owner"`
	ToAnswer    bool                `json:"to_answer,omitempty" doc:"true if the resident applied only in order to answer a poll or survey"`
}

type pastBinding struct {
	ID          string `json:"id"`
	NameMasked  string `json:"name_masked"`
	PhoneMasked string `json:"phone_masked"`
	Former      bool   `json:"former_owner"`
}

// mostBound is the maximum number of a home's bindings that are loaded, past ones included.
const mostBound = 1000

func (h *handlers) listBoundTo(ctx context.Context, propertyID string) ([]binding.Review, error) {
	cases, _, err := h.Bindings.ListBindings(ctx, api.Caller(ctx),
		binding.Filter{PropertyID: propertyID, Page: registry.Page{Limit: mostBound}})
	return cases, err
}

type homeMotion struct {
	ID            string              `json:"id"`
	Title         string              `json:"title"`
	Status        model.Status        `json:"status" enum:"scheduled,open,counting,closed"`
	ClosesAt      time.Time           `json:"closes_at"`
	VoterID       string              `json:"voter_id"`
	Participation doors.Participation `json:"participation" enum:"none,online,paper,proxy"`
	Unconfirmed   bool                `json:"unconfirmed"`
	Conflict      bool                `json:"conflict"`
}

// recentOfHome is how many motions and cases the page of a home shows.
const recentOfHome = 10

func (h *handlers) showPage(ctx context.Context, in *api.IDPath) (*api.Body[homePage], error) {
	caller := api.Caller(ctx)
	home, err := answerWithSheet(h.Registry.Home(ctx, caller, in.ID))
	if err != nil {
		return nil, err
	}
	hints, err := h.Registry.OpenHintsOf(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	body := homePage{Home: home.Body, Hints: hints[in.ID]}
	if body.Deaths, err = h.Registry.DeathsOf(ctx, in.ID); err != nil {
		return nil, err
	}
	if body.Former, err = h.Registry.FormerOwnersOf(ctx, body.Home.EstateID, in.ID); err != nil {
		return nil, err
	}
	if body.Contacts, err = h.listContacts(ctx, in.ID); err != nil {
		return nil, err
	}
	ties, err := h.listBoundTo(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	for _, t := range ties {
		if b := boundOf(t); t.Status != model.BindingEnded {
			body.Bindings = append(body.Bindings, b)
		} else if t.Endable {
			body.Past = append(body.Past, pastBinding{b.ID, b.NameMasked, b.PhoneMasked, b.Former})
		}
	}
	motions, err := h.Voting.Roll.OfHome(ctx, in.ID, recentOfHome)
	if err != nil {
		return nil, err
	}
	for _, m := range motions {
		body.Motions = append(body.Motions, homeMotion{
			ID: m.ID, Title: m.Title, Status: m.StatusAt(h.Voting.Now()), ClosesAt: m.ClosesAt,
			VoterID:       m.Voter.ID,
			Participation: doors.ParticipationOf(&m.Voter), Unconfirmed: m.Voter.Unconfirmed > 0,
			Conflict: m.Voter.OpenConflict > 0,
		})
	}
	cases, total, err := h.Complaints.List(ctx, caller, complaints.Filter{PropertyID: in.ID, Named: true,
		Limit: recentOfHome})
	if err != nil {
		return nil, err
	}
	body.Cases = api.ListOf(cases, total, casebody.ListedCase(h.Complaints.Now())).Items
	pledges, total, err := h.Funds.PledgesOfHome(ctx, in.ID, 0, 50)
	if err != nil {
		return nil, err
	}
	body.Pledges = api.ListOf(pledges, total, fundbody.StaffPledge).Items
	raised, err := h.Funds.Raises(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	body.Raised = api.AllOf(raised, stafffunds.RaiseOf).Items
	return api.Answer(body), nil
}

// mostRevealed is the maximum length of a home's full list of cases (诉求件), which staff must give a reason to see.
// Unlike the home's page, that list includes anonymous cases.
const mostRevealed = 200

func (h *handlers) revealHomeCases(ctx context.Context, in *staff.ReasonBody) (*api.Body[api.List[casebody.CaseBody]],
	error) {
	cases, total, err := h.Complaints.RevealHome(ctx, api.Caller(ctx), in.ID, in.Body.Reason, mostRevealed)
	return api.ConvertPage(cases, total, err, casebody.ListedCase(h.Complaints.Now()))
}

func boundOf(c binding.Review) boundBody {
	return boundBody{
		ID: c.ID, Relation: c.Relation, Status: c.Status, Proof: c.Proof,
		NameMasked: roster.MaskName(roster.Person, c.Name), PhoneMasked: c.PhoneMasked, CreatedAt: c.CreatedAt,
		Endable: c.Endable, Former: c.Former, OnOldPhone: c.OnOldPhone, ToAnswer: c.ToAnswer,
	}
}
