package surveys

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/messages"
)

// ErrEnded rejects extending a survey that has closed or closes within a minute. Reopening it would give two final
// results, whose difference could reveal one person's answer.
var ErrEnded = fault.New(fault.Conflict, "survey_ended", "问卷已经结束或不到一分钟就截止，不能延长；结束后可以再发起一轮")

// extensionMargin is the least time that must remain before a survey closes for it to be extended. It ensures that the
// extension commits before any replica shows the final results.
const extensionMargin = time.Minute

// extendSurvey moves a survey's closing time. It also resets the invitation's delivery progress, so that Deliver sends
// it again.
const extendSurvey = `UPDATE surveys SET closes_at = ?, extension_reason = ?, updated_at = ?,
reached = '', told = 0, told_at = NULL WHERE id = ?`

// Extend moves the closing time of a published survey to a later time (延期). Residents who have not answered are
// notified.
func (s *Service) Extend(ctx context.Context, caller model.Caller, id string, closesAt time.Time,
	reason string) (*model.Survey, error) {
	closesAt, reason = store.Millisecond(closesAt), strings.TrimSpace(reason)
	if reason == "" {
		return nil, fault.InvalidField("body.reason", "请填写延长原因")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Survey, error) {
		v, err := readSurvey(tx, s.DB.Locked(surveyByID), id)
		if err != nil {
			return nil, err
		}
		if err := checkExtension(v, closesAt, s.Now()); err != nil {
			return nil, err
		}
		change := quantity.InstantWords(v.ClosesAt) + "延至" + quantity.InstantWords(closesAt) + "：" + reason
		v.ClosesAt, v.UpdatedAt = closesAt, s.Now()
		if err := tx.Exec(extendSurvey, v.ClosesAt, reason, v.UpdatedAt, id).Error; err != nil {
			return nil, fmt.Errorf("extend survey %s: %w", id, err)
		}
		return v, s.Audit.RecordOn(ctx, tx, caller, model.WriteSurveys, v, "extended", change)
	})
}

func checkExtension(v *model.Survey, closesAt, now time.Time) error {
	switch {
	case v.MotionID != "":
		return ErrWithMotion.WithExtra("motion_id", v.MotionID)
	case v.Stage != model.SurveyPublished:
		return ErrNotPublished
	case v.StatusAt(now.Add(extensionMargin)) == model.SurveyClosed:
		return ErrEnded
	case !closesAt.After(v.ClosesAt):
		return fault.InvalidField("body.closes_at", "延期后的截止时间应晚于原截止时间")
	case closesAt.After(v.ClosesAt.AddDate(1, 0, 0)):
		return fault.InvalidField("body.closes_at", "一次最多延长一年，请核对年份")
	}
	return nil
}

// readInvitation returns the invitation message for a survey's audience, including the reason for its latest extension,
// if any.
func readInvitation(tx *gorm.DB, v *model.Survey) (messages.Notification, error) {
	invitation := newNotification(v)
	reason, err := readExtensionReason(tx, v.ID)
	if err != nil {
		return invitation, err
	}
	if reason != "" {
		invitation.Text = "请您填一份问卷：" + v.Title + "\n延长到" + quantity.InstantWords(v.ClosesAt) + "截止。原因：" + reason
	}
	return invitation, nil
}

// readExtensionReason returns the reason for a survey's latest extension, or "" if it was never extended.
func readExtensionReason(db *gorm.DB, surveyID string) (string, error) {
	return store.Value[string](db, "the extension of survey "+surveyID,
		"SELECT extension_reason FROM surveys WHERE id = ?", surveyID)
}
