package voting

import (
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting/count"
)

// Decision is what a motion, or one question of an assembly, decided: as it was signed, after
// withdrawals and lots. Its Outcome is empty before the seal.
type Decision struct {
	Outcome          vote.Outcome
	Method           vote.Method
	Totals           vote.Totals
	Seats, OpenSeats int
	FollowsID        string
	SealedAt         time.Time
	Options          []count.Option // by rank
}

// DecisionOf returns what a motion decided. A result that was changed, or that is of another kind, subject,
// place or options than the stored motion says, is undetermined.
func DecisionOf(tx *gorm.DB, key *evidence.Key, m *model.Motion) (Decision, error) {
	d := Decision{Method: m.Method, Seats: m.Contest.Seats, FollowsID: m.Contest.FollowsID}
	if m.Stage != model.StageSealed {
		return d, nil
	}
	d.Outcome = vote.Undetermined
	r, err := readResult(tx, key, m.VoteID())
	if errors.Is(err, ErrResultBroken) {
		return d, nil
	}
	if err != nil {
		return d, err
	}
	sameMatter := m.AssemblyID != "" || r.Motion.Kind == string(m.Kind) && r.Motion.Subject == string(m.Subject)
	if !sameMatter || r.Motion.ScopeLabel != m.ScopeLabel || !r.Motion.Asked(m) {
		return d, nil
	}
	t := r.signedTally().Find(m.ID)
	d.Outcome, d.Totals, d.OpenSeats, d.Options = t.Result.Outcome, t.Totals, t.OpenSeats, t.Options
	d.SealedAt = r.Motion.SealedAt
	for i := range d.Options {
		d.Options[i].Option = m.Contest.Options[i] // with the candidate's home, which was signed by its digest
	}
	slices.SortStableFunc(d.Options, func(a, b count.Option) int { return a.Rank - b.Rank })
	return d, nil
}

// Elected returns the elected by rank; nobody where the outcome is undetermined.
func (d Decision) Elected() []count.Option { return d.optionsWith(vote.Elected) }

// Alternates returns the alternates in the order in which they move up.
func (d Decision) Alternates() []count.Option { return d.optionsWith(vote.Alternate) }

// Winner returns the option that won where one was to be chosen; nil for none.
func (d Decision) Winner() *count.Option {
	if elected := d.Elected(); d.Method == vote.ChooseOne && len(elected) == 1 {
		return &elected[0]
	}
	return nil
}

func (d Decision) optionsWith(standing vote.OptionStanding) []count.Option {
	if d.Outcome == vote.Undetermined {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(d.Options), func(o count.Option) bool { return o.Standing != standing })
}
