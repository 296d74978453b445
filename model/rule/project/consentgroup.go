package project

import "slices"

// ConsentGroup is the count in which the progress board (进展表) and its print put an estate. Unlike ConsentState, it
// separates the owners' decision from a mere wish, and sets apart the estates that nobody is going to ask.
type ConsentGroup string

// The groups of estates on the progress board.
const (
	GroupSchemePassed      ConsentGroup = "scheme_passed"
	GroupWillingnessPassed ConsentGroup = "willingness_passed"
	GroupNotPassed         ConsentGroup = "not_passed"
	GroupRunning           ConsentGroup = "running"
	GroupNotAsked          ConsentGroup = "not_asked"
	GroupUnrecorded        ConsentGroup = "unrecorded" // the works have begun or ended, and no consent is on record
	GroupStopped           ConsentGroup = "stopped"
)

// ConsentGroups lists all consent groups in display order.
var ConsentGroups = []ConsentGroup{GroupSchemePassed, GroupWillingnessPassed, GroupNotPassed, GroupRunning,
	GroupNotAsked, GroupUnrecorded, GroupStopped}

// ConsentGroupWords maps each consent group to its Chinese label.
//
//nolint:gosec // Passed is no password
var ConsentGroupWords = map[ConsentGroup]string{GroupSchemePassed: "表决通过", GroupWillingnessPassed: "意愿通过",
	GroupNotPassed: "未通过", GroupRunning: "进行中", GroupNotAsked: "尚无结论", GroupUnrecorded: "无记录", GroupStopped: "已终止"}

var builtStages = []Stage{StageWorks, StageAcceptance, StageEvaluation, StageDone}

// Group returns the group of an estate that has this consent and is in the given stage.
func (c Consent) Group(stage Stage) ConsentGroup {
	state := c.State()
	switch {
	case stage == StageStopped:
		return GroupStopped
	case c.Source == "" && slices.Contains(builtStages, stage):
		return GroupUnrecorded
	case state != StatePassed:
		return ConsentGroup(state)
	case c.Matter == OnWillingness:
		return GroupWillingnessPassed
	}
	return GroupSchemePassed
}
