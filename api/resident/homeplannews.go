package resident

import (
	"context"
	"slices"

	"gongdi/model"
	"gongdi/service/reporting"
)

// listPlanNews returns the steps that show a stairwell's plans before their vote to an owner who pays under none of
// them, and whom no question about a share leads there. See addPlanNews.
func listPlanNews(variants []reporting.LiftVariant, home *placedHome) (steps []nextStep) {
	for _, v := range variants {
		if own := v.Plan.Share(home.PropertyID); own != nil && own.Pays() && !v.HasEnded() {
			return nil
		}
		if home.Relation == model.RelationOwner && v.IsBeforeVote && !v.HasEnded() {
			steps = append(steps, nextStep{Code: stepReadPlan, Title: "装电梯有方案了，您家不用出钱", Topic: "加装电梯",
				Detail: v.Plan.As.Title, Button: "去看方案", TargetID: v.Plan.Plan.ID, PropertyID: home.PropertyID})
		}
	}
	return steps
}

// addPlanNews adds the steps of listPlanNews whose plan has an unread message and no other step. Opening the plan
// marks the message as read, which ends the step. It must run after addUnread.
func addPlanNews(_ context.Context, _ homeReader, body *homeBody) error {
	for _, news := range body.planNews {
		isUnread := slices.ContainsFunc(body.UnreadMessages, func(m unreadMessage) bool {
			return m.Kind == "lift" && m.About.ID == news.TargetID
		})
		isAsked := slices.ContainsFunc(body.Next, func(step nextStep) bool { return step.TargetID == news.TargetID })
		if isUnread && !isAsked {
			body.Next = append(body.Next, news)
		}
	}
	return nil
}
