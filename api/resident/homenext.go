package resident

import (
	"cmp"
	"slices"
	"time"

	"gongdi/model/quantity"
)

// nextStep is one thing that a resident is asked to do, in the words of the phone.
type nextStep struct {
	Code       stepCode     `json:"code" example:"sign" doc:"later releases may add codes"`
	Title      string       `json:"title" example:"投票通过了，请您家签出资协议"`
	PropertyID string       `json:"property_id,omitempty" doc:"the home that is asked, if it is one"`
	TargetID   string       `json:"target_id" doc:"the vote, plan, pledge or other thing that the step acts on"`
	Amount     quantity.Fen `json:"amount_fen,omitempty"`

	Topic  string     `json:"topic" example:"加装电梯" doc:"the matter, in a few words"`
	Detail string     `json:"detail,omitempty" example:"已有6户签字"`
	Button string     `json:"button" example:"去签字" doc:"the words of its button, without the amount"`
	EndsAt *time.Time `json:"ends_at,omitempty" doc:"when it is due"`
}

type stepCode string

// The codes, each with what its target is.
const (
	stepReadUrgent     stepCode = "read_urgent"     // notice
	stepCheckEntry     stepCode = "check_entry"     // entry
	stepSettleConflict stepCode = "settle_conflict" // motion
	stepVote           stepCode = "vote"            // motion
	stepHelpVote       stepCode = "help_vote"       // motion
	stepConsent        stepCode = "consent"         // lift plan
	stepSign           stepCode = "sign"            // lift plan
	stepPay            stepCode = "pay"             // pledge
)

// stepOrder lists the codes, the most urgent first.
var stepOrder = []stepCode{stepReadUrgent, stepCheckEntry, stepSettleConflict, stepVote, stepHelpVote, stepConsent,
	stepSign, stepPay}

func compareSteps(a, b nextStep) int {
	return cmp.Compare(slices.Index(stepOrder, a.Code), slices.Index(stepOrder, b.Code))
}
