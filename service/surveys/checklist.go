package surveys

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
	"gongdi/service/support/ticks"
)

// Tick ticks or unticks a line on the checklist of a published survey that has not closed.
func (s *Service) Tick(ctx context.Context, caller model.Caller, id string, c ticks.Change) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		v, err := readSurvey(tx, s.DB.Locked(surveyByID), id)
		switch {
		case err != nil:
			return err
		case v.MotionID != "":
			return ErrWithMotion.WithExtra("motion_id", v.MotionID)
		case v.Stage != model.SurveyPublished || v.StatusAt(s.Now()) == model.SurveyClosed:
			return ErrNotPublished
		case c.Code == way.TellOwners:
			return fault.InvalidField("path.code", "问卷的清单上没有这一项")
		}
		changed, err := ticks.Apply(tx, caller, id, v.Ticks, c, s.Now())
		if err != nil {
			return err
		}
		if err := tx.Exec("UPDATE surveys SET ticks = ? WHERE id = ?", changed, id).Error; err != nil {
			return fmt.Errorf("tick the checklist of survey %s: %w", id, err)
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.WriteSurveys, v, c.Verb(), string(c.Code))
	})
}

// ReadWork returns the data for a published survey's task checklist, without the photos.
func (s *Service) ReadWork(ctx context.Context, caller model.Caller, v *model.Survey) (way.SurveyWork, error) {
	status := v.StatusAt(s.Now())
	work := way.SurveyWork{Survey: way.Survey{ID: v.ID, Title: v.Title, Ticks: v.Ticks},
		HasOpened: status == model.SurveyOpen, HasEnded: status == model.SurveyClosed}
	if work.HasEnded || v.Anonymous || v.Unit != model.PerHousehold {
		return work, nil
	}
	_, left, err := s.Doors(ctx, caller, v, registry.DoorFilter{Pending: true, Page: registry.Page{Limit: 1}})
	work.Homes = int(v.Base)
	work.Left = int(left)
	return work, err
}
