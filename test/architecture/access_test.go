package architecture

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var spelledOutScope = regexp.MustCompile(`code LIKE|code BETWEEN (\? AND \?|@\w+ AND @)|\+ ?"~"`)

// TestTheAccessScopeStandsOnce finds queries that spell out an area's range themselves. The grid worker's
// condition is held by the owner of staff_buildings.
func TestTheAccessScopeStandsOnce(t *testing.T) {
	t.Chdir(root)
	err := filepath.WalkDir("service", func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || path == "service/support/access/access.go" {
			return err
		}
		text, err := os.ReadFile(path)
		if found := spelledOutScope.Find(text); found != nil {
			t.Errorf("%s has %q; use access.Area", path, found)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
