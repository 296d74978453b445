package votebody

import (
	"time"

	"gongdi/api"
	"gongdi/api/body/surveybody"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/ballot"
)

// WaitingPaper is a paper ballot that staff have entered, as shown to the checker who compares it with the scan. It
// awaits a second person's check (复核) or its line in the receipt log.
type WaitingPaper struct {
	VoterID       string              `json:"voter_id"`
	Sheet         int                 `json:"sheet,omitempty" doc:"which of the voter's sheets waits, from 1; omitted if the voter has only one"`
	Building      string              `json:"building"`
	Unit          string              `json:"unit"`
	Properties    []Home              `json:"properties"`
	Channel       vote.Channel        `json:"channel" enum:"paper,proxy"`
	Choice        vote.Choice         `json:"choice" enum:"@choice"`
	Items         []string            `json:"items"`
	InvalidReason model.InvalidReason `json:"invalid_reason,omitempty" enum:"@invalid_reason"`
	SignedOn      quantity.Date       `json:"signed_on" format:"date"`
	Relation      model.Relation      `json:"relation" enum:"owner,tenant,family,agent" doc:"the signer's relation to the home"`
	ReceivedAt    *time.Time          `json:"received_at,omitempty"`
	EnteredAt     time.Time           `json:"entered_at"`
	Own           bool                `json:"own,omitempty" doc:"true if the caller entered the paper, and so cannot check it"`
	Scans         []string            `json:"scan_file_ids"`
	LacksCheck    bool                `json:"check_missing" doc:"true if the paper still needs the second person's check; false if it lacks only its entry in the receipt log"`
	LacksReceipt  bool                `json:"receipt_missing" doc:"true if the paper was entered after the close and still needs its entry in the receipt log (收票登记)"`
	Marked
	Answers opinion.Answers `json:"answers,omitempty" doc:"the answers to the questionnaire"`
}

// Reading is the content of a paper ballot as one person read it, such as the second checker.
type Reading struct {
	Choice vote.Choice `json:"choice" enum:"@choice"`
	Items  []string    `json:"items,omitempty" maxItems:"50"`
	Marked
	surveybody.FilledIn
}

// ToBallotReading converts the content of a paper ballot, as the second checker read it, to a ballot.Reading for the
// given motion and voter.
func (r Reading) ToBallotReading(motionID, voterID string) (ballot.Reading, error) {
	marks, voiding, err := ReadMarks(r.Marks)
	if voiding != model.InvalidNone {
		r.Choice = vote.Invalid
	}
	return ballot.Reading{MotionID: motionID, VoterID: voterID, Choice: r.Choice, Items: r.Items, Options: r.Options,
		Marks: marks, Form: r.ToForm()}, err
}

// Home is a home's ID and display label.
type Home struct {
	ID    string `json:"id"`
	Label string `json:"label"`
}

// HomesOf converts homes on a voter roll to their response bodies.
func HomesOf(homes []model.RollProperty) []Home {
	return slicex.Map(homes, func(h model.RollProperty) Home { return Home{ID: h.PropertyID, Label: h.Label} })
}

// WaitingPaperOf converts an entered paper ballot that does not count yet to its response body.
func WaitingPaperOf(p ballot.WaitingPaper) WaitingPaper {
	body := WaitingPaper{
		VoterID: p.VoterID, Building: p.Building, Unit: p.Unit, Channel: p.Channel,
		Choice: p.Choice, Items: p.Items, InvalidReason: p.InvalidReason,
		SignedOn: p.SignedOn, Relation: p.SignedBy(), ReceivedAt: p.ReceivedAt,
		EnteredAt:    p.CastAt,
		Scans:        p.Scans,
		LacksCheck:   p.LacksCheck,
		LacksReceipt: p.LacksReceipt, Marked: MarkedOf(p.MotionID, p.Marks), Answers: p.Answers,
		Properties: HomesOf(p.Properties),
	}
	if p.Sheets > 1 || p.Sheet() > 1 {
		body.Sheet = p.Sheet()
	}
	return body
}

// Confirmations lists the voters whose paper ballots are confirmed in one batch.
type Confirmations struct {
	VoterIDs []string `json:"voter_ids" minItems:"1" maxItems:"200" uniqueItems:"true"`
	Sheet    int      `json:"sheet,omitempty" minimum:"1" doc:"confirms only this sheet of each voter; left out, whichever waits"`
}

// Checked is the result for one paper ballot of a batch that is confirmed or linked to the receipt log (收票登记).
type Checked struct {
	VoterID  string        `json:"voter_id"`
	Standing vote.Standing `json:"standing,omitempty" enum:"counted,unconfirmed,conflict,invalid"`
	Code     string        `json:"code,omitempty" doc:"the error code that says why the paper could not be confirmed"`
	Detail   string        `json:"detail,omitempty"`
}

// CheckedOf converts the results for a batch of paper ballots to a list response.
func CheckedOf(rows []ballot.BatchResult) api.List[Checked] {
	return api.AllOf(rows, func(c ballot.BatchResult) Checked {
		out := Checked{VoterID: c.VoterID, Standing: c.Standing}
		if c.Refused != nil {
			out.Code, out.Detail = c.Refused.Code, c.Refused.Detail
		}
		return out
	})
}
