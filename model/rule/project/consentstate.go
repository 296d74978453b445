package project

// ConsentState says whether an estate's residents have consented, whatever they were asked. Every consent has exactly
// one.
type ConsentState string

// The states of asking an estate's residents for their consent, as the progress board (进展表) counts them.
const (
	StatePassed    ConsentState = "passed"
	StateNotPassed ConsentState = "not_passed"
	StateRunning   ConsentState = "running"
	StateNotAsked  ConsentState = "not_asked"
)

// ConsentStates lists all consent states in display order.
var ConsentStates = []ConsentState{StatePassed, StateNotPassed, StateRunning, StateNotAsked}

// ConsentStateWords maps each consent state to its Chinese label.
//
//nolint:gosec // Passed is no password
var ConsentStateWords = map[ConsentState]string{StatePassed: "通过", StateNotPassed: "未通过", StateRunning: "进行中",
	StateNotAsked: "尚无结论"}

// State returns the category under which the progress board (进展表) counts this result of asking an estate's residents
// for their consent.
//
// Choice: a result that contested ballots or an objection leave undetermined is counted as running. A result that
// cannot be used is counted as StateNotAsked (尚无结论). Examples are an annulled vote and a survey that too few answered.
func (c Consent) State() ConsentState {
	switch c.Outcome {
	case Passed:
		return StatePassed
	case NotPassed:
		return StateNotPassed
	case Pending, Undetermined:
		return StateRunning
	default:
		return StateNotAsked
	}
}

// IsTakenBack reports whether the consent comes from an offline record (线下登记) that was reverted.
func (c Consent) IsTakenBack() bool { return c.Source == FromOutside && c.Outcome == Annulled }
