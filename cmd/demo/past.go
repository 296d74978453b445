package demo

import (
	"context"
	"log/slog"
	"runtime"
	"runtime/debug"
	"time"

	"gongdi/cmd/demo/county"
	"gongdi/model/quantity"
	"gongdi/service/document"
)

// The demo's county has a second street, made up, with a year behind it.
const (
	pastEstates = 20
	pastHomes   = 80
	pastDays    = 365
	pastEvery   = 5 * time.Millisecond // between estates and days, so that the demo answers meanwhile
)

// SeedPastYear gives the demo's county a year of history and an assessment of the
// last month, after it is ready. It ends with the context.
func (s *Street) SeedPastYear(ctx context.Context) {
	err := s.fillYear(ctx)
	if err == nil {
		err = s.FreezeAssessment(ctx)
	}
	if err == nil {
		err = s.releaseMemory(ctx)
	}
	if err != nil && ctx.Err() == nil {
		slog.ErrorContext(ctx, "the demo has no history", "error", err)
	}
}

// releaseMemory gives back what seeding took, which an idle program would keep.
func (s *Street) releaseMemory(ctx context.Context) error {
	document.ReleaseFont()
	runtime.GC() // pools are emptied by the second collection
	debug.FreeOSMemory()
	return s.DB.ReleaseCache(ctx)
}

func (s *Street) fillYear(ctx context.Context) error {
	now := s.clock.now()
	history, err := county.Fill(ctx, s.DB, s.Voting.Base, county.Size{
		County: StreetCode[:6], First: 2, Streets: 1, StreetName: "示例街道", Estates: pastEstates, Homes: pastHomes, Until: now,
		Seed: 2,
	}, func(int) { time.Sleep(pastEvery) })
	if err != nil {
		return err
	}
	if err := s.Reporting.Rebuild(ctx); err != nil { // these rows were written past the services
		return err
	}
	today := quantity.DateOf(now)
	for ago := pastDays; ago > 0; ago-- {
		for _, area := range history.Areas() {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			day := today.AddDays(-ago)
			if ago > 1 || area != StreetCode[:6] { // the county's yesterday holds the other street too
				if err := s.Reporting.KeepSums(ctx, area, day, history.On(area, day)); err != nil {
					return err
				}
			}
		}
		time.Sleep(pastEvery)
	}
	return nil
}
