package voting

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/versions"
	"gongdi/service/voting/motion"
)

func (h *handlers) registerAttachments(a *api.API) {
	const tag = "表决管理"
	api.Handle(a, h.onQuestion(staff.PutRoute("/motions/{id}/files", tag,
		"set all attachments of a draft; they cannot change after publication", model.DraftMotions)).
		Versioned(versions.Vote), h.setAttachments)
	api.Handle(a, h.onQuestion(staff.GetRoute("/motions/{id}/files/{file_id}", tag, "an attachment", model.ReadMotions)),
		h.showAttachment)
}

func (h *handlers) setAttachments(ctx context.Context, in *struct {
	api.IDPath
	Body struct {
		Files []string `json:"file_ids" maxItems:"20"`
	}
}) (*api.Nothing, error) {
	return nil, h.Voting.SetAttachments(ctx, api.Caller(ctx), in.ID, in.Body.Files)
}

func (h *handlers) showAttachment(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, motion.AttachmentsOf(in.ID), in.FileID)
}
