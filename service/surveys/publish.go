package surveys

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/messages"
)

// floorGroup is the SQL expression for the floor band of a home p: 1 or lower, 2-3, 4-5, 6+ or unknown. The need for a
// lift depends on the floor.
const floorGroup = `CASE WHEN COALESCE(p.floor_physical, p.floor) IS NULL THEN 'unknown'
WHEN COALESCE(p.floor_physical, p.floor) <= 1 THEN '1' WHEN COALESCE(p.floor_physical, p.floor) <= 3 THEN '2-3'
WHEN COALESCE(p.floor_physical, p.floor) <= 5 THEN '4-5' ELSE '6+' END`

// takeHomes is an SQL statement that copies the homes that a survey covers into survey_homes. It ends in WHERE, so a
// condition that selects the homes must be appended.
const takeHomes = `INSERT INTO survey_homes (survey_id, property_id, estate_id, building_id, unit_id, floor_group,
visit, visited_by, visited_at)
SELECT ?, p.id, p.estate_id, p.building_id, p.unit_id, ` + floorGroup + `, '', '', NULL
FROM properties p JOIN estates e ON e.id = p.estate_id WHERE `

// homesAsked holds the SQL condition that selects the properties in a standalone survey's audience by their use. If it
// is answered per household, it covers only dwellings. If per person, it covers every property except parking spaces,
// storage rooms and common rooms.
var homesAsked = map[model.SurveyUnit]string{
	model.PerHousehold: registry.Dwelling + " AND ",
	model.PerPerson:    registry.NotAccessory + " AND ",
}

// Publish publishes a draft survey and stores the list of homes that it covers. The audience is notified once the
// survey opens.
func (s *Service) Publish(ctx context.Context, caller model.Caller, id string) (*model.Survey, error) {
	return s.changeSurvey(ctx, caller, id, "publish", s.publishDraft)
}

// publishDraft validates a draft survey, stores the list of its homes and marks v as published. The caller must store
// v.
func (s *Service) publishDraft(tx *gorm.DB, v *model.Survey) error {
	now := s.Now()
	switch {
	case v.Stage != model.SurveyDraft:
		return ErrNotDraft
	case v.MotionID != "":
		return ErrWithMotion.WithExtra("motion_id", v.MotionID)
	case !now.Before(v.ClosesAt):
		return ErrOver
	}
	if err := checkOneYes(v); err != nil { // A copy, or a draft from an earlier release, was never checked.
		return err
	}
	// With the area in the condition, neither database reads the homes of the whole county.
	inArea, codes := access.WhereArea("e.area_code", v.AreaCode)
	taken := tx.Exec(takeHomes+homesAsked[v.Unit]+registry.InAudience[v.AudienceType]+" AND "+inArea,
		append([]any{v.ID, v.AudienceID}, codes...)...)
	if taken.Error != nil {
		return fmt.Errorf("take the homes of survey %s: %w", v.ID, taken.Error)
	}
	v.Base = taken.RowsAffected
	v.Stage = model.SurveyPublished
	v.PublishedAt = &now
	return markOverall(v)
}

// Close gives a published survey its result (出结果). It closes the survey if that is still open, and ends its counting.
func (s *Service) Close(ctx context.Context, caller model.Caller, id string) (*model.Survey, error) {
	v, err := s.changeSurvey(ctx, caller, id, "close", func(tx *gorm.DB, v *model.Survey) error {
		if v.Stage != model.SurveyPublished || v.ClosedAt != nil {
			return ErrNotPublished
		}
		if v.MotionID != "" {
			return ErrWithMotion.WithExtra("motion_id", v.MotionID)
		}
		// A late paper can start the counting after the survey had stopped following the registry.
		if err := s.followRegistryOf(tx, v); err != nil {
			return err
		}
		if err := s.checkNoMatters(tx, v); err != nil {
			return err
		}
		now := s.Now()
		v.ClosedAt = &now
		return store.Exec(tx, "drop the drafts of survey "+v.ID, "DELETE FROM begun_responses WHERE survey_id = ?", v.ID)
	})
	if err != nil {
		return nil, err
	}
	if v.Anonymous { // Its answers lock the survey itself.
		return v, s.raiseDangersOf(ctx, v)
	}
	// Locking the homes makes an answer in progress on another node either commit first, or restart and be too late.
	// Inside the transaction above, the lock would lose to every new answer.
	return v, store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return s.DB.LockRows(tx, "survey_homes", "survey_id = ?", id)
	})
}

// SetResultsPublic makes the results of a survey that has them public, or hides them again.
func (s *Service) SetResultsPublic(ctx context.Context, caller model.Caller, id string,
	open bool) (*model.Survey, error) {
	return s.changeSurvey(ctx, caller, id, map[bool]string{true: "open results", false: "withdraw results"}[open],
		func(_ *gorm.DB, v *model.Survey) error {
			if !v.HasResult(s.Now()) {
				return ErrNotOver
			}
			v.Open = open
			return nil
		})
}

const (
	// toTell selects up to 20 open surveys whose invitation is not yet fully sent. It skips questionnaires attached to
	// a motion, because the vote announces them.
	toTell = `SELECT id FROM surveys WHERE stage = 'published' AND motion_id = '' AND told_at IS NULL
AND closed_at IS NULL AND opens_at <= ? AND closes_at > ? ORDER BY opens_at LIMIT 20`
	// nextResidents selects the next 500 residents whose accounts are linked (绑定) to a survey's homes, in the order of
	// their IDs. If the survey's closing time has been extended, it selects only the residents whose answer, or whose
	// home's answer, is still missing.
	nextResidents = `SELECT DISTINCT b.resident_id FROM survey_homes h JOIN surveys s ON s.id = h.survey_id
JOIN ` + registry.ActiveBindings + ` b ON b.property_id = h.property_id
WHERE h.survey_id = ? AND b.resident_id > ? AND (s.extension_reason = ''
OR NOT EXISTS (SELECT 1 FROM survey_responses r WHERE r.survey_id = s.id AND r.party_id = ` + boundParty + `)
AND NOT EXISTS (SELECT 1 FROM survey_participants p WHERE p.survey_id = s.id AND p.party_id = ` + boundParty + `))
ORDER BY b.resident_id LIMIT 500`
	boundParty = "CASE s.unit WHEN 'person' THEN b.resident_id ELSE h.property_id END"
)

// Deliver sends the pending invitations of open surveys to their residents, in batches of 500. It also deletes the
// unfinished responses of surveys that have closed.
func (s *Service) Deliver(ctx context.Context) error {
	var ids []string
	now := s.Now()
	if err := s.DB.Read(ctx).Raw(toTell, now, now).Scan(&ids).Error; err != nil {
		return fmt.Errorf("find which surveys to tell of: %w", err)
	}
	for _, id := range ids {
		for more := true; more && ctx.Err() == nil; {
			var err error
			if more, err = s.notifyNextResidents(ctx, id); err != nil {
				return err
			}
		}
	}
	if ctx.Err() != nil {
		return ctx.Err()
	}
	return s.dropStale(ctx)
}

func (s *Service) notifyNextResidents(ctx context.Context, id string) (more bool, err error) {
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		v, err := readSurvey(tx, s.DB.Locked(surveyByID), id)
		if err != nil || v.ToldAt != nil {
			more = false
			return err
		}
		var residents []string
		if err := tx.Raw(nextResidents, s.Now(), v.ID, v.Reached).Scan(&residents).Error; err != nil {
			return fmt.Errorf("find whom to tell of survey %s: %w", id, err)
		}
		invitation, err := readInvitation(tx, v)
		if err != nil {
			return err
		}
		now := s.Now()
		if err := messages.Send(tx, residents, invitation, now); err != nil {
			return err
		}
		if len(residents) > 0 {
			v.Reached, v.Told = residents[len(residents)-1], v.Told+len(residents)
		}
		if more = len(residents) == 500; !more {
			v.ToldAt = &now
			if err := notifyApplicants(tx, v, now); err != nil {
				return err
			}
		}
		return tx.Exec("UPDATE surveys SET reached = ?, told = ?, told_at = ? WHERE id = ?", v.Reached, v.Told, v.ToldAt,
			id).Error
	})
	return more, err
}

// notifyApplicants sends news of a survey to residents with a pending request to bind one of its homes, whether or not
// that home has answered.
func notifyApplicants(tx *gorm.DB, v *model.Survey, now time.Time) error {
	n := newNotification(v)
	n.Text = "小区有一份问卷：" + v.Title + "\n" + n.Fields["closes"] + "截止。"
	asked := gorm.Expr("p.id IN (SELECT property_id FROM survey_homes WHERE survey_id = ?)", v.ID)
	return registry.SendToApplicants(tx, registry.ApplicantNotification{Notification: n, Homes: asked}, now)
}

func newNotification(v *model.Survey) messages.Notification {
	closes := v.ClosesAt.In(quantity.Shanghai).Format("1月2日15:04")
	return messages.Notification{
		Kind: "survey", AboutType: "survey", AboutID: v.ID, Text: "请您填一份问卷：" + v.Title + "\n" + closes + "截止。", Asks: true,
		PushText: v.Title,
		Fields: map[string]string{"title": v.Title, "estate": v.AudienceLabel,
			"closes": quantity.InstantWords(v.ClosesAt)},
		Until: v.ClosesAt,
	}
}
