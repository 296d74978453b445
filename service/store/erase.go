package store

import (
	"context"
	"fmt"
	"maps"
	"strings"

	"gorm.io/gorm"
)

// Erasure says how the personal data in rows of a table is removed. The package that owns
// the table declares it; package privacy says which rows, and when.
type Erasure struct{ table, statement string }

// DeleteRows is the erasure of whole rows.
func DeleteRows(table string) Erasure { return Erasure{table, "DELETE FROM " + table} }

// EmptyColumns is the erasure of some texts in rows that stay.
func EmptyColumns(table string, columns ...string) Erasure {
	return Erasure{table, "UPDATE " + table + " SET " + strings.Join(columns, " = '', ") + " = ''"}
}

// Erase erases the rows that a condition with named arguments finds, and counts them.
func (e Erasure) Erase(tx *gorm.DB, where string, args map[string]any) (int64, error) {
	done := tx.Exec(e.statement+" WHERE "+where, args)
	if done.Error != nil {
		return 0, fmt.Errorf("erase rows of %s: %w", e.table, done.Error)
	}
	return done.RowsAffected, nil
}

// EraseSome is Erase in a transaction of its own, for at most so many rows of a table whose key
// is id. It looks for them beforehand, which may take seconds, so that no writer waits for that.
func (e Erasure) EraseSome(ctx context.Context, db *DB, where string, args map[string]any,
	most int) (more bool, _ error) {
	var ids []string
	err := db.Read(ctx).Raw(fmt.Sprintf("SELECT id FROM %s WHERE %s LIMIT %d", e.table, where, most), args).
		Scan(&ids).Error
	if err != nil {
		return false, fmt.Errorf("find what to erase of %s: %w", e.table, err)
	}
	if len(ids) == 0 {
		return false, nil
	}
	args = maps.Clone(args)
	args["ids"] = ids
	return len(ids) == most, Tx(ctx, db, func(tx *gorm.DB) error {
		_, err := e.Erase(tx, "id IN @ids AND ("+where+") = 1", args) // "= 1": the rows are found by their ids
		return err
	})
}
