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
type Erasure struct{ table, statement, key string }

// DeleteRows is the erasure of whole rows.
func DeleteRows(table string) Erasure { return Erasure{table, "DELETE FROM " + table, "id"} }

// EmptyColumns is the erasure of some texts in rows that stay.
func EmptyColumns(table string, columns ...string) Erasure {
	return Erasure{table, "UPDATE " + table + " SET " + strings.Join(columns, " = '', ") + " = ''", "id"}
}

// MarkRows is the erasure of rows that their package removes once a column has a constant mark.
func MarkRows(table, column, mark string) Erasure {
	return Erasure{table, "UPDATE " + table + " SET " + column + " = '" + mark + "'", "id"}
}

// By names the column by which EraseSome takes the rows of a table that has no id.
func (e Erasure) By(key string) Erasure {
	e.key = key
	return e
}

// Table is the table that is erased from.
func (e Erasure) Table() string { return e.table }

// Erase erases the rows that a condition with named arguments finds, and counts them.
func (e Erasure) Erase(tx *gorm.DB, where string, args map[string]any) (int64, error) {
	done := tx.Exec(e.statement+" WHERE "+where, args)
	if done.Error != nil {
		return 0, fmt.Errorf("erase rows of %s: %w", e.table, done.Error)
	}
	return done.RowsAffected, nil
}

// EraseSome is Erase in a transaction of its own, for at most so many values of the table's
// key. It looks for them beforehand, which may take seconds, so that no writer waits for that.
func (e Erasure) EraseSome(ctx context.Context, db *DB, where string, args map[string]any,
	most int) (more bool, _ error) {
	var ids []string
	err := db.Read(ctx).Raw(fmt.Sprintf("SELECT %s FROM %s WHERE %s LIMIT %d", e.key, e.table, where, most), args).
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
		_, err := e.Erase(tx, e.key+" IN @ids AND ("+where+") = 1", args) // "= 1": the rows are found by their ids
		return err
	})
}

// Unlinking erases a person's id where it is part of a key: the row stays and still counts, under a
// random value that leads nowhere.
type Unlinking struct{ table, scope, column string }

// UnlinkColumn is the Unlinking of a column that is unique together with the column scope.
func UnlinkColumn(table, scope, column string) Unlinking { return Unlinking{table, scope, column} }

// Table is the table that is erased from.
func (u Unlinking) Table() string { return u.table }

// EraseSome is as that of Erasure. The condition must not find a row again once it is unlinked.
func (u Unlinking) EraseSome(ctx context.Context, db *DB, where string, args map[string]any,
	most int) (more bool, _ error) {
	var rows []struct{ Scope, Person string }
	find := fmt.Sprintf("SELECT %s AS scope, %s AS person FROM %s WHERE %s LIMIT %d", u.scope, u.column, u.table, where,
		most)
	if err := db.Read(ctx).Raw(find, args).Scan(&rows).Error; err != nil {
		return false, fmt.Errorf("find what to unlink in %s: %w", u.table, err)
	}
	if len(rows) == 0 {
		return false, nil
	}
	update := fmt.Sprintf("UPDATE %s SET %s = ? WHERE %s = ? AND %[2]s = ?", u.table, u.column, u.scope)
	return len(rows) == most, Tx(ctx, db, func(tx *gorm.DB) error {
		for _, row := range rows {
			if err := tx.Exec(update, NewID(), row.Scope, row.Person).Error; err != nil {
				return fmt.Errorf("unlink a row of %s: %w", u.table, err)
			}
		}
		return nil
	})
}
