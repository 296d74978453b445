package cmd

import (
	"os"
	"testing"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestAGeneratedCountyLeavesNoBacklogForTheServer(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	_, command := install(t, "development")
	for _, args := range [][]string{{"generate", "--estates", "10", "--homes", "80"}, {"migrate"}} {
		if code, said := command("", args...); code != 0 {
			t.Fatalf("%s: %s", args[0], said)
		}
	}
	db, err := store.Open(t.Context(), os.Getenv("GONGDI_DATABASE"))
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	var left struct{ Changes, Alerts int }
	const query = `SELECT (SELECT COUNT(*) FROM figure_changes) AS changes,
(SELECT COUNT(*) FROM complaint_alerts) AS alerts`
	if err := db.Read(t.Context()).Raw(query).Scan(&left).Error; err != nil || left.Changes > 0 || left.Alerts == 0 {
		t.Errorf("%d figures are out of date, %d alerts were raised: %v", left.Changes, left.Alerts, err)
	}
}
