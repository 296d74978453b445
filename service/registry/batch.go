package registry

import (
	"runtime"
	"sync"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// UpdateRows stores rows that are there already, all their columns.
func UpdateRows[T any](tx *gorm.DB, rows []T) error {
	if len(rows) == 0 {
		return nil
	}
	return tx.Clauses(clause.OnConflict{Columns: []clause.Column{{Name: "id"}}, UpdateAll: true}).CreateInBatches(rows,
		BatchSize).Error
}

// BatchSize keeps a statement below every engine's limits.
const BatchSize = 250

// RunParallel does independent pieces of work on all cores.
func RunParallel(n int, work func(i int)) {
	workers := min(runtime.GOMAXPROCS(0), n)
	var group sync.WaitGroup
	for w := range workers {
		group.Go(func() {
			for i := w; i < n; i += workers {
				work(i)
			}
		})
	}
	group.Wait()
}
