package store_test

import (
	"slices"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

func TestMigrationMarksTheAnonymousSurveysThatHaveEnded(t *testing.T) {
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			must := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			ctx := t.Context()
			db, err := store.Open(ctx, address)
			must(err)
			defer db.Close()
			must(db.MigrateTo(ctx, 804_999))
			past := time.Now().UTC().Add(-time.Minute)
			future := past.Add(time.Hour)
			for _, v := range []model.Survey{
				{ID: "closed", Anonymous: true, Stage: model.SurveyPublished, ClosesAt: future, ClosedAt: &past},
				{ID: "expired", Anonymous: true, Stage: model.SurveyPublished, ClosesAt: past},
				{ID: "running", Anonymous: true, Stage: model.SurveyPublished, ClosesAt: future},
				{ID: "draft", Anonymous: true, Stage: model.SurveyDraft, ClosesAt: past},
				{ID: "named", Stage: model.SurveyPublished, ClosesAt: past},
			} {
				v.OpensAt = past.Add(-time.Hour)
				v.Unit = model.PerHousehold
				v.AudienceType = model.ToEstate
				later := []string{"anonymous_yes_counts", "has_papers", "ended_uncounted"}
				must(store.Tx(ctx, db, func(tx *gorm.DB) error { return tx.Omit(later...).Create(&v).Error }))
			}
			must(store.Migrate(ctx, db))
			var got []string
			must(db.Read(ctx).Raw("SELECT id FROM surveys WHERE anonymous_yes_counts ORDER BY id").Scan(&got).Error)
			if !slices.Equal(got, []string{"closed", "expired"}) {
				t.Error(got)
			}
		})
	}
}
