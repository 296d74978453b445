package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/versions"
	"gongdi/service/voting/doors"
)

// registerDoors declares the routes for door-to-door work: visits, ballot deliveries, and the assignment of buildings
// to grid workers (网格员).
func (h *handlers) registerDoors(a *api.API) {
	const tag = "入户与纸质票"
	api.HandleOn(a, h.onVoter(staff.CreateRoute("/motions/{id}/voters/{voter_id}/visits", tag,
		"record the outcome of a visit", model.VisitDoors)), h.recordVisit)
	api.HandleOn(a, h.onVoter(staff.DeleteRoute("/motions/{id}/voters/{voter_id}/visits/{visit_id}", tag,
		"take back a visit that one noted by mistake", model.VisitDoors)), h.takeBackVisit)
	api.HandleOn(a, h.onVoter(staff.CreateRoute("/motions/{id}/voters/{voter_id}/deliveries", tag,
		"record how a voter was given the ballot", model.VisitDoors)), h.recordDelivery)
	api.Handle(a, h.onVoter(staff.GetRoute("/motions/{id}/voters/{voter_id}/contacts", tag,
		"visits and deliveries at a door",
		model.VisitDoors)), h.showContacts)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/doors", tag,
		"the door plan of a building: who took part, without their choices", model.ReadVoters)), h.doorPlan)
	api.Handle(a, staff.GetRoute("/grid-members", tag, "list the grid workers of one's area, with their buildings",
		model.AssignGrid), h.listGrid)
	api.HandleOn(a, api.On(staff.PutRoute("/grid-members/{id}/buildings", tag, "assign buildings to a grid worker",
		model.AssignGrid), api.ByID(h.Voting.Doors.FindGridMember)).Versioned(versions.Grid), h.assignGrid)
}

type visitedBody struct {
	ID     string            `json:"id"`
	Result model.VisitResult `json:"result" enum:"@visit"`
	Note   string            `json:"note"`
	At     time.Time         `json:"at"`
	Staff  api.StaffName     `json:"staff" doc:"the staff member who made the visit"`
}

func newVisitedBody(v model.DoorVisit) visitedBody {
	return visitedBody{ID: v.ID, Result: v.Result, Note: v.Note, At: v.At,
		Staff: api.StaffName{ID: v.StaffID}}
}

func (h *handlers) recordVisit(ctx context.Context, m *model.Motion, in *struct {
	VoterPath
	Body doors.VisitNote
}) (*api.Body[visitedBody], error) {
	v, err := h.Voting.Doors.RecordVisit(ctx, api.Caller(ctx), m, in.VoterID, in.Body)
	if err != nil {
		return nil, err
	}
	v.Note = in.Body.Note
	return api.Answer(newVisitedBody(*v)), nil
}

func (h *handlers) takeBackVisit(ctx context.Context, m *model.Motion, in *struct {
	VoterPath
	VisitID string `path:"visit_id"`
}) (*api.Nothing, error) {
	return nil, h.Voting.Doors.TakeBackVisit(ctx, api.Caller(ctx), m, in.VoterID, in.VisitID)
}

func (h *handlers) listGrid(ctx context.Context, _ *struct{}) (*api.Body[api.List[doors.GridMember]], error) {
	tags, err := h.Versions.ReadList(ctx, api.Caller(ctx), versions.Grid)
	if err != nil {
		return nil, err
	}
	rows, err := h.Voting.Doors.ListGridMembers(ctx, api.Caller(ctx))
	for i := range rows {
		rows[i].ETag = tags.ETag(rows[i].ID)
	}
	return api.AnswerAll(rows, err)
}

func (h *handlers) assignGrid(ctx context.Context, staff *model.Staff, in *struct {
	ID   string `path:"id"`
	Body struct {
		Buildings []string `json:"building_ids" maxItems:"500"`
	}
}) (*api.Body[api.List[doors.GridMember]], error) {
	if err := h.Voting.Doors.AssignBuildings(ctx, api.Caller(ctx), staff,
		in.Body.Buildings); err != nil {
		return nil, err
	}
	return h.listGrid(ctx, nil)
}

func (h *handlers) doorPlan(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Building string `query:"building" maxLength:"64" doc:"the building to show; defaults to the first building, and * returns all that the caller may see"`
}) (*api.Body[doors.Plan], error) {
	return api.AnswerWith(h.Voting.Doors.Plan(ctx, api.Caller(ctx), m, in.Building))
}
