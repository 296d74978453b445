package votebody

import (
	"gongdi/service/voting/count"
	"gongdi/service/waiting/answercount"
)

// ResultDoubts summarises the ballots of a sealed vote that may not be the owners' own. It names no home.
type ResultDoubts struct {
	Open       int      `json:"open"`
	Struck     int      `json:"struck" doc:"the number of ballots ruled invalid after the seal; the signed count still includes them"`
	Challenged bool     `json:"challenged" doc:"true if the ballots ruled invalid would change the outcome, and the street office has neither annulled nor upheld the decision"`
	Notes      []string `json:"notes" doc:"Chinese sentences that describe open, struck and challenged, with the street office's reason if it upheld the decision"`
}

func newResultDoubts(d *count.ResultDoubts) *ResultDoubts {
	if d == nil {
		return nil
	}
	return &ResultDoubts{Open: d.Open, Struck: d.Struck, Challenged: d.Challenged, Notes: d.Notes}
}

// TallyPhoneAnswers counts, by outcome, the answers that unverified residents gave to a poll.
type TallyPhoneAnswers struct {
	Counted    int64  `json:"counted" doc:"the number of accepted answers that count now; in a poll they are included in the channel paper"`
	Accepted   int64  `json:"accepted"`
	Unmatched  int64  `json:"unmatched" doc:"the number of answers that were accepted although no living owner on the owners' list had the applicant's name"`
	Refused    int64  `json:"refused" doc:"the number of refused answers, including those whose binding request was refused or withdrawn"`
	Undecided  int64  `json:"undecided"`
	Overridden int64  `json:"overridden" doc:"the number of accepted answers that staff later retracted or overwrote"`
	Flagged    *int64 `json:"flagged,omitempty" doc:"the number of answers that were accepted although not preselected for the clerk; omitted unless that fact is stored for every accepted answer"`
}

func newTallyPhoneAnswers(a answercount.PhoneAnswers) TallyPhoneAnswers {
	return TallyPhoneAnswers{
		Counted: a.Counted, Accepted: a.Accepted, Unmatched: a.Unmatched, Refused: a.Refused, Undecided: a.Undecided,
		Overridden: a.Overridden, Flagged: a.Flagged,
	}
}
