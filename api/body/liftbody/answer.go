package liftbody

import (
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// LiftAnswerBody is a home's answer on whether it would pay its share under the current version of a lift plan.
type LiftAnswerBody struct {
	WillPay    model.WillPay `json:"will_pay" enum:"yes,no" example:"yes" doc:"a yes is the home's pledge"`
	Most       *quantity.Fen `json:"max_fen,omitempty" example:"3000000" doc:"only if the share is at most so much"`
	LeastHomes *int          `json:"min_homes,omitempty" example:"8" doc:"only if at least so many homes pay"`
	By         string        `json:"answered_by,omitempty" example:"王测试" doc:"for an owner: the co-owner who pledged"`
	NotedAt    *time.Time    `json:"decline_noted_at,omitempty" doc:"when a clerk noted the no; absent if an owner answered herself"`
	YesNotedAt *time.Time    `json:"pledge_noted_at,omitempty" doc:"when a clerk entered or last changed the yes; absent if an owner answered herself"`
}

// NewLiftAnswer converts a home's answer on a lift plan to its response body. It returns nil if the home has not
// answered.
func NewLiftAnswer(a funds.LiftAnswer) *LiftAnswerBody {
	if a.WillPay == "" {
		return nil
	}
	body := &LiftAnswerBody{WillPay: a.WillPay, Most: a.Most, LeastHomes: a.LeastHomes, By: a.By}
	if a.Note != nil {
		body.NotedAt = &a.Note.NotedAt
	}
	if a.NotedYes != nil {
		body.YesNotedAt = &a.NotedYes.UpdatedAt
	}
	return body
}
