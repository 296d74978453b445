package architecture

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// readSubjects returns the packages of each subject in .ci/subjects.
func readSubjects(t *testing.T) map[string][]string {
	t.Helper()
	text, err := os.ReadFile(".ci/subjects")
	if err != nil {
		t.Fatal(err)
	}
	subjects := map[string][]string{}
	for line := range strings.Lines(string(text)) {
		if words := strings.Fields(line); len(words) > 0 && words[0] != "#" {
			subjects[words[0]] = words[1:]
		}
	}
	return subjects
}

var (
	journeyFileName = regexp.MustCompile(`^([a-z]+)_[a-z0-9_]+_test\.go$`)
	testFunction    = regexp.MustCompile(`(?m)^func Test\w+\(t \*testing\.T\)`)
)

func TestEveryJourneyFileHasASubject(t *testing.T) {
	t.Chdir(root)
	subjects := readSubjects(t)
	paths, err := filepath.Glob("test/journey/*_test.go")
	if err != nil || len(paths) == 0 {
		t.Fatalf("found %d journey files: %v", len(paths), err)
	}
	for _, path := range paths {
		name := filepath.Base(path)
		if name == "main_test.go" || name == "fixture_test.go" {
			text, err := os.ReadFile(path)
			if err != nil {
				t.Fatal(err)
			}
			if testFunction.Match(text) {
				t.Errorf("%s has a test, which no subject would run", path)
			}
			continue
		}
		parts := journeyFileName.FindStringSubmatch(name)
		if parts == nil || subjects[parts[1]] == nil {
			t.Errorf("%s is not named subject_topic_test.go with a subject of .ci/subjects", path)
		}
	}
}

func TestEveryServiceAndRuleHasASubject(t *testing.T) {
	t.Chdir(root)
	var listed []string
	for subject, packages := range readSubjects(t) {
		listed = append(listed, packages...)
		if journeys, err := filepath.Glob("test/journey/" + subject + "_*_test.go"); err != nil || len(journeys) == 0 {
			t.Errorf("the subject %s has no journey: %v", subject, err)
		}
	}
	for _, parent := range []string{"service", "service/support", "model/rule"} {
		entries, err := os.ReadDir(parent)
		if err != nil {
			t.Fatal(err)
		}
		for _, entry := range entries {
			folder := parent + "/" + entry.Name()
			if entry.IsDir() && folder != "service/support" && !slices.Contains(listed, folder) {
				t.Errorf("%s is in no subject of .ci/subjects", folder)
			}
		}
	}
}
