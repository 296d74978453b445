// Package corrections serves the routes by which staff correct a record (更正) and read its history.
package corrections

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/assessment"
	"gongdi/service/support/corrections"
)

// Register declares the correction and history routes for each kind of correctable record.
func Register(a *api.API, s app.Services) {
	add := func(path, table string, right model.Right, open corrections.Opener) handlers {
		h := handlers{s, corrections.Kind{Table: table, Right: right, Open: open}}
		path = "/" + path + "/{id}/corrections"
		show := staff.GetRoute(path, "更正", "the fields that can be corrected, and earlier corrections", right)
		api.HandleOn(a, api.On(show, api.ByID(h.findRecord)), h.showRecord)
		correct := staff.PostRoute(path, "更正",
			"correct a record, or withdraw it where that is allowed, with a reason", right)
		api.Handle(a, api.On(correct, api.ByID(h.findRecord)), h.correctRecord)
		return h
	}
	addWithFiles := func(path, table string, right model.Right, open corrections.Opener) {
		h := add(path, table, right, open)
		api.HandleOn(a, api.On(staff.GetRoute("/"+path+"/{id}/corrections/files/{file_id}", "更正",
			"a file of the record, also one that a correction removed", right), api.ByID(h.findRecord)), h.showRecordFile)
	}
	addWithFiles("complaints", "complaints", model.FileComplaints, s.Complaints.CaseRecord)
	addWithFiles("complaint-steps", "complaint_steps", model.ReadComplaints, s.Complaints.StepRecord)
	add("mediations", "mediations", model.MediateCases, s.Complaints.MediationRecord)
	addWithFiles("meetings", "meetings", model.WriteNotices, s.Notices.MeetingRecord)
	add("meeting-attendees", "meeting_attendees", model.WriteNotices, s.Notices.AttendeeRecord)
	addWithFiles("notices", "notices", model.ReadNotices, s.Notices.NoticeRecord)
	addWithFiles("notice-postings", "notice_postings", model.ReadNotices, s.Notices.PostingRecord)
	addWithFiles("objections", "objections", model.WriteNotices, s.Notices.ObjectionRecord)
	add("objection-steps", "objection_steps", model.WriteNotices, s.Notices.ObjectionStepRecord)
	add("suggestions", "suggestions", model.WriteNotices, s.Notices.SuggestionRecord)
	add("joint-meetings", "joint_meetings", model.ConductAssessments, s.Assessment.MeetingRecord)
	add("joint-decisions", "joint_decisions", model.ConductAssessments, s.Assessment.DecisionRecord)
	addWithFiles("supervision-visits", "supervision_visits", model.ConductAssessments, s.Assessment.VisitRecord)
	addWithFiles("estates", "estates", model.EnterFindings, s.Projects.EstateRecord)
	addWithFiles("projects", "projects", model.ReadProjects, s.Projects.ProjectRecord)
	add("project-problems", "project_problems", model.EditProjects, s.Projects.ProblemRecord)
	addWithFiles("project-papers", "project_papers", model.RecordProjects, s.Projects.PaperRecord)
	addWithFiles("project-reports", "project_reports", model.ReportProjects, s.Projects.ReportRecord)
	addWithFiles("lift-plans", "lift_plans", model.PlanLifts, s.Lifts.PlanRecord)
	add("lift-hearings", "lift_hearings", model.PlanLifts, s.Lifts.HearingRecord)
	add("data-requests", "data_requests", model.EditRegistry, s.Privacy.RequestRecord)
	add("roll-reports", "roll_reports", model.DraftMotions, s.Voting.Roll.ReportRecord)
	add("evidence-requests", "evidence_requests", model.AnswerEvidence, s.Voting.Authority.EvidenceRequestRecord)
	add("assessment-objections", "assessment_objections", model.ConductAssessments, s.Assessment.ObjectionRecord)

	h := handlers{Services: s}
	api.Handle(a, staff.GetRoute("/withdrawn-records", "更正", "withdrawn joint meetings, decisions and supervision visits",
		model.ConductAssessments), h.listWithdrawn)
	api.Handle(a, staff.GetRoute("/withdrawn-records/files/{file_id}", "更正", "a picture of a withdrawn record",
		model.ConductAssessments), h.showWithdrawnFile)
}

type handlers struct {
	app.Services
	kind corrections.Kind
}

type correctableRecord struct {
	Fields  []corrections.Field `json:"fields"`
	Note    string              `json:"note,omitempty" doc:"a text that explains the effects of correcting the record"`
	Final   string              `json:"final,omitempty" doc:"the reason why the record can no longer be corrected"`
	History []recordCorrection  `json:"history" doc:"the earlier corrections of the record, latest first"`

	Withdrawal string `json:"withdrawal,omitempty" doc:"a text that explains the effects of withdrawing the record; omitted if it cannot be withdrawn"`
}

type recordCorrection struct {
	corrections.Correction
	Staff   *api.StaffName `json:"staff,omitempty"`
	At      time.Time      `json:"at"`
	Deleted bool           `json:"deleted,omitempty" doc:"true if this history entry is about a record or part of a record that has been withdrawn"`
}

type correctedValues struct {
	Values   map[string]string `json:"values,omitempty" doc:"the new values by field name; other fields are unchanged"`
	Reason   string            `json:"reason" minLength:"1" maxLength:"200"`
	Withdraw bool              `json:"withdraw,omitempty" doc:"if true, withdraws a record that was entered by mistake"`
}

type withdrawnRecords struct {
	History []recordCorrection `json:"history" doc:"the history entries of the withdrawn records, latest first"`
}

// FilePath is the path parameter that identifies a file.
type FilePath struct {
	FileID string `path:"file_id"`
}

func showHistory(entries []corrections.Entry) (history []recordCorrection) {
	for _, e := range entries {
		history = append(history, recordCorrection{e.Correction, api.StaffOf(e.StaffID), e.At, e.IsOfDeleted()})
	}
	return history
}

func (h handlers) findRecord(ctx context.Context, caller model.Caller, id string) (*corrections.Record, error) {
	return h.Corrections.Find(ctx, caller, h.kind, id)
}

func (h handlers) showRecord(ctx context.Context, r *corrections.Record,
	_ *api.IDPath) (*api.Body[correctableRecord], error) {
	entries, err := h.Corrections.History(ctx, api.Caller(ctx), r)
	if err != nil {
		return nil, err
	}
	body := correctableRecord{Fields: r.Fields, Note: r.Note, Final: r.Final, History: showHistory(entries)}
	if r.Withdrawal != nil && r.Final == "" {
		body.Withdrawal = r.Withdrawal.Note
	}
	return api.Answer(body), nil
}

func (h handlers) correctRecord(ctx context.Context, in *struct {
	api.IDPath
	Body correctedValues
}) (*api.Nothing, error) {
	if !in.Body.Withdraw {
		return nil, h.Corrections.Correct(ctx, api.Caller(ctx), h.kind, in.ID, in.Body.Values, in.Body.Reason)
	}
	if len(in.Body.Values) > 0 {
		return nil, fault.InvalidField("body.values", "撤销时不能同时更正内容")
	}
	return nil, h.Corrections.Withdraw(ctx, api.Caller(ctx), h.kind, in.ID, in.Body.Reason)
}

func (h handlers) showRecordFile(ctx context.Context, r *corrections.Record, in *struct {
	api.IDPath
	FilePath
}) (*api.File, error) {
	entries, err := h.Corrections.History(ctx, api.Caller(ctx), r)
	if err != nil {
		return nil, err
	}
	return h.showFile(ctx, r.Fields, entries, in.FileID)
}

func (h handlers) listWithdrawn(ctx context.Context, _ *struct{}) (*api.Body[withdrawnRecords], error) {
	entries, err := h.Corrections.HistoryIn(ctx, assessment.WithdrawalArea(api.Caller(ctx)))
	if err != nil {
		return nil, err
	}
	return api.Answer(withdrawnRecords{showHistory(entries)}), nil
}

func (h handlers) showWithdrawnFile(ctx context.Context, in *FilePath) (*api.File, error) {
	entries, err := h.Corrections.HistoryIn(ctx, assessment.WithdrawalArea(api.Caller(ctx)))
	if err != nil {
		return nil, err
	}
	return h.showFile(ctx, nil, entries, in.FileID)
}

func (h handlers) showFile(ctx context.Context, fields []corrections.Field, entries []corrections.Entry,
	id string) (*api.File, error) {
	about, err := corrections.LocateFile(fields, entries, id)
	if err != nil {
		return nil, err
	}
	return api.ShowFile(h.Files.Content(ctx, about, id))
}
