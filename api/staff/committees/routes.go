// Package committees serves the staff routes for owners' committees (业主委员会) and their founding.
package committees

import (
	"context"
	"io"
	"net/http"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/committee"
	"gongdi/service/committees"
	"gongdi/service/support/versions"
)

type handlers struct{ app.Services }

const tag = "业主委员会"

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	api.HandleOn(a, h.onEstate(http.MethodGet, "/committee",
		"an estate's committees and groups with their members, the founding's progress, and open tasks").
		Versioned(versions.Committees), h.showPage)
	form := h.onEstate(http.MethodPost, "/committee", "form the committee that was elected, with its officers and term")
	form.Status = http.StatusCreated
	api.HandleOn(a, form, h.formCommittee)
	api.HandleOn(a, h.onEstate(http.MethodPost, "/committee/newcomers",
		"add the members chosen by a by-election or by lot to the committee"), h.seatNewcomers)
	api.HandleOn(a, h.onEstate(http.MethodPut, "/elections/{motion_id}/purpose",
		"correct what a sealed election was for: a new committee, a by-election or another body").
		Versioned(versions.Committees), h.correctPurpose)
	api.HandleOn(a, h.onEstate(http.MethodPut, "/founding/steps/{step}",
		"record the application, the preparatory group or the posting; the first step starts the founding").
		Versioned(versions.Committees), h.recordStep)
	api.HandleOn(a, h.onEstate(http.MethodPost, "/founding/abandon", "close a founding without a committee"),
		h.abandonFounding)
	api.HandleOn(a, h.onEstate(http.MethodGet, "/founding/preparers.pdf", "the preparatory group's names to post, A4"),
		h.printPreparers)
	api.HandleOn(a, h.onEstate(http.MethodGet, "/founding/files/{file_id}",
		"a file of a committee's founding"), h.showFile)
	api.HandleOn(a, h.onEstate(http.MethodPatch, "/bodies/{body_id}",
		"record a residents' body's filing, term, further papers, and the members named in them").
		Versioned(versions.Committees), h.amendBody)
	api.HandleOn(a, h.onEstate(http.MethodPatch, "/bodies/{body_id}/members/{member_id}",
		"record that a member leaves, fills a vacancy, changes office or names another home").
		Versioned(versions.Committees), h.changeMember)
	api.HandleOn(a, h.onEstate(http.MethodGet, "/bodies/{body_id}/filing.pdf",
		"the papers for filing an elected committee, A4"), h.printFiling)
	api.Handle(a, staff.GetRoute("/committee-rules", tag, "the street's rules on committees: deadlines, terms and sizes",
		model.RecordManagement).Versioned(versions.CommitteeRules), h.showRules)
	api.Handle(a, staff.PutRoute("/committee-rules", tag,
		"set the street's rules on committees: deadlines, terms and sizes", model.SetCommitteeRules).
		Versioned(versions.CommitteeRules), h.setRules)
}

// onEstate returns a route below /estates/{id} that loads the estate, which must be in the caller's area. It also
// checks that any committee or election in the path belongs to that estate.
func (h *handlers) onEstate(method, path, name string) api.RouteOn[*model.Estate] {
	r := staff.NewRoute(method, "/estates/{id}"+path, tag, name, model.RecordManagement)
	return api.On(r, func(ctx context.Context, caller model.Caller, param api.Params) (*model.Estate, error) {
		e, err := h.Projects.EstateOf(ctx, caller, param("id"))
		if err == nil && param("motion_id") != "" {
			err = h.Committees.CheckElection(ctx, e.ID, param("motion_id"))
		}
		if err != nil || param("body_id") == "" {
			return e, err
		}
		return e, h.Committees.CheckBody(ctx, e.ID, param("body_id"))
	})
}

// BodyPath holds the path parameters that identify an estate's owners' committee or self-management group.
type BodyPath struct {
	api.IDPath
	BodyID string `path:"body_id"`
}

type page = api.Body[committees.CommitteePage]

// answerWithPage returns the estate's committee page after a change, or err if the change failed.
func (h *handlers) answerWithPage(ctx context.Context, e *model.Estate, err error) (*page, error) {
	if err != nil {
		return nil, err
	}
	return api.AnswerWith(h.Committees.ReadPage(ctx, e))
}

func (h *handlers) showPage(ctx context.Context, e *model.Estate, _ *api.IDPath) (*page, error) {
	return h.answerWithPage(ctx, e, nil)
}

func (h *handlers) formCommittee(ctx context.Context, e *model.Estate, in *struct {
	api.IDPath
	Body committees.FirstMeeting
}) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.FormCommittee(ctx, api.Caller(ctx), e, in.Body))
}

func (h *handlers) seatNewcomers(ctx context.Context, e *model.Estate, _ *api.IDPath) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.SeatNewcomers(ctx, api.Caller(ctx), e))
}

func (h *handlers) correctPurpose(ctx context.Context, e *model.Estate, in *struct {
	api.IDPath
	MotionID string `path:"motion_id"`
	Body     committees.PurposeCorrection
}) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.CorrectPurpose(ctx, api.Caller(ctx), e, in.MotionID, in.Body))
}

func (h *handlers) recordStep(ctx context.Context, e *model.Estate, in *struct {
	api.IDPath
	Step committee.Step `path:"step" enum:"applied,prepared,posted"`
	Body committees.StepEntry
}) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.RecordStep(ctx, api.Caller(ctx), e, in.Step, in.Body))
}

func (h *handlers) abandonFounding(ctx context.Context, e *model.Estate, in *staff.ReasonBody) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.AbandonFounding(ctx, api.Caller(ctx), e, in.Body.Reason))
}

func (h *handlers) amendBody(ctx context.Context, e *model.Estate, in *struct {
	BodyPath
	Body committees.Amendment
}) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.AmendBody(ctx, api.Caller(ctx), e, in.BodyID, in.Body))
}

func (h *handlers) changeMember(ctx context.Context, e *model.Estate, in *struct {
	BodyPath
	MemberID string `path:"member_id"`
	Body     committees.MemberChange
}) (*page, error) {
	return h.answerWithPage(ctx, e, h.Committees.ChangeMember(ctx, api.Caller(ctx), e, in.BodyID, in.MemberID, in.Body))
}

func (h *handlers) printFiling(ctx context.Context, e *model.Estate, in *BodyPath) (*api.File, error) {
	return api.NewDownload(staff.PDFType, "filing.pdf", func(w io.Writer) error {
		return h.Committees.PrintFiling(ctx, api.Caller(ctx), e, in.BodyID, w)
	})
}

func (h *handlers) printPreparers(ctx context.Context, e *model.Estate, _ *api.IDPath) (*api.File, error) {
	return api.NewDownload(staff.PDFType, "preparers.pdf", func(w io.Writer) error {
		return h.Committees.PrintPreparers(ctx, e, w)
	})
}

func (h *handlers) showFile(ctx context.Context, e *model.Estate, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
}) (*api.File, error) {
	about, err := h.Committees.FindFoundingOfFile(ctx, e, in.FileID)
	if err != nil {
		return nil, err
	}
	return api.ShowFile(h.Files.Content(ctx, about, in.FileID))
}

func (h *handlers) showRules(ctx context.Context, _ *struct{}) (*api.Body[committee.Rules], error) {
	rules, err := h.Committees.RulesOf(ctx, api.Caller(ctx).AreaCode)
	return api.Answer(rules), err
}

func (h *handlers) setRules(ctx context.Context, in *struct{ Body committee.Rules }) (*api.Nothing, error) {
	return nil, h.Committees.SetRules(ctx, api.Caller(ctx), in.Body)
}
