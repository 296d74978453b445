package api

import (
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongdi/internal/store"
	"gongdi/service/support/versions"
)

// draftKinds maps the first path segment below /api/v1/staff to the kind of draft that it serves.
var draftKinds = map[string]versions.Kind{
	"motions": versions.Vote, "assemblies": versions.Vote, "notices": versions.Notice, "surveys": versions.Survey,
	"schemes": versions.Scheme, "lift-plans": versions.LiftPlan, "collections": versions.Collection,
}

// draftRoutes lists the routes that carry the ETag of a draft, such as an unpublished motion or notice. Each entry is a
// method and the rest of the path after /api/v1/staff/<name>/, where <name> is a key of draftKinds. The service method
// behind a write must call store.Do or store.Perform exactly once, because each such call checks If-Match and reads the
// new version.
var draftRoutes = []string{
	"POST ", "GET {id}", "GET {id}/page", "PUT {id}", "DELETE {id}", "PUT {id}/files", "PUT {id}/silence-rule",
	"POST {id}/publish", "POST {id}/review", "POST {id}/revise", "POST {id}/revision/confirm",
}

// draftKindOf returns the kind of draft that a route serves, or nil unless the route matches both draftKinds and
// draftRoutes.
func draftKindOf(r Route) versions.Kind {
	name, below, _ := strings.Cut(strings.TrimPrefix(r.Path, "/api/v1/staff/"), "/")
	if !slices.Contains(draftRoutes, r.Method+" "+below) {
		return nil
	}
	return draftKinds[name]
}

// draftRequest holds the version state (If-Match and ETag) of a request that reads or writes a draft.
type draftRequest struct {
	*store.Conditional
	setHeader func(name, value string)
}

type draftInContext struct{}

// beginDraftRequest stores the request's If-Match versions in the context. For a GET it reads the draft's current
// version, before anything else is loaded.
func (a *API) beginDraftRequest(ctx context.Context, kind versions.Kind, hc huma.Context) (context.Context, error) {
	request := draftRequest{a.versions.Expect(kind, hc.Param("id"), parseIfMatch(hc.Header("If-Match"))), hc.SetHeader}
	var err error
	if hc.Method() == http.MethodGet {
		request.Version, err = a.versions.ReadVersion(ctx, kind, hc.Param("id"))
	}
	return context.WithValue(ctx, draftInContext{}, request), err
}

// parseIfMatch returns the versions listed in an If-Match header. It returns nil if the header is empty or "*", which
// allows any version. It accepts weak ETags (W/), because nginx makes an ETag weak when it compresses the response.
func parseIfMatch(header string) []string {
	if header == "" || header == "*" {
		return nil
	}
	versions := strings.Split(header, ",")
	for i, tag := range versions {
		versions[i] = strings.Trim(strings.TrimPrefix(strings.TrimSpace(tag), "W/"), `"`)
	}
	return versions
}

// applyIfMatch returns the handler's context. For a write to a draft, that context makes the transaction check the
// draft's version against If-Match.
func (c *call) applyIfMatch(ctx context.Context) context.Context {
	if request, ok := ctx.Value(draftInContext{}).(draftRequest); ok && c.route.Method != http.MethodGet {
		return store.WithConditional(ctx, request.Conditional)
	}
	return ctx
}

func (c *call) setETag(ctx context.Context) {
	if request, ok := ctx.Value(draftInContext{}).(draftRequest); ok && c.route.Method != http.MethodDelete {
		request.setHeader("ETag", `"`+request.Version+`"`)
	}
}

// describeIfMatch returns the OpenAPI If-Match parameter if the route writes to a stored draft, and otherwise nil.
func describeIfMatch(r Route) []*huma.Param {
	if draftKindOf(r) == nil || r.Method == http.MethodGet || !strings.Contains(r.Path, "{id}") {
		return nil
	}
	return []*huma.Param{{Ref: "#/components/parameters/IfMatch"}}
}

// addETagComponents adds the If-Match and ETag headers to the shared OpenAPI components.
func addETagComponents(c *huma.Components) {
	c.Parameters["IfMatch"] = &huma.Param{
		Name: "If-Match", In: "header", Schema: &huma.Schema{Type: huma.TypeString},
		Description: "the ETag of the draft as it was read; 412 draft_changed if it has changed since",
	}
	c.Headers = map[string]*huma.Param{"ETag": {
		Description: "the draft's version, for If-Match", Schema: &huma.Schema{Type: huma.TypeString},
	}}
}

func (c *call) describeETag() {
	if draftKindOf(c.route) == nil || c.route.Method == http.MethodDelete {
		return
	}
	for status, response := range c.api.catalog.operations[c.id].described.Responses {
		if strings.HasPrefix(status, "2") {
			response.Headers = map[string]*huma.Param{"ETag": {Ref: "#/components/headers/ETag"}}
		}
	}
}
