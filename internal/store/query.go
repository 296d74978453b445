package store

import (
	"cmp"
	"database/sql"
	"encoding/json"
	"errors"
	"slices"

	"gorm.io/gorm"
)

// Query is a plain SQL query whose rows are scanned without GORM, whose reflection costs as much as the query itself.
// Use it for queries that run for every ballot, or that return thousands of short rows.
type Query struct {
	SQL  string
	Args []any // one for each placeholder: a list is not expanded
	// NextRow adds an empty row to the result, and returns the scan destinations for its columns.
	NextRow func() []any
}

// AppendTo returns a function for Query.NextRow that appends each row to list. columns returns the scan destinations of
// a row.
func AppendTo[T any](list *[]*T, columns func(row *T) []any) func() []any {
	return func() []any {
		row := new(T)
		*list = append(*list, row)
		return columns(row)
	}
}

// JSONColumn returns a scan destination that decodes a JSON column into value. NULL leaves value unchanged.
func JSONColumn(value any) sql.Scanner { return jsonColumn{value} }

type jsonColumn struct{ value any }

// Scan decodes the column.
func (c jsonColumn) Scan(column any) error {
	var text sql.NullString
	if err := text.Scan(column); err != nil || text.String == "" {
		return err
	}
	return json.Unmarshal([]byte(text.String), c.value)
}

// RunQueries runs one or more queries in order. In a pipelined MariaDB transaction (see BatchWriter) they take one
// round trip.
func RunQueries(db *gorm.DB, queries ...Query) error {
	if p, pipelined := db.Statement.ConnPool.(*pipeline); pipelined {
		for _, q := range queries[:len(queries)-1] {
			p.queueStatement(q.SQL, q.Args)
		}
		return readResults(db, queries)
	}
	for one := range slices.Chunk(queries, 1) {
		if err := readResults(db, one); err != nil {
			return err
		}
	}
	return nil
}

// readResults sends the last of the queries together with any statements that a pipeline has queued, and scans the
// result sets of all the queries.
func readResults(db *gorm.DB, queries []Query) error {
	last := queries[len(queries)-1]
	rows, err := db.Statement.ConnPool.QueryContext(db.Statement.Context, last.SQL, last.Args...)
	if err != nil {
		return err
	}
	defer rows.Close()
	for i, q := range queries {
		if i > 0 && !rows.NextResultSet() {
			return cmp.Or(rows.Err(), errors.New("a query has no result"))
		}
		for rows.Next() {
			if err := rows.Scan(q.NextRow()...); err != nil {
				return err
			}
		}
	}
	return rows.Err()
}
