package reporting

import (
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/vote"
	"gongdi/service/document"
)

// consentRates are the rates of one vote, survey or record, as every report prints them. Participation is a share of
// the roll, and agreement one of the participants. A rate that is not known has a base of 0.
type consentRates struct {
	participating, agree, participatingArea, agreeArea document.Share
}

// findRates returns the rates of a consent. One that is running must have its turnout, see addTurnout.
func findRates(c project.Consent) consentRates {
	var r consentRates
	if c.HasCount() || c.Outcome == project.Pending {
		r.participating = document.Share{Part: c.Participating, Base: c.Roll}
		r.participatingArea = document.Share{Part: int64(c.ParticipatingArea), Base: int64(c.RollArea)}
	}
	if c.HasCount() {
		r.agree = document.Share{Part: c.Agree, Base: c.Participating}
		r.agreeArea = document.Share{Part: int64(c.AgreeArea), Base: int64(c.ParticipatingArea)}
	}
	return r
}

func toBasisPoints(rate document.Share) *quantity.BasisPoints {
	return quantity.FindShare(rate.Part, rate.Base)
}

// addTurnout returns a consent with its turnout so far, if it is one of the running votes.
func addTurnout(c project.Consent, running []*model.Motion, turnouts map[string]vote.Count) project.Consent {
	for _, m := range running {
		if m.ID != c.ID {
			continue
		}
		c.Participating = turnouts[m.ID].Heads
		if m.OwnersVote() {
			c.RollArea = m.RollArea
			c.ParticipatingArea = turnouts[m.ID].Area
		}
	}
	return c
}
