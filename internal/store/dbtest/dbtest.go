// Package dbtest provides tests with a real, migrated, empty database on each available engine.
package dbtest

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	mysqldriver "github.com/go-sql-driver/mysql"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// The variable is read here because no released program links this package.
func init() { store.RunTwice = os.Getenv("GONGDI_TEST_TWICE") != "" }

// SkipIfTwice skips a test that counts statements or attempts, if GONGDI_TEST_TWICE has every transaction run twice.
func SkipIfTwice(t testing.TB) {
	t.Helper()
	if store.RunTwice {
		t.Skip("it counts what GONGDI_TEST_TWICE doubles")
	}
}

// Each runs a test on SQLite, and on the server that GONGDI_TEST_MYSQL names
// (a go-sql-driver DSN) when it is set.
func Each(t *testing.T, test func(t *testing.T, db *store.DB)) {
	t.Helper()
	EachAddress(t, func(t *testing.T, address string) { test(t, openDatabase(t, address)) })
}

// SkipUnlessLong skips a slow test unless GONGDI_TEST_LONG is set, or the test's name is in the space-separated list
// GONGDI_TEST_ALSO.
func SkipUnlessLong(t testing.TB) {
	t.Helper()
	named := slices.Contains(strings.Fields(os.Getenv("GONGDI_TEST_ALSO")), t.Name())
	if os.Getenv("GONGDI_TEST_LONG") == "" && !named {
		t.Skip("slow: set GONGDI_TEST_LONG")
	}
}

// EachAddress is like Each, but passes the database's address, for a test that opens the database itself or in a child
// process.
func EachAddress(t *testing.T, test func(t *testing.T, address string)) {
	t.Helper()
	t.Run("sqlite", func(t *testing.T) { test(t, sqliteCopy(t)) })
	if dsn := os.Getenv("GONGDI_TEST_MYSQL"); dsn != "" {
		t.Run("mysql", func(t *testing.T) { test(t, takeDatabase(t, dsn)) })
	}
}

// EmptyAddresses returns, by engine name, the address of a database without a schema on each available engine.
func EmptyAddresses(t testing.TB) map[string]string {
	t.Helper()
	addresses := map[string]string{"sqlite": "sqlite:" + filepath.Join(t.TempDir(), "empty.db")}
	dsn := os.Getenv("GONGDI_TEST_MYSQL")
	if dsn == "" {
		return addresses
	}
	cfg, err := mysqldriver.ParseDSN(dsn)
	if err != nil {
		t.Fatal("GONGDI_TEST_MYSQL cannot be read")
	}
	server := connectMySQL(t, cfg, "")
	cfg.DBName = fmt.Sprintf("%s%d_%s", prefix, os.Getpid(), store.NewID())
	mustExec(t, server, "CREATE DATABASE "+cfg.DBName)
	t.Cleanup(func() {
		defer server.Close()
		mustExec(t, server, "DROP DATABASE "+cfg.DBName)
	})
	addresses["mysql"] = "mysql:" + cfg.FormatDSN()
	return addresses
}

// SQLite opens a migrated, empty SQLite database, for tests that do not depend on the database engine.
func SQLite(t testing.TB) *store.DB { return openDatabase(t, sqliteCopy(t)) }

// SQLiteAddress returns the address of a new, migrated, empty SQLite database.
func SQLiteAddress(t testing.TB) string { return sqliteCopy(t) }

// ServerAddress returns the address of a migrated, empty database on the server that GONGDI_TEST_MYSQL names.
func ServerAddress(t testing.TB) string {
	return takeDatabase(t, os.Getenv("GONGDI_TEST_MYSQL"))
}

// Cluster opens one database on each node of the cluster that GONGDI_TEST_CLUSTER
// names (DSNs with a space between them), and skips the test where it names none.
func Cluster(t testing.TB) []*store.DB {
	t.Helper()
	nodes := strings.Fields(os.Getenv("GONGDI_TEST_CLUSTER"))
	if len(nodes) == 0 {
		t.Skip("GONGDI_TEST_CLUSTER names no nodes")
	}
	made, err := mysqldriver.ParseDSN(strings.TrimPrefix(takeDatabase(t, nodes[0]), "mysql:"))
	if err != nil {
		t.Fatal(err)
	}
	dbs := make([]*store.DB, len(nodes))
	for i, node := range nodes {
		cfg, err := mysqldriver.ParseDSN(node)
		if err != nil {
			t.Fatalf("node %d of GONGDI_TEST_CLUSTER cannot be read", i+1)
		}
		cfg.DBName = made.DBName
		if dbs[i], err = store.Open(t.Context(), "mysql:"+cfg.FormatDSN()); err != nil {
			t.Fatal(err)
		}
		UseVault(t, dbs[i])
		t.Cleanup(func() {
			if err := dbs[i].Close(); err != nil { // idle connections to a node that the test has killed
				t.Logf("close node %d: %v", i+1, err)
			}
		})
	}
	return dbs
}

func openDatabase(t testing.TB, address string) *store.DB {
	t.Helper()
	db, err := store.Open(context.Background(), address)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	if err := db.DisableSync(context.Background()); err != nil { // tests of durability open the address themselves
		t.Fatal(err)
	}
	UseVault(t, db)
	return db
}

// UseVault sets a database's encryption key to one that all tests of this process share. If a test then builds the
// application server on that database, the server sets its own key instead.
func UseVault(t testing.TB, db *store.DB) {
	t.Helper()
	keys, err := sharedVault()
	if err != nil {
		t.Fatal(err)
	}
	if err := db.UseVault(keys); err != nil {
		t.Fatal(err)
	}
}

var sharedVault = sync.OnceValues(func() (*vault.Vault, error) {
	dir, err := os.MkdirTemp("", "gongdi-key")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	return vault.Open(filepath.Join(dir, "data.key"), true)
})

// sharedFolder returns the temporary build folder of `go test`, through which the test packages of one run share
// databases. It returns "" for a test binary that runs by itself.
func sharedFolder() string {
	work := filepath.Dir(filepath.Dir(os.Args[0]))
	if !strings.HasPrefix(filepath.Base(work), "go-build") {
		return ""
	}
	return work
}

// template returns the content of a migrated SQLite database. Tests on SQLite start from a copy.
var template = sync.OnceValues(func() ([]byte, error) {
	work := sharedFolder()
	if work == "" {
		return migrateTemplate()
	}
	shared := filepath.Join(work, "template.db")
	if content, err := os.ReadFile(shared); !errors.Is(err, os.ErrNotExist) {
		return content, err
	}
	content, err := migrateTemplate()
	if err != nil {
		return nil, err
	}
	own := shared + strconv.Itoa(os.Getpid())
	if err := os.WriteFile(own, content, 0o600); err != nil {
		return nil, err
	}
	return content, os.Rename(own, shared)
})

func migrateTemplate() ([]byte, error) {
	dir, err := os.MkdirTemp("", "gongdi-template")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	path := filepath.Join(dir, "t.db")
	ctx := context.Background()
	db, err := store.Open(ctx, "sqlite:"+path)
	if err != nil {
		return nil, err
	}
	if err := db.DisableSync(ctx); err != nil {
		return nil, err
	}
	if err := store.Migrate(ctx, db); err != nil {
		return nil, err
	}
	if err := db.Close(); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}

// collectLessOften raises the GC percentage unless GOGC is set, to speed tests up at the cost of memory, as .ci/run
// does.
var collectLessOften = sync.OnceFunc(func() {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(400)
	}
})

func sqliteCopy(t testing.TB) string {
	t.Helper()
	if _, isBenchmark := t.(*testing.B); !isBenchmark {
		collectLessOften()
	}
	content, err := template()
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), "test.db")
	if err := os.WriteFile(path, content, 0o600); err != nil {
		t.Fatal(err)
	}
	return "sqlite:" + path
}

func connectMySQL(t testing.TB, cfg *mysqldriver.Config, database string) *sql.DB {
	t.Helper()
	own := *cfg
	own.DBName = database
	db, err := sql.Open("mysql", own.FormatDSN())
	if err != nil {
		t.Fatal(err)
	}
	return db
}

func readColumn(t testing.TB, db *sql.DB, query string) []string {
	t.Helper()
	rows, err := db.Query(query)
	if err != nil {
		t.Fatal(err)
	}
	defer rows.Close()
	var out []string
	for rows.Next() {
		var s string
		if err := rows.Scan(&s); err != nil {
			t.Fatal(err)
		}
		out = append(out, s)
	}
	if err := rows.Err(); err != nil {
		t.Fatal(err)
	}
	return out
}

func mustExec(t testing.TB, db *sql.DB, statement string) {
	t.Helper()
	if _, err := db.Exec(statement); err != nil {
		t.Fatal(err)
	}
}
