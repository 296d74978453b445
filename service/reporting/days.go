package reporting

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

const (
	areasWithout = `SELECT a.* FROM areas a WHERE NOT EXISTS (SELECT 1 FROM overview_days d
WHERE d.area_code = a.code AND d.day = ?) ORDER BY a.code LIMIT 200`
	daysOf = "SELECT * FROM overview_days WHERE area_code = ? AND day >= ? AND day <= ? ORDER BY day LIMIT 400"
)

// KeepDay keeps, once a day and for every area, what its figures were when the
// day before ended. Every replica may do it: the first to keep an area's day has kept it.
func (s *Service) KeepDay(ctx context.Context) error {
	day := quantity.DateOf(s.Now()).AddDays(-1)
	s.daily.Lock()
	defer s.daily.Unlock()
	if s.kept == day {
		return nil
	}
	for {
		var areas []model.Area
		if err := s.DB.Read(ctx).Raw(areasWithout, day).Scan(&areas).Error; err != nil {
			return fmt.Errorf("find areas whose day is not kept: %w", err)
		}
		if len(areas) == 0 {
			s.kept = day
			return nil
		}
		if err := s.CatchUp(ctx); err != nil {
			return err
		}
		for _, a := range areas {
			if err := s.saveDay(ctx, a.Code, day); err != nil {
				return err
			}
		}
	}
}

func (s *Service) saveDay(ctx context.Context, area string, day quantity.Date) error {
	all, err := s.readFigures(ctx, area)
	if err != nil {
		return err
	}
	return s.KeepSums(ctx, area, day, new(sumFigures(all, s.Now())))
}

// storedDay is the JSON of a day's row.
type storedDay struct {
	Sums
	AllAgreement bool // false in rows of 0.1.0, whose agreement leaves out assemblies and votes with options
}

// KeepSums keeps the figures of an area for a day that has none yet.
func (s *Service) KeepSums(ctx context.Context, area string, day quantity.Date, sums *Sums) error {
	text, err := json.Marshal(storedDay{Sums: *sums, AllAgreement: true})
	if err != nil {
		return fmt.Errorf("keep the day of area %s: %w", area, err)
	}
	row := model.OverviewDay{AreaCode: area, Day: day, Figures: string(text), At: s.Now()}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&row).Error
	})
	if err != nil {
		return fmt.Errorf("keep the day of area %s: %w", area, err)
	}
	return nil
}

// DayFigures are the figures of an area as they were at the end of a day.
type DayFigures struct {
	Day quantity.Date
	Sums
}

// Days reads the figures of an area, day by day, a year at most.
func (s *Service) Days(ctx context.Context, area string, from, until quantity.Date) ([]DayFigures, error) {
	var rows []model.OverviewDay
	if err := s.DB.Read(ctx).Raw(daysOf, area, from, until).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the days of area %s: %w", area, err)
	}
	out := make([]DayFigures, len(rows))
	readPresent := sync.OnceValues(func() ([]*figures, error) { return s.readFigures(ctx, area) })
	for i, r := range rows {
		var day storedDay
		if err := json.Unmarshal([]byte(r.Figures), &day); err != nil {
			return nil, fmt.Errorf("read the day %s of area %s: %w", r.Day, area, err)
		}
		if !day.AllAgreement {
			present, err := readPresent()
			if err != nil {
				return nil, err
			}
			day.Sealed.addOmittedAgreement(present, r.At)
		}
		out[i] = DayFigures{Day: r.Day, Sums: day.Sums}
	}
	return out, nil
}

// addOmittedAgreement adds the assemblies and votes with options that were sealed by an instant: they have no
// ToPass. An estate may have moved here since, so the sum is capped at those who took part.
func (s *Stage) addOmittedAgreement(all []*figures, at time.Time) {
	for _, f := range all {
		if m := f.Motion; m != nil && m.Agree != nil && m.ToPass == nil && !m.SealedAt.After(at) {
			s.addStage(Stage{Agree: m.Agree})
			*s.Agree = vote.Count{Heads: min(s.Agree.Heads, s.Part.Heads), Area: min(s.Agree.Area, s.Part.Area)}
		}
	}
}
