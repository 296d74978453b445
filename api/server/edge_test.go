package server_test

import (
	"net/http"
	"strings"
	"testing"
	"unicode"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
)

func TestWhatIsNoCallIsAProblemToo(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	token := h.Resident("r")
	for _, c := range []struct {
		name, method, path string
		body               any
		header             []string
		status             int
		code               string
	}{
		{"an unknown address", http.MethodGet, "/api/v1/nothing", nil, nil, 404, "not_found"},
		{"an unknown method", http.MethodPatch, "/api/v1/motions", nil, nil, 405, "method_not_allowed"},
		{"a torn query", http.MethodGet, "/api/v1/estates?q=%ff", nil, nil, 400, "bad_request"},
		{"a torn path", http.MethodGet, "/api/v1/motions/%00", nil, nil, 400, "bad_request"},
		{"half a body", http.MethodPost, "/api/v1/auth/wechat", `{"code":`, nil, 400, "bad_request"},
		{"bytes that are no text", http.MethodPost, "/api/v1/auth/wechat", "{\"code\":\"\xff\"}", nil, 400, "bad_request"},
		{"a wrong type", http.MethodPost, "/api/v1/auth/wechat", `{"code":5}`, nil, 422, "invalid_request"},
		{"an unknown member", http.MethodPost, "/api/v1/auth/wechat", `{"code":"x","cood":"x"}`, nil, 422, "invalid_request"},
		{"too much", http.MethodPost, "/api/v1/auth/wechat", strings.Repeat(" ", 300<<10), nil, 413, "too_large"},
		{"another format", http.MethodPost, "/api/v1/auth/wechat", `<x/>`, []string{"Content-Type", "application/xml"}, 400,
			"content_type_unsupported"},
		{"a page before the first", http.MethodGet, "/api/v1/motions?page=0", nil, nil, 422, "invalid_request"},
		{"a page of too many", http.MethodGet, "/api/v1/motions?page_size=201", nil, nil, 422, "invalid_request"},
		{"a key that cannot be one", http.MethodPut, "/api/v1/motions/m/ballots/v", `{}`,
			[]string{"Idempotency-Key", strings.Repeat("k", 200)}, 404, "not_found"},
	} {
		t.Run(c.name, func(t *testing.T) {
			answer := h.Do(c.method, token, c.path, c.body, c.header...)
			answer.T = t
			answer.Code(c.status, c.code)
			if got := answer.Header.Get("Content-Type"); got != "application/problem+json" {
				t.Error(got)
			}
			for _, member := range []string{"type", "title", "status", "detail", "code"} {
				if _, ok := answer.Body[member]; !ok {
					t.Errorf("no %s in %s", member, answer.Raw)
				}
			}
			places, _ := answer.Body["errors"].([]any)
			for _, place := range places {
				if said := place.(map[string]any)["message"].(string); !strings.ContainsFunc(said,
					func(r rune) bool { return unicode.Is(unicode.Han, r) }) {
					t.Errorf("%q is for no person here", said)
				}
			}
		})
	}
}

// TestWhoeverSendsALargeBodyReadsTheAnswer sends files that are refused before or
// while they are read.
func TestWhoeverSendsALargeBodyReadsTheAnswer(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	h.Upload("no-token", "/api/v1/files", "a.png", make([]byte, 15<<20)).Code(http.StatusUnauthorized, "token_invalid")
	h.Upload(h.Resident("r"), "/api/v1/files", "a.png", make([]byte, 30<<20)).Code(http.StatusRequestEntityTooLarge,
		"too_large")
}

func TestAnAnswerIsGuarded(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	answer := h.Get("", "/api/v1/public/privacy").Want(http.StatusOK)
	for name, want := range map[string]string{
		"X-Content-Type-Options": "nosniff", "X-Frame-Options": "DENY", "Cache-Control": "no-store",
		"Referrer-Policy": "no-referrer",
	} {
		if got := answer.Header.Get(name); got != want {
			t.Errorf("%s: %q", name, got)
		}
	}
	if answer.Header.Get("X-Request-Id") == "" {
		t.Error("no request id")
	}
}

func TestHealth(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		h.Get("", "/healthz").Want(http.StatusOK)
		h.Get("", "/readyz").Want(http.StatusOK)
		apitest.Check(t, h.DB.Close())
		h.Get("", "/readyz").Code(http.StatusServiceUnavailable, "not_ready")
		h.Get("", "/healthz").Want(http.StatusOK)
	})
}

func TestWhoeverAsksTooOftenIsToldWhenToTryAgain(t *testing.T) {
	t.Parallel()
	h := apitest.Open(t, dbtest.SQLite(t), api.NewLocalLimits(1))
	known := h.Resident("somebody")
	var refused apitest.Answer
	for range 1000 { // the cheapest request at the lowest rate, so that a busy machine also exceeds it
		if refused = h.Get("", "/api/v1/me"); refused.Status != http.StatusUnauthorized {
			break
		}
	}
	refused.Code(http.StatusTooManyRequests, "rate_limited")
	if refused.Header.Get("Retry-After") == "" {
		t.Error("does not say when")
	}
	h.Get(known, "/api/v1/motions").Want(http.StatusOK) // a session counts for itself
}

// TestWrongFieldsAreNamedInPlainWords holds each place and its sentence, which a
// clerk reads beside the field.
func TestWrongFieldsAreNamedInPlainWords(t *testing.T) {
	t.Parallel()
	h := apitest.SQLite(t)
	street := h.Staff(model.RoleStreet, apitest.Street)
	for _, c := range []struct {
		method, path string
		body         any
		want         string
	}{
		{http.MethodPost, "/projects", map[string]any{"estate_id": "x", "batch_year": 2026, "area_m2": 93.333},
			"body 面积最多两位小数"},
		{http.MethodGet, "/calendar/publicity-end?from=2026-09-18", nil, "query.days 请填写这一项"},
		{http.MethodGet, "/calendar/publicity-end?from=2026-09-18&days=x", nil, "query.days 应为整数"},
		{http.MethodGet, "/calendar/publicity-end?from=2026-09-18&days=367", nil, "query.days 不能大于 366"},
		{http.MethodGet, "/complaints?status=done", nil, "query.status 请从给出的选项中选择"},
		{http.MethodPost, "/projects", map[string]any{"estate_id": "x", "batch_year": 2026, "total_fen": 2_000_000_000_000},
			"body.total_fen 不能大于 10,000,000,000 元"},
		{http.MethodPost, "/expenses", map[string]any{"purpose": map[string]any{"type": "estate", "id": "x"},
			"source": "fiscal", "amount_fen": 0, "paid_on": "2026-10-12", "reference": "1", "note": "工程款"},
			"body.amount_fen 不能小于 0.01 元"},
		{http.MethodPost, "/projects", map[string]any{"estate_id": "x"}, "body.batch_year 请填写这一项"},
		{http.MethodPost, "/complaints", map[string]any{"text": "灯坏了", "kind": "keep"}, "body.kind 请从给出的选项中选择"},
	} {
		got := h.Do(c.method, street, "/api/v1/staff"+c.path, c.body).Code(422, "invalid_request")
		if said := got.Text("errors", 0, "location") + " " + got.Text("errors", 0, "message"); said != c.want {
			t.Errorf("%s: %q, want %q", c.path, said, c.want)
		}
	}
}
