package identity

import (
	"errors"

	"gongdi/internal/fault"
	"gongdi/model"
)

// Step is something that the office can do with a thing: the name of its call,
// the right that it needs, and the rule that refuses it, which the call obeys too.
type Step struct {
	Name   string
	Right  model.Right
	Refuse func() error // gives nil when nothing stands in the way
}

// Allowed names the steps that a caller may take now, so that a screen offers
// nothing that is refused.
func Allowed(caller model.Caller, steps ...Step) ([]string, error) {
	allowed := []string{}
	for _, step := range steps {
		if !caller.Role.May(step.Right) {
			continue
		}
		var refusal *fault.Error
		switch err := step.Refuse(); {
		case err == nil:
			allowed = append(allowed, step.Name)
		case !errors.As(err, &refusal):
			return nil, err
		}
	}
	return allowed, nil
}
