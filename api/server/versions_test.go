package server_test

import (
	"net/http"
	"strings"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
)

// unversioned lists the staff edits that take no If-Match, each with the rule that protects it instead.
var unversioned = map[string]string{
	"/motions/{id}/ballots/{voter_id}":         "typing by door: a second sheet is another one, or a correction",
	"/assemblies/{id}/ballots/{voter_id}":      "typing by door, likewise",
	"/motions/{id}/ballots/{voter_id}/reading": "typing by door: the checker's reading stands beside the entry",
	"/surveys/{id}/responses/{property_id}":    "typing by door: a replaced answer is stored",
	"/motions/{id}/calls/{call_id}/outcome":    "typing by door: one's own call, whose outcome is never overwritten",
	"/noted-declines":                          "typing by door: one tick, which never changes an owner's answer",

	"/lift-plans/{id}/compensation/{property_id}": "typing by door: a dated paper, which replaces no later answer",
	"/units/{unit_id}/lift-intents/{property_id}": "typing by door: a noted wish never changes an owner's answer",

	"/checklists/{id}/{code}": "a checklist's tick",
	"/password":               "needs the old password",
}

func TestEveryStaffEditHasAVersionOrIsAListedException(t *testing.T) {
	t.Parallel()
	listed := 0
	for _, r := range apitest.SQLite(t).API.Routes() {
		isEdit := r.Method == http.MethodPut || r.Method == http.MethodPatch
		if r.Audience != api.Staff || !isEdit {
			continue
		}
		_, isException := unversioned[strings.TrimPrefix(r.Path, "/api/v1/staff")]
		if isException {
			listed++
		}
		if isException == (r.Record != nil) {
			t.Errorf("%s %s must either be Versioned or be listed as an exception", r.Method, r.Path)
		}
	}
	if listed != len(unversioned) {
		t.Errorf("only %d of the %d exceptions exist", listed, len(unversioned))
	}
}
