package cmd

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

var searchByOneID = regexp.MustCompile(`^SEARCH (\w+) .*INDEX \w+ \((\w+_id)=\?\)`)

// wideSearches maps a search that reads all rows of a kind to a condition that has a narrower index.
var wideSearches = map[string]string{
	"files_loose (about_type=?)":        "about_id",
	"motions_to_remind (stage=?)":       "estate_id = ?",
	"complaints_open_listed (status=?)": "resident_id = ",
}

// watchQueryPlans records the queries that GORM sends. The returned check fails for each that SQLite answers by one of
// the wideSearches, or by looking up an empty id. Most rows have that id, which it cannot know without statistics.
func watchQueryPlans(t *testing.T, db *store.DB) (check func()) {
	var mu sync.Mutex
	queries := map[string][]any{}
	record := func(q *gorm.DB) {
		mu.Lock()
		defer mu.Unlock()
		queries[q.Statement.SQL.String()] = slices.Clone(q.Statement.Vars)
	}
	callbacks := db.Read(t.Context()).Callback()
	apitest.Check(t, callbacks.Row().After("gorm:row").Register("record", record))
	apitest.Check(t, callbacks.Query().After("gorm:query").Register("record", record))

	return func() {
		mu.Lock()
		defer mu.Unlock()
		searches := 0
		for query, args := range queries {
			for _, step := range dbtest.ExplainQuery(t, db.Read(t.Context()), query, args) {
				_, search, _ := strings.Cut(*step, "INDEX ")
				if narrower, isWide := wideSearches[search]; isWide && strings.Contains(query, narrower) {
					t.Errorf("%s ignores %s in\n%s", *step, narrower, query)
				}
				found := searchByOneID.FindStringSubmatch(*step)
				if found == nil {
					continue
				}
				searches++
				if regexp.MustCompile(`(WHERE|AND|ON)\s+(` + found[1] + `\.)?` + found[2] + ` = ''`).MatchString(query) {
					t.Errorf("%s; write +%s in\n%s", *step, found[2], query)
				}
			}
		}
		if searches < 100 {
			t.Errorf("only %d searches by an id were checked", searches)
		}
	}
}
