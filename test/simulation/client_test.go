package simulation

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
)

// object is a JSON object.
type object map[string]any

func (o object) text(key string) string { text, _ := o[key].(string); return text }

func (o object) list(key string) (items []object) {
	values, _ := o[key].([]any)
	for _, value := range values {
		items = append(items, value.(map[string]any))
	}
	return items
}

func (o object) sortedTexts(key string) (texts []string) {
	values, _ := o[key].([]any)
	for _, value := range values {
		texts = append(texts, value.(string))
	}
	slices.Sort(texts)
	return texts
}

func (o object) number(key string) int { n, _ := o[key].(float64); return int(n) }

func (o object) child(key string) object { child, _ := o[key].(map[string]any); return child }

// by indexes a list by one member of its items.
func (o object) by(key, member string) map[string]object {
	index := map[string]object{}
	for _, item := range o.list(key) {
		index[item.text(member)] = item
	}
	return index
}

type answer struct {
	object
	request string
	status  int
	raw     []byte
}

func (a answer) isOK() bool     { return a.status < 300 }
func (a answer) String() string { return fmt.Sprintf("%s: %d %.1500s", a.request, a.status, a.raw) }

// request sends "METHOD /path" below /api/v1. No request may answer 5xx.
func (w *world) request(token, request, mediaType string, body []byte) answer {
	method, path, _ := strings.Cut(request, " ")
	r := httptest.NewRequest(method, "/api/v1"+path, bytes.NewReader(body))
	r.Header.Set("Authorization", "Bearer "+token)
	r.Header.Set("Content-Type", mediaType)
	recorder := httptest.NewRecorder()
	w.handler.ServeHTTP(recorder, r)
	a := answer{request: request, status: recorder.Code, raw: recorder.Body.Bytes()}
	if strings.Contains(recorder.Header().Get("Content-Type"), "json") {
		w.check(json.Unmarshal(a.raw, &a.object))
	}
	w.require(a.status < 500, "%s", a)
	if mediaType != "application/json" {
		body = nil
	}
	if method != http.MethodGet {
		w.t.Logf("%s %.300s: %d %s", request, body, a.status, a.text("code")+a.text("id"))
	}
	if method != http.MethodGet && a.isOK() {
		w.check(w.noteCall(request))
	}
	return a
}

func (w *world) try(token, request string, body object) answer {
	var text []byte
	if body != nil {
		var err error
		text, err = json.Marshal(body)
		w.check(err)
	}
	return w.request(token, request, "application/json", text)
}

// must is try for a request that has to succeed.
func (w *world) must(token, request string, body object) answer {
	a := w.try(token, request, body)
	w.require(a.isOK(), "%s", a)
	return a
}

// expect requires the refusal that the model predicts, or success for "". It reports whether the request succeeded.
func (w *world) expect(refusal string, a answer) bool {
	if refusal == "" {
		w.require(a.isOK(), "%s", a)
		return true
	}
	w.require(!a.isOK() && a.text("code") == refusal, "want the refusal %s: %s", refusal, a)
	w.refused[refusal]++
	return false
}

// refuseIf returns a refusal's code if its condition holds, else "".
func refuseIf(holds bool, code string) string {
	if holds {
		return code
	}
	return ""
}

// expectFigures compares members of an answer with the model.
func (w *world) expectFigures(got object, want map[string]int, about any) {
	for _, key := range slices.Sorted(maps.Keys(want)) {
		w.require(got.number(key) == want[key], "%s is %d, want %d of %v: %v", key, got.number(key), want[key], about, got)
	}
}

func (w *world) get(token, path string) answer { return w.must(token, "GET "+path, nil) }

func (w *world) upload(token, path, name string, content []byte) answer {
	var body bytes.Buffer
	form := multipart.NewWriter(&body)
	part, err := form.CreateFormFile("file", name)
	w.check(err)
	_, err = part.Write(content)
	w.check(err)
	w.check(form.Close())
	return w.request(token, "POST "+path, form.FormDataContentType(), body.Bytes())
}

func (w *world) check(err error) { w.require(err == nil, "%v", err) }

func (w *world) require(holds bool, format string, args ...any) {
	if !holds {
		w.t.Fatalf(format, args...)
	}
}
