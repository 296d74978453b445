package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/notices"
	"gongdi/service/registry"
)

func (h *handlers) registerReaders(a *api.API) {
	api.HandleOn(a, h.onNotice(staff.GetRoute("/notices/{id}/readers", staff.NoticesTag,
		"list which households know of a notice; a grid worker gets their own buildings", model.ReadNotices)), h.listReaders)
	api.HandleOn(a, h.onNotice(staff.GetRoute("/notices/{id}/readers/units", staff.NoticesTag,
		"count the households that have yet to be told of a notice, by stairwell", model.ReadNotices)), h.listUnitReach)
	api.HandleOn(a, h.onNotice(staff.PostRoute("/notices/{id}/readers", staff.NoticesTag,
		"record that households were told of a notice in person", model.ReadNotices)), h.recordToldInPerson)
}

func (h *handlers) listReaders(ctx context.Context, notice *model.Notice, in *struct {
	api.IDPath
	api.Page
	Missing  bool   `query:"missing" doc:"if true, returns only the households that have neither read the notice nor been told in person"`
	Building string `query:"building" maxLength:"64"`
	Unit     string `query:"unit" maxLength:"64"`
	UnitID   string `query:"unit_id" maxLength:"64" doc:"the id of one stairwell to filter by; the parameters building and unit instead match their labels in every estate"`
}) (*api.Body[api.List[notices.Reader]], error) {
	return api.AnswerPage(h.Notices.ReadersOf(ctx, api.Caller(ctx), notice, registry.DoorFilter{
		Pending: in.Missing, Building: in.Building, Unit: in.Unit, UnitID: in.UnitID,
		Page: registry.Page{Offset: in.Offset(), Limit: in.PageSize},
	}))
}

func (h *handlers) recordToldInPerson(ctx context.Context, notice *model.Notice, in *struct {
	api.IDPath
	Body struct {
		Homes []string `json:"property_ids" minItems:"1" maxItems:"200"`
	}
}) (*api.Nothing, error) {
	return nil, h.Notices.RecordToldInPerson(ctx, api.Caller(ctx), notice, in.Body.Homes)
}

func (h *handlers) listUnitReach(ctx context.Context, notice *model.Notice,
	_ *api.IDPath) (*api.Body[api.List[notices.UnitReach]], error) {
	return api.AnswerAll(h.Notices.ReachByUnit(ctx, api.Caller(ctx), notice))
}
