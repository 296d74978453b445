package bench

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/cmd/demo/county"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/figurelog"
)

// BenchmarkCounty measures streets of 50,000 homes and 12,000 cases with a year of work: two of
// them, or with GONGDI_BENCH_ESTATES=7500 a county of a million homes. The first has pastWork too.
func BenchmarkCounty(b *testing.B) {
	estates := 750
	if few, err := strconv.Atoi(os.Getenv("GONGDI_BENCH_ESTATES")); err == nil {
		estates = few
	}
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 6400, 1)
		_, err := county.Fill(b.Context(), t.DB, t.Voting.Base,
			county.Size{County: "520523", First: 2, Streets: max(estates/375, 1), Estates: estates,
				Homes: 134, Until: t.Now(), Seed: 1}, func(int) {})
		apitest.Check(b, err)
		w := t.beginWork(b, largeStreet)
		w.addRunning()
		w.addFinished(w.importStairwells("办结", 40))
		b.Run("rebuild", func(b *testing.B) { apitest.Check(b, t.Reporting.Rebuild(b.Context())) })
		b.Run("overview", t.measureOverview)
		b.Run("lists", t.measureLists)
		b.Run("ballots", t.measureBallots)
	})
}

// measureOverview reads the first page at rest, and while a hundred motions change each second.
func (t *town) measureOverview(b *testing.B) {
	apitest.Check(b, errors.Join(t.Reporting.CatchUp(b.Context()), t.Surveys.RefreshFigures(b.Context())))
	reader := t.Staff(model.RoleCounty, "520523")
	page := func(area string) func(int, int64) error {
		return func(int, int64) error {
			return t.send(http.MethodGet, reader, "/api/v1/staff/overview?area="+area, "", http.StatusOK)
		}
	}
	b.Run("at-rest", func(b *testing.B) {
		compare(b, 1,
			arm{"county", page("520523")}, arm{"street", page("520523002")}, arm{"community", page("520523002001")})
	})
	b.Run("busy", func(b *testing.B) {
		var open []string
		apitest.Check(b, t.DB.Read(b.Context()).Raw("SELECT id FROM motions WHERE stage = 'published'").Scan(&open).Error)
		ctx := context.WithoutCancel(b.Context())
		defer repeatJob(b, 10*time.Millisecond, func() error {
			return store.Tx(ctx, t.DB, func(tx *gorm.DB) error {
				return figurelog.Record(tx, figurelog.Motion, open[rand.IntN(len(open))])
			})
		})()
		defer repeatJob(b, 2*time.Second, func() error { return t.Reporting.CatchUp(ctx) })()
		for _, a := range []arm{{"county", page("520523")}, {"street", page("520523002")}} {
			rate, p99 := drive(b, a, 1, 10*time.Second, new(atomic.Int64))
			b.ReportMetric(1000/rate, a.name+"-mean-ms")
			b.ReportMetric(p99.Seconds()*1000, a.name+"-p99ms")
		}
	})
	apitest.Check(b, t.Reporting.CatchUp(b.Context()))
}

// repeatJob does a job at intervals until stop is called.
func repeatJob(b *testing.B, interval time.Duration, job func() error) (stop func()) {
	ticker, stopped := time.NewTicker(interval), make(chan struct{})
	go func() {
		defer ticker.Stop()
		for {
			select {
			case <-ticker.C:
				if err := job(); err != nil {
					b.Error(err)
				}
			case stopped <- struct{}{}:
				return
			}
		}
	}()
	return func() { <-stopped }
}

// measureBallots casts in this county and in one that has a single estate.
func (t *town) measureBallots(b *testing.B) {
	small := found(b, newAddressLike(b, t.address), 6400, 1)
	compare(b, 16,
		arm{"small", func(_ int, i int64) error { return small.cast(small.motions[0], i) }},
		arm{"large", func(_ int, i int64) error { return t.cast(t.motions[0], i) }})
}

// newAddressLike returns another database of the same engine.
func newAddressLike(b *testing.B, address string) string {
	if strings.HasPrefix(address, "mysql:") {
		return dbtest.ServerAddress(b)
	}
	return dbtest.SQLiteAddress(b)
}
