package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/waybody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/reporting"
	"gongdi/service/support/ticks"
)

// registerChecklists declares the checklist routes for both votes and surveys, because the same roles conduct them. It
// also declares the route that adds scans to an entered paper ballot.
func (h *handlers) registerChecklists(a *api.API) {
	const tag = "表决管理"
	owner := api.ByID(h.Reporting.FindChecklistOwner)
	api.HandleOn(a, api.On(staff.GetRoute("/checklists/{id}", tag,
		"the checklist of a vote, an assembly or a survey", model.ConductMotions), owner), h.showChecklist)
	api.HandleOn(a, api.On(staff.PutRoute("/checklists/{id}/{code}", tag, "tick or untick a line of a checklist",
		model.ConductMotions), owner), h.tickLine)
	api.Handle(a, api.On(staff.GetRoute("/checklists/{id}/files/{file_id}", tag, "a photo of the posted notice",
		model.ConductMotions), owner), h.showPostingPhoto)
	api.Handle(a, h.onVoter(staff.PostRoute("/motions/{id}/ballots/{voter_id}/scans", "入户与纸质票",
		"add scans to a paper that is entered", model.EnterPaper)), h.addScans)
}

// ChecklistPath is the path parameter that identifies the vote, assembly or survey of a checklist.
type ChecklistPath struct {
	ID string `path:"id" doc:"the id of the vote, assembly or survey"`
}

func (h *handlers) showChecklist(ctx context.Context, owner reporting.ChecklistOwner,
	_ *ChecklistPath) (*api.Body[api.List[waybody.ChecklistLineBody]], error) {
	lines, err := h.Reporting.ReadChecklist(ctx, api.Caller(ctx), owner)
	return api.AnswerAll(waybody.NewChecklist(lines, owner.Ticks()), err)
}

func (h *handlers) tickLine(ctx context.Context, owner reporting.ChecklistOwner, in *struct {
	ChecklistPath
	Code way.LineCode `path:"code" enum:"post_notice,print_papers,tell_group,enter_papers,tell_owners" doc:"the checklist step. In a vote, enter_papers says that no paper ballot came back, which in an owners' vote a colleague confirms by ticking it too, and tell_owners that the papers entered so far were checked with their owners"`
	Body struct {
		Done   bool     `json:"done" doc:"true ticks the step and false unticks it; unticking post_notice deletes its photos"`
		Places int      `json:"places,omitempty" minimum:"1" maximum:"999" doc:"for the step post_notice: the number of places where the notice is posted"`
		Files  []string `json:"file_ids,omitempty" maxItems:"20" doc:"for the step post_notice: the file ids of the photos to add"`
	}
}) (*api.Nothing, error) {
	change := ticks.Change{Code: in.Code, Done: in.Body.Done, Places: in.Body.Places, Photos: in.Body.Files}
	if owner.Motion != nil {
		return nil, h.Voting.Tick(ctx, api.Caller(ctx), in.ID, change)
	}
	return nil, h.Voting.Surveys.Tick(ctx, api.Caller(ctx), in.ID, change)
}

func (h *handlers) showPostingPhoto(ctx context.Context, in *struct {
	ChecklistPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, ticks.PhotosOf(in.ID), in.FileID)
}

func (h *handlers) addScans(ctx context.Context, in *struct {
	VoterPath
	Body struct {
		Files []string `json:"file_ids" minItems:"1" maxItems:"20"`
	}
}) (*api.Nothing, error) {
	return nil, h.Voting.Ballots.AddScans(ctx, api.Caller(ctx), in.ID, in.VoterID, in.Body.Files)
}
