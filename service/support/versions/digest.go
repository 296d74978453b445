package versions

import (
	"cmp"
	"crypto/sha256"
	"database/sql"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
)

// part selects the rows of one table that belong to a record. Unless it names its columns, the version covers every
// column that is not ignored, so a column added to the table later is included automatically.
type part struct {
	table   string
	key     string   // the column or expression that holds the record's ID; may be empty
	where   string   // a further condition; it may use @id, and @street for the caller's street
	columns string   // the columns that count; all if empty
	ignored []string // columns ignored in addition to bookkeeping
	locked  bool     // lock these rows, because writes without If-Match change them too
}

// bookkeeping lists the columns that, in every table, are left out of a version.
var bookkeeping = []string{"lock_version", "created_at", "created_by", "updated_at", "updated_by"}

// condition returns the SQL condition for the rows of one record.
func (p part) condition() string {
	switch {
	case p.key == "":
		return p.where
	case p.where == "":
		return p.key + " = @id"
	}
	return p.key + " = @id AND " + p.where
}

// selectOne returns the query for the rows of one record. Its first column is the record's ID.
func (p part) selectOne() string { return p.selectWhere("@id", p.condition()) }

// selectAll returns the query for the rows of all records. Its first column is each row's record.
func (p part) selectAll() string { return p.selectWhere(p.key, cmp.Or(p.where, "1 = 1")) }

func (p part) selectWhere(id, condition string) string {
	return fmt.Sprintf("SELECT %s AS record_id, %s FROM %s WHERE %s", id, cmp.Or(p.columns, p.table+".*"), p.table,
		condition)
}

func (r Record) arguments() map[string]any {
	return map[string]any{"id": r.ID, "street": model.StreetOf(r.Caller.AreaCode)}
}

func (r Record) digest(db *gorm.DB) (string, error) {
	rows, err := r.readRows(db, part.selectOne)
	if err != nil {
		return "", err
	}
	return hashRows(r.Kind, r.ID, rows[r.ID]), nil
}

// hashRows returns a record's version. It covers the kind and the ID, so that records without rows differ too.
func hashRows(kind *Kind, id string, rows []string) string {
	lines := append([]string{kind.name, id}, slices.Sorted(slices.Values(rows))...)
	sum := sha256.Sum256([]byte(strings.Join(lines, "\n")))
	return hex.EncodeToString(sum[:16])
}

// readRows runs the query of each part. It returns each row as one line of text, grouped by the record's ID.
func (r Record) readRows(db *gorm.DB, queryOf func(part) string) (map[string][]string, error) {
	lines := map[string][]string{}
	for _, p := range r.Kind.parts {
		query := clause.NamedExpr{SQL: queryOf(p), Vars: []any{r.arguments()}}
		if err := p.addLines(lines, db.Raw("?", query)); err != nil {
			return nil, fmt.Errorf("read %s for the version of %s %s: %w", p.table, r.Kind.name, r.ID, err)
		}
	}
	return lines, nil
}

func (p part) addLines(lines map[string][]string, query *gorm.DB) error {
	rows, err := query.Rows()
	if err != nil {
		return err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	if err != nil {
		return err
	}
	values := make([]sql.NullString, len(columns))
	targets := make([]any, len(columns))
	for i := range values {
		targets[i] = &values[i]
	}
	for rows.Next() {
		if err := rows.Scan(targets...); err != nil {
			return err
		}
		line := []byte(p.table)
		for i, name := range columns {
			if !slices.Contains(bookkeeping, name) && !slices.Contains(p.ignored, name) {
				line = fmt.Appendf(line, " %q", values[i].String)
			}
		}
		id := values[0].String
		lines[id] = append(lines[id], string(line))
	}
	return rows.Err()
}
