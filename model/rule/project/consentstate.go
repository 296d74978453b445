package project

// ConsentState is the category under which the progress board (进展表) and its weekly table count an estate's consent.
// Every consent has exactly one.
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

// State returns the category, such as passed or running, under which the progress board (进展表) counts this result of
// asking an estate's residents for their consent.
//
// Choice: an undetermined result counts as running. An estate has no conclusion (尚无结论) if its result was annulled,
// replaced or reverted, or comes from an anonymous survey that does not count or a survey that too few answered.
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
