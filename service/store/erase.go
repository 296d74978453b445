package store

import (
	"fmt"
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

// EraseSome is Erase for at most so many rows of a table whose key is id.
func (e Erasure) EraseSome(tx *gorm.DB, where string, args map[string]any, most int) (int64, error) {
	return e.Erase(tx, fmt.Sprintf("id IN (SELECT id FROM (SELECT id FROM %s WHERE %s LIMIT %d) AS due)",
		e.table, where, most), args)
}
