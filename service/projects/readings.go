package projects

import (
	"context"
	"fmt"
	"reflect"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
)

// newReading returns the ledger's values of a project as a reading without a date.
func newReading(p *model.Project, works []model.ProjectWork) model.ProjectReading {
	return model.ProjectReading{ProjectID: p.ID, Zone: p.Zone, Total: p.Total, WorksDone: p.WorksDone, Paid: p.FindPaid(),
		Works: listWorksDone(works)}
}

func listWorksDone(works []model.ProjectWork) []model.WorkDone {
	done := make([]model.WorkDone, 0, len(works))
	for _, w := range works {
		done = append(done, model.WorkDone{Item: w.Item, Unit: w.Unit, Done: w.Done})
	}
	return done
}

func storeReading(tx *gorm.DB, r model.ProjectReading, on quantity.Date) error {
	r.ID = store.NewID()
	r.OnDate = on
	return store.Create(tx, "record the values of project "+r.ProjectID, &r)
}

// findFirstDay returns the day from which the values count with which a project is entered. Those of finished works
// count from their end. Those of running works also count for the month before, which is reported at that time.
func findFirstDay(dates map[model.Milestone]model.ProjectDate, enteredOn quantity.Date) quantity.Date {
	finishedOn := quantity.Earliest(dates[model.Finished].Actual, dates[model.Accepted].Actual)
	first := quantity.Earliest(enteredOn, finishedOn)
	if startedOn := dates[model.Started].Actual; startedOn != "" {
		lastMonthsEnd := (enteredOn[:8] + "01").AddDays(-1)
		first = min(first, max(startedOn, lastMonthsEnd))
	}
	return first
}

// recordChange stores a reading of today if saving a project changed a value that the monthly report uses.
func (s *Service) recordChange(tx *gorm.DB, held *View, saved *model.Project, works []model.ProjectWork) error {
	before := newReading(&held.Project, held.Works)
	after := newReading(saved, works)
	if reflect.DeepEqual(before, after) {
		return nil
	}
	after.SetsProgress = after.WorksDone != before.WorksDone || !reflect.DeepEqual(after.Paid, before.Paid)
	return storeReading(tx, after, quantity.DateOf(s.Now()))
}

// recordZone stores a zone's budget as its reading of today. Only its first reading is dated firstDay instead.
func (s *Service) recordZone(tx *gorm.DB, key zoneKey, shared Budget, firstDay quantity.Date) error {
	var earlier int
	const query = "SELECT COUNT(*) FROM zone_readings WHERE street_code = ? AND zone = ?"
	if err := tx.Raw(query, key.StreetCode, key.Zone).Scan(&earlier).Error; err != nil {
		return fmt.Errorf("count the readings of a zone: %w", err)
	}
	r := model.ZoneReading{StreetCode: key.StreetCode, Zone: key.Zone, OnDate: quantity.DateOf(s.Now()),
		Total: shared.Total, Paid: shared.Paid}
	if earlier == 0 {
		r.OnDate = quantity.Earliest(firstDay, r.OnDate)
	}
	return store.Upsert(tx, "record the budget of a zone", &r)
}

// BackfillReadings gives a first reading to the projects and zones that were stored before 0.8.0. Their values count
// as entered on the day of their last change.
func (s *Service) BackfillReadings(ctx context.Context) error {
	const query = "SELECT id FROM projects p WHERE NOT EXISTS (SELECT 1 FROM project_readings r WHERE r.project_id = p.id)"
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var ids []string
		if err := tx.Raw(query).Scan(&ids).Error; err != nil {
			return fmt.Errorf("list the projects without a reading: %w", err)
		}
		zones := map[zoneKey]zone{}
		zoneDays := map[zoneKey]quantity.Date{}
		for _, id := range ids {
			v, err := s.readView(tx, id)
			if err != nil {
				return err
			}
			on, err := backfillReading(tx, v)
			if err != nil {
				return err
			}
			key := zoneKey{v.StreetCode, v.Zone}
			zones[key] = v.zone
			zoneDays[key] = max(zoneDays[key], on, v.zone.paidOn)
		}
		for key, z := range zones {
			if z.shared.Total == 0 {
				continue
			}
			if err := s.recordZone(tx, key, Budget{Total: z.shared.Total, Paid: z.findPaid()}, zoneDays[key]); err != nil {
				return err
			}
		}
		return nil
	})
}

// backfillReading stores a project's first reading, and returns its date.
func backfillReading(tx *gorm.DB, v *View) (quantity.Date, error) {
	latest, err := readLatestReport(tx, v.ID)
	if err != nil {
		return "", err
	}
	r := newReading(&v.Project, v.Works)
	on := findFirstDay(v.Dates, quantity.DateOf(v.UpdatedAt))
	isReported := latest.ID != "" && latest.WorksDone == v.WorksDone && latest.Paid == v.Paid
	if !isReported {
		r.SetsProgress = true
		on = max(on, latest.OnDate)
	}
	return on, storeReading(tx, r, on)
}
