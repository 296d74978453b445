package projects

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

const newestUnstopped = `SELECT * FROM projects WHERE estate_id = ? AND stopped_on = ''
ORDER BY batch_year DESC, created_at DESC, id DESC LIMIT 1`

// RecordFinished records the dates of acceptance (验收) and handover of an estate that was renewed before Gongdi was
// installed (早已完工). The effect is that of importing a project ledger row with these dates.
//
// The dates go into the estate's newest project, ignoring stopped ones. If staff have already recorded work on that
// project in Gongdi, it returns ErrHasHistory. If there is no project to use, it creates one and files it under the
// year of acceptance (批次年份). A later call that corrects the year usually moves such a project to that year (see
// isBatchedByAcceptance).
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
		return nil, ErrHasHistory.WithDetail("这个小区的项目正在本系统中办理，请在小区页面的“工程”中登记验收和移交")
	}
	if err != nil {
		return nil, err
	}
	v, err := s.readView(s.DB.Read(ctx), p.ID)
	if err != nil {
		return nil, err
	}
	isCorrected := v.BatchYear != year && v.isBatchedByAcceptance()
	if isCorrected || v.Origin == model.ProjectAutomatic {
		v.Dates[model.Accepted] = MilestoneChange{Actual: &acceptedOn}.dateOf(v.Dates[model.Accepted])
		v.Dates[model.HandedOver] = MilestoneChange{Actual: &handedOverOn}.dateOf(v.Dates[model.HandedOver])
		return s.moveToBatch(ctx, caller, v, year)
	}
	return s.SetDates(ctx, caller, p, map[model.Milestone]MilestoneChange{
		model.Accepted: {Actual: &acceptedOn}, model.HandedOver: {Actual: &handedOverOn},
	})
}

// isBatchedByAcceptance reports whether a project appears to have been created by RecordFinished, for an estate that
// was renewed before Gongdi was installed. Such a project counts as imported and has a generated name and number. Its
// batch year (批次) is the year of its final inspection (验收).
func (v *View) isBatchedByAcceptance() bool {
	year := fmt.Sprint(v.BatchYear)
	return v.Origin == model.ProjectImported && strings.HasPrefix(string(v.Dates[model.Accepted].Actual), year) &&
		strings.HasSuffix(v.Name, year+nameEnding) && givenNumber.MatchString(v.Number)
}

// nameInBatch returns a project's name with another batch year, if the name has its year in the usual place.
func nameInBatch(p *model.Project, year int) string {
	return strings.Replace(p.Name, fmt.Sprint(p.BatchYear, nameEnding), fmt.Sprint(year, nameEnding), 1)
}

// moveToBatch moves a renewal project to the batch (批次) of another year. It gives the project a new number in that
// year, and updates the year in the project's name. An automatic project becomes an imported one.
func (s *Service) moveToBatch(ctx context.Context, caller model.Caller, v *View, year int) (*View, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (_ *View, err error) {
		e := v.Entry
		e.BatchYear = year
		e.Name = nameInBatch(&v.Project, year)
		if year != v.BatchYear {
			if e.Number, err = s.nextNumber(tx, v.AreaCode, year); err != nil {
				return nil, err
			}
		}
		if v.Origin == model.ProjectAutomatic {
			if err := markImported(tx, v.ID); err != nil {
				return nil, err
			}
		}
		if err := s.replaceProject(ctx, tx, caller, &v.Project, &e, "change"); err != nil {
			return nil, err
		}
		return s.readView(tx, v.ID)
	})
}

// refuseCorrectingFinished returns an error unless staff may correct the project's dates through RecordFinished, which
// is meant for renewals completed before Gongdi was installed. The project must have a date of final inspection (验收)
// but no inspection result. It must be the estate's newest project that is not stopped. It must also have no history in
// Gongdi, such as completed steps or progress reports.
func refuseCorrectingFinished(tx *gorm.DB, v *View) error {
	if v.Dates[model.Accepted].Actual == "" || v.Result != model.NotAccepted {
		return ErrNotAccepted
	}
	newest, err := projectOf(tx, newestUnstopped, v.EstateID)
	if err != nil || newest.ID != v.ID {
		return cmp.Or[error](err, ErrProjectExists)
	}
	return refuseHistory(tx, v.ID)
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
