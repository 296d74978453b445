package accountbody

import (
	"context"

	"gongdi/api"
	"gongdi/internal/files"
	"gongdi/model"
)

// Uploads handles the uploads of staff and of residents.
type Uploads struct{ Files *files.Service }

// CheckAllowed refuses an upload before its body is read, if the disk or the caller's quota is full.
func (u Uploads) CheckAllowed(ctx context.Context, caller model.Caller, _ api.Params) error {
	return u.Files.CheckMayUpload(ctx, caller)
}

// Store validates and stores an uploaded file.
func (u Uploads) Store(ctx context.Context, in *api.Upload) (*api.Body[api.Uploaded], error) {
	content, err := in.Reader()
	if err != nil {
		return nil, err
	}
	f, err := u.Files.Upload(ctx, api.Caller(ctx), content)
	return api.Convert(f, err, api.UploadedOf)
}
