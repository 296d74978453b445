package voting

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/api/body/votebody"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
)

// registerPaperwork declares the auxiliary routes for paper ballots: the check before printing, finding a ballot by
// voter or receipt number, and recording that the second checker reads a paper differently from its entry (复核不一致).
func (h *handlers) registerPaperwork(a *api.API) {
	const tag = "入户与纸质票"
	api.HandleOn(a, h.onMotion(staff.GetRoute("/motions/{id}/print-check", tag,
		"how many papers printing would make, and characters that the font lacks", model.PrintPapers)), h.checkPrinting)
	api.HandleOn(a, h.onVoter(staff.GetRoute("/motions/{id}/voters/{voter_id}/paper", tag,
		"the questions on a voter's paper, for entering it without its code", model.EnterPaper)), h.showBlankPaper)
	api.Handle(a, h.onVoter(staff.PutRoute("/motions/{id}/ballots/{voter_id}/reading", tag,
		"record that the checker reads a paper differently from its entry", model.CheckPaper)), h.recordReading)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/readings", tag,
		"list papers that the checker read differently; without the right to check, only one's own entries",
		model.EnterPaper)), h.listReadings)
	api.Handle(a, h.onMotion(staff.GetRoute("/motions/{id}/receipt-numbers/{number}", tag,
		"look up a ballot by the receipt number that a resident reads out; never its choice",
		model.CheckPaper)), h.findByNumber)
}

func (h *handlers) checkPrinting(ctx context.Context, m *model.Motion, in *struct {
	api.IDPath
	Building string `query:"building" maxLength:"64"`
	Unit     string `query:"unit" maxLength:"64"`
	VoterID  string `query:"voter_id" maxLength:"64"`
	ByPost   bool   `query:"by_post" doc:"checks the letters of mailing.pdf instead of the ordinary papers; building and unit do not filter the letters"`
}) (*api.Body[doors.PrintCheck], error) {
	check, err := h.Voting.Doors.CheckPrinting(ctx, m,
		doors.Printing{Building: in.Building, Unit: in.Unit, VoterID: in.VoterID, ByPost: in.ByPost})
	return api.Answer(check), err
}

func (h *handlers) showBlankPaper(ctx context.Context, m *model.Motion,
	in *VoterPath) (*api.Body[printedLineBody], error) {
	line, err := h.Voting.Doors.FindLine(ctx, m, in.VoterID)
	if err != nil {
		return nil, err
	}
	body, err := h.newPrintedLine(ctx, line)
	return api.Answer(body), err
}

func (h *handlers) recordReading(ctx context.Context, in *struct {
	VoterPath
	Body votebody.Reading
}) (*api.Nothing, error) {
	reading, err := in.Body.ToBallotReading(in.ID, in.VoterID)
	if err != nil {
		return nil, err
	}
	return nil, h.Voting.Ballots.RecordReading(ctx, api.Caller(ctx), reading)
}

type readingBody struct {
	VoterID    string           `json:"voter_id"`
	Properties []votebody.Home  `json:"properties"`
	Entered    votebody.Reading `json:"entered"`
	EnteredBy  api.StaffName    `json:"entered_by"`
	Read       votebody.Reading `json:"read"`
	ReadBy     api.StaffName    `json:"read_by"`
	ReadAt     time.Time        `json:"read_at"`
}

func (h *handlers) listReadings(ctx context.Context, in *api.IDPath) (*api.Body[api.List[readingBody]], error) {
	rows, err := h.Voting.Ballots.ListReadings(ctx, api.Caller(ctx), in.ID)
	return api.ConvertAll(rows, err, func(r ballot.OpenReading) readingBody {
		body := readingBody{
			VoterID: r.VoterID, Properties: votebody.HomesOf(r.Homes),
			Entered: votebody.Reading{Choice: r.Entry.Choice, Items: r.Entry.Items, Marked: votebody.MarkedOf(in.ID,
				r.Entry.Marks),
				FilledIn: surveybody.FilledIn{Answers: r.EnteredAnswers}},
			Read: votebody.Reading{Choice: r.Choice, Items: r.Items, Marked: votebody.MarkedOf(in.ID, r.Marks),
				FilledIn: surveybody.FilledIn{Answers: r.Answers}},
			EnteredBy: api.StaffName{ID: r.EnteredBy}, ReadBy: api.StaffName{ID: r.ReadBy}, ReadAt: r.ReadAt,
		}
		if r.ByScrutineer {
			body.ReadBy.Name = "监票人"
		}
		return body
	})
}

type numberedBody struct {
	VoterID    string          `json:"voter_id"`
	Properties []votebody.Home `json:"properties" doc:"the voter's homes; empty for a voter who was removed from the roll"`
	Version    int             `json:"version"`
	Channel    vote.Channel    `json:"channel" enum:"online,paper,proxy"`
	CastAt     time.Time       `json:"cast_at" doc:"the start of the day on which the ballot was cast"`
	Current    bool            `json:"current" doc:"true if this version of the ballot is the one that counts"`
}

func (h *handlers) findByNumber(ctx context.Context, in *struct {
	api.IDPath
	Number string `path:"number"`
}) (*api.Body[api.List[numberedBody]], error) {
	found, err := h.Voting.Ballots.FindByNumber(ctx, in.ID, in.Number)
	return api.ConvertAll(found, err, func(b ballot.NumberedBallot) numberedBody {
		return numberedBody{VoterID: b.VoterID, Version: b.Version, Channel: b.Channel, CastAt: b.CastAt, Current: b.Current,
			Properties: votebody.HomesOf(b.Homes)}
	})
}
