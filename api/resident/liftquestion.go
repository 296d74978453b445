package resident

import (
	"context"

	"gongdi/api"
	"gongdi/model"
	"gongdi/service/funds"
	"gongdi/service/lifts"
	"gongdi/service/reporting"
)

// readShareQuestion returns a home's answer on paying its share under a lift plan that has not been put to the vote,
// and whether the caller may answer. Only the owners of a paying home are asked.
func (h *handlers) readShareQuestion(ctx context.Context, state *lifts.State, propertyID string,
	relation model.Relation) (answer funds.LiftAnswer, mayAnswer bool, _ error) {
	own := state.Plan.Share(propertyID)
	if relation != model.RelationOwner || own == nil || !own.Pays() || state.HasEnded() {
		return answer, false, nil
	}
	answers, err := h.Funds.ReadLiftAnswers(ctx, api.Caller(ctx), state, propertyID)
	answer = answers[propertyID]
	if err != nil || answer.IsFinal {
		return answer, false, err
	}
	mayAnswer, err = lifts.SignsByPhone(h.Lifts.DB.Read(ctx), propertyID)
	return answer, mayAnswer, err
}

// listShareQuestion returns at most one prompt for the resident's home screen, which asks whether the home would pay
// its share of a lift plan. It returns none if, under one of the stairwell's active plans, the home has already said
// that it would pay or has signed to pay. It also returns none once an active plan has reached the owners' vote.
func (h *handlers) listShareQuestion(ctx context.Context, variants []reporting.LiftVariant,
	home *placedHome) (steps []nextStep, _ error) {
	for _, v := range variants {
		if !v.HasEnded() && (!v.IsBeforeVote || v.Owes(home.PropertyID)) {
			return nil, nil
		}
	}
	for _, v := range variants {
		answer, mayAnswer, err := h.readShareQuestion(ctx, v.State, home.PropertyID, home.Relation)
		if err != nil || answer.WillPay == model.WouldPay {
			return nil, err
		}
		if !mayAnswer || answer.WillPay != "" || len(steps) > 0 {
			continue
		}
		steps = append(steps, newShareQuestion(v.Plan, home.PropertyID))
	}
	return steps, nil
}

func newShareQuestion(p *lifts.Plan, propertyID string) nextStep {
	own := p.Share(propertyID)
	step := nextStep{Code: stepAnswerShare, Title: "装电梯，您家愿意出" + own.Bill().Words() + "吗？", Topic: "加装电梯",
		Detail: p.As.Title, Button: "去说愿不愿意", TargetID: p.Plan.ID, PropertyID: propertyID, Amount: own.Bill()}
	if own.Advance > 0 {
		step.Title = "装电梯，您家愿意先交" + own.Bill().Words() + "吗？"
		step.Detail = "补贴到了退回" + own.Advance.Words()
	}
	return step
}
