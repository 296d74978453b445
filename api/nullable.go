package api

import (
	"slices"

	"github.com/danielgtaylor/huma/v2"
)

// acceptNullLists lets requests send null for a list, as Go and Java clients do for an empty one. It skips the schemas
// that responses use too. It also skips a required list that must not be empty, unless batches names it. It is called
// once, after all routes are declared.
func (a *API) acceptNullLists() {
	inRequests, inResponses := map[*huma.Schema]bool{}, map[*huma.Schema]bool{}
	for _, o := range a.catalog.operations {
		operation := o.described
		if body := operation.RequestBody; body != nil && body.Content["application/json"] != nil {
			a.collectSchemas(body.Content["application/json"].Schema, inRequests)
		}
		for _, response := range operation.Responses {
			if content := response.Content["application/json"]; content != nil {
				a.collectSchemas(content.Schema, inResponses)
			}
		}
	}
	for schema := range inRequests {
		if !inResponses[schema] {
			allowNullLists(schema)
		}
	}
}

// batches holds the JSON names of some list fields in requests that act on many items at once. Validation lets these
// lists be null, even if the field is required and has a minimum length.
var batches = map[string]bool{"findings": true, "ids": true, "rows": true, "voter_ids": true}

func allowNullLists(object *huma.Schema) {
	for name, property := range object.Properties {
		isRequired := slices.Contains(object.Required, name)
		mustHaveItems := isRequired && property.MinItems != nil && *property.MinItems > 0 && !batches[name]
		if property.Type == huma.TypeArray && !mustHaveItems {
			property.Nullable = true
		}
	}
}

// collectSchemas adds s and every schema that it references to the given set.
func (a *API) collectSchemas(s *huma.Schema, into map[*huma.Schema]bool) {
	if s == nil || into[s] {
		return
	}
	into[s] = true
	if s.Ref != "" {
		a.collectSchemas(a.Description().Components.Schemas.SchemaFromRef(s.Ref), into)
	}
	a.collectSchemas(s.Items, into)
	if values, ok := s.AdditionalProperties.(*huma.Schema); ok {
		a.collectSchemas(values, into)
	}
	for _, part := range s.Properties {
		a.collectSchemas(part, into)
	}
	for _, part := range s.OneOf {
		a.collectSchemas(part, into)
	}
}
