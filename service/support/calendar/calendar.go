// Package calendar stores each year's public holidays, following the State Council's notices, and computes deadlines
// from them.
package calendar

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"

	"github.com/6tail/lunar-go/HolidayUtil"
	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/term"
	"gongdi/service/support/audit"
)

// Service maintains the holiday calendar and computes when periods end.
type Service struct {
	DB    *store.DB
	Audit *audit.Log
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// Changed lists the functions that recompute estimated deadlines. They run in the transaction that changes the
	// calendar.
	Changed []Recompute
}

// Recompute updates stored deadlines after the holiday calendar has changed.
type Recompute func(ctx context.Context, tx *gorm.DB, c term.Calendar) error

const holidaysFrom = "SELECT * FROM holidays WHERE notice_year >= ? ORDER BY day"

// Load returns the holiday calendar from the year of the given day onwards. It also loads the official holiday schedule
// (放假通知) of the previous year, because one year's schedule may cover days of a neighbouring year.
func Load(tx *gorm.DB, from quantity.Date) (term.Calendar, error) {
	year, err := strconv.Atoi(string(from[:4]))
	if err != nil {
		return term.Calendar{}, fmt.Errorf("read the year of %s: %w", from, err)
	}
	var rows []model.Holiday
	if err := tx.Raw(holidaysFrom, year-1).Scan(&rows).Error; err != nil {
		return term.Calendar{}, fmt.Errorf("read the holidays: %w", err)
	}
	notices := map[int][]term.Day{}
	for _, h := range rows {
		notices[h.NoticeYear] = append(notices[h.NoticeYear], term.Day{Date: h.Day, Off: h.Off})
	}
	return term.NewCalendar(notices), nil
}

// PublicityEnd returns the last day of a publicity period (公示) that begins on the given day.
func (s *Service) PublicityEnd(ctx context.Context, from quantity.Date, days int) (term.End, error) {
	c, err := Load(s.DB.Read(ctx), from)
	return c.PublicityEnd(from, days), err
}

// firstYear is the earliest year for which a holiday notice can be stored.
const firstYear = 2021

// Seed adds the holidays of the years from firstYear onwards that the holiday library knows and the table lacks,
// leaving the office's entries unchanged. It then recomputes stored deadlines, since a new release may know more years.
func (s *Service) Seed(ctx context.Context) error {
	err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var stored []model.Holiday
		if err := tx.Raw(holidaysFrom, firstYear).Scan(&stored).Error; err != nil {
			return fmt.Errorf("read the holidays: %w", err)
		}
		if err := tx.CreateInBatches(listMissingHolidays(stored), 200).Error; err != nil {
			return err
		}
		return s.recompute(ctx, tx)
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) { // Another replica was first.
		return nil
	}
	if err != nil {
		return fmt.Errorf("seed the calendar: %w", err)
	}
	return nil
}

// listMissingHolidays returns the built-in holiday dates of the years for which no official holiday schedule (放假通知) is
// stored. It omits dates that are already stored, because a neighbouring year's schedule may cover them.
func listMissingHolidays(stored []model.Holiday) (missing []model.Holiday) {
	hasYear := map[int]bool{}
	hasDay := map[quantity.Date]bool{}
	for _, h := range stored {
		hasYear[h.NoticeYear] = true
		hasDay[h.Day] = true
	}
	for year := firstYear; ; year++ {
		days := publishedHolidays(year)
		if len(days) == 0 {
			return missing
		}
		for _, h := range days {
			if !hasYear[year] && !hasDay[h.Day] {
				missing = append(missing, h)
			}
		}
	}
}

// recompute runs every function in s.Changed with the current calendar.
func (s *Service) recompute(ctx context.Context, tx *gorm.DB) error {
	c, err := Load(tx, quantity.Date(fmt.Sprintf("%04d-01-01", firstYear)))
	if err != nil {
		return err
	}
	for _, again := range s.Changed {
		if err := again(ctx, tx, c); err != nil {
			return err
		}
	}
	return nil
}

func publishedHolidays(year int) []model.Holiday {
	var days []model.Holiday
	for e := HolidayUtil.GetHolidaysByYear(year).Front(); e != nil; e = e.Next() {
		if h, ok := e.Value.(*HolidayUtil.Holiday); ok {
			days = append(days, model.Holiday{Day: quantity.Date(h.GetDay()), NoticeYear: year, Name: h.GetName(),
				Off: !h.IsWork()})
		}
	}
	return days
}

// Change holds the days of a year's holiday notice, and how they differ from the stored calendar.
type Change struct {
	Year                    int
	Days                    []model.Holiday // all days in the notice
	Added, Changed, Removed []model.Holiday
}

// Check parses a year's holiday notice and returns the changes that Publish would make, without storing them.
func (s *Service) Check(ctx context.Context, from io.Reader) (Change, error) {
	year, days, err := readNotice(from)
	if err != nil {
		return Change{}, err
	}
	before, err := replacedDays(s.DB.Read(ctx), year, days)
	return diffHolidays(year, before, days), err
}

// Publish stores a year's holiday notice, given as the State Council's published text or as JSON. It replaces any
// notice stored for that year. It takes effect at once, and estimated deadlines are recomputed.
func (s *Service) Publish(ctx context.Context, caller model.Caller, from io.Reader) (Change, error) {
	year, days, err := readNotice(from)
	if err != nil {
		return Change{}, err
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (Change, error) {
		change, err := replaceYear(tx, year, days)
		if err != nil {
			return Change{}, err
		}
		if err := s.recompute(ctx, tx); err != nil {
			return Change{}, err
		}
		return change, s.Audit.Record(ctx, tx, audit.Entry{
			Actor: caller, Right: model.EditCalendar, Verb: "publish", ObjectType: "calendar", ObjectID: strconv.Itoa(year),
			AreaCode: caller.AreaCode,
		})
	})
}

const (
	ofNotice    = "SELECT * FROM holidays WHERE notice_year = ? OR day IN ?"
	dropHoliday = "DELETE FROM holidays WHERE notice_year = ? OR day IN ?"
)

// replacedDays returns the stored days that a year's holiday notice would replace.
func replacedDays(db *gorm.DB, year int, days []model.Holiday) (rows []model.Holiday, err error) {
	return store.All[model.Holiday](db, fmt.Sprintf("the notice of %d", year), ofNotice, year, datesOf(days))
}

func datesOf(days []model.Holiday) []quantity.Date {
	return slicex.Map(days, func(d model.Holiday) quantity.Date { return d.Day })
}

func replaceYear(tx *gorm.DB, year int, days []model.Holiday) (Change, error) {
	before, err := replacedDays(tx, year, days)
	if err != nil {
		return Change{}, err
	}
	if err := tx.Exec(dropHoliday, year, datesOf(days)).Error; err != nil {
		return Change{}, fmt.Errorf("replace the notice of %d: %w", year, err)
	}
	if err := tx.CreateInBatches(days, 200).Error; err != nil {
		return Change{}, fmt.Errorf("keep the notice of %d: %w", year, err)
	}
	return diffHolidays(year, before, days), nil
}

func diffHolidays(year int, before, after []model.Holiday) Change {
	c := Change{Year: year, Days: after}
	was := slicex.KeyBy(before, func(d model.Holiday) quantity.Date { return d.Day })
	for _, d := range after {
		old, there := was[d.Day]
		switch {
		case !there:
			c.Added = append(c.Added, d)
		case old.Off != d.Off || old.Name != d.Name:
			c.Changed = append(c.Changed, d)
		}
		delete(was, d.Day)
	}
	c.Removed = slices.SortedFunc(maps.Values(was), func(a, b model.Holiday) int { return cmp.Compare(a.Day, b.Day) })
	return c
}

// ListHolidays returns a year's holidays and working weekend days (调休), and whether the year's notice is published.
// Until then it returns only the statutory holidays.
func (s *Service) ListHolidays(ctx context.Context, year int) (days []model.Holiday, published bool, err error) {
	if err := s.DB.Read(ctx).Raw("SELECT * FROM holidays WHERE notice_year = ?", year).Scan(&days).Error; err != nil {
		return nil, false, fmt.Errorf("read the notice of %d: %w", year, err)
	}
	published = len(days) > 0
	for day, name := range term.Statutory() {
		named := slices.ContainsFunc(days, func(h model.Holiday) bool { return h.Day == day })
		if string(day[:4]) == strconv.Itoa(year) && !named {
			days = append(days, model.Holiday{Day: day, NoticeYear: year, Name: name, Off: true})
		}
	}
	slices.SortFunc(days, func(a, b model.Holiday) int { return cmp.Compare(a.Day, b.Day) })
	return days, published, nil
}
