package store

import (
	"context"
	"os"
	"path/filepath"
	"testing"
)

func TestAPathIsNotReadAsAURI(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	use := func(path, statement string) {
		t.Helper()
		db, err := Open(t.Context(), "sqlite:"+path)
		must(err)
		defer db.Close()
		for _, lock := range []func(context.Context) (func(), error){db.lockMigrationFile, db.MarkInUse} {
			release, err := lock(t.Context())
			must(err)
			defer release()
		}
		must(db.write.Exec(statement).Error)
	}
	const create = "CREATE TABLE a (x TEXT PRIMARY KEY)"
	for name, earlier := range map[string]string{"1#楼/g.db": "1", "what?/g.db": "what", "a%41 100%.db": "aA 100%.db"} {
		root := t.TempDir()
		path := filepath.Join(root, name)
		stray := filepath.Join(root, earlier)
		use(path, create)
		if _, err := os.Stat(stray); err == nil || !holdsTables(path) {
			t.Fatalf("%s was stored elsewhere", name)
		}
		must(os.Rename(path, stray))
		must(os.WriteFile(path, nil, 0o600)) // as an earlier release left them
		use(path, "INSERT INTO a VALUES ('kept')")
		use(path+".other", create)
	}
}

func TestADatabaseIsNamedWithoutItsPassword(t *testing.T) {
	for address, want := range map[string]string{"mysql:u:p@ss/w@tcp(db:3306)/gongdi?tls=true": "mysql:db:3306/gongdi",
		"mysql:u:pa/ss@tcp(db)": "****", "u:pass@tcp(db)/x": "****", "sqlite:/none/g.db": "sqlite:/none/g.db"} {
		if got := DescribeAddress(address); got != want {
			t.Errorf("%s: %s", address, got)
		}
	}
}
