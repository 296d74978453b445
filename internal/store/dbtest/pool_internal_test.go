package dbtest

import (
	"os"
	"strings"
	"testing"

	mysqldriver "github.com/go-sql-driver/mysql"

	"gongdi/internal/store"
)

// A server that starts on a restore mark puts every vote on hold, also those of the next test.
func TestAnEmptiedDatabaseHasItsSchemaAndNoRestoreMark(t *testing.T) {
	if os.Getenv("GONGDI_TEST_MYSQL") == "" {
		t.Skip("GONGDI_TEST_MYSQL names no server")
	}
	address := ServerAddress(t)
	cfg, err := mysqldriver.ParseDSN(strings.TrimPrefix(address, "mysql:"))
	if err != nil {
		t.Fatal(err)
	}
	db := openDatabase(t, address)
	server := connectMySQL(t, cfg, cfg.DBName)
	defer server.Close()
	mustExec(t, server, "CREATE TABLE IF NOT EXISTS goose_restore (backed_up_ms BIGINT NOT NULL PRIMARY KEY)")
	mustExec(t, server, "INSERT INTO goose_restore VALUES (1)")
	if mark, err := store.ReadRestoreMark(t.Context(), db); err != nil || mark.IsZero() {
		t.Fatalf("no mark was set: %v", err)
	}

	emptyTables(t, cfg)

	if mark, err := store.ReadRestoreMark(t.Context(), db); err != nil || !mark.IsZero() {
		t.Errorf("the mark is %v: %v", mark, err)
	}
	if current, err := store.IsSchemaServable(t.Context(), db); err != nil || !current {
		t.Errorf("the schema is not current: %v", err)
	}
}
