package registry_test

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

// backupVerified is no status of a binding.
const backupVerified = "state = 'verified'"

// writes of bindings, which name the status itself, and orders, which give no right.
var writes = regexp.MustCompile(`ORDER BY b\.status|UPDATE bindings|tiesToGone|familyBindings|b\.status IN \('pending', 'verified'\)`)

// TestOneConditionSaysWhoIsBound reads every query of the program: whichever
// asks who is bound to a home asks by ActiveBinding.
func TestOneConditionSaysWhoIsBound(t *testing.T) {
	root := os.DirFS("../..")
	found := 0
	err := fs.WalkDir(root, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") ||
			strings.Contains(path, "/votingtest/") {
			return err
		}
		text, err := fs.ReadFile(root, path)
		if err != nil {
			return err
		}
		found += strings.Count(string(text), "ActiveBinding")
		for n, line := range strings.Split(string(text), "\n") {
			if path != "service/registry/active.go" && strings.Contains(strings.ReplaceAll(line, backupVerified, ""), "'verified'") && !writes.MatchString(line) &&
				!strings.Contains(line, "ActiveBinding") {
				t.Errorf("%s:%d asks who is bound to a home in its own words: %s", path, n+1, strings.TrimSpace(line))
			}
		}
		return nil
	})
	if err != nil || found < 35 {
		t.Errorf("%d queries ask by ActiveBinding: %v", found, err)
	}
}
