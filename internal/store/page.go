package store

import (
	"database/sql"
	"errors"
	"fmt"
	"math"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
)

// List is what can be counted whole and read a page at a time.
type List struct {
	Of      string // what it lists, as an error names it
	Columns string
	From    string // the tables with their condition: FROM … WHERE …
	Order   string
	Args    []any // of From

	// ByID, for a long list, is "FROM … WHERE x.id". From then names one table, in which only the
	// ids of the page are looked for; Columns are read and computed for these rows alone.
	ByID string
	// Reversed, beside ByID, is Order the other way round: the later pages are then found from the end.
	Reversed string
}

// AllRows is the limit of a page that holds a whole list.
const AllRows = math.MaxInt32

// IDsAtOnce is how many ids one query takes. SQLite limits a statement's arguments, and MariaDB plans a list of a
// thousand as a join.
const IDsAtOnce = 500

// Page counts a list and reads up to limit rows of it from an offset on; there
// is nothing to read beyond its end.
func Page[T any](db *gorm.DB, l List, offset, limit int) (rows []T, total int64, err error) {
	if err := db.Raw("SELECT COUNT(*) "+l.From, l.Args...).Scan(&total).Error; err != nil {
		return nil, 0, fmt.Errorf("count %s: %w", l.Of, err)
	}
	if total <= int64(offset) {
		return nil, total, nil
	}
	// The two numbers are part of the text: beside arguments that have names
	// there is no place for others.
	const page = "%s ORDER BY %s LIMIT %d OFFSET %d"
	from := fmt.Sprintf(page, l.From, l.Order, limit, offset)
	if left := int(total) - offset; l.Reversed != "" && left < offset {
		from = fmt.Sprintf(page, l.From, l.Reversed, min(limit, left), max(left-limit, 0))
	}
	args := l.Args
	if l.ByID != "" { // a query of its own: as a subquery, a deep page has MariaDB read the whole table
		var ids []string
		if err := db.Raw("SELECT id "+from, args...).Scan(&ids).Error; err != nil {
			return nil, 0, fmt.Errorf("find a page of %s: %w", l.Of, err)
		}
		from, args = l.ByID+" IN ? ORDER BY "+l.Order, []any{ids}
	}
	if err := db.Raw("SELECT "+l.Columns+" "+from, args...).Scan(&rows).Error; err != nil {
		return nil, 0, fmt.Errorf("list %s: %w", l.Of, err)
	}
	return rows, total, nil
}

// SelectInOrder begins a query whose tables MySQL joins in the written order, as CROSS JOIN makes SQLite do. MySQL
// then plans faster, and stale statistics cannot make it begin with a large table.
const SelectInOrder = "SELECT /*! STRAIGHT_JOIN */ "

// ForceIndex follows a table in a query and names the index to read it by, where an
// engine would choose a worse one.
func (d *DB) ForceIndex(name string) string {
	if d.engine == engineSQLite {
		return " INDEXED BY " + name
	}
	return " FORCE INDEX (" + name + ")"
}

// One reads the row that a query finds, or not found; of says what it is, as an
// error names it.
func One[T any](db *gorm.DB, of, query string, args ...any) (*T, error) {
	var row T
	if err := db.Raw(query, args...).Take(&row).Error; err != nil {
		return nil, NotFound(fmt.Errorf("read %s: %w", of, err))
	}
	return &row, nil
}

// ReadNames maps the first of a query's two text columns to the second. Of equal keys the last row wins.
func ReadNames(db *gorm.DB, query string, args ...any) (map[string]string, error) {
	rows, err := db.Raw(query, args...).Rows()
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	names := map[string]string{}
	for rows.Next() {
		var key, name sql.NullString
		if err := rows.Scan(&key, &name); err != nil {
			return nil, err
		}
		names[key.String] = name.String
	}
	return names, rows.Err()
}

// NotFound turns the error of a query that found no row into fault.ErrNotFound.
func NotFound(err error) error {
	if errors.Is(err, gorm.ErrRecordNotFound) {
		return fault.ErrNotFound
	}
	return err
}

// Clock tells a service the time.
type Clock func() time.Time

// Now is the present instant as both databases keep it.
func (c Clock) Now() time.Time { return Millisecond(c()) }

// Millisecond is an instant as both databases keep it.
func Millisecond(t time.Time) time.Time { return t.UTC().Truncate(time.Millisecond) }

// FitColumn shortens a text to what a column holds.
func FitColumn(text string, characters int) string {
	if r := []rune(text); len(r) > characters {
		return string(r[:characters-1]) + "…"
	}
	return text
}

// Truncate is FitColumn without the ellipsis, for a text that may have come from outside.
func Truncate(text string, characters int) string {
	r := []rune(strings.ToValidUTF8(text, ""))
	return string(r[:min(len(r), characters)])
}
