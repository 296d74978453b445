package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/outsidebody"
	"gongdi/service/outside"
)

type ownOutsideRecord struct {
	outsidebody.OutsideRecordBody
	MayObject bool   `json:"may_object" doc:"true if the caller may object to the record, by sending outside_record_id in POST /complaints"`
	CaseID    string `json:"complaint_id,omitempty" doc:"the id of the case that holds the caller's objection to the record"`
}

func (h *handlers) showOutsideRecord(ctx context.Context, in *api.IDPath) (*api.Body[ownOutsideRecord], error) {
	own, err := outside.ReadForResident(h.Reporting.DB.Read(ctx), api.Caller(ctx).ID, in.ID, h.Reporting.Now())
	if err != nil {
		return nil, err
	}
	if err := h.Reporting.MarkOutranked(ctx, own.Record); err != nil {
		return nil, err
	}
	return api.Answer(ownOutsideRecord{OutsideRecordBody: outsidebody.New(*own.Record), CaseID: own.CaseID,
		MayObject: own.CaseID == "" && own.CheckObjector() == nil}), nil
}
