package notices

import (
	"context"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerAttachments(a *api.API) {
	upload := staff.CreateRoute("/notice-files", staff.NoticesTag,
		"upload a notice's attachment: a picture, a PDF, or a .docx or .xlsx without macros or ID numbers",
		model.WriteNotices)
	upload.MaxBody = api.LargestUpload
	upload.Check = func(ctx context.Context, caller model.Caller, _ api.Params) error {
		return h.Files.CheckMayUpload(ctx, caller)
	}
	api.Handle(a, upload, h.uploadAttachment)
}

type uploadedAttachment struct {
	ID        string `json:"id"`
	MediaType string `json:"media_type"`
	Size      int64  `json:"size" doc:"the file's size in bytes"`
}

func (h *handlers) uploadAttachment(ctx context.Context, in *api.Upload) (*api.Body[uploadedAttachment], error) {
	content, err := in.Reader()
	if err != nil {
		return nil, err
	}
	f, err := h.Files.UploadAttachment(ctx, api.Caller(ctx), content)
	if err != nil {
		return nil, err
	}
	return api.Answer(uploadedAttachment(api.UploadedOf(f))), nil
}
