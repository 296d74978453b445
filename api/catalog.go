package api

import (
	"context"
	"net/http"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"
	"github.com/gin-gonic/gin"

	"gongdi/api/reference"
)

// Catalog holds the OpenAPI description, request decoders and response encoders that huma derives from the routes' Go
// types. It is slow to build and holds no handler, so APIs with the same routes share one: a process that starts many
// servers, as tests do, builds it once.
type Catalog struct {
	huma       huma.API
	operations operations

	document         func() ([]byte, error)
	residentDocument func() ([]byte, error)

	declaring sync.Mutex
	complete  bool
}

// NewCatalog returns an empty OpenAPI catalog. The first API that declares its routes fills it.
func NewCatalog(version string) *Catalog {
	configureHuma()
	c := &Catalog{operations: operations{}}
	c.huma = huma.NewAPI(newOpenAPIConfig(version), c.operations)
	c.document = sync.OnceValues(func() ([]byte, error) { return publish(c.huma.OpenAPI(), true) })
	c.residentDocument = sync.OnceValues(func() ([]byte, error) { return publish(c.huma.OpenAPI(), false) })
	return c
}

// DeclareRoutes runs declare, which must call Handle for every route. It then completes the OpenAPI description: it
// expands each tag enum:"@name" to the codes in lists[name], and adds the Chinese documentation from package reference.
// Requests read the description without a lock, so nothing may change it afterwards.
func (a *API) DeclareRoutes(declare func(), lists map[string][]string) error {
	a.catalog.declaring.Lock()
	defer a.catalog.declaring.Unlock()
	declare()
	a.serveDocument("/openapi.json", a.catalog.document)
	a.serveDocument("/openapi-resident.json", a.catalog.residentDocument)
	if a.catalog.complete {
		return nil
	}
	if err := a.fillEnums(lists); err != nil {
		return err
	}
	a.acceptNullLists()
	if err := reference.Apply(a.Description()); err != nil {
		return err
	}
	a.catalog.complete = true
	return nil
}

// operations is the huma.Adapter that collects operations by their ids. Each API mounts them on its own router.
type operations map[string]operation

type operation struct {
	described *huma.Operation
	serve     func(huma.Context)
}

func (o operations) Handle(described *huma.Operation, serve func(huma.Context)) {
	o[described.OperationID] = operation{described: described, serve: serve}
}

func (operations) ServeHTTP(w http.ResponseWriter, r *http.Request) { http.NotFound(w, r) }

type callInContext struct{}

var ginPath = strings.NewReplacer("{", ":", "}", "")

// mount adds the route to the router. Its requests pass authorization and body reading before huma decodes them and
// calls the handler.
func (c *call) mount() {
	o, known := c.api.catalog.operations[c.id]
	if !known {
		panic("route " + c.id + " is declared after its catalog was complete")
	}
	serve := huma.Middlewares{c.api.authorize(c.route), c.api.readBody(c.route)}.Handler(func(hc huma.Context) {
		o.serve(huma.WithValue(hc, callInContext{}, c))
	})
	path := ginPath.Replace(c.route.Path)
	c.api.mounted[routeKey{c.route.Method, path}] = c.route
	c.api.engine.Handle(c.route.Method, path, func(gc *gin.Context) {
		serve(humagin.NewContext(o.described, gc))
	})
}

// runHandler is the handler that is registered with huma for every route. Several API instances can share one Catalog,
// so it takes the route's real handler from the request context and calls it.
func runHandler[In, Out any](ctx context.Context, in *In) (*Out, error) {
	c := ctx.Value(callInContext{}).(*call)
	if err := c.checkInput(ctx, in); err != nil {
		return nil, err
	}
	out, err := c.handler.(func(context.Context, *In) (*Out, error))(c.applyIfMatch(ctx), in)
	if err := c.completeAnswer(ctx, out, err); err != nil {
		return nil, err
	}
	return out, nil
}
