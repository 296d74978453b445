package notices

import (
	"context"
	"io"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/support/identity"
	"gongdi/service/support/safety"
)

// ErrRunning is returned when a publicity period (公示期) has not ended yet.
var ErrRunning = fault.New(fault.Conflict, "publicity_running", "公示期尚未结束")

// moderatedText returns a resident's text for the publicly posted statement, or a placeholder if the text has not
// passed moderation (内容审核).
func moderatedText(standing safety.ReviewStatus, words string) string {
	if standing.Shown() {
		return words
	}
	return "（内容未通过审核，不公开；原文存档）"
}

// Statement writes to w the report on the outcome of a publicity period that has ended (公示情况说明).
func (s *Service) Statement(ctx context.Context, caller model.Caller, n *model.Notice, w io.Writer) error {
	switch {
	case n.Kind != model.Publicity:
		return ErrNotPublicity
	case n.Stage != model.NoticePublished:
		return ErrNotPublished
	case n.StatusAt(s.Now()) != model.NoticeHasEnded:
		return ErrRunning
	}
	reach, err := s.ReachOf(ctx, caller, n)
	if err != nil {
		return err
	}
	versions, err := s.Versions(ctx, n.ID)
	if err != nil {
		return err
	}
	objections, err := s.ObjectionsTo(ctx, n.ID, "")
	if err != nil {
		return err
	}
	suggestions, err := s.SuggestionsOn(ctx, n.ID, "")
	if err != nil {
		return err
	}
	postings, err := s.Postings(ctx, n.ID)
	if err != nil {
		return err
	}
	p := document.PublicityStatement{
		Title: n.Masked().Title, Audience: n.AudienceLabel, Days: n.PublicityDays, BeginsOn: n.BeginsOn,
		EndsOn: n.EndsOn, Provisional: n.EndsProvisional,
		Homes: reach.Homes, Read: reach.Read, Confirmed: reach.Confirmed, InPerson: reach.Told,
	}
	if p.From, err = identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now()); err != nil {
		return err
	}
	if p.Concerns, err = s.countConcerns(s.DB.Read(ctx), n); err != nil {
		return err
	}
	for _, v := range versions {
		p.Versions = append(p.Versions, document.PublicVersion{Number: v.Version, BeginsOn: v.BeginsOn, Reason: v.Reason})
	}
	for _, g := range postings {
		p.Postings = append(p.Postings, document.PublicPosting{On: g.PostedOn, Place: g.Place, Version: g.Version,
			Pictures: len(g.Pictures)})
	}
	var ids []string
	for _, o := range objections {
		ids = append(ids, o.ID)
	}
	standings, err := safety.ReadReviewStatuses(s.DB.Read(ctx), ObjectionPapers("").Type, ids)
	if err != nil {
		return err
	}
	for _, o := range objections {
		line := document.PublicObjection{Text: moderatedText(standings[o.ID], o.Said), Status: ObjectionWords[o.Status],
			At: o.At}
		if len(o.Steps) > 0 {
			line.Outcome = o.Steps[len(o.Steps)-1].Said
		}
		p.Objections = append(p.Objections, line)
	}
	for _, g := range suggestions {
		p.Suggestions = append(p.Suggestions, document.PublicSuggestion{Text: moderatedText(g.Standing, g.Said),
			Status: SuggestionWords[g.Status], Answer: g.Answer})
	}
	return document.WriteStatement(w, p)
}
