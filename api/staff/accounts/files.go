package accounts

import (
	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerFiles(a *api.API) {
	upload := staff.CreateRoute("/files", "文件", "upload a picture or a PDF, whose id other requests take",
		model.UploadFiles)
	upload.MaxBody = api.LargestUpload
	uploads := accountbody.Uploads{Files: h.Files}
	upload.Check = uploads.CheckAllowed
	api.Handle(a, upload, uploads.Store)
	api.Handle(a, staff.PostRoute("/file-links", "文件", "create links that open files without a token, for five minutes",
		model.ReadOwnAccount), a.Links)
}
