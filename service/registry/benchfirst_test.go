package registry_test

import (
	"bytes"
	"testing"

	"gongdi/internal/store/dbtest"
	"gongdi/service/registry/importing"
)

// BenchmarkImportOf5000Homes times the import into an empty registry on SQLite.
func BenchmarkImportOf5000Homes(b *testing.B) {
	list := streetList(b, 5000, '赵')
	for b.Loop() {
		b.StopTimer()
		o := newOffice(b, dbtest.SQLite(b))
		b.StartTimer()
		report, err := o.ImportRoster(o.ctx, street, bytes.NewReader(list), int64(len(list)), importing.ImportOptions{})
		if err != nil || report.Changes.Created != 5000 {
			b.Fatalf("%v, %+v", err, report.Changes)
		}
	}
}
