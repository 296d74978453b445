package resident

import (
	"context"
	"slices"
	"time"

	"gongdi/api"
	"gongdi/api/body/accountbody"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// unreadMessage lets the phone recognise a message whose page it has shown.
type unreadMessage struct {
	ID       string                   `json:"id"`
	Kind     string                   `json:"kind" doc:"of notification: new ones may come"`
	About    accountbody.MessageAbout `json:"about"`
	TargetID string                   `json:"target_id,omitempty" doc:"as in GET /inbox"`
	At       time.Time                `json:"at"`
}

// dutySteps make the newest message about their thing ask for an act, whatever it says. The other steps only
// invite reading, or their messages record the answer themselves.
var dutySteps = []stepCode{
	stepVote, stepHelpVote, stepSettleConflict, stepSettleDispute, stepConsent, stepSign, stepAnswerTopUp, stepPledge,
	stepPay, stepAnswerBinding, stepAnswerShare,
}

// requestKinds say nothing but that a duty waits, so they count as read once it is done or over.
var requestKinds = []string{
	"motion_" + string(model.RemindOpened), "motion_" + string(model.RemindClosing48),
	"motion_" + string(model.RemindClosing4), "lift_sign", "lift_consent", "pledge_due",
}

// newsWithRequest ask for a duty too, but stay unread without it, because they also tell of somebody else's act.
var newsWithRequest = []string{"ballot_conflict", "ballot_voided", registry.MessageRequested}

// findDuty returns the open step that a message asks for; nil for none.
func findDuty(steps []nextStep, kind, aboutID string) *nextStep {
	if aboutID == "" || messages.StandsAlone(kind) {
		return nil
	}
	for i := range steps {
		step := &steps[i]
		if slices.Contains(dutySteps, step.Code) && (step.TargetID == aboutID || step.collectionID == aboutID) {
			return step
		}
	}
	return nil
}

// addUnread adds the messages that are neither read nor done. It needs all next steps.
func (h *handlers) addUnread(ctx context.Context, r homeReader, body *homeBody) error {
	unread, err := h.Messages.ListUnread(ctx, r.caller)
	if err != nil {
		return err
	}
	for _, m := range unread {
		about := accountbody.MessageAbout{Type: m.AboutType, ID: m.AboutID}
		message := unreadMessage{ID: m.ID, Kind: m.Kind, About: about, At: m.At}
		if duty := findDuty(body.Next, m.Kind, m.AboutID); duty != nil {
			message.TargetID = duty.TargetID
		} else if slices.Contains(requestKinds, m.Kind) {
			continue
		}
		body.UnreadMessages = append(body.UnreadMessages, message)
	}
	body.Unread = int64(len(body.UnreadMessages))
	return nil
}

// listInbox derives from the home screen's next steps which messages still ask for something. A duty may have been
// done on paper or by a co-owner, and it may have come back.
func (h *handlers) listInbox(ctx context.Context, in *struct{ api.Page }) (*api.Body[accountbody.InboxBody], error) {
	inbox, err := accountbody.Inbox{Messages: h.Messages}.List(ctx, in)
	if err != nil || inbox.Body.Total == 0 {
		return inbox, err
	}
	home, err := h.readHome(ctx)
	if err != nil {
		return nil, err
	}
	inbox.Body.Unread = home.Unread
	for i := range inbox.Body.Items {
		applyDuty(&inbox.Body.Items[i], home.Next)
	}
	return inbox, nil
}

func applyDuty(m *accountbody.MessageBody, steps []nextStep) {
	duty := findDuty(steps, m.Kind, m.About.ID)
	switch {
	case duty != nil:
		m.Asks = true
		m.TargetID = duty.TargetID
	case slices.Contains(requestKinds, m.Kind):
		m.Asks = false
		if m.ReadAt == nil {
			m.ReadAt = &m.At
		}
	case slices.Contains(newsWithRequest, m.Kind):
		m.Asks = false
	}
}
