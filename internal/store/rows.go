package store

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model/quantity"
)

const (
	// rowsPerInsert is the maximum number of rows that InsertRows puts in one MySQL INSERT. It keeps the statement well
	// below the server's packet size.
	rowsPerInsert = 500
	// rowsPerPrepared is the number of rows in one prepared SQLite INSERT. They share the cost of opening the statement's
	// cursors and checks.
	rowsPerPrepared = 10
)

// InsertRows bulk-inserts rows. The argument into has the form "table (column, …)". MySQL gets many rows in one
// statement, and SQLite runs one prepared statement many times. After an error some of the rows may remain in the
// transaction.
func InsertRows(tx *gorm.DB, into string, rows [][]any) error {
	table, _, _ := strings.Cut(into, " ")
	return wrap("insert into "+table, insertRows(tx, into, rows))
}

func insertRows(tx *gorm.DB, into string, rows [][]any) error {
	if len(rows) == 0 {
		return nil
	}
	values := listPlaceholders(len(rows[0]))
	target := func(n int) string { return " INTO " + into + " VALUES " + values + strings.Repeat(","+values, n-1) }
	if isSQLite(tx) {
		var groups [][]any
		for ; len(rows) >= rowsPerPrepared; rows = rows[rowsPerPrepared:] {
			groups = append(groups, slices.Concat(rows[:rowsPerPrepared]...))
		}
		// OR FAIL: otherwise each statement first copies the pages it changes, to be able to undo itself.
		if err := execEach(tx, "INSERT OR FAIL"+target(rowsPerPrepared), groups); err != nil {
			return err
		}
		return execEach(tx, "INSERT"+target(1), rows)
	}
	for some := range slices.Chunk(rows, rowsPerInsert) {
		if err := execPlain(tx, "INSERT"+target(len(some)), some...); err != nil {
			return err
		}
	}
	return nil
}

// InsertAll bulk-inserts entities with all their columns as they are. Unlike GORM's Create, it sets no defaults and no
// timestamps.
func InsertAll[T any](tx *gorm.DB, entities []T) error {
	statement := gorm.Statement{DB: tx}
	if err := statement.Parse(new(T)); err != nil {
		return fmt.Errorf("find the columns of a table: %w", err)
	}
	table := statement.Schema
	rows := make([][]any, len(entities))
	for i := range rows {
		rows[i] = make([]any, len(table.DBNames))
	}
	ctx := contextWithVault(tx)
	for column, name := range table.DBNames {
		field := table.FieldsByDBName[name]
		for i := range entities {
			rows[i][column], _ = field.ValueOf(ctx, reflect.ValueOf(&entities[i]))
		}
	}
	return InsertRows(tx, table.Table+" (`"+strings.Join(table.DBNames, "`, `")+"`)", rows)
}

// RowUpdate holds the new values for one row, which is identified by its parent's id and its own.
type RowUpdate struct {
	ParentID, ID string
	Values       []any // comparable, one for each column
}

// UpdateRows updates several rows, each with its own values; on MySQL it uses one statement. The argument parent names
// a column, and the table's primary key must be (that column, id). Each id must also be unique in the whole table.
func UpdateRows(tx *gorm.DB, table, parent string, columns []string, rows []RowUpdate) error {
	if len(rows) == 0 {
		return nil
	}
	if isSQLite(tx) {
		values := slicex.Map(rows, func(r RowUpdate) []any { return append(slices.Clip(r.Values), r.ParentID, r.ID) })
		return execEach(tx, "UPDATE "+table+" SET "+strings.Join(columns, " = ?, ")+" = ? WHERE "+parent+
			" = ? AND id = ?", values)
	}
	var assignments []string
	var args []any
	for i, column := range columns {
		expression, values := valueByID(rows, i)
		assignments, args = append(assignments, column+" = "+expression), append(args, values...)
	}
	keys := slicex.Map(rows, func(r RowUpdate) []any { return []any{r.ParentID, r.ID} })
	where, values := WhereKeys([]string{parent, "id"}, keys)
	return execPlain(tx, "UPDATE "+table+" FORCE INDEX (PRIMARY) SET "+strings.Join(assignments, ", ")+" WHERE "+where,
		args, values)
}

// valueByID returns an SQL expression, with its arguments, that evaluates to each row's new value for one column.
func valueByID(rows []RowUpdate, column int) (expression string, args []any) {
	first := rows[0].Values[column]
	for _, r := range rows {
		if r.Values[column] != first {
			args = append(args, r.ID, r.Values[column])
		}
	}
	if len(args) == 0 {
		return "?", []any{first}
	}
	return "CASE id" + strings.Repeat(" WHEN ? THEN ?", len(args)/2) + " ELSE ? END", append(args, first)
}

// WhereKeys returns an SQL condition, with its arguments, that matches one or more rows by a composite key. Keys that
// differ only in the last column share an IN list, which the server can search instead of comparing each row with each
// key.
func WhereKeys(columns []string, keys [][]any) (condition string, args []any) {
	last := len(columns) - 1
	var groups [][]any // each group holds the shared key values, then the last value of each key
	for _, key := range keys {
		at := slices.IndexFunc(groups, func(g []any) bool { return slices.Equal(g[:last], key[:last]) })
		if at < 0 {
			groups = append(groups, slices.Clip(key))
		} else {
			groups[at] = append(groups[at], key[last])
		}
	}
	conditions := make([]string, len(groups))
	for i, g := range groups {
		conditions[i] = strings.Join(columns, " = ? AND ") + " IN " + listPlaceholders(len(g)-last)
	}
	return "(" + strings.Join(conditions, " OR ") + ")", slices.Concat(groups...)
}

// WhereIn returns an SQL condition "column IN (…)" with its arguments. values must not be empty.
func WhereIn(column string, values []string) (condition string, args []any) {
	args = slicex.Map(slices.Compact(slices.Sorted(slices.Values(values))), func(value string) any { return value })
	return column + " IN " + listPlaceholders(len(args)), args
}

func listPlaceholders(n int) string { return "(?" + strings.Repeat(",?", n-1) + ")" }

func isSQLite(tx *gorm.DB) bool { return tx.Name() == string(engineSQLite) }

// execPlain runs a statement without gorm's reflection on each of its values. In a pipelined transaction it only queues
// the statement.
func execPlain(tx *gorm.DB, statement string, args ...[]any) error {
	if p, pipelined := tx.Statement.ConnPool.(*pipeline); pipelined {
		p.queueStatement(statement, args...)
		return nil
	}
	_, err := tx.Statement.ConnPool.ExecContext(tx.Statement.Context, statement, slices.Concat(args...)...)
	return translateError(tx, err)
}

func execEach(tx *gorm.DB, statement string, rows [][]any) error {
	switch len(rows) {
	case 0:
		return nil
	case 1:
		return execPlain(tx, statement, rows[0]) // uses the connection's statement cache
	}
	ctx := tx.Statement.Context
	prepared, err := tx.Statement.ConnPool.PrepareContext(ctx, statement)
	if err != nil {
		return err
	}
	defer prepared.Close()
	for _, row := range rows {
		if _, err := prepared.ExecContext(ctx, row...); err != nil {
			return translateError(tx, err)
		}
	}
	return nil
}

// translateError converts a constraint violation to GORM's error for it, as GORM's own calls do. The result omits the
// offending values.
func translateError(tx *gorm.DB, err error) error {
	if translator, ok := tx.Dialector.(gorm.ErrorTranslator); ok && err != nil {
		return translator.Translate(err)
	}
	return err
}

// InsertNew inserts a row and reports whether it is new; a duplicate key is not an error. It does not use ON CONFLICT
// DO NOTHING, because MySQL would count an existing row as affected.
func InsertNew(tx *gorm.DB, row any) (bool, error) {
	err := tx.Create(row).Error
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return false, nil
	}
	return err == nil, err
}

// ReplaceFrom inserts a new version of the row with the given code, valid from the given day. The table must have the
// columns code, valid_from and valid_until. The previous version ends on the day before at the latest, and versions
// that begin on the given day or later are deleted.
func ReplaceFrom[T any](tx *gorm.DB, row *T, code string, from quantity.Date) error {
	err := tx.Where("code = ? AND valid_from >= ?", code, from).Delete(new(T)).Error
	if err == nil {
		err = tx.Model(new(T)).Where("code = ? AND (valid_until = '' OR valid_until >= ?)", code, from).
			UpdateColumn("valid_until", from.AddDays(-1)).Error
	}
	if err != nil {
		return fmt.Errorf("end the former row of %s: %w", code, err)
	}
	return tx.Create(row).Error
}
