package surveys

import (
	"slices"
	"testing"

	"gorm.io/gorm"

	"gongdi/internal/store/dbtest"
)

// SQLite has no statistics here, so it plans for empty tables as for full ones.
func TestADoorsAnswersAreFoundByItsHome(t *testing.T) {
	s := &Service{DB: dbtest.SQLite(t)}
	db := s.DB.Read(t.Context())
	var steps []string
	err := db.Callback().Row().After("gorm:row").Register("explain", func(q *gorm.DB) {
		for _, step := range dbtest.ExplainQuery(t, q, q.Statement.SQL.String(), q.Statement.Vars) {
			steps = append(steps, *step)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.readDoorAnswers(db, "survey", ""); err != nil {
		t.Fatal(err)
	}
	const byHome = "SEARCH r USING INDEX survey_responses_property (property_id=?) LEFT-JOIN"
	if !slices.Contains(steps, byHome) {
		t.Errorf("the plan lacks %s: %q", byHome, steps)
	}
}
