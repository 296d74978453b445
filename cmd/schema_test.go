package cmd

import (
	"errors"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
)

func TestANewerSchemaIsServedOnlyWhereItSaysSo(t *testing.T) {
	known, err := store.LatestSchemaVersion()
	apitest.Check(t, err)
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			_, command := install(t, "development")
			t.Setenv("GONGDI_DATABASE", address)
			db := openTestApp(t, time.Now).db
			settings, err := config.Read("")
			apitest.Check(t, err)
			for _, c := range []struct {
				name, statement string
				args            []any
				want            error
			}{
				{"without a declaration it is refused", "INSERT INTO goose_db_version (version_id, is_applied) VALUES (?, ?)",
					[]any{known + 1, true}, store.ErrSchemaNewer},
				{"half way to a compatible schema it is served", "INSERT INTO goose_compatibility VALUES (?, ?)",
					[]any{known + 5, known}, nil},
				{"one that needs a newer program is refused", "UPDATE goose_compatibility SET oldest_program = ?",
					[]any{known + 1}, store.ErrSchemaNewer},
			} {
				apitest.Check(t, store.Tx(t.Context(), db, func(tx *gorm.DB) error {
					return tx.Exec(c.statement, c.args...).Error
				}))
				h, err := openApp(t.Context(), settings, true, time.Now)
				if err == nil {
					apitest.Check(t, h.closeAll())
				}
				ready, readyErr := store.IsSchemaServable(t.Context(), db)
				if !errors.Is(err, c.want) || readyErr != nil || ready != (c.want == nil) {
					t.Errorf("%s: %v; ready: %v, %v", c.name, err, ready, readyErr)
				}
				for _, name := range []string{"migrate", "rotate-key"} {
					if code, _ := command("", name); code != 1 {
						t.Errorf("%s: %s exits with %d", c.name, name, code)
					}
				}
			}
		})
	}
}
