package surveys

import (
	"context"
	"strings"

	"gorm.io/gorm"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/complaints"
	"gongdi/service/registry"
	"gongdi/service/surveys"
)

func (h *handlers) listRemarks(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	api.Page
}) (*api.Body[surveys.Remarks], error) {
	page := registry.Page{Offset: in.Offset(), Limit: in.PageSize}
	list, err := h.Surveys.ListRemarks(ctx, api.Caller(ctx), survey, page)
	return api.Answer(list), err
}

func (h *handlers) markRemarksRead(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	Body struct {
		Keys []string `json:"unread_keys" minItems:"1" maxItems:"200" doc:"the unread_key of each remark that the clerk has read"`
	}
}) (*api.Nothing, error) {
	return nil, h.Surveys.MarkRemarksRead(ctx, api.Caller(ctx), survey, in.Body.Keys)
}

type decidedRemark struct {
	CaseID string `json:"complaint_id,omitempty" doc:"the id of the case that was filed from the remark; of a secret case, the community gets it only when it files the case"`
}

// noHome stands in a path for the home of an anonymous survey's remark.
const noHome = "-"

func (h *handlers) decideRemark(ctx context.Context, survey *model.Survey, in *struct {
	api.IDPath
	PropertyID string `path:"property_id" doc:"the id of the home; in an anonymous survey a hyphen (-), and digest is then required"`
	Body       surveys.RemarkDecision
}) (*api.Body[decidedRemark], error) {
	caller := api.Caller(ctx)
	home := in.PropertyID
	if survey.Anonymous && home == noHome {
		home = ""
	} else if _, err := h.Surveys.FindHome(ctx, caller, survey, home); err != nil {
		return nil, err
	}
	file := func(tx *gorm.DB, r surveys.Remark) (string, error) {
		return h.Complaints.FileRemark(ctx, tx, caller, complaints.Remark{
			EstateID: r.EstateID, PropertyID: r.PropertyID, Stairwell: r.Stairwell, Words: strings.Join(r.Words, "\n"),
			WrittenAt: r.AnsweredAt, AuthorID: r.AuthorID, IsOwnersPaper: r.IsOwnersPaper, NoDanger: r.NoDanger,
			Secret: r.Secret, AboutCommunity: in.Body.AboutCommunity,
		})
	}
	id, err := h.Surveys.DecideRemark(ctx, caller, survey, home, in.Body, file)
	return api.Answer(decidedRemark{CaseID: id}), err
}
