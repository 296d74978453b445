// Package dbtest gives tests a real, migrated, empty database on each engine
// that is there.
package dbtest

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	mysqldriver "github.com/go-sql-driver/mysql"

	"gongdi/internal/store"
	"gongdi/model/migration"
)

// Each runs a test on SQLite, and on the server that GONGDI_TEST_MYSQL names
// (a go-sql-driver DSN) when it is set.
func Each(t *testing.T, test func(t *testing.T, db *store.DB)) {
	t.Helper()
	EachAddress(t, func(t *testing.T, address string) { test(t, openDatabase(t, address)) })
}

// SkipUnlessLong skips a slow test unless GONGDI_TEST_LONG is set.
func SkipUnlessLong(t testing.TB) {
	t.Helper()
	if os.Getenv("GONGDI_TEST_LONG") == "" {
		t.Skip("slow: set GONGDI_TEST_LONG")
	}
}

// EachAddress is Each for a test that opens the database itself, or lets a
// process of its own open it.
func EachAddress(t *testing.T, test func(t *testing.T, address string)) {
	t.Helper()
	t.Run("sqlite", func(t *testing.T) { test(t, sqliteCopy(t)) })
	if dsn := os.Getenv("GONGDI_TEST_MYSQL"); dsn != "" {
		t.Run("mysql", func(t *testing.T) { test(t, servers.takeDatabase(t, dsn)) })
	}
}

// EmptyAddresses returns the address of a database without a schema on each engine that is there.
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

// SQLite opens a database on the embedded engine alone, for tests of what does
// not touch data in a way of its own.
func SQLite(t testing.TB) *store.DB { return openDatabase(t, sqliteCopy(t)) }

// SQLiteAddress is the address of a database on the embedded engine.
func SQLiteAddress(t testing.TB) string { return sqliteCopy(t) }

// ServerAddress is the address of a database on the server that
// GONGDI_TEST_MYSQL names.
func ServerAddress(t testing.TB) string {
	return servers.takeDatabase(t, os.Getenv("GONGDI_TEST_MYSQL"))
}

// Cluster opens one database on each node of the cluster that GONGDI_TEST_CLUSTER
// names (DSNs with a space between them), and skips the test where it names none.
func Cluster(t testing.TB) []*store.DB {
	t.Helper()
	nodes := strings.Fields(os.Getenv("GONGDI_TEST_CLUSTER"))
	if len(nodes) == 0 {
		t.Skip("GONGDI_TEST_CLUSTER names no nodes")
	}
	made, err := mysqldriver.ParseDSN(strings.TrimPrefix(servers.takeDatabase(t, nodes[0]), "mysql:"))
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
	return db
}

// template is a migrated database; every test starts from a copy. The packages of
// one `go test` share it through the folder that the command builds in and removes.
var template = sync.OnceValues(func() ([]byte, error) {
	work := filepath.Dir(filepath.Dir(os.Args[0]))
	if !strings.HasPrefix(filepath.Base(work), "go-build") {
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
	if err := store.Migrate(ctx, db); err != nil {
		return nil, err
	}
	if err := db.Close(); err != nil {
		return nil, err
	}
	return os.ReadFile(path)
}

func sqliteCopy(t testing.TB) string {
	t.Helper()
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

// pool lends databases of a server: migrating one takes longer than most
// tests, so an emptied one is lent again.
type pool struct {
	mu   sync.Mutex
	free map[string][]string // by server
	made int
}

var servers = pool{free: map[string][]string{}}

func (p *pool) takeDatabase(t testing.TB, dsn string) string {
	t.Helper()
	p.mu.Lock()
	defer p.mu.Unlock()
	cfg, err := mysqldriver.ParseDSN(dsn)
	if err != nil {
		t.Fatal("GONGDI_TEST_MYSQL cannot be read")
	}
	var name string
	if n := len(p.free[dsn]); n > 0 {
		name, p.free[dsn] = p.free[dsn][n-1], p.free[dsn][:n-1]
	} else {
		name = p.createDatabase(t, cfg)
	}
	cfg.DBName = name
	t.Cleanup(func() {
		dropTables(t, cfg)
		p.mu.Lock()
		defer p.mu.Unlock()
		p.free[dsn] = append(p.free[dsn], name)
	})
	return "mysql:" + cfg.FormatDSN()
}

const prefix = "gongdi_test_"

func (p *pool) createDatabase(t testing.TB, cfg *mysqldriver.Config) string {
	t.Helper()
	server := connectMySQL(t, cfg, "")
	defer server.Close()
	if p.made == 0 {
		dropAbandoned(t, server)
	}
	p.made++
	name := fmt.Sprintf("%s%d_%d", prefix, os.Getpid(), p.made)
	mustExec(t, server, "CREATE DATABASE "+name)
	own := *cfg
	own.DBName = name
	db, err := store.Open(context.Background(), "mysql:"+own.FormatDSN())
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	if err := store.Migrate(context.Background(), db); err != nil {
		t.Fatal(err)
	}
	return name
}

// dropAbandoned removes the databases of test processes that have ended.
func dropAbandoned(t testing.TB, server *sql.DB) {
	t.Helper()
	for _, name := range readColumn(t, server,
		"SELECT schema_name FROM information_schema.schemata WHERE schema_name LIKE 'gongdi\\_test\\_%'") {
		number, _, _ := strings.Cut(strings.TrimPrefix(name, prefix), "_")
		pid, err := strconv.Atoi(number)
		if err == nil && syscall.Kill(pid, 0) != nil {
			mustExec(t, server, "DROP DATABASE IF EXISTS "+name)
		}
	}
}

func dropTables(t testing.TB, cfg *mysqldriver.Config) {
	t.Helper()
	db := connectMySQL(t, cfg, cfg.DBName)
	defer db.Close()
	tables := readColumn(t, db, `SELECT table_name FROM information_schema.tables
WHERE table_schema = DATABASE() AND table_name NOT LIKE 'goose%'`)
	for _, table := range tables {
		mustExec(t, db, "DELETE FROM "+table)
	}
	seeds, err := migration.Seeds(math.MaxInt64)
	if err != nil {
		t.Fatal(err)
	}
	for _, statements := range seeds {
		for _, statement := range statements {
			mustExec(t, db, statement)
		}
	}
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
