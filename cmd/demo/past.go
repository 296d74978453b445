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

// The size of the demo's second street, which is generated with a year of history.
const (
	pastEstates = 20
	pastHomes   = 80
	pastDays    = 365
	pastEvery   = 5 * time.Millisecond // pause between estates and between days, so that the demo stays responsive
)

// SeedPastYear adds a year of history and last month's assessment (考核) to the demo's county. It runs while the demo is
// already serving, and stops when ctx ends.
func (s *Street) SeedPastYear(ctx context.Context) {
	err := s.fillYear(ctx)
	if err == nil {
		err = s.releaseMemory(ctx)
	}
	if err != nil && ctx.Err() == nil {
		slog.ErrorContext(ctx, "the demo has no history", "error", err)
	}
}

// releaseMemory returns the memory that seeding used to the operating system. An idle program would otherwise keep it.
func (s *Street) releaseMemory(ctx context.Context) error {
	document.ReleaseFont()
	runtime.GC() // pools are emptied by the second collection
	debug.FreeOSMemory()
	return s.DB.ReleaseCache(ctx)
}

// fillYear writes the past year of the second street, and then freezes the assessment of last month.
func (s *Street) fillYear(ctx context.Context) error {
	now := s.clock.now()
	history, err := county.Fill(ctx, s.DB, s.Voting.Base, county.Size{
		County: StreetCode[:6], First: 2, Streets: 1, StreetName: "示例街道", Estates: pastEstates, Homes: pastHomes, Until: now,
		Seed: 2,
	}, func(int) { time.Sleep(pastEvery) })
	if err != nil {
		return err
	}
	if err := s.Reporting.Rebuild(ctx); err != nil { // these rows were written directly, bypassing the services
		return err
	}
	today := quantity.DateOf(now)
	for ago := pastDays; ago > 0; ago-- {
		for _, area := range history.Areas() {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			day := today.AddDays(-ago)
			if ago > 1 || area != StreetCode[:6] { // yesterday's county totals must include the other street too
				if err := s.Reporting.SaveSums(ctx, area, day, history.On(area, day)); err != nil {
					return err
				}
			}
		}
		time.Sleep(pastEvery)
	}
	return s.FreezeAssessment(ctx)
}
