package store

import (
	"fmt"
	"slices"

	"gorm.io/gorm"
)

const (
	tablesWithSQLite = `SELECT m.name FROM sqlite_master m JOIN pragma_table_info(m.name) c
WHERE m.type = 'table' AND c.name = ? ORDER BY m.name`
	tablesWithMySQL = `SELECT table_name AS name FROM information_schema.columns
WHERE table_schema = DATABASE() AND column_name = ? ORDER BY table_name`
)

// FindReferringTable returns the name of a table in which the given column, such as "property_id", holds one of certain
// ids, or "" if there is none. The argument ids is a subquery that selects them, and the map holds its named arguments.
// It searches every table with that column apart from those in except, so tables from later migrations are covered
// automatically.
func (d *DB) FindReferringTable(tx *gorm.DB, column, ids string, named map[string]any,
	except ...string) (string, error) {
	tables, err := d.listTablesWith(tx, column, except)
	if err != nil {
		return "", err
	}
	for _, table := range tables {
		var found []int
		if err := tx.Raw("SELECT 1 FROM "+table+" WHERE "+column+" IN ("+ids+") LIMIT 1",
			named).Scan(&found).Error; err != nil {
			return "", fmt.Errorf("look for %s in %s: %w", column, table, err)
		}
		if len(found) > 0 {
			return table, nil
		}
	}
	return "", nil
}

// ListReferred returns those of the ids that occur in the named column of any table, apart from the tables in except.
// The result may contain duplicates.
func (d *DB) ListReferred(tx *gorm.DB, column string, ids []string, except ...string) (referred []string, _ error) {
	tables, err := d.listTablesWith(tx, column, except)
	if err != nil {
		return nil, err
	}
	for _, table := range tables {
		var found []string
		if err := tx.Raw("SELECT DISTINCT "+column+" FROM "+table+" WHERE "+column+" IN ?",
			ids).Scan(&found).Error; err != nil {
			return nil, fmt.Errorf("look for %s in %s: %w", column, table, err)
		}
		referred = append(referred, found...)
	}
	return referred, nil
}

func (d *DB) listTablesWith(tx *gorm.DB, column string, except []string) ([]string, error) {
	query := tablesWithSQLite
	if d.engine == engineMySQL {
		query = tablesWithMySQL
	}
	var tables []string
	if err := tx.Raw(query, column).Scan(&tables).Error; err != nil {
		return nil, fmt.Errorf("find tables with %s: %w", column, err)
	}
	return slices.DeleteFunc(tables, func(table string) bool { return slices.Contains(except, table) }), nil
}
