package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"

	"github.com/danielgtaylor/huma/v2"

	"gongdi/internal/store"
	"gongdi/service/support/versions"
)

// Versioned returns the route with the kind of record that it shows or edits. Its response has the record's version as
// ETag, and a write checks If-Match. The service method behind a write must call store.Do or store.Perform exactly
// once, because each such call checks If-Match and reads the new version.
func (r Route) Versioned(kind *versions.Kind) Route {
	r.Record = kind
	return r
}

// Versioned is like Route.Versioned.
func (r RouteOn[T]) Versioned(kind *versions.Kind) RouteOn[T] {
	r.Record = kind
	return r
}

func (r Route) hasRecordInPath() bool { return strings.Contains(r.Path, "{"+r.Record.Parameter+"}") }

func (r Route) createsRecord() bool { return r.Method == http.MethodPost && !r.hasRecordInPath() }

// versionedRequest holds the version state (If-Match and ETag) of a request that shows or edits a record.
type versionedRequest struct {
	*store.Conditional
	record    versions.Record
	expected  []string
	setHeader func(name, value string)
}

type versionInContext struct{}

// beginVersionedRequest stores the request's If-Match versions in the context. For a GET it reads the record's current
// version, before anything else is loaded.
func (a *API) beginVersionedRequest(ctx context.Context, r Route, hc huma.Context) (_ context.Context, err error) {
	request := versionedRequest{
		record:    versions.Record{Kind: r.Record, Caller: Caller(ctx)},
		expected:  parseIfMatch(hc.Header("If-Match")),
		setHeader: hc.SetHeader,
	}
	if r.hasRecordInPath() {
		request.record.ID = hc.Param(r.Record.Parameter)
	} else if r.Record.Parameter != "" {
		request.record.ID = hc.Query(r.Record.Parameter)
	}
	if r.createsRecord() {
		request.Conditional = versions.ExpectNew(request.record)
	} else {
		request.Conditional = a.versions.Expect(request.record, request.expected)
	}
	if r.Method == http.MethodGet {
		request.Version, err = a.versions.Read(ctx, request.record)
	}
	return context.WithValue(ctx, versionInContext{}, request), err
}

// parseIfMatch returns the versions listed in an If-Match header. It returns nil if the header is empty or "*", which
// allows any version. It accepts weak ETags (W/), because nginx makes an ETag weak when it compresses the response.
func parseIfMatch(header string) []string {
	if header == "" || header == "*" {
		return nil
	}
	tags := strings.Split(header, ",")
	for i, tag := range tags {
		tags[i] = strings.Trim(strings.TrimPrefix(strings.TrimSpace(tag), "W/"), `"`)
	}
	return tags
}

// applyIfMatch returns the handler's context. For a write to a record, that context makes the transaction check the
// record's version against If-Match.
func (c *call) applyIfMatch(ctx context.Context) context.Context {
	if request, ok := ctx.Value(versionInContext{}).(versionedRequest); ok && c.route.Method != http.MethodGet {
		return store.WithConditional(ctx, request.Conditional)
	}
	return ctx
}

// setETag sets the ETag header, except after a deletion or a dry run.
func (c *call) setETag(ctx context.Context) {
	request, ok := ctx.Value(versionInContext{}).(versionedRequest)
	if ok && c.route.Method != http.MethodDelete && request.Version != "" {
		request.setHeader("ETag", versions.ETag(request.Version))
	}
}

// nameEditor adds the colleague's name, if it is known, to the error of a stale write. It returns other errors as they
// are.
func (a *API) nameEditor(ctx context.Context, failure error) error {
	request, ok := ctx.Value(versionInContext{}).(versionedRequest)
	if !ok || !errors.Is(failure, versions.ErrChanged) {
		return failure
	}
	id, err := a.versions.FindEditor(ctx, request.record, request.expected)
	if err != nil {
		return err
	}
	if id == "" {
		return failure
	}
	names, err := a.sessions.Names(ctx, []string{id})
	if err != nil {
		return fmt.Errorf("name the last editor: %w", err)
	}
	return versions.ErrChanged.WithExtra("changed_by", names[id])
}

// describeIfMatch returns the OpenAPI If-Match parameter if the route writes to a stored record, and otherwise nil.
func describeIfMatch(r Route) []*huma.Param {
	if r.Record == nil || r.createsRecord() {
		return nil
	}
	return []*huma.Param{{Ref: "#/components/parameters/IfMatch"}}
}

// addETagComponents adds the If-Match and ETag headers to the shared OpenAPI components.
func addETagComponents(c *huma.Components) {
	c.Parameters["IfMatch"] = &huma.Param{
		Name: "If-Match", In: "header", Schema: &huma.Schema{Type: huma.TypeString},
		Description: "the ETag of the record as it was read; 412 draft_changed if it has changed since",
	}
	c.Headers = map[string]*huma.Param{"ETag": {
		Description: "the record's version, for If-Match", Schema: &huma.Schema{Type: huma.TypeString},
	}}
}

func (c *call) describeETag() {
	if c.route.Record == nil || c.route.Method == http.MethodDelete {
		return
	}
	for status, response := range c.api.catalog.operations[c.id].described.Responses {
		if strings.HasPrefix(status, "2") {
			response.Headers = map[string]*huma.Param{"ETag": {Ref: "#/components/headers/ETag"}}
		}
	}
}
