package resident

import (
	"context"
	"errors"
	"slices"

	"gongdi/api"
	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/lifts"
)

func (h *handlers) registerLiftDrawings(a *api.API, tag string) {
	show := getRoute("/lift-plans/{id}/drawings/{file_id}", tag, "a drawing of any version")
	show.Check = h.maySeeLiftDrawing
	api.Handle(a, show, h.showLiftDrawing)
}

// maySeeLiftDrawing authorizes access to a lift plan's drawing: for the stairwell's residents, and for anybody who may
// see a vote or a publicity notice on a plan version with that drawing.
func (h *handlers) maySeeLiftDrawing(ctx context.Context, caller model.Caller, param api.Params) error {
	versions, err := h.Lifts.ListVersionsWithDrawing(ctx, param("id"), param("file_id"))
	if err != nil {
		return err
	}
	_, err = h.Lifts.FindPlanForResident(ctx, caller, param("id"))
	for i := range versions {
		if errors.Is(err, fault.ErrNotFound) && versions[i].MotionID != "" {
			err = h.Voting.Authority.MaySee(ctx, caller, versions[i].MotionID)
		}
	}
	if errors.Is(err, fault.ErrNotFound) {
		return h.checkDrawingIsPublicised(ctx, caller, param("id"), param("file_id"))
	}
	return err
}

func (h *handlers) checkDrawingIsPublicised(ctx context.Context, caller model.Caller, planID, fileID string) error {
	publicities, err := h.Notices.ListLiftPublicities(ctx, caller.ID, planID)
	if err != nil {
		return err
	}
	for _, p := range publicities {
		if p.Stage == model.NoticeWithdrawn {
			continue
		}
		version, err := h.Lifts.FindPublicisedVersion(ctx, p.Notice)
		if err != nil || version != nil && slices.Contains(version.Terms.DrawingIDs, fileID) {
			return err
		}
	}
	return fault.ErrNotFound
}

func (h *handlers) showLiftDrawing(ctx context.Context, in *struct {
	api.IDPath
	FileID string `path:"file_id"`
	api.Sized
}) (*api.File, error) {
	return in.Show(ctx, h.Files, lifts.DrawingsOf(in.ID), in.FileID)
}
