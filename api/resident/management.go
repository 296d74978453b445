package resident

import (
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/committees"
)

type managementBody struct {
	Manager api.Maybe[managerBody] `json:"manager" doc:"null while nothing is on record"`
	Bodies  []committeeBody        `json:"bodies" doc:"committees and groups that were not ended, the newest first"`
	Elected string                 `json:"elected_company,omitempty" doc:"it has won a vote, and is not on record yet"`
}

type managerBody struct {
	Mode            model.ManagementMode `json:"mode" enum:"@management"`
	Company         string               `json:"company,omitempty"`
	Source          model.RecordSource   `json:"source" enum:"@record_source"`
	FeeMonthly      quantity.Fen         `json:"fee_monthly_fen" doc:"of a home, a month"`
	FeeArea         quantity.Fen         `json:"fee_area_fen" doc:"of a square metre, a month"`
	Services        []string             `json:"services"`
	BeginsOn        quantity.Date        `json:"begins_on" format:"date"`
	EndsOn          quantity.Date        `json:"ends_on,omitempty" format:"date"`
	OutsideRecordID string               `json:"outside_record_id,omitempty" doc:"the outside record of the vote that hired it"`
	VoteEnded       model.Ended          `json:"vote_ended,omitempty" enum:"@decision_ended"`
	VoteCaveat      model.Caveat         `json:"vote_caveat,omitempty" enum:"@caveat"`
	DismissedOn     quantity.Date        `json:"dismissed_on,omitempty" format:"date"`
}

type committeeBody struct {
	Kind       model.BodyKind        `json:"kind" enum:"@body_kind"`
	Name       string                `json:"name"`
	Source     model.RecordSource    `json:"source" enum:"@record_source"`
	Stands     bool                  `json:"stands" doc:"false after its term"`
	SetUpOn    quantity.Date         `json:"set_up_on" format:"date"`
	TermEndsOn quantity.Date         `json:"term_ends_on,omitempty" format:"date"`
	RecordedOn quantity.Date         `json:"recorded_on,omitempty" format:"date" doc:"备案"`
	EndedOn    quantity.Date         `json:"ended_on,omitempty" format:"date" doc:"a day ahead, until which it stands"`
	Annulment  string                `json:"annulment,omitempty" doc:"who annulled its election, and when"`
	People     []committeeMemberBody `json:"people" doc:"who has not left, by office"`
}

// committeeMemberBody is a committee member as residents see them: with the building, but never the door number.
type committeeMemberBody struct {
	Name     string             `json:"name"`
	Office   model.MemberOffice `json:"office" enum:"@member_office"`
	Building string             `json:"building"`
	Annulled bool               `json:"annulled,omitempty" doc:"the election that chose them"`
}

func (h *handlers) showManagement(ctx context.Context, in *struct {
	ID string `path:"id"`
}) (*api.Body[managementBody], error) {
	k, err := h.Projects.ReadManagement(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	bodies, err := h.Committees.ListPublicBodies(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	var b managementBody
	if m := k.Management; m != nil {
		b.Manager = api.Some(managerBody{Mode: m.Mode, Company: m.Company, Source: m.Source, FeeMonthly: m.FeeMonthly,
			FeeArea: m.FeeArea, Services: m.Services, BeginsOn: m.BeginsOn, EndsOn: m.EndsOn, DismissedOn: k.DismissedOn,
			VoteEnded: k.VoteEnded, VoteCaveat: k.VoteCaveat, OutsideRecordID: m.OutsideRecordID})
	}
	if k.IsPending() {
		b.Elected = k.Chosen.Company
	}
	for i := range bodies {
		b.Bodies = append(b.Bodies, newCommitteeBody(&bodies[i]))
	}
	return api.Answer(b), nil
}

func newCommitteeBody(v *committees.BodyView) committeeBody {
	b := committeeBody{Kind: v.Kind, Name: v.Name, Source: v.Source, Stands: v.Stands, SetUpOn: v.SetUpOn,
		TermEndsOn: v.TermEndsOn, RecordedOn: v.RecordedOn, EndedOn: v.EndedOn, Annulment: v.Annulment}
	for _, m := range v.People {
		if m.LeftOn == "" {
			b.People = append(b.People, committeeMemberBody{m.Name, m.Office, m.Building, m.Annulled})
		}
	}
	return b
}
