package voting

import (
	"errors"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
)

// VoteState is where the votes of an estate or a lift on one matter stand. The zero
// value is that there was none.
type VoteState struct {
	MotionID  string
	Motion    *model.Motion
	Stage     model.Stage
	Outcome   vote.Outcome // of a sealed one
	Totals    vote.Totals  // of a sealed one
	QuorumMet bool
}

// NewVoteState returns where a motion stands for what a ref names, as it was signed. With options, only the votes for
// one of them agree: the best placed that names the ref, or without a ref anything, or else the first.
func NewVoteState(m *model.Motion, d Decision, ref *model.OptionRef) VoteState {
	if len(d.Options) > 0 {
		i := slices.IndexFunc(d.Options, func(o count.Option) bool {
			return o.Ref != nil && (ref == nil || o.Ref.ID == ref.ID)
		})
		own := d.Options[max(i, 0)].Count
		d.Totals.Oppose = d.Totals.Oppose.Add(d.Totals.Agree.Sub(own))
		d.Totals.Agree = own
	}
	return VoteState{MotionID: m.ID, Motion: m, Stage: m.Stage, Outcome: d.OutcomeFor(ref), Totals: d.Totals,
		QuorumMet: d.QuorumMet}
}

// Verdict is what a motion came to, for what hangs on it.
type Verdict string

// The verdicts. Undetermined is neither: what is argued about is not decided here.
const (
	VerdictNone         Verdict = "none"    // there is no motion
	VerdictPending      Verdict = "pending" // it is not sealed yet
	VerdictPassed       Verdict = "passed"
	VerdictNotPassed    Verdict = "not_passed" // failed, or cancelled
	VerdictUndetermined Verdict = "undetermined"
	VerdictAnnulled     Verdict = "annulled"
	VerdictReplaced     Verdict = "replaced"
)

// HasEnded reports whether the decision was annulled or replaced.
func (v Verdict) HasEnded() bool { return v == VerdictAnnulled || v == VerdictReplaced }

// CaveatText says on the paper of a scheme or lift plan that its vote has ended or is undetermined; else it is empty.
func (v Verdict) CaveatText() string {
	const subject = "对本版方案的业主表决"
	switch {
	case v.HasEnded():
		return subject + model.Ended(v).Words()
	case v == VerdictUndetermined:
		return subject + "结果待定"
	}
	return ""
}

// VerdictOf is the verdict of a motion that is at a stage and, when sealed, has
// an outcome.
func VerdictOf(stage model.Stage, outcome vote.Outcome) Verdict {
	switch {
	case stage == model.StageCancelled:
		return VerdictNotPassed
	case stage != model.StageSealed:
		return VerdictPending
	case outcome == vote.Passed:
		return VerdictPassed
	case outcome == OutcomeAnnulled, outcome == OutcomeReplaced:
		return Verdict(outcome)
	case outcome == vote.Undetermined:
		return VerdictUndetermined
	}
	return VerdictNotPassed
}

// OutcomeOf is what became of a motion: its stage, and the outcome when it is
// sealed. A draft that was deleted counts as one that is never published.
// Among options, the version that a ref names has passed only as the winner.
func OutcomeOf(tx *gorm.DB, key *evidence.Key, motionID string,
	ref *model.OptionRef) (model.Stage, vote.Outcome, error) {
	d, err := ReadDecision(tx, key, motionID)
	if d.Motion == nil {
		return model.StageDraft, "", err
	}
	return d.Motion.Stage, d.OutcomeFor(ref), err
}

// ReadDecision returns a motion or a question with its decision. The motion of a deleted draft is nil.
func ReadDecision(tx *gorm.DB, key *evidence.Key, motionID string) (Decided, error) {
	m, err := motion.Read(tx, motionID)
	switch {
	case errors.Is(err, fault.ErrNotFound):
		return Decided{}, nil
	case err != nil:
		return Decided{}, err
	}
	d, err := DecisionOf(tx, key, m)
	return Decided{m, d}, err
}

const sealedForHome = `SELECT m.* FROM motions m JOIN properties p ON p.id = ?
WHERE (m.kind = ? AND m.subject = ? OR m.method = 'assembly') AND m.stage = 'sealed'
AND m.estate_id = p.estate_id AND (m.scope_type = 'estate' OR m.scope_type = 'building'
AND m.scope_id = p.building_id OR m.scope_type = 'unit' AND m.scope_id = p.unit_id)
ORDER BY m.sealed_at DESC, m.id DESC`

// PassedFor finds the newest motion of a kind and subject that covers a home, has passed and is accepted;
// empty for none.
func PassedFor(tx *gorm.DB, key *evidence.Key, propertyID string, kind model.MotionKind, subject model.Subject,
	accepts func(Decided) bool) (string, error) {
	motions, err := readQuestions(tx, func(m *model.Motion) bool { return m.Kind == kind && m.Subject == subject },
		sealedForHome, propertyID, kind, subject)
	if err != nil {
		return "", err
	}
	for _, m := range motions {
		d, err := DecisionOf(tx, key, m)
		if err != nil || d.OutcomeFor(nil) == vote.Passed && accepts(Decided{m, d}) {
			return m.ID, err
		}
	}
	return "", nil
}
