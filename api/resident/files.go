package resident

import (
	"context"

	"gongdi/api"
	"gongdi/api/body/accountbody"
)

func (h *handlers) registerFiles(a *api.API) {
	upload := createRoute("/files", "文件", "upload a picture or a PDF, whose id other requests take")
	upload.MaxBody = api.LargestUpload
	uploads := accountbody.Uploads{Files: h.Files}
	upload.Check = uploads.CheckAllowed
	api.Handle(a, upload, uploads.Store)
	api.Handle(a, postRoute("/file-links", "文件",
		"create links that open files without a token, for five minutes"), a.Links)
	api.Handle(a, getRoute("/me/files/{file_id}", "我的信息", "a picture or PDF that one uploaded oneself"), h.ownFile)
}

func (h *handlers) ownFile(ctx context.Context, in *struct {
	FileID string `path:"file_id"`
}) (*api.File, error) {
	return api.ShowFile(h.Files.ReadOwn(ctx, api.Caller(ctx), in.FileID))
}
