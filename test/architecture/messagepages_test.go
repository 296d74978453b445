package architecture

import (
	"encoding/json"
	"io/fs"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	// notificationStart is a messages.Notification literal, up to its AboutType.
	notificationStart = regexp.MustCompile(`messages\.Notification\{[^{}]*?AboutType:\s*("\w+"|[\w.]+)`)
	// aboutTypeChange sets the type of a notification that exists.
	aboutTypeChange = regexp.MustCompile(`\.AboutType(?:, [\w.]+)* = ("\w+")`)
)

// officeSubjects are the types that only the office's messages have.
var officeSubjects = []string{
	"assessment", "former_estate", "former_project", "joint_decision", "lift_unit", "project", "supervision_visit",
	"system",
}

// computedSubjects has the types of residents' messages for each file that does not write one out.
var computedSubjects = map[string][]string{
	"service/assessment/correct.go":   nil,
	"service/funds/noteddeclines.go":  {"collection", "lift_plan"},
	"service/support/safety/queue.go": {"objection", "pledge", "suggestion"},
}

// TestEveryMessageLeadsToAPage fails for a message about a new type of thing until the phone has a page for it.
func TestEveryMessageLeadsToAPage(t *testing.T) {
	t.Chdir(root)
	var table struct{ ByKind, ByType, Related map[string]string }
	const tablePath = "clients/resident/src/words/messagepages.json"
	content, err := os.ReadFile(tablePath)
	if err == nil {
		err = json.Unmarshal(content, &table)
	}
	if err != nil {
		t.Fatal(err)
	}
	pages := maps.Clone(table.ByType)
	maps.Copy(pages, table.Related)
	subjects := findMessageSubjects(t)
	for subject, file := range subjects {
		if pages[subject] == "" && !slices.Contains(officeSubjects, subject) {
			t.Errorf("%s sends a message about a %s; give it a page in %s, or list it in officeSubjects",
				file, subject, tablePath)
		}
	}
	for subject := range pages {
		if subjects[subject] == "" {
			t.Errorf("%s lists %s, but no message about one was found", tablePath, subject)
		}
	}
	maps.Copy(pages, table.ByKind)
	for name, page := range pages {
		if _, err := os.Stat("clients/resident/src/pages/" + page + ".vue"); err != nil {
			t.Errorf("%s leads to no page: %v", name, err)
		}
	}
}

// findMessageSubjects returns each AboutType of a notification, with a file that sends it.
func findMessageSubjects(t *testing.T) map[string]string {
	subjects := map[string]string{}
	err := fs.WalkDir(os.DirFS("."), "service", func(file string, _ fs.DirEntry, err error) error {
		isSource := strings.HasSuffix(file, ".go") && !strings.HasSuffix(file, "_test.go")
		if err != nil || !isSource {
			return err
		}
		source, err := os.ReadFile(file)
		if err != nil || !strings.Contains(string(source), `"gongdi/service/support/messages"`) {
			return err
		}
		for _, subject := range readAboutTypes(t, file, string(source)) {
			subjects[subject] = file
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return subjects
}

func readAboutTypes(t *testing.T, file, source string) []string {
	var subjects []string
	for _, pattern := range []*regexp.Regexp{notificationStart, aboutTypeChange} {
		for _, match := range pattern.FindAllStringSubmatch(source, -1) {
			if strings.HasPrefix(match[1], `"`) {
				subjects = append(subjects, strings.Trim(match[1], `"`))
				continue
			}
			computed, isListed := computedSubjects[file]
			if !isListed {
				t.Errorf("%s computes a message's type from %s; list the types in computedSubjects", file, match[1])
			}
			subjects = append(subjects, computed...)
		}
	}
	return subjects
}
