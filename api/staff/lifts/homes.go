package lifts

import (
	"context"
	"slices"

	"gongdi/api"
	"gongdi/api/body/liftbody"
	"gongdi/model"
	"gongdi/model/rule/lift"
	"gongdi/service/funds"
	"gongdi/service/lifts"
	"gongdi/service/reporting"
)

// liftHomeBody is one home's row on the console's lift page, with its answers and payments.
type liftHomeBody struct {
	lifts.Door
	lift.HomeMoney
	Answer string                   `json:"answer" enum:"@lift_answer" doc:"whether the home's owners would pay their share or, if the home has no share, whether they want a lift" example:"willing"`
	Share  *liftbody.LiftAnswerBody `json:"share_answer,omitempty" doc:"the owners' answer on paying their share, with any condition"`
	Intent *liftbody.LiftIntentBody `json:"intent,omitempty" doc:"the owners' opinion on having a lift, whatever the plan"`

	IntentNotedBy *api.StaffName `json:"intent_noted_staff,omitempty" doc:"the member of staff who noted intent for the home"`

	NotedBy *api.StaffName `json:"decline_noted_staff,omitempty" doc:"the member of staff who recorded the refusal in share_answer"`
	MayNote bool           `json:"may_note_decline,omitempty" doc:"true if staff can record a refusal or take one back: the plan has not ended, and the home has a share, has not signed or paid, and has no answer other than a refusal that staff recorded"`

	YesNotedBy *api.StaffName `json:"pledge_noted_staff,omitempty" doc:"the member of staff who entered the agreement to pay in share_answer"`
	NotedYesID string         `json:"noted_pledge_id,omitempty" doc:"the id of the pledge that staff entered as the home's agreement to pay, until the home has signed or paid or the plan has ended; withdrawing the pledge takes that answer back"`

	Compensation *homeCompensationBody `json:"compensation,omitempty" doc:"the sum that the plan offers the home, with the home's answer"`
}

var answersOfStances = map[model.Stance]string{
	model.StanceWant: "willing", model.StanceAgainst: "unwilling", model.StanceNeutral: "neutral"}

// listHomes returns a stairwell's homes, each with its owners' opinion on installing a lift if they have given one.
func (h *handlers) listHomes(ctx context.Context, unitID string, intents *lifts.Intents) ([]liftHomeBody, error) {
	doors, err := h.Lifts.ListDoors(ctx, unitID)
	homes := make([]liftHomeBody, len(doors))
	for i, door := range doors {
		homes[i] = liftHomeBody{Door: door, Answer: "none"}
		for _, said := range intents.Said {
			if said.PropertyID == door.PropertyID {
				homes[i].Intent = new(liftbody.LiftIntent(said))
				homes[i].IntentNotedBy = api.StaffOf(said.NotedBy)
				homes[i].Answer = answersOfStances[said.Stance]
			}
		}
	}
	return homes, err
}

// listHomesOfPlan returns a stairwell's homes with their payments under a lift plan. For a home that has a share,
// Answer says whether it would pay that share.
func (h *handlers) listHomesOfPlan(ctx context.Context, w *reporting.LiftWay) ([]liftHomeBody, error) {
	intents, err := h.Lifts.IntentsOf(ctx, w.UnitID)
	if err != nil {
		return nil, err
	}
	var payers []string
	for _, share := range w.State.Plan.Shares {
		if share.Pays() {
			payers = append(payers, share.PropertyID)
		}
	}
	answers, err := h.Funds.ReadLiftAnswers(ctx, api.Caller(ctx), w.State.State, payers...)
	if err != nil {
		return nil, err
	}
	homes, err := h.listHomes(ctx, w.UnitID, intents)
	for i := range homes {
		home := &homes[i]
		home.HomeMoney = w.Facts.Money.Homes[home.PropertyID]
		if slices.Contains(payers, home.PropertyID) {
			home.setAnswer(answers[home.PropertyID], w.State.HasEnded())
		}
	}
	return homes, err
}

func (home *liftHomeBody) setAnswer(answer funds.LiftAnswer, hasEnded bool) {
	home.Share = liftbody.NewLiftAnswer(answer)
	home.Answer = classifyAnswer(home.Share)
	isOwnAnswer := answer.IsGiven() && answer.Note == nil
	home.MayNote = !isOwnAnswer && !hasEnded
	if answer.Note != nil {
		home.NotedBy = api.StaffOf(answer.Note.NotedBy)
	}
	if answer.NotedYes != nil {
		home.YesNotedBy = api.StaffOf(answer.NotedYes.CreatedBy)
		if !answer.IsFinal && !hasEnded {
			home.NotedYesID = answer.NotedYes.ID
		}
	}
}

func classifyAnswer(a *liftbody.LiftAnswerBody) string {
	switch {
	case a == nil:
		return "none"
	case a.WillPay == model.WouldNotPay:
		return "unwilling"
	case a.Most != nil || a.LeastHomes != nil:
		return "conditional"
	}
	return "willing"
}
