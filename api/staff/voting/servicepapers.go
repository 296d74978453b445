package voting

import (
	"context"
	"io"

	"gongdi/api"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/voting/doors"
)

// registerServicePapers declares the routes for the printed documents of ballot delivery (送达): the letters to voters
// who live elsewhere, and the table of how each voter was given the ballot. The public notice of voters who were not
// reached (未送达公告) is printed as an ordinary notice.
func (h *handlers) registerServicePapers(a *api.API) {
	const tag = "入户与纸质票"
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/mailing", tag,
		"voters who live elsewhere and are not served; no addresses", model.PrintPapers)), h.listRecipients)
	api.HandleOn(a, h.onMotion(staff.PostRoute("/motions/{id}/mailing.pdf", tag,
		"ballot papers to mail, each after an address sheet, A4; logged", model.RevealPerson)), h.printLetters)
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/service.pdf", tag,
		"the table of ballot deliveries, A4; provisional until the seal", model.ExportResult)), h.writeServiceList)
}

func (h *handlers) listRecipients(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	VoterID string `query:"voter_id" maxLength:"64" doc:"the id of one voter to return instead of the usual list"`
}) (*api.Body[api.List[doors.Recipient]], error) {
	return api.AnswerAll(h.Voting.Doors.ListRecipients(ctx, m, in.VoterID))
}

func (h *handlers) printLetters(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Body doors.LetterPrinting
}) (*api.Stream, error) {
	papers, err := h.Voting.Doors.PrepareLetters(ctx, api.Caller(ctx), m, in.Body)
	if err != nil {
		return nil, err
	}
	return api.NewStreamedDownload("application/pdf", "letters.pdf",
		func(w io.Writer) error { return document.WriteBallotPapers(w, papers) }), nil
}

func (h *handlers) writeServiceList(ctx context.Context, m *model.Motion, in *api.IDPath) (*api.File, error) {
	return api.NewDownload("application/pdf", "service-"+in.ID+".pdf", func(w io.Writer) error {
		return h.Voting.WriteServiceList(ctx, api.Caller(ctx), m, w)
	})
}
