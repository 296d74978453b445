package voting

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/document"
)

func (h *handlers) registerResults(a *api.API) {
	const tag = "结果与证据"
	api.Handle(a, h.onQuestion(staff.GetRoute("/motions/{id}/tally", tag,
		"the tally of a motion: its progress or its result", model.ReadTally)), h.showTally)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/turnout", tag,
		"turnout by building, without choices", model.ReadTally)), h.showTurnout)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/result.pdf", tag, "the announcement of the result, A4",
		model.ExportResult)), h.writeAnnouncement)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/result.xlsx", tag, "the result as a workbook",
		model.ExportResult)),
		h.writeWorkbook)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/evidence.zip", tag,
		"the evidence bundle from which the result is verified", model.ExportEvidence)), h.writeEvidence)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/participation.pdf", tag,
		"which doors took part, and how, by building; A4", model.ExportResult)), h.writeDoorList)
	h.registerEvidenceRequests(a, tag)
}

func (h *handlers) showTally(ctx context.Context, in *struct {
	api.IDPath
	Known string `header:"If-None-Match"`
}) (*votebody.TallyAnswer, error) {
	t, err := h.Voting.Tally(ctx, in.ID)
	if err != nil {
		return nil, err
	}
	return h.tallies.Answer(in.ID, t, in.Known)
}

func (h *handlers) writeAnnouncement(ctx context.Context, in *struct {
	api.IDPath
	Part document.ResultPart `query:"part" enum:"wall,annex" doc:"the part to return: wall for the page to post, or annex for its annex; both if omitted"`
}) (*api.File, error) {
	return api.NewDownload("application/pdf", "result-"+in.ID+".pdf", func(w io.Writer) error {
		return h.Voting.WriteResultAnnouncementPart(ctx, api.Caller(ctx), in.ID, in.Part, w)
	})
}

func (h *handlers) writeDoorList(ctx context.Context, m *model.Motion, _ *api.IDPath) (*api.File, error) {
	return api.NewDownload("application/pdf", "participation-"+m.ID+".pdf", func(w io.Writer) error {
		return h.Voting.WriteDoorList(ctx, api.Caller(ctx), m, w)
	})
}

func (h *handlers) writeWorkbook(ctx context.Context, in *api.IDPath) (*api.File, error) {
	return api.NewDownload(staff.WorkbookType, "result-"+in.ID+".xlsx", func(w io.Writer) error {
		return h.Voting.WriteResultWorkbook(ctx, api.Caller(ctx), in.ID, w)
	})
}

func (h *handlers) writeEvidence(ctx context.Context, in *api.IDPath) (*api.File, error) {
	return api.NewDownload("application/zip", "evidence-"+in.ID+".zip", func(w io.Writer) error {
		return h.Voting.WriteEvidenceBundle(ctx, api.Caller(ctx), in.ID, w)
	})
}
