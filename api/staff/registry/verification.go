package registry

import (
	"cmp"
	"context"
	"reflect"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/internal/fault"
	"gongdi/service/registry/binding"
)

type bindingDecision struct {
	binding.ListCorrection
	Reason string `json:"reason,omitempty" maxLength:"400" doc:"the reason for correcting the owners' list; required if list is given"`
}

type verifiedBinding struct {
	TieBody
	NeedsSecond  bool     `json:"needs_second,omitempty" doc:"true if nothing changes until another clerk sends the same request or confirms the ending (变更登记) in ending_id"`
	EndingID     string   `json:"ending_id,omitempty" doc:"the id of the ending (变更登记) that records the change to the owners' list"`
	Consequences []string `json:"consequences,omitempty"`
}

func (h *handlers) openBinding(ctx context.Context, in *api.IDPath) (*api.Body[binding.RequestDetails], error) {
	return api.AnswerWith(h.Bindings.ReadRequestDetails(ctx, api.Caller(ctx), in.ID))
}

func (h *handlers) showTitlePhoto(ctx context.Context, in *filePath) (*api.File, error) {
	photo, err := in.Show(ctx, h.Files, binding.TitlePhotos(in.ID), in.FileID)
	if err != nil {
		return nil, err
	}
	if err := h.Bindings.LogReading(ctx, api.Caller(ctx), in.ID, "申请人附的照片"); err != nil {
		return nil, err
	}
	return photo, nil
}

func (h *handlers) verifyBinding(ctx context.Context, in *struct {
	staff.EndingPath
	Body *bindingDecision
}) (*api.Body[verifiedBinding], error) {
	body := cmp.Or(in.Body, &bindingDecision{})
	if body.List != "" {
		bound, ending, err := h.Bindings.VerifyAndMend(ctx, api.Caller(ctx), in.ID, body.ListCorrection, body.Reason,
			in.DryRun)
		if err != nil {
			return nil, err
		}
		return api.Answer(verifiedBinding{TieBody: newBindingBody(bound), NeedsSecond: ending.NeedsSecond,
			EndingID: ending.ID, Consequences: ending.Consequences}), nil
	}
	if in.DryRun || !reflect.DeepEqual(body.ListCorrection, binding.ListCorrection{Seen: body.Seen}) {
		return nil, fault.InvalidField("body.list", "请选择名册上为什么没有这位产权人")
	}
	bound, err := h.Bindings.Verify(ctx, api.Caller(ctx), in.ID, body.Seen)
	if err != nil {
		return nil, err
	}
	return api.Answer(verifiedBinding{TieBody: newBindingBody(bound)}), nil
}
