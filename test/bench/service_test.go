package bench

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/voting/doors"
	"gongdi/service/voting/roll"
)

// BenchmarkServiceTable reads the service of 5,000 voters before anybody has voted, when every delivery matters:
// 30 % letters, 60 % hand-overs, 10 % announced. The baseline reads their roll; the aim is a ratio of at most 2.
func BenchmarkServiceTable(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t, ctx := found(b, address, 5000, 1), b.Context()
		clerk := model.Caller{Kind: model.StaffSession, ID: "clerk", Role: model.RoleStreet, AreaCode: apitest.Street}
		m, err := t.Voting.FindPublished(ctx, t.motions[0])
		apitest.Check(b, err)
		voters, err := t.Voting.Doors.ListUnserved(t.DB.Read(ctx), m)
		apitest.Check(b, err)
		all := make([]doors.NewDelivery, 4500)
		for i := range all {
			all[i] = doors.NewDelivery{VoterID: voters[i].VoterID, Way: model.Handed}
			if i%3 == 0 {
				all[i].Way, all[i].TrackingNumber = model.ByLetter, fmt.Sprintf("XA%011d", i)
			}
		}
		for some := range slices.Chunk(all, 500) {
			_, err := t.Voting.Doors.RecordDeliveries(ctx, clerk, m, some)
			apitest.Check(b, err)
		}
		_, err = t.Voting.Doors.AnnounceUnserved(ctx, clerk, m, nil)
		apitest.Check(b, err)

		measure := func(stage string) {
			m, err := t.Voting.FindPublished(ctx, m.ID)
			apitest.Check(b, err)
			var baseline, service []float64
			for range 15 {
				began := time.Now()
				_, err := roll.Lines(t.DB.Read(ctx), m.ID)
				apitest.Check(b, err)
				between := time.Now()
				table, err := t.Voting.Doors.ServiceTable(ctx, clerk, m)
				apitest.Check(b, err)
				baseline, service = append(baseline, between.Sub(began).Seconds()), append(service, time.Since(between).Seconds())
				if table.Served.Heads != 4500 || table.Announced.Heads != 500 {
					b.Fatalf("%+v", table.ServiceSummary)
				}
			}
			b.ReportMetric(1000*median(service), "ms/"+stage)
			b.ReportMetric(median(divide(service, baseline)), "×roll/"+stage)
		}
		measure("open")
		t.timeSeal(m.ID)
		measure("sealed")
	})
}
