package vote

import (
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/slicex"
)

// Method is a motion's voting method: yes or no, single choice, election or assembly.
type Method string

// The voting methods. An Assembly (业主大会) decides nothing itself: it combines motions of the other three methods on one
// ballot.
const (
	YesNo     Method = "yes_no"
	ChooseOne Method = "choose_one"
	Election  Method = "election"
	Assembly  Method = "assembly"
)

// HasOptions reports whether voters choose among options under this method.
func (m Method) HasOptions() bool { return m == ChooseOne || m == Election }

// A Mark is a ballot's answer to one motion. If the motion has options, the choice Agree comes with the chosen options,
// and Oppose means none of them (都不同意). Invalid means that this answer is unclear on an otherwise valid paper, or that
// the whole ballot is invalid.
type Mark struct {
	MotionID string   `json:"motion_id"`
	Choice   Choice   `json:"choice"`
	Options  []string `json:"options,omitempty"` // in printed order
}

// MarkOn returns a ballot's answer to one of its motions: the entry of marks for that motion, or else the ballot's
// overall choice.
//
// Choice: a motion left blank on a signed paper is an abstention, and an invalid paper is invalid on every motion
// (docs/adr/0032-assemblies.md).
func MarkOn(motionID string, choice Choice, marks []Mark) Mark {
	if choice != Invalid {
		for _, m := range marks {
			if m.MotionID == motionID {
				return m
			}
		}
	}
	return Mark{MotionID: motionID, Choice: choice}
}

// KeyOf returns a comparison key that is equal for ballots with the same answers, whatever the order in which options
// were ticked.
func KeyOf(marks []Mark) string {
	var key strings.Builder
	for _, m := range marks {
		key.WriteString(m.MotionID + " " + string(m.Choice))
		for _, code := range slices.Sorted(slices.Values(m.Options)) {
			key.WriteString(" " + strconv.Itoa(len(code)) + ":" + code)
		}
		key.WriteByte('\n')
	}
	return key.String()
}

// A Question describes the answers allowed on one motion of a ballot. A yes/no question has no Codes and no Seats.
type Question struct {
	MotionID string
	Codes    []string // in printed order
	Seats    int
}

// Flaw is the reason why a ballot's answer to a question is invalid; the zero value means that it is valid.
type Flaw int

// The reasons why a voter's answer to a question on a ballot is invalid.
const (
	NoFlaw Flaw = iota
	NothingTicked
	TooManyTicks
	TickedTwice
	UnknownOption
	TicksWithoutAgreeing
)

// FindFlaw returns why m is not a valid answer to the question, or NoFlaw. In an election or a choice among options, a
// voter who agrees must tick at least one of the question's options and at most as many as there are seats, each once.
// Any other answer must tick none.
//
// Law: estates' election rules void a ballot with more ticks than seats and accept one with fewer.
func (q Question) FindFlaw(m Mark) Flaw {
	for i, code := range m.Options {
		switch {
		case !slices.Contains(q.Codes, code):
			return UnknownOption
		case slices.Contains(m.Options[:i], code):
			return TickedTwice
		}
	}
	switch ticks := len(m.Options); {
	case m.Choice != Agree && ticks > 0:
		return TicksWithoutAgreeing
	case ticks > q.Seats:
		return TooManyTicks
	case m.Choice == Agree && ticks == 0 && q.Seats > 0:
		return NothingTicked
	}
	return NoFlaw
}

// InPrintedOrder returns the ticked codes as the question lists them.
func (q Question) InPrintedOrder(ticked []string) (codes []string) {
	return slicex.Filter(q.Codes, func(code string) bool { return slices.Contains(ticked, code) })
}
