// Package way holds the progress logic that estates and lifts share: the next step (下一步), and the steps and checklist
// of a vote. It is pure, reads no clock and forbids nothing.
package way

import "gongdi/model/quantity"

// Role says which office is responsible for a step: the community or the street.
type Role string

// The offices that can be responsible for a next step (下一步). The values are the same as those of the staff roles.
const (
	Community Role = "community"
	Street    Role = "street"
)

// Step is the next action (下一步) for something such as an estate, lift or vote, as shown in the console.
type Step struct {
	Code     string        `json:"code" example:"post_result"`
	Title    string        `json:"title" example:"公示表决结果"`
	Detail   string        `json:"detail" doc:"an explanation of the step, in one or two sentences"`
	Role     Role          `json:"role" enum:"community,street" doc:"the office that is responsible for the step; the street can also do a community's steps"`
	Waiting  bool          `json:"waiting" doc:"true if the step only waits for time to pass or for residents to act"`
	DueOn    quantity.Date `json:"due_on,omitempty" format:"date" doc:"the last day to do the step, or the last day of waiting"`
	TargetID string        `json:"target_id,omitempty" doc:"the id of the vote, notice, scheme, project or other object that the step acts on"`
	Button   string        `json:"button" doc:"the label of the step's button"`
	Link     string        `json:"link" doc:"the console address where the step is done; its parameter do= names the form to open there"`

	IsPostponed bool       `json:"postponed,omitempty" doc:"true if the vote's seal has been postponed, which makes the step overdue"`
	IsPoll      bool       `json:"poll,omitempty" doc:"true if the step belongs to a willingness poll (意愿征询)"`
	Departments []string   `json:"departments,omitempty" doc:"the names of the project's departments, if they can also do the step"`
	Outside     RecordKind `json:"outside,omitempty" enum:"@outside_kind" doc:"the kind of outside record (线下登记) that can replace the step"`
}

// IsOverdue reports whether the time for the step has run out.
func (s *Step) IsOverdue(today quantity.Date) bool {
	isPastDue := s.DueOn != "" && s.DueOn < today
	return isPastDue || s.IsPostponed
}

// IsFor reports whether the step falls to an office of the given role. The street can also do a community's steps.
func (s *Step) IsFor(role Role) bool { return role == s.Role || role == Street }
