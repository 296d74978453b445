package surveys

import (
	"context"
	"strings"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/complaints"
	"gongdi/service/registry"
	"gongdi/service/surveys"
)

func (h *handlers) listRemarks(ctx context.Context, survey *model.Survey, in *struct {
	SurveyPath
	api.Page
}) (*api.Body[surveys.Remarks], error) {
	list, err := h.Surveys.ListRemarks(ctx, api.Caller(ctx), survey, h.Waiting.ReadForms,
		registry.Page{Offset: in.Offset(), Limit: in.PageSize})
	if err != nil {
		return nil, err
	}
	return api.Answer(list), h.addKnownCases(ctx, list.Items)
}

// addKnownCases names the cases that were made of remarks, so that a clerk files none twice.
func (h *handlers) addKnownCases(ctx context.Context, remarks []surveys.Remark) error {
	matters := make([]complaints.Matter, len(remarks))
	for i, r := range remarks {
		matters[i] = complaints.Matter{EstateID: r.EstateID, Door: r.Label, Words: strings.Join(r.Words, "\n"),
			SaidAt: r.AnsweredAt}
	}
	cases, err := h.Complaints.FindKnownCases(ctx, api.Caller(ctx), matters)
	for i, c := range cases {
		remarks[i].CaseID = c.ID
		remarks[i].CaseNumber = c.Number
	}
	return err
}
