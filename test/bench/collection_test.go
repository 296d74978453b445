package bench

import (
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/funds/dues"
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

// paidCollection is a collection that every home has paid. The first resident owns one home.
type paidCollection struct {
	*town
	path string
}

func newPaidCollection(b *testing.B, address string, homes int) paidCollection {
	t := found(b, address, homes, 0)
	id := t.Post(t.clerk, "/api/v1/staff/collections", map[string]any{"title": "屋面防水", "basis": "per_m2",
		"scope": map[string]any{"type": "estate", "id": t.estate}, "amount_fen": 2000, "due_on": "2099-01-01"}).Want(201).Text("id")
	t.Post(t.clerk, "/api/v1/staff/collections/"+id+"/publish", nil).Want(200)
	apitest.Check(b, store.Tx(b.Context(), t.DB, func(tx *gorm.DB) error {
		var asked []model.CollectionHome
		apitest.Check(b, tx.Find(&asked).Error)
		var pledges []model.Pledge
		var receipts []model.Voucher
		for _, h := range asked {
			pledges = append(pledges, model.Pledge{ID: h.ID, PurposeType: model.ForEstate, PurposeID: t.estate,
				CollectionID: id, PropertyID: h.PropertyID, Stage: model.PledgeMade, CreatedAt: t.Now(), UpdatedAt: t.Now()})
			receipts = append(receipts, model.Voucher{ID: h.ID, Slot: h.ID, PurposeType: model.ForEstate, PurposeID: t.estate,
				PledgeID: h.ID, Kind: model.Receipt, Source: model.Cash, Amount: h.Asked, Stage: model.VoucherBooked, EnteredAt: t.Now()})
		}
		apitest.Check(b, store.InsertAll(tx, pledges))
		apitest.Check(b, store.InsertAll(tx, receipts))
		return tx.Exec("UPDATE bindings SET resident_id = id WHERE property_id IN (SELECT id FROM properties WHERE room <> '0')").Error
	}))
	return paidCollection{t, "/collections/" + id}
}

// timePage returns the milliseconds of one view of the owner's page.
func (c paidCollection) timePage(afterChange bool) float64 {
	if afterChange {
		apitest.Check(c.T, store.Tx(c.T.Context(), c.DB, func(tx *gorm.DB) error { return dues.OutdateSums(tx, c.estate) }))
	}
	start := time.Now()
	c.Get(c.tokens[0], "/api/v1"+c.path).Want(200)
	return time.Since(start).Seconds() * 1000
}

// BenchmarkOwnCollection reads an owner's page at 300 and at 3,000 homes in turn; the larger may take twice as long.
// The first view after a change of the ledger adds the homes up again, and is reported apart.
func BenchmarkOwnCollection(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		newAddress := dbtest.SQLiteAddress
		if strings.HasSuffix(b.Name(), "mysql") {
			newAddress = dbtest.ServerAddress
		}
		small := newPaidCollection(b, address, 300)
		large := newPaidCollection(b, newAddress(b), 3_000)
		compare := func(name string, views int, afterChange bool) {
			var ofSmall, ofLarge []float64
			for range views {
				ofSmall = append(ofSmall, small.timePage(afterChange))
				ofLarge = append(ofLarge, large.timePage(afterChange))
			}
			b.ReportMetric(median(divide(ofLarge, ofSmall)), "×300/"+name)
			b.ReportMetric(median(ofLarge), "ms/"+name)
		}
		compare("open", 201, false)
		compare("open-first", 11, true)
		for _, c := range []paidCollection{small, large} {
			c.Post(c.clerk, "/api/v1/staff"+c.path+"/close", map[string]any{"reason": "完工"}).Want(200)
		}
		compare("closed", 201, false)
		compare("closed-first", 11, true)
	})
}
