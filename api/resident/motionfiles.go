package resident

import (
	"context"

	"gongdi/api"
	"gongdi/service/voting/motion"
)

func (h *handlers) registerMotionFiles(a *api.API, tag string) {
	list := getRoute("/motions/{id}/files", tag, "the attachments of a motion")
	list.Check = h.maySeeMotion
	api.Handle(a, list, h.listMotionFiles)
	show := getRoute("/motions/{id}/files/{file_id}", tag, "an attachment")
	show.Check = h.maySeeMotion
	api.Handle(a, show, h.showMotionFile)
}

type motionFilesBody struct {
	Files []string `json:"file_ids"`
}

func (h *handlers) listMotionFiles(ctx context.Context, in *api.IDPath) (*api.Body[motionFilesBody], error) {
	ids, err := h.Files.IDs(ctx, motion.AttachmentsOf(in.ID))
	return api.Answer(motionFilesBody{ids}), err
}

func (h *handlers) showMotionFile(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, motion.AttachmentsOf(in.ID), in.FileID)
}
