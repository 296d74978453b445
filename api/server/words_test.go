package server_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/danielgtaylor/huma/v2"

	"gongdi/api/apitest"
	"gongdi/api/server"
	"gongdi/service/support/audit"
)

const goldenWords = "../../clients/words.json"

func TestClientsHaveTheWordsOfThePapers(t *testing.T) {
	t.Parallel()
	var text bytes.Buffer
	e := json.NewEncoder(&text)
	e.SetEscapeHTML(false)
	e.SetIndent("", " ")
	apitest.Check(t, e.Encode(server.Words()))
	if *update {
		apitest.Check(t, os.WriteFile(goldenWords, text.Bytes(), 0o644))
	}
	want, err := os.ReadFile(goldenWords)
	apitest.Check(t, err)
	if !bytes.Equal(text.Bytes(), want) {
		t.Error("the office's words differ from clients/words.json; if that is meant: go test ./api/server -update")
	}
}

// TestEveryCodeHasItsWord holds the enums of the description against the lists of words.
func TestEveryCodeHasItsWord(t *testing.T) {
	t.Parallel()
	unseen := []string{"thumb", "true", "false", "any", "console", "comfort_before_safety",
		"left", "right", "wall", "annex"}
	lists := server.Words()
	hasAll := func(codes []any) bool {
		for _, list := range lists {
			known := list.Codes()
			if !slices.ContainsFunc(codes, func(code any) bool { return !slices.Contains(known, code.(string)) }) {
				return true
			}
		}
		return false
	}
	eachString(apitest.SQLite(t).API.Description(), func(where string, s *huma.Schema) {
		codes := slices.DeleteFunc(slices.Clone(s.Enum), func(code any) bool {
			return code == nil || code == "" || slices.Contains(unseen, code.(string))
		})
		if !hasAll(codes) {
			t.Errorf("%s: no list of words has all of %v", where, codes)
		}
	})
}

// eachString visits every text that the description knows: of bodies and parameters.
func eachString(doc *huma.OpenAPI, visit func(where string, s *huma.Schema)) {
	var walk func(where string, s *huma.Schema)
	walk = func(where string, s *huma.Schema) {
		if s == nil || s.Ref != "" {
			return
		}
		if s.Type == huma.TypeString {
			visit(where, s)
		}
		if s.Items != nil && s.Items.Ref == "" {
			item := *s.Items
			item.Description = cmp.Or(item.Description, s.Description)
			walk(where, &item)
		}
		for name, property := range s.Properties {
			walk(where+"."+name, property)
		}
	}
	for name, schema := range doc.Components.Schemas.Map() {
		walk(name, schema)
	}
	for path, item := range doc.Paths {
		for _, operation := range []*huma.Operation{item.Get, item.Post, item.Put, item.Patch, item.Delete} {
			if operation == nil {
				continue
			}
			for _, p := range operation.Parameters {
				if p.Schema != nil {
					described := *p.Schema
					described.Description = p.Description
					walk(path+"."+p.Name, &described)
				}
			}
		}
	}
}

// TestEveryRefusalHasItsWords: what staff may not do stands in the audit log by the route's right.
func TestEveryRefusalHasItsWords(t *testing.T) {
	t.Parallel()
	for _, route := range apitest.SQLite(t).API.Routes() {
		if route.Right == "" {
			continue
		}
		parts := strings.Split(string(route.Right), ".")
		if audit.Subjects[parts[0]] == "" || audit.Verbs[parts[len(parts)-1]] == "" {
			t.Errorf("the audit log has no words for %s", route.Right)
		}
	}
}
