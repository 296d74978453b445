// Package waybody holds the bodies that describe the progress of estates and lifts, such as the next step (下一步).
package waybody

import "gongdi/model/rule/way"

// NextStepBody is the next step (下一步) in the progress of an estate or lift, with whether the member of staff who asks
// may perform it.
type NextStepBody struct {
	way.Step
	Allowed bool `json:"allowed" doc:"the caller can do it"`

	Checklist []ChecklistLineBody `json:"checklist,omitempty" doc:"of a running vote or survey"`
}
