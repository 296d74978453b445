package server_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"

	"gongdi/api/apitest"
)

func loadPublished(t *testing.T, h *apitest.App, path string) *openapi3.T {
	t.Helper()
	doc, err := openapi3.NewLoader().LoadFromData(h.Get("", path).Want(http.StatusOK).Raw)
	apitest.Check(t, err)
	return doc
}

func forbidsFurtherFields(s *openapi3.Schema) bool {
	return s.AdditionalProperties.Has != nil && !*s.AdditionalProperties.Has
}

// checkOpen checks a schema and those in it, and notes the references that it follows.
func checkOpen(t *testing.T, ref *openapi3.SchemaRef, place string, followed map[string]bool) {
	if ref == nil || ref.Ref != "" && followed[ref.Ref] {
		return
	}
	followed[ref.Ref] = true
	s := ref.Value
	if forbidsFurtherFields(s) {
		t.Errorf("%s cannot gain a field", place)
	}
	for name, property := range s.Properties {
		checkOpen(t, property, place+" "+name, followed)
	}
	for _, parts := range []openapi3.SchemaRefs{{s.Items, s.AdditionalProperties.Schema}, s.OneOf, s.AnyOf, s.AllOf} {
		for _, part := range parts {
			checkOpen(t, part, place, followed)
		}
	}
}

func TestPublishedResponsesAllowFurtherFields(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	doc := loadPublished(t, h, "/openapi.json")
	followed := map[string]bool{}
	for path, item := range doc.Paths.Map() {
		for method, operation := range item.Operations() {
			for _, response := range operation.Responses.Map() {
				for _, content := range response.Value.Content {
					checkOpen(t, content.Schema, method+" "+path, followed)
				}
			}
		}
	}
	strict := h.API.Description().Components.Schemas.Map()
	for name, published := range doc.Components.Schemas {
		closed := strict[name].AdditionalProperties == false
		inResponse := followed["#/components/schemas/"+name]
		if !inResponse && closed != forbidsFurtherFields(published.Value) {
			t.Errorf("the request %s is not described as it is validated", name)
		}
		if inResponse && !closed && name != "Problem" {
			t.Errorf("the tests would not notice an undescribed field in %s", name)
		}
	}
}

func TestResidentsHaveADescriptionOfTheirOwn(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	whole := loadPublished(t, h, "/openapi.json")
	own := loadPublished(t, h, "/openapi-resident.json")
	apitest.Check(t, own.Validate(t.Context()))
	encode := func(value any) string {
		text, err := json.Marshal(value)
		apitest.Check(t, err)
		return string(text)
	}
	for _, doc := range []*openapi3.T{whole, own} {
		if len(doc.Servers) != 1 || doc.Servers[0].URL != "/" || doc.Components.SecuritySchemes["bearer"] == nil {
			t.Errorf("servers %s, security %s", encode(doc.Servers), encode(doc.Components.SecuritySchemes))
		}
	}
	for path, want := range whole.Paths.Map() {
		if strings.HasPrefix(path, "/api/v1/staff/") {
			want = nil
		}
		if got := own.Paths.Value(path); encode(got) != encode(want) {
			t.Errorf("%s is %s", path, encode(got))
		}
	}
	text := encode(own)
	for name, schema := range own.Components.Schemas {
		if encode(schema) != encode(whole.Components.Schemas[name]) {
			t.Errorf("%s differs between the descriptions", name)
		}
		if !strings.Contains(text, `"#/components/schemas/`+name+`"`) {
			t.Errorf("nothing uses %s", name)
		}
	}
}
