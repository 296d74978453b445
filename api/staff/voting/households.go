package voting

import (
	"context"
	"slices"

	"gongdi/api"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/voting/doors"
)

type householdBody struct {
	Service    voterServiceBody `json:"service"`
	PropertyID string           `json:"property_id" doc:"the id of the voter's first home"`
	Sold       bool             `json:"sold,omitempty" doc:"true if the home property_id has been sold, so that its present owners are not the voter"`
	Remark     string           `json:"note_masked,omitempty" doc:"the remark on the home property_id, with the names and numbers in it masked"`
	Last       *doors.Contact   `json:"last_contact,omitempty"`
	Next       doors.Action     `json:"next" enum:"@household_action"`
}

type actionCountBody struct {
	Next  doors.Action `json:"next" enum:"@household_action"`
	Heads int          `json:"heads"`
}

type householdsBody struct {
	Items   []householdBody   `json:"items"`
	Total   int               `json:"total"`
	Actions []actionCountBody `json:"actions" doc:"the number of voters for each next action, in the order of work; every filter except next applies"`
}

func (h *handlers) listHouseholds(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	api.Page
	ServiceFilter
	Next doors.Action `query:"next" enum:"@household_action"`
	Open bool         `query:"open" doc:"returns only the voters who have not taken part, in door-to-door order; with q, the best match comes first"`
}) (*api.Body[householdsBody], error) {
	found, err := h.Voting.Doors.ListHouseholds(ctx, api.Caller(ctx), m)
	if err != nil {
		return nil, err
	}
	found, err = filterVoters(ctx, h.Voting.Doors, m, in.ServiceFilter, found,
		func(one *doors.Household) *doors.VoterService { return one.VoterService })
	if err != nil {
		return nil, err
	}
	if in.Open {
		found = slices.DeleteFunc(found, func(one *doors.Household) bool { return one.Way == vote.ByTakingPart })
	} else {
		slices.SortStableFunc(found, func(a, b *doors.Household) int {
			return slices.Index(doors.Actions, a.Next) - slices.Index(doors.Actions, b.Next)
		})
	}
	heads := map[doors.Action]int{}
	for _, one := range found {
		heads[one.Next]++
	}
	found = slices.DeleteFunc(found, func(one *doors.Household) bool { return in.Next != "" && one.Next != in.Next })

	body := householdsBody{Total: len(found)}
	for _, action := range doors.Actions {
		body.Actions = append(body.Actions, actionCountBody{Next: action, Heads: heads[action]})
	}
	page := found[min(in.Offset(), len(found)):min(in.Offset()+in.PageSize, len(found))]
	homeIDs := slicex.Map(page, func(one *doors.Household) string { return one.PropertyID })
	remarks, err := registry.ReadMaskedRemarks(h.Voting.DB.Read(ctx), h.Voting.Vault, homeIDs)
	if err != nil {
		return nil, err
	}
	for _, one := range page {
		row := householdBody{Service: voterServiceBody(*one.VoterService), PropertyID: one.PropertyID, Next: one.Next}
		row.Sold = one.Sold
		row.Remark = remarks[one.PropertyID]
		if !one.Last.At.IsZero() {
			row.Last = &one.Last
		}
		body.Items = append(body.Items, row)
	}
	return api.Answer(body), nil
}
