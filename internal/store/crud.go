package store

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"
)

// Value returns the result of a query for one value, such as a count. It returns the zero value if there is no row.
// The second argument names the result in error messages, here and in the functions below.
func Value[T any](db *gorm.DB, of, query string, args ...any) (T, error) {
	var value, zero T
	if err := db.Raw(query, args...).Scan(&value).Error; err != nil {
		return zero, fmt.Errorf("read %s: %w", of, err)
	}
	return value, nil
}

// All returns the rows of a query, or nil if there are none. T is a struct, or the type of the only column.
func All[T any](db *gorm.DB, of, query string, args ...any) ([]T, error) {
	return Value[[]T](db, of, query, args...)
}

// AllByIDs is All for a query whose only argument is a list of ids of any length. It runs the query for IDsAtOnce ids
// at a time, so the query's order holds only within each run.
func AllByIDs[T any](db *gorm.DB, of, query string, ids []string) ([]T, error) {
	var all []T
	for some := range slices.Chunk(ids, IDsAtOnce) {
		rows, err := All[T](db, of, query, some)
		if err != nil {
			return nil, err
		}
		all = append(all, rows...)
	}
	return all, nil
}

// First returns the first row of a query, or nil if there is none. Use One if a missing row is an error.
func First[T any](db *gorm.DB, of, query string, args ...any) (*T, error) {
	rows, err := All[T](db, of, query, args...)
	if len(rows) == 0 {
		return nil, err
	}
	return &rows[0], nil
}

// Exec runs a statement. The argument action says in error messages what it does, here and in the functions below.
func Exec(tx *gorm.DB, action, statement string, args ...any) error {
	return wrap(action, tx.Exec(statement, args...).Error)
}

// ExecInTx is Exec in a transaction of its own.
func ExecInTx(ctx context.Context, db *DB, action, statement string, args ...any) error {
	return wrap(action, Tx(ctx, db, func(tx *gorm.DB) error { return tx.Exec(statement, args...).Error }))
}

// ExecOrFail is Exec for a conditional UPDATE or DELETE. It returns refusal if no row met the condition.
func ExecOrFail(tx *gorm.DB, refusal error, action, statement string, args ...any) error {
	done := tx.Exec(statement, args...)
	if done.Error == nil && done.RowsAffected == 0 {
		return refusal
	}
	return wrap(action, done.Error)
}

// Create inserts an entity, or a slice of them.
func Create(tx *gorm.DB, action string, entity any) error {
	return wrap(action, tx.Create(entity).Error)
}

// CreateIfMissing is Create, but skips an entity whose key is stored already.
func CreateIfMissing(tx *gorm.DB, action string, entity any) error {
	return Create(tx.Clauses(clause.OnConflict{DoNothing: true}), action, entity)
}

// Upsert is Create, but overwrites the row of an entity whose key is stored already.
func Upsert(tx *gorm.DB, action string, entity any) error {
	return Create(tx.Clauses(clause.OnConflict{UpdateAll: true}), action, entity)
}

// Update writes all columns of an entity, zero values too, to the row with the given id.
func Update(tx *gorm.DB, action, id string, entity any) error {
	return wrap(action, tx.Select("*").Where("id = ?", id).UpdateColumns(entity).Error)
}

func wrap(action string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", action, err)
}
