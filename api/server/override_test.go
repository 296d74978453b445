package server_test

import (
	"net/http"
	"testing"

	"gongdi/api/apitest"
)

func TestOnlyAPostTakesTheMethodParameter(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	token := h.Resident("r")
	for _, c := range []struct {
		name, method, path string
		status             int
		code               string
	}{
		{"DELETE reaches its route", "POST", "/me/sessions/none?_method=DELETE", 404, "not_found"},
		{"an escaped name is the same", "POST", "/me/sessions/none?%5Fmethod=DELETE", 404, "not_found"},
		{"the route may lack the method", "POST", "/me/sessions?_method=PATCH", 405, "method_not_allowed"},
		{"a resident gains no right", "POST", "/staff/properties/none?_method=PATCH", 403, "forbidden"},
		{"GET is no override", "POST", "/me?_method=GET", 400, "bad_request"},
		{"POST is no override", "POST", "/complaints?_method=POST", 400, "bad_request"},
		{"lower case is another value", "POST", "/me/sessions?_method=delete", 400, "bad_request"},
		{"an empty value is another value", "POST", "/me/sessions?_method=", 400, "bad_request"},
		{"two values are refused", "POST", "/me/sessions?_method=PUT&_method=DELETE", 400, "bad_request"},
		{"a true DELETE ignores it", "DELETE", "/me/sessions/none?_method=nonsense", 404, "not_found"},
	} {
		t.Run(c.name, func(t *testing.T) {
			answer := h.Do(c.method, token, "/api/v1"+c.path, nil)
			answer.T = t
			answer.Code(c.status, c.code)
			if answer.Header.Get("X-Gongdi") == "" {
				t.Error("the response is not marked as the server's")
			}
		})
	}
	h.Get(token, "/api/v1/me/sessions?_method=DELETE").Want(http.StatusOK)
	h.Get(token, "/api/v1/me").Want(http.StatusOK)
	h.Do(http.MethodPost, token, "/api/v1/me/sessions?_method=DELETE", nil).Want(http.StatusNoContent)
	h.Get(token, "/api/v1/me").Code(http.StatusUnauthorized, "token_invalid")
}
