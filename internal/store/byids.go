package store

import (
	"fmt"
	"slices"

	"gorm.io/gorm"
)

// ScanByIDs runs a query whose only argument is a list of ids, for IDsAtOnce ids at a time, and returns all rows. The
// query's order holds only within each run. The argument of names the rows in error messages.
func ScanByIDs[T any](db *gorm.DB, of, query string, ids []string) ([]T, error) {
	var all []T
	for some := range slices.Chunk(ids, IDsAtOnce) {
		var rows []T
		if err := db.Raw(query, some).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read %s: %w", of, err)
		}
		all = append(all, rows...)
	}
	return all, nil
}
