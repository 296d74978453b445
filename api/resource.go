package api

import (
	"context"

	"gongdi/model"
)

// Params returns the value of a path parameter by its name.
type Params func(name string) string

// Loader loads the resource that a request's path identifies, if the caller may access it.
type Loader[T any] func(ctx context.Context, caller model.Caller, param Params) (T, error)

// ByID returns a Loader that calls find with the path parameter {id}.
func ByID[T any](find func(ctx context.Context, caller model.Caller, id string) (T, error)) Loader[T] {
	return func(ctx context.Context, caller model.Caller, param Params) (T, error) {
		return find(ctx, caller, param("id"))
	}
}

// RouteOn is a route that loads a resource of type T before the body is read. On makes one.
type RouteOn[T any] struct{ Route }

// On returns the route r with a function that loads the resource named in the request's URL path.
func On[T any](r Route, load Loader[T]) RouteOn[T] {
	r.load = func(ctx context.Context, caller model.Caller, param Params) (any, error) {
		return load(ctx, caller, param)
	}
	return RouteOn[T]{r}
}

// AnyRoute is a Route or a RouteOn.
type AnyRoute interface{ baseRoute() Route }

func (r Route) baseRoute() Route { return r }

type resourceInContext struct{}

// HandleOn is Handle for a handler that takes the route's loaded resource. A handler that takes a different type than
// the route loads does not compile.
func HandleOn[T, In, Out any](a *API, r RouteOn[T], handler func(context.Context, T, *In) (*Out, error)) {
	Handle(a, r.Route, func(ctx context.Context, in *In) (*Out, error) {
		return handler(ctx, ctx.Value(resourceInContext{}).(T), in)
	})
}
