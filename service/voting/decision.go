package voting

import (
	"context"
	"errors"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting/count"
)

// The outcomes of a Decision that no longer stands. No signed result has them.
const (
	OutcomeAnnulled = vote.Outcome(model.Annulled)
	OutcomeReplaced = vote.Outcome(model.Replaced)
)

// Decision is what a motion, or one question of an assembly, decided: as it was signed, after
// withdrawals and lots. Its Outcome is empty before the seal.
type Decision struct {
	Outcome          vote.Outcome
	Method           vote.Method
	Totals           vote.Totals
	QuorumMet        bool
	Seats, OpenSeats int
	FollowsID        string
	SealedAt         time.Time
	Options          []count.Option // by rank

	signed vote.Outcome // Outcome without the motion's caveat
}

// DecisionOf returns what a motion decided. A result that was changed, or that is of another kind, subject,
// place or options than the stored motion says, is undetermined. One that has ended keeps its count, but elects
// and adopts nothing. A challenged one is undetermined too.
func DecisionOf(tx *gorm.DB, key *evidence.Key, m *model.Motion) (Decision, error) {
	return decideBy(key, m, func() (*signedResult, error) { return readResult(tx, key, m.VoteID()) })
}

// decideBy is DecisionOf with the result that read returns; only a sealed motion's is read.
func decideBy(key *evidence.Key, m *model.Motion, read func() (*signedResult, error)) (Decision, error) {
	d := Decision{Method: m.Method, Seats: m.Contest.Seats, FollowsID: m.Contest.FollowsID}
	if m.Stage != model.StageSealed {
		return d, nil
	}
	d.Outcome = vote.Undetermined
	r, err := read()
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
	if a := m.Annulment(); a != nil && !key.Public().HasSignedAnnulment(*a, r.seal.Text) {
		return d, nil
	}
	t := r.signedTally().Find(m.ID)
	d.signed = t.Result.Outcome
	d.Outcome = m.Verdict(d.signed)
	d.Totals = t.Totals
	d.OpenSeats = t.OpenSeats
	d.Options = t.Options
	d.SealedAt, d.QuorumMet = r.Motion.SealedAt, t.Result.QuorumMet
	for i := range d.Options {
		d.Options[i].Option = m.Contest.Options[i] // with the candidate's home, which was signed by its digest
	}
	if d.HasEnded() {
		for i := range d.Options {
			d.Options[i].Standing, d.Options[i].ByLot = "", false
		}
	}
	slices.SortStableFunc(d.Options, func(a, b count.Option) int { return a.Rank - b.Rank })
	return d, nil
}

// CachedOutcome returns the outcome of DecisionOf, which may be a second old. It is for the first screen, which a
// whole estate opens at once.
func (s *Service) CachedOutcome(ctx context.Context, m *model.Motion) (vote.Outcome, error) {
	outcome, ticket, ok := s.outcomes.Get(m.ID, s.Now())
	if ok {
		return outcome, nil
	}
	d, err := DecisionOf(s.DB.Read(ctx), s.Key, m)
	if err == nil {
		s.outcomes.Put(m.ID, d.Outcome, ticket)
	}
	return d.Outcome, err
}

// HasEnded reports whether the decision was annulled or replaced.
func (d Decision) HasEnded() bool {
	return d.Outcome == OutcomeAnnulled || d.Outcome == OutcomeReplaced
}

// WasRejected reports whether the owners voted the motion down, whatever became of that decision.
func (d Decision) WasRejected() bool { return d.signed == vote.NotPassed }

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
