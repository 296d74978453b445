package registry

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/corrections"
	"gongdi/service/support/figurelog"
)

// Dates holds a clerk's entry of an estate's year of construction and date of completion acceptance (竣工验收日). It is used
// when the owners' list lacks them or has them wrong. A nil field is left unchanged.
type Dates struct {
	BuiltYear  *int           // 建成年份
	AcceptedOn *quantity.Date // date of acceptance (竣工验收日), when the warranty starts; empty clears it
	Reason     string
}

const setDates = "UPDATE estates SET built_year = ?, accepted_on = ? WHERE id = ?"

// setEstateDates sets the year in which an estate was built and the date on which its renovation was accepted (竣工验收).
func (s *Service) setEstateDates(ctx context.Context, tx *gorm.DB, caller model.Caller, e *model.Estate,
	d Dates) error {
	reason, err := CheckReason(d.Reason)
	if err != nil {
		return err
	}
	if err := d.checkDates(s.Now()); err != nil {
		return err
	}
	before := snapshotDates(e)
	if d.BuiltYear != nil {
		e.BuiltYear = d.BuiltYear
	}
	if d.AcceptedOn != nil {
		e.AcceptedOn = *d.AcceptedOn
	}
	if err := tx.Exec(setDates, e.BuiltYear, e.AcceptedOn, e.ID).Error; err != nil {
		return fmt.Errorf("date estate %s: %w", e.ID, err)
	}
	err = s.Corrections.RecordOverwrite(tx, caller, corrections.Overwrite{Table: "estates", ID: e.ID, Reason: reason,
		Before: before, After: snapshotDates(e)})
	if err != nil {
		return err
	}
	if err := figurelog.Record(tx, figurelog.Estate, e.ID); err != nil {
		return err
	}
	if err := s.Audit.RecordOn(ctx, tx, caller, model.EditRegistry, e, "date", reason); err != nil {
		return err
	}
	return s.EstateDated.Run(ctx, tx, caller, e.ID)
}

func snapshotDates(e *model.Estate) (values corrections.Snapshot) {
	if e.BuiltYear != nil {
		values.Add("built_year", "建成年份", *e.BuiltYear)
	}
	values.Add("accepted_on", "竣工验收日期", e.AcceptedOn)
	return values
}

const firstYear = 1800

func (d Dates) checkDates(now time.Time) error {
	if d.BuiltYear != nil && (*d.BuiltYear < firstYear || *d.BuiltYear > now.In(quantity.Shanghai).Year()) {
		return fault.InvalidField("body.built_year", "年份不对")
	}
	if d.AcceptedOn == nil || *d.AcceptedOn == "" {
		return nil
	}
	day, err := quantity.ParseDate(string(*d.AcceptedOn))
	if err != nil || day > quantity.DateOf(now) {
		return fault.InvalidField("body.accepted_on", "日期不对，也不能在将来")
	}
	return nil
}

// SetAcceptanceDay stores the date on which an estate's renovation was accepted (竣工验收), which starts the warranty. An
// empty day clears the date.
func SetAcceptanceDay(tx *gorm.DB, estateID string, day quantity.Date) error {
	return store.Exec(tx, "note the acceptance of estate "+estateID, "UPDATE estates SET accepted_on = ? WHERE id = ?",
		day, estateID)
}
