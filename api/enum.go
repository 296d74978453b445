package api

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongdi/internal/slicex"
)

// unknownCodeMessage is the message shown to users for a value outside an enum. Programs read ProblemField.Allowed.
const unknownCodeMessage = "请从给出的选项中选择"

// newUnknownCodeField returns the field error for a value outside an enum. values are the enum's values as fmt prints
// them; null and the empty string are left out of the allowed codes.
func newUnknownCodeField(location string, values []string) ProblemField {
	codes := slices.DeleteFunc(values, func(value string) bool { return value == "" || value == "<nil>" })
	return ProblemField{Location: location, Message: unknownCodeMessage, Allowed: codes}
}

type pathCodesInContext struct{}

// noteUnknownPathCodes records in the context which path parameters are outside their enums, for explainPathCodes.
func noteUnknownPathCodes(hc huma.Context) huma.Context {
	var unknown []ProblemField
	for _, p := range hc.Operation().Parameters {
		if p.In != "path" || len(p.Schema.Enum) == 0 || slices.Contains(p.Schema.Enum, any(hc.Param(p.Name))) {
			continue
		}
		values := slicex.Map(p.Schema.Enum, func(value any) string { return fmt.Sprint(value) })
		unknown = append(unknown, newUnknownCodeField("path."+p.Name, values))
	}
	if unknown == nil {
		return hc
	}
	return huma.WithValue(hc, pathCodesInContext{}, unknown)
}

// explainPathCodes adds the allowed codes to a 404 response if the request's path contains an unknown enum code.
func explainPathCodes(ctx context.Context, p *Problem) *Problem {
	if unknown, ok := ctx.Value(pathCodesInContext{}).([]ProblemField); ok && p.Status == http.StatusNotFound {
		p.Errors = append(p.Errors, unknown...)
	}
	return p
}

// fillEnums expands references to code lists in the OpenAPI description: the tag enum:"@choice" stands for all codes of
// the list "choice". It is called once, after all routes are declared.
func (a *API) fillEnums(lists map[string][]string) error {
	f := enumFiller{lists: lists}
	doc := a.Description()
	for _, schema := range doc.Components.Schemas.Map() {
		f.fillSchema(schema)
	}
	for _, p := range doc.Components.Parameters {
		f.fillParameter(p)
	}
	for _, o := range a.catalog.operations {
		for _, p := range o.described.Parameters {
			f.fillParameter(p)
		}
	}
	if len(f.unknown) > 0 {
		return fmt.Errorf("enums of lists that are not there: %s", strings.Join(f.unknown, ", "))
	}
	return nil
}

type enumFiller struct {
	lists   map[string][]string
	unknown []string
}

// fillParameter expands the enum of a parameter. A path parameter's enum is documented but not validated, because an
// unknown value in a path must result in 404.
func (f *enumFiller) fillParameter(p *huma.Param) {
	if p.In == "path" && p.Schema != nil && len(p.Schema.Enum) > 0 {
		described := *p.Schema
		p.Schema.Enum = nil
		p.Schema = &described
	}
	f.fillSchema(p.Schema)
}

func (f *enumFiller) fillSchema(s *huma.Schema) {
	if s == nil {
		return
	}
	f.fillSchema(s.Items)
	if values, ok := s.AdditionalProperties.(*huma.Schema); ok {
		f.fillSchema(values)
	}
	for _, property := range s.Properties {
		f.fillSchema(property)
	}
	var codes []any
	named := false
	for _, value := range s.Enum {
		text, _ := value.(string)
		name, isList := strings.CutPrefix(text, "@")
		if !isList {
			codes = append(codes, value)
			continue
		}
		named = true
		if len(f.lists[name]) == 0 {
			f.unknown = append(f.unknown, name)
		}
		for _, code := range f.lists[name] {
			codes = append(codes, code)
		}
	}
	if s.Nullable && len(codes) > 0 && !slices.Contains(codes, nil) {
		codes, named = append(codes, nil), true // The enum of a nullable field must include null.
	}
	if named {
		s.Enum = codes
		s.PrecomputeMessages()
	}
}
