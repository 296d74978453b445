package accounts

import (
	"context"
	"io"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/reporting"
	"gongdi/service/support/audit"
)

type lineBody struct {
	ID         string             `json:"id"`
	Number     int64              `json:"number" doc:"the entry's position in the whole audit log; 0 for the first few seconds after it is written"`
	At         time.Time          `json:"at"`
	ActorKind  string             `json:"actor_kind" enum:"staff,resident,console," doc:"the kind of actor; console means a command run on the server, and empty means somebody who is not logged in"`
	ActorID    string             `json:"actor_id"`
	Staff      api.StaffName      `json:"staff" doc:"the staff account that acted; its name is empty if the actor is not a member of staff"`
	Action     string             `json:"action" doc:"the right that was used and the operation that was performed; new values may be added"`
	ObjectType string             `json:"object_type"`
	ObjectID   string             `json:"object_id"`
	ObjectKind string             `json:"object_kind" doc:"the Chinese name of object_type"`
	ObjectName string             `json:"object_name" doc:"the object's title, case number, address or username; may be empty"`
	Area       string             `json:"area"`
	Outcome    model.AuditOutcome `json:"outcome" enum:"@audit_outcome"`
	Code       string             `json:"code" doc:"the error code, if the request was refused"`
	Reason     string             `json:"reason"`
	RequestID  string             `json:"request_id"`
	Sound      bool               `json:"sound" doc:"whether the entry is intact; false if it was altered after it was written"`
}

func (h *handlers) registerAuditLog(a *api.API) {
	route := func(path, name string) api.Route { return staff.GetRoute(path, "审计", name, model.ReadAudit) }
	api.Handle(a, route("/audit", "the audit log of one's area, the newest first"), h.listAudit)
	api.Handle(a, route("/audit.xlsx", "the audit log as a workbook, 50,000 lines at most; logged"), h.exportAudit)
	api.Handle(a, route("/audit/actors",
		"list the accounts that appear in the audit log of one's area"), h.listAuditActors)
	api.Handle(a, route("/audit/integrity", "check the whole log for deleted, changed and reordered lines"), h.verifyAudit)
}

// AuditQuery holds the query parameters that filter the audit log.
type AuditQuery struct {
	ActorID    string             `query:"actor_id" maxLength:"26"`
	Action     string             `query:"action" maxLength:"64" doc:"returns only entries whose action begins with this text"`
	ObjectType string             `query:"object_type" maxLength:"24"`
	ObjectID   string             `query:"object_id" maxLength:"64"`
	ObjectName string             `query:"object_name" maxLength:"100" doc:"returns only entries whose object_name contains this text"`
	Outcome    model.AuditOutcome `query:"outcome" enum:"@audit_outcome"`
	From       time.Time          `query:"from" doc:"the start of the time range, inclusive"`
	Until      time.Time          `query:"until" doc:"the end of the time range, exclusive"`
}

func (q *AuditQuery) toFilter() reporting.AuditFilter {
	return reporting.AuditFilter{ObjectName: q.ObjectName, Filter: audit.Filter{
		ActorID: q.ActorID, Action: q.Action, ObjectType: q.ObjectType, ObjectID: q.ObjectID,
		Outcome: q.Outcome, From: q.From, Until: q.Until,
	}}
}

func (h *handlers) listAudit(ctx context.Context, in *struct {
	api.Page
	AuditQuery
}) (*api.Body[api.List[lineBody]], error) {
	f := in.toFilter()
	f.Offset, f.Limit = in.Offset(), in.PageSize
	lines, total, err := h.AuditTrail.List(ctx, api.Caller(ctx), f)
	return api.ConvertPage(lines, total, err, func(l reporting.AuditLine) lineBody {
		return lineBody{
			ID: l.ID, Number: l.Number, At: l.At, ActorKind: l.ActorKind, ActorID: l.ActorID,
			Staff: api.StaffName{ID: l.ActorID}, Action: l.Action, ObjectType: l.ObjectType, ObjectID: l.ObjectID,
			ObjectKind: audit.ObjectWords(l.ObjectType), ObjectName: l.ObjectName, Area: l.AreaCode,
			Outcome: l.Outcome, Code: l.Code, Reason: l.Reason, RequestID: l.RequestID, Sound: l.Sound,
		}
	})
}

func (h *handlers) exportAudit(ctx context.Context, in *AuditQuery) (*api.File, error) {
	return api.NewDownload(staff.WorkbookType, "audit.xlsx", func(w io.Writer) error {
		return h.AuditTrail.Export(ctx, api.Caller(ctx), in.toFilter(), w)
	})
}

func (h *handlers) listAuditActors(ctx context.Context, _ *struct{}) (*api.Body[api.List[reporting.AuditActor]],
	error) {
	return api.AnswerAll(h.AuditTrail.ListActors(ctx, api.Caller(ctx)))
}

func (h *handlers) verifyAudit(ctx context.Context, _ *struct{}) (*api.Body[audit.Integrity], error) {
	report, err := h.Audit.Verify(ctx)
	return api.Answer(report), err
}
