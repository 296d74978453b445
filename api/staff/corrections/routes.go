// Package corrections serves the routes that correct a typed record and show its history.
package corrections

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/corrections"
)

// Register declares the same two routes for each kind of record.
func Register(a *api.API, s *api.Services) {
	add := func(path, table string, right model.Right, open corrections.Opener) {
		h := handlers{s.Corrections, corrections.Kind{Table: table, Right: right, Open: open}}
		path = "/" + path + "/{id}/corrections"
		show := staff.GetRoute(path, "更正", "the fields that can be corrected, and earlier corrections", right)
		api.HandleOn(a, api.On(show, api.ByID(h.findRecord)), h.showRecord)
		correct := staff.WithStatusNoContent(staff.PostRoute(path, "更正", "correct some fields, for a reason", right))
		api.Handle(a, api.On(correct, api.ByID(h.findRecord)), h.correctRecord)
	}
	add("complaints", "complaints", model.FileComplaints, s.Complaints.CaseRecord)
	add("mediations", "mediations", model.MediateCases, s.Complaints.MediationRecord)
	add("meetings", "meetings", model.WriteNotices, s.Notices.MeetingRecord)
	add("meeting-attendees", "meeting_attendees", model.WriteNotices, s.Notices.AttendeeRecord)
	add("notice-postings", "notice_postings", model.ReadNotices, s.Notices.PostingRecord)
	add("joint-meetings", "joint_meetings", model.ConductAssessments, s.Assessment.MeetingRecord)
	add("joint-decisions", "joint_decisions", model.ConductAssessments, s.Assessment.DecisionRecord)
	add("supervision-visits", "supervision_visits", model.ConductAssessments, s.Assessment.VisitRecord)
	add("project-problems", "project_problems", model.KeepProjects, s.Projects.ProblemRecord)
	add("project-papers", "project_papers", model.KeepProjects, s.Projects.PaperRecord)
	add("lift-hearings", "lift_hearings", model.PlanLifts, s.Lifts.HearingRecord)
}

type handlers struct {
	service *corrections.Service
	kind    corrections.Kind
}

// RecordPath names a record.
type RecordPath struct {
	ID string `path:"id"`
}

type correctableRecord struct {
	Fields  []corrections.Field `json:"fields"`
	Note    string              `json:"note,omitempty" doc:"what a correction leads to"`
	Final   string              `json:"final,omitempty" doc:"why it can no longer be corrected"`
	History []recordCorrection  `json:"history" doc:"the latest first"`
}

type recordCorrection struct {
	corrections.Correction
	Staff *api.StaffName `json:"staff,omitempty"`
	At    time.Time      `json:"at"`
}

type correctedValues struct {
	Values map[string]string `json:"values" doc:"new values by field name; other fields stay"`
	Reason string            `json:"reason" minLength:"1" maxLength:"200"`
}

func (h handlers) findRecord(ctx context.Context, caller model.Caller, id string) (*corrections.Record, error) {
	return h.service.Find(ctx, caller, h.kind, id)
}

func (h handlers) showRecord(ctx context.Context, r *corrections.Record,
	in *RecordPath) (*api.Body[correctableRecord], error) {
	entries, err := h.service.History(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	body := correctableRecord{Fields: r.Fields, Note: r.Note, Final: r.Final}
	for _, e := range entries {
		body.History = append(body.History, recordCorrection{e.Correction, api.StaffOf(e.StaffID), e.At})
	}
	return api.Answer(body), nil
}

func (h handlers) correctRecord(ctx context.Context, in *struct {
	RecordPath
	Body correctedValues
}) (*api.Nothing, error) {
	return nil, h.service.Correct(ctx, api.Caller(ctx), h.kind, in.ID, in.Body.Values, in.Body.Reason)
}
