package resident

import (
	"context"
	"net/http"

	"gongdi/api"
	"gongdi/model"
)

func (h *handlers) registerFiles(a *api.API) {
	upload := newRoute(http.MethodPost, "/files", "文件", "upload a picture or a PDF, whose id other requests take")
	upload.Status, upload.MaxBody = http.StatusCreated, api.LargestUpload
	upload.Check = func(ctx context.Context, caller model.Caller, _ api.Params) error {
		return h.Files.CheckMayUpload(ctx, caller)
	}
	api.Handle(a, upload, h.uploadFile)
	api.Handle(a, newRoute(http.MethodPost, "/file-links", "文件",
		"create links that open files without a token, for five minutes"), a.Links)
	api.Handle(a, getRoute("/me/files/{file_id}", "我的信息", "a picture or PDF that one uploaded oneself"), h.ownFile)
}

func (h *handlers) ownFile(ctx context.Context, in *struct {
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.ReadOwn(ctx, api.Caller(ctx), in.FileID))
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
