package bench

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/demo/county"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/changes"
)

// BenchmarkCounty measures streets of 50,000 homes and 12,000 cases with a year of work: two of
// them, or with GONGDI_BENCH_ESTATES=7500 a county of a million homes.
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
		b.Run("rebuild", func(b *testing.B) { apitest.Check(b, t.Reporting.Rebuild(b.Context())) })
		b.Run("overview", t.measureOverview)
		b.Run("lists", t.measureLists)
		b.Run("ballots", t.measureBallots)
	})
}

// measureOverview reads the first page at rest, and while a hundred motions change each second.
func (t *town) measureOverview(b *testing.B) {
	apitest.Check(b, errors.Join(t.Reporting.CatchUp(b.Context()), t.Surveys.CatchUp(b.Context())))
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
				return changes.Record(tx, changes.Motion, open[rand.IntN(len(open))])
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

// filters are measured beside the whole of a list.
var filters = map[string][]string{
	"staff/complaints": {"list=mine", "list=overdue", "status=archived", "department=water", "kind=help", "from=2020-01-01",
		"q=" + url.QueryEscape("小区0001"), "q=" + url.QueryEscape("水务"), "q=" + url.QueryEscape("小区"),
		"kind=complaint&q=" + url.QueryEscape("1栋")},
	"staff/properties": {"incomplete=any", "room=101", "building=1&unit=1"},
	"staff/projects":   {"step=evaluation"},
	"staff/motions":    {"status=closed"},
	"staff/search":     {"q=1-2-301", "kind=home&q=1-2-301", "q=" + url.QueryEscape("小区0001")},
}

// measureLists reads the first, the middle and the last page of each list that has several
// or has filters, as the county, a street and a resident.
func (t *town) measureLists(b *testing.B) {
	for who, reader := range map[string]string{"county": t.Staff(model.RoleCounty, "520523"),
		"street": t.Staff(model.RoleStreet, "520523002"), "resident": t.tokens[0]} {
		for _, r := range t.API.Routes() {
			if r.Method != http.MethodGet || (r.Audience == api.Staff) == (who == "resident") ||
				strings.ContainsAny(r.Path, "{.") {
				continue
			}
			name := strings.TrimPrefix(r.Path, "/api/v1/")
			for _, filter := range append([]string{""}, filters[name]...) {
				var list struct{ Total *int }
				if json.Unmarshal(t.Get(reader, r.Path+"?"+filter).Raw, &list) != nil || list.Total == nil ||
					*list.Total < 50 && filter == "" && who != "resident" {
					continue
				}
				b.Run(who+"/"+name+"?"+filter, func(b *testing.B) {
					b.ReportMetric(float64(*list.Total), "rows")
					for at, page := range map[string]int{"first": 1, "middle": *list.Total/100 + 1, "last": max(*list.Total/50, 1)} {
						b.ReportMetric(t.medianMilliseconds(b, reader, fmt.Sprint(r.Path, "?page=", page, "&", filter)), at+"-ms")
					}
				})
			}
		}
	}
}

func (t *town) medianMilliseconds(b *testing.B, token, path string) float64 {
	took := make([]float64, rounds)
	for i := range took {
		began := time.Now()
		apitest.Check(b, t.send(http.MethodGet, token, path, "", http.StatusOK))
		took[i] = time.Since(began).Seconds() * 1000
	}
	return median(took)
}

// measureBallots casts in this county and in one that has a single estate.
func (t *town) measureBallots(b *testing.B) {
	address := dbtest.SQLiteAddress
	if strings.HasPrefix(t.address, "mysql:") {
		address = dbtest.ServerAddress
	}
	small := found(b, address(b), 6400, 1)
	compare(b, 16,
		arm{"small", func(_ int, i int64) error { return small.cast(small.motions[0], i) }},
		arm{"large", func(_ int, i int64) error { return t.cast(t.motions[0], i) }})
}
