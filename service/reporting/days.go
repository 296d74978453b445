package reporting

import (
	"context"
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"gorm.io/gorm"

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

// SaveDailySnapshots stores the current overview statistics (总览) of each area as its snapshot for the previous day,
// unless it already has one. Any replica may run it; the first snapshot stored for an area and day wins.
func (s *Service) SaveDailySnapshots(ctx context.Context) error {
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
	return s.SaveSums(ctx, area, day, new(sumFigures(all, s.Now())))
}

// storedDay is the JSON content of a daily snapshot's row in overview_days.
type storedDay struct {
	Sums
	AllAgreement bool // false in rows written by 0.1.0, whose approval counts leave out assemblies and votes with options
}

// SaveSums stores sums as the snapshot of an area's overview statistics (总览) for a day, unless one is already stored.
func (s *Service) SaveSums(ctx context.Context, area string, day quantity.Date, sums *Sums) error {
	text, err := json.Marshal(storedDay{Sums: *sums, AllAgreement: true})
	if err != nil {
		return fmt.Errorf("keep the day of area %s: %w", area, err)
	}
	row := model.OverviewDay{AreaCode: area, Day: day, Figures: string(text), At: s.Now()}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return store.CreateIfMissing(tx, "keep the day of area "+area, &row)
	})
}

// DayFigures is the snapshot of an area's overview figures for one day, normally taken soon after that day ends.
type DayFigures struct {
	Day quantity.Date
	Sums
}

// Days returns an area's daily snapshots of the overview statistics (总览) between two dates inclusive, at most 400.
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

// addOmittedAgreement repairs the count of votes in favour in an old daily snapshot, which left out owners' assemblies
// (业主大会) and motions with options. The arguments are the area's current statistics and the time of the snapshot. It
// adds the votes in favour of each omitted motion whose result was final (封存) by that time.
//
// The count is capped at the snapshot's number of participants, because the current statistics may include an estate
// that moved into the area later.
func (s *StageTotals) addOmittedAgreement(all []*figures, at time.Time) {
	for _, f := range all {
		if m := f.Motion; m != nil && m.Agree != nil && m.ToPass == nil && !m.SealedAt.After(at) {
			s.addStage(StageTotals{Agree: m.Agree})
			*s.Agree = vote.Count{Heads: min(s.Agree.Heads, s.Part.Heads), Area: min(s.Agree.Area, s.Part.Area)}
		}
	}
}
