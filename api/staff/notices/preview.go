package notices

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/body/noticebody"
	"gongdi/api/staff"
	"gongdi/model"
)

func (h *handlers) registerPreview(a *api.API) {
	api.HandleOn(a, h.onNotice(staff.GetRoute("/notices/{id}/preview.pdf", staff.NoticesTag,
		"a draft as it would be printed if it were published now, without its code", model.WriteNotices)), h.previewNotice)
	api.Handle(a, staff.PostRoute("/notice-checks", staff.NoticesTag,
		"what will not reach the reader of a text as it was meant; nothing is stored", model.ReadNotices), h.checkText)
}

func (h *handlers) previewNotice(ctx context.Context, n *model.Notice, in *NoticePath) (*api.File, error) {
	text, err := h.Notices.PreviewText(ctx, n)
	if err != nil {
		return nil, err
	}
	if err := h.Voting.AttachResult(ctx, n, &text); err != nil {
		return nil, err
	}
	return api.Save("application/pdf", "preview-"+in.ID+".pdf",
		func(w io.Writer) error { return h.Codes.Poster(ctx, text, w) })
}

type textCheckBody struct {
	Warnings []noticebody.NoticeWarning `json:"warnings"`
}

func (h *handlers) checkText(_ context.Context, in *struct {
	Body struct {
		Title string `json:"title,omitempty" maxLength:"100"`
		Body  string `json:"body,omitempty" maxLength:"20000"`
	}
}) (*api.Body[textCheckBody], error) {
	warnings, err := noticebody.NoticeWarnings(in.Body.Title, in.Body.Body)
	if err != nil {
		return nil, err
	}
	return api.Answer(textCheckBody{warnings}), nil
}
