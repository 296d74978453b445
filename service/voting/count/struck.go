package count

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

// ListChangedOutcomes recounts a vote with some ballots removed or replaced. It returns the ids of the motions whose
// outcome or winners would then differ; an owners' assembly (业主大会) has several motions. ballotIDs lists the ballot
// versions to leave out. restored maps the id of a counted version to the ballot to count instead.
func ListChangedOutcomes(db *gorm.DB, m *model.Motion, ballotIDs []string,
	restored map[string]model.Ballot) ([]string, error) {
	voters, err := readMarkedVoters(db, m.ID, true)
	if err != nil {
		return nil, err
	}
	recount := func() *Tally {
		t := &Tally{MotionID: m.ID, Method: m.Method, Rule: m.Rule(), Open: true}
		t.countMarks(m, voters)
		return t
	}
	before := recount()
	for i, v := range voters {
		if slices.Contains(ballotIDs, v.ballotID) {
			voters[i] = Voter{RollVoter: &model.RollVoter{Area: v.Area}}
		}
		if b, isRestored := restored[v.ballotID]; isRestored {
			voters[i] = Voter{RollVoter: &model.RollVoter{Area: v.Area, Choice: b.Choice, Channel: vote.Online}, Marks: b.Marks}
		}
	}
	var turned []string
	for _, after := range recount().Counted() {
		was := before.Find(after.MotionID)
		isSameSeat := func(a, b Option) bool { return (a.Standing == vote.Elected) == (b.Standing == vote.Elected) }
		if was.Result.Outcome != after.Result.Outcome || !slices.EqualFunc(was.Options, after.Options, isSameSeat) {
			turned = append(turned, after.MotionID)
		}
	}
	return turned, nil
}

// ResultDoubts summarises, for a result's page, the ballots that may not be the owners' own: those still to be verified
// (待核实) and those ruled invalid (作废) after the result was sealed. It names no home.
type ResultDoubts struct {
	Open       int
	Struck     int      // ruled invalid after the seal; the signed count still includes them
	Challenged bool     // those would change the outcome, and the street has neither annulled nor upheld it
	Notes      []string // sentences for residents
}
