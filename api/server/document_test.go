package server_test

import (
	"bytes"
	"context"
	"encoding/json"
	"flag"
	"maps"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"
	"github.com/getkin/kin-openapi/openapi3"

	"gongdi/api/apitest"
)

var update = flag.Bool("update", false, "write the golden files anew")

const golden = "../../docs/openapi.json"

func TestTheDescriptionIsAsPublished(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	got, err := h.API.Document()
	apitest.Check(t, err)
	got = append(got, '\n')
	if *update {
		apitest.Check(t, os.WriteFile(golden, got, 0o644))
	}
	want, err := os.ReadFile(golden)
	apitest.Check(t, err)
	if !bytes.Equal(got, want) {
		t.Error("the API differs from docs/openapi.json; if that is meant: go test ./api/server -update")
	}
}

// Requests read the description without a lock.
func TestServingTheDescriptionDoesNotChangeIt(t *testing.T) {
	// Not parallel: all servers share one description, and this test must be the first to request it.
	h := apitest.SQLite(t)
	before, err := json.Marshal(h.API.Description())
	apitest.Check(t, err)
	h.Get("", "/openapi.json").Want(http.StatusOK)
	h.Get("", "/openapi-resident.json").Want(http.StatusOK)
	after, err := json.Marshal(h.API.Description())
	apitest.Check(t, err)
	if !bytes.Equal(before, after) {
		t.Errorf("the description changed, from %d to %d bytes", len(before), len(after))
	}
}

func TestTheDescriptionIsSound(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	served := h.Get("", "/openapi.json").Want(http.StatusOK)
	loader := openapi3.NewLoader()
	doc, err := loader.LoadFromData(served.Raw)
	apitest.Check(t, err)
	if err := doc.Validate(context.Background()); err != nil {
		t.Error(err)
	}
	if !strings.HasPrefix(doc.OpenAPI, "3.1") {
		t.Error(doc.OpenAPI)
	}
}

// TestWhoeverOfTheOfficeIsShownHasAName looks for ids of accounts without a name beside them.
func TestWhoeverOfTheOfficeIsShownHasAName(t *testing.T) {
	t.Parallel()
	for name, schema := range apitest.SQLite(t).API.Description().Components.Schemas.Map() {
		if strings.HasSuffix(name, "Request") {
			continue
		}
		ids, names := 0, 0
		for field, described := range schema.Properties {
			if described.Ref == "#/components/schemas/StaffName" {
				names++
			}
			if slices.Contains([]string{"staff_id", "entered_by", "checked_by", "opened_by", "closed_by", "found_by",
				"proposed_by", "done_by"}, field) {
				ids++
			}
		}
		if names < ids {
			t.Errorf("%s shows %d accounts and names %d", name, ids, names)
		}
	}
}

// TestClosedListsOfWordsAreDescribed looks for words that programs compare: each is one
// of a list, or its description says what else it is.
func TestClosedListsOfWordsAreDescribed(t *testing.T) {
	t.Parallel()
	doc, texts := readReference(t)
	// The source must say it: a text of the Chinese reference alone does not count.
	undescribed := map[string]bool{"": true}
	for _, group := range append(slices.Collect(maps.Values(texts.Schemas)), texts.Fields, texts.Parameters) {
		for _, text := range group {
			undescribed[strings.TrimSpace(text)] = true
		}
	}
	compared := []string{"status", "state", "role", "relation", "use", "area_source", "document_kind", "danger", "outcome",
		"participation", "choice", "channel", "kind", "type", "step", "subject", "source", "ground", "contributor", "nature",
		"verdict", "stage", "mode", "gate", "aspect", "indicator", "allowed", "needs", "reasons", "rights", "by", "result",
		"incomplete", "fields", "invalid_reason", "lapsed_because", "lapses_when", "event", "cause", "action", "actor_kind"}
	eachString(doc, func(where string, s *huma.Schema) {
		name := where[strings.LastIndex(where, ".")+1:]
		if slices.Contains(compared, name) && len(s.Enum) == 0 && undescribed[s.Description] {
			t.Errorf("%s is any string", where)
		}
		if s.Nullable && len(s.Enum) > 0 && !slices.Contains(s.Enum, nil) {
			t.Errorf("%s may be null and is none of %v", where, s.Enum)
		}
	})
}

func TestTheDocumentationNeedsNoOutsideHost(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	page := h.Get("", "/docs").Want(http.StatusOK)
	for _, sign := range []string{"http://", "https://", "//cdn", `="//`} {
		if strings.Contains(string(page.Raw), sign) {
			t.Errorf("the page holds %s", sign)
		}
	}
	links := regexp.MustCompile(`(?:src|href)="(/.*?)"`).FindAllStringSubmatch(string(page.Raw), -1)
	for _, link := range links {
		h.Get("", link[1]).Want(http.StatusOK)
	}
	if policy := page.Header.Get("Content-Security-Policy"); len(links) < 4 || !strings.HasPrefix(policy, "default-src 'self';") {
		t.Errorf("%d links under the policy %s", len(links), policy)
	}
}
