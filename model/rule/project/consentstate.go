package project

// ConsentState is how the board and its weekly table count an estate. Every consent has exactly one.
type ConsentState string

// The states.
const (
	StatePassed    ConsentState = "passed"
	StateNotPassed ConsentState = "not_passed"
	StateRunning   ConsentState = "running"
	StateNotAsked  ConsentState = "not_asked"
)

// ConsentStates are all states, in the order in which they are shown.
var ConsentStates = []ConsentState{StatePassed, StateNotPassed, StateRunning, StateNotAsked}

// ConsentStateWords are the states in the office's words.
//
//nolint:gosec // Passed is no password
var ConsentStateWords = map[ConsentState]string{StatePassed: "通过", StateNotPassed: "未通过", StateRunning: "进行中",
	StateNotAsked: "尚无结论"}

// State returns how a consent is counted.
//
// Choice: a result in dispute is still running. One that was annulled, replaced, taken back or voided by anonymity is
// neither a yes nor a no, nor is a survey that too few answered: its estate has no verdict.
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

// IsTakenBack reports whether a consent is an outside record that was taken back.
func (c Consent) IsTakenBack() bool { return c.Source == FromOutside && c.Outcome == Annulled }
