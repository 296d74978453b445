package events_test

import (
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// TestEveryTableHasAnEntry fails when a table can name the subject of an event, and the event neither has a
// consequence for it nor says why it needs none.
func TestEveryTableHasAnEntry(t *testing.T) {
	h := apitest.SQLite(t)
	var schema []struct{ TableName, ColumnName string }
	apitest.Check(t, h.DB.Read(t.Context()).Raw(`SELECT m.name AS table_name, c.name AS column_name
FROM sqlite_master m JOIN pragma_table_info(m.name) c WHERE m.type = 'table' ORDER BY 1`).Scan(&schema).Error)
	tables, covered := map[string]bool{}, map[string]bool{}
	for _, c := range schema {
		tables[c.TableName] = true
	}
	for _, event := range h.Endings.Events {
		var entries, missing []string
		for _, c := range event.Consequences {
			entries = append(entries, strings.Fields(c.Tables)...)
		}
		for _, unaffected := range event.Unaffected {
			entries = append(entries, strings.Fields(unaffected)...)
		}
		for _, table := range entries {
			if !tables[table] {
				t.Errorf("%s names %s, which is no table", event.Kind, table)
			}
		}
		if event.Columns == "" {
			t.Errorf("%s does not say which columns name its subject", event.Kind)
		}
		for column := range strings.FieldsSeq(event.Columns) {
			covered[column] = true
			for _, c := range schema { // owner_ids and vote_motion_id count too
				if strings.Contains(c.ColumnName, column) && !slices.Contains(entries, c.TableName) {
					missing = append(missing, c.TableName)
				}
			}
		}
		if slices.Sort(missing); len(missing) > 0 {
			t.Errorf("%s has no entry for %v", event.Kind, slices.Compact(missing))
		}
	}
	for _, column := range []string{"property_id", "owner_id", "binding_id", "motion_id", "area_code"} {
		if !covered[column] {
			t.Errorf("no event accounts for the tables with %s", column)
		}
	}
}
