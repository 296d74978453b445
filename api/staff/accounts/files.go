package accounts

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerFiles(a *api.API) {
	upload := staff.PostRoute("/files", "文件", "upload a picture or a PDF, whose id other requests take", model.UploadFiles)
	upload.Status, upload.MaxBody = http.StatusCreated, api.LargestUpload
	upload.Check = func(ctx context.Context, caller model.Caller, _ api.Params) error {
		return h.Files.CheckMayUpload(ctx, caller)
	}
	api.Handle(a, upload, h.uploadFile)
	api.Handle(a, staff.PostRoute("/file-links", "文件", "create links that open files without a token, for five minutes",
		model.ReadOwnAccount), a.Links)
}

func (h *handlers) uploadFile(ctx context.Context, in *api.Upload) (*api.Body[api.Uploaded], error) {
	content, err := in.Reader()
	if err != nil {
		return nil, err
	}
	f, err := h.Files.Upload(ctx, api.Caller(ctx), content)
	if err != nil {
		return nil, err
	}
	return api.Answer(api.UploadedOf(f)), nil
}
