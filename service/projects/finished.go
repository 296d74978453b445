package projects

import (
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

const newestUnstopped = `SELECT * FROM projects WHERE estate_id = ? AND stopped_on = ''
ORDER BY batch_year DESC, created_at DESC, id DESC LIMIT 1`

// RecordFinished records an estate that was renewed before Gongdi was installed (早已完工), just as importing a ledger row
// with these dates of acceptance and handover would. It sets the dates on the estate's project, and returns an error if
// work is already recorded there. If there is no project, it creates one in the batch of the year of acceptance.
func (s *Service) RecordFinished(ctx context.Context, caller model.Caller, estateID string,
	acceptedOn, handedOverOn quantity.Date) (*View, error) {
	year := acceptedOn.Start().In(quantity.Shanghai).Year()
	today := quantity.DateOf(s.Now())
	switch {
	case year < firstBatch || acceptedOn > today:
		return nil, fault.InvalidField("body.accepted_on", fmt.Sprintf("验收日期不能在将来，也不能早于 %d 年", firstBatch))
	case handedOverOn < acceptedOn || handedOverOn > today:
		return nil, fault.InvalidField("body.handed_over_on", "移交日期不能在将来，也不能早于验收")
	}
	p, err := projectOf(s.DB.Read(ctx), newestUnstopped, estateID)
	if errors.Is(err, fault.ErrNotFound) {
		return s.createImported(ctx, caller, Entry{
			Project: model.Project{EstateID: estateID, BatchYear: year},
			Dates: map[model.Milestone]model.ProjectDate{
				model.Accepted: {Actual: acceptedOn}, model.HandedOver: {Actual: handedOverOn},
			},
		})
	}
	if err != nil {
		return nil, err
	}
	err = refuseHistory(s.DB.Read(ctx), p.ID)
	if errors.Is(err, ErrHasHistory) {
		refusal := *ErrHasHistory
		refusal.Detail = "这个小区的项目正在本系统中办理，请在项目页面登记验收和移交"
		return nil, &refusal
	}
	if err != nil {
		return nil, err
	}
	return s.SetDates(ctx, caller, p, map[model.Milestone]MilestoneChange{
		model.Accepted: {Actual: &acceptedOn}, model.HandedOver: {Actual: &handedOverOn},
	})
}

// createImported stores a new project that counts as imported, so that it raises no tasks until somebody works on it.
func (s *Service) createImported(ctx context.Context, caller model.Caller, e Entry) (*View, error) {
	e.Origin = model.ProjectImported
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		created := e // the transaction may run again
		if err := s.createProject(ctx, tx, caller, &created); err != nil {
			return nil, err
		}
		return s.readView(tx, created.ID)
	})
}
