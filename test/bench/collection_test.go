package bench

import (
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
)

// BenchmarkPublishCollection publishes a vote and a collection in turn for 5,000 homes, each with its own bound
// owner. The collection may take twice as long.
func BenchmarkPublishCollection(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 5_000, 0)
		apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error {
			return tx.Exec("UPDATE bindings SET resident_id = id").Error
		}))
		timePublish := func(path string, draft map[string]any) float64 {
			draft["scope"], draft["title"] = map[string]any{"type": "estate", "id": t.estate}, store.NewID()
			id := t.Post(t.clerk, path, draft).Want(201).Text("id")
			start := time.Now()
			t.Post(t.clerk, path+"/"+id+"/publish", nil).Want(200)
			return time.Since(start).Seconds()
		}
		var votes, collections []float64
		for range 7 {
			end := t.Now().AddDate(0, 1, 0)
			votes = append(votes, timePublish("/api/v1/staff/motions",
				map[string]any{"kind": "ordinary", "text": "是否同意", "opens_at": t.Now(), "closes_at": end}))
			collections = append(collections, timePublish("/api/v1/staff/collections",
				map[string]any{"basis": "total_by_area", "amount_fen": 1e9, "due_on": end.Format(time.DateOnly)}))
		}
		b.ReportMetric(median(collections), "s/collection")
		b.ReportMetric(median(divide(collections, votes)), "×vote")
	})
}
