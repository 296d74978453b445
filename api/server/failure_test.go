package server_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"testing"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/api/server"
)

// TestAFailureOfOursSaysNothingOfItself fails routes in every way there is:
// what answers is a sentence for people, never the error.
func TestAFailureOfOursSaysNothingOfItself(t *testing.T) {
	for _, c := range []struct {
		name   string
		fail   func() error
		status int
		code   string
	}{
		{"panics", func() error { panic("张三 110101") }, 500, "internal_error"},
		{"fails", func() error { return errors.New("张三 110101") }, 500, "internal_error"},
		{"runs out of time", func() error { return context.DeadlineExceeded }, 503, "timeout"},
	} {
		routes, err := api.New(api.Options{Catalog: api.NewCatalog(server.Version)})
		apitest.Check(t, err)
		web := httptest.NewServer(routes.Handler())
		t.Cleanup(web.Close)
		h := &apitest.App{Server: &server.Server{API: routes}, T: t, URL: web.URL, Client: web.Client()}
		api.Handle(h.API, api.Route{Method: http.MethodGet, Path: "/api/v1/" + c.code + c.name[:1], Audience: api.Anyone,
			Name: c.name},
			func(context.Context, *struct{}) (*struct{}, error) { return nil, c.fail() })
		answer := h.Get("", "/api/v1/"+c.code+c.name[:1]).Code(c.status, c.code)
		if answer.Header.Get("Content-Type") != "application/problem+json" || len(answer.Body) > 5 {
			t.Errorf("%s: %s", c.name, answer.Raw)
		}
	}
}
