package server_test

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"gongdi/api/apitest"
)

// publicViews are made for residents. Staff get them only to see what residents will read.
var publicViews = map[string]string{
	"system.Site":       "an administrator fills in the footer of every page",
	"motion.BallotLift": "a clerk previews the ballot before the vote opens",
}

// A view of a service that goes out as it is serves staff or everybody else, never both: a field that is added for the
// office cannot reach a resident.
func TestNoViewServesStaffAndResidents(t *testing.T) {
	t.Parallel()
	description := apitest.SQLite(t).API.Description()
	schemas := description.Components.Schemas
	var follow func(from any, seen map[string]bool)
	follow = func(from any, seen map[string]bool) {
		text, err := json.Marshal(from)
		apitest.Check(t, err)
		for _, ref := range schemaRef.FindAllString(string(text), -1) {
			if !seen[ref] {
				seen[ref] = true
				follow(schemas.SchemaFromRef(ref), seen)
			}
		}
	}
	staff := map[string]bool{}
	others := map[string]bool{"#/components/schemas/Problem": true} // Only staff get a problem's report.
	for route, path := range description.Paths {
		isSetup := strings.HasPrefix(route, "/api/v1/public/setup") // The first administrator has no account yet.
		if isSetup || strings.HasPrefix(route, "/api/v1/staff/") {
			follow(path, staff)
			continue
		}
		for _, o := range []*huma.Operation{path.Get, path.Post, path.Put, path.Patch, path.Delete} {
			if o != nil {
				follow(o.Responses, others)
			}
		}
	}
	views := 0
	for _, ref := range slices.Sorted(maps.Keys(staff)) {
		view := schemas.TypeFromRef(ref)
		if view == nil || !strings.HasPrefix(view.PkgPath(), "gongdi/service/") {
			continue
		}
		views++
		if isPublic := publicViews[view.String()] != ""; others[ref] != isPublic {
			t.Errorf("%s is shown to staff; to others: %t, among the public views: %t", view, others[ref], isPublic)
		}
	}
	if views == 0 {
		t.Error("no view of a service was found")
	}
	t.Logf("staff are shown %d views", views)
}
