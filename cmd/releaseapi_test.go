package cmd

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"gongdi/api/apitest"
)

const oasdiff = "github.com/oasdiff/oasdiff@v1.39.0"

// harmlessChanges are what oasdiff reports and no working program notices: its rule, a pattern
// for "METHOD PATH text", and why.
var harmlessChanges = []struct{ rule, where, why string }{
	{"response-property-enum-value-added", ``, "lists of codes grow"},
	{"response-media-type-removed", `(\.(pdf|xlsx|zip|csv)|file_id\}|\{token\}|/codes/\S+|` +
		`/(evidence|push|picture|file|marked|template|print)) `,
		"files were described as JSON"},
	{"response-body-type-changed", `/tally `, "the object was described as a string"},
	{"response-body-content-encoding-changed", `/tally `, "the object was described as a string"},
	{"response-property-type-generalized", `area_\w*m2`, "square metres with decimals were described as integers"},
	{"response-property-became-nullable", `roll-checks.*area_m2|/assessments/.*indicators/items/value`,
		"they were null where unknown"},
	{"response-property-one-of-added", `schemes/suggest.*wish`, "it was null where nobody wished"},
	{"request-parameter-max-length-set", `/grants/\{token\}/accept`, "no token is that long"},
	{"request-parameter-became-enum", "`path` request parameter `(type|aspect|step)`|/surveys/.*`by`",
		"other values were refused"},
	{"request-property-became-enum", `include_uses|questions/items/type`, "other values were refused"},
	{"request-parameter-became-not-nullable", `property_ids`, "a query cannot hold null"},
	{"request-property-became-not-nullable", "`questions/items/options`", "null is accepted for what is optional"},
	{"request-property-became-not-nullable",
		"`(sources|present|file_ids|scan_file_ids|attendees|witnesses|collectors|property_ids|motion_ids|entries)`",
		"at least one was required, and null slipped past that check"},
}

// TestReleasedAPIsAreKept compares docs/openapi.json with each release's, by oasdiff.
func TestReleasedAPIsAreKept(t *testing.T) {
	tool := []string{"oasdiff"}
	if _, err := exec.LookPath(tool[0]); err != nil {
		if os.Getenv("GONGDI_TEST_LONG") == "" {
			t.Skip("oasdiff is not installed; GONGDI_TEST_LONG=1 builds it")
		}
		tool = []string{"go", "run", oasdiff}
	}
	eachRelease(t, func(t *testing.T, folder string) {
		released := filepath.Join(t.TempDir(), "released.json")
		apitest.Check(t, os.WriteFile(released, readFixture(t, folder, "openapi.json.gz"), 0o600))
		diff := exec.CommandContext(t.Context(), tool[0],
			slices.Concat(tool[1:], []string{"breaking", released, "../docs/openapi.json", "--format", "json"})...)
		diff.Stderr = os.Stderr
		report, err := diff.Output()
		apitest.Check(t, err)
		var changes []struct{ ID, Operation, Path, Text string }
		apitest.Check(t, json.Unmarshal(report, &changes))
		for _, c := range changes {
			if where := c.Operation + " " + c.Path + " " + c.Text; !isHarmless(c.ID, where) {
				t.Errorf("%s [%s]", where, c.ID)
			}
		}
	})
}

func isHarmless(rule, where string) bool {
	for _, h := range harmlessChanges {
		if h.rule == rule && regexp.MustCompile(h.where).MatchString(where) {
			return true
		}
	}
	return false
}
