package server

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/gin-gonic/gin"

	"gongdi/config"
	"gongdi/internal/wechat/standin"
)

func TestPagesAreServedWithTheirPolicy(t *testing.T) {
	gin.SetMode(gin.ReleaseMode)
	platform := httptest.NewServer(standin.New(standin.Config{AppID: "wx", Secret: "s"}))
	defer platform.Close()
	before := func(env config.Environment, standin string) string {
		engine := gin.New()
		engine.RedirectTrailingSlash = false
		if err := servePages(engine, config.Settings{Env: env, Wechat: config.Wechat{BaseURL: standin}}); err != nil {
			t.Fatal(err)
		}
		web := httptest.NewServer(engine)
		t.Cleanup(web.Close)
		return web.URL
	}
	tried, alone, production := before(config.Development, platform.URL), before(config.Development, ""),
		before(config.Production, platform.URL)
	for _, c := range []struct {
		name, method, url, body string
		status                  int
		has                     string
	}{
		{"the first address leads to the console", "GET", alone + "/", "", 302, ""},
		{"the console", "GET", alone + "/office/", "", 200, "<title>"},
		{"a page of the console", "GET", alone + "/office/motions/01ABC", "", 200, "<title>"},
		{"the manual's first address leads to its contents", "GET", alone + "/manual/", "", 302, ""},
		{"the manual, in production too", "GET", production + "/manual/zh/guide.md", "", 200, `<h2 id="导入业主名册">`},
		{"a link between its pages", "GET", alone + "/manual/zh/README.md", "", 200, `<a href="guide.md">`},
		{"a picture of the manual", "GET", alone + "/manual/zh/pictures/vote.png", "", 200, "PNG"},
		{"nothing beside the manual", "GET", alone + "/manual/embed.go", "", 404, "not_found"},
		{"its head", "HEAD", alone + "/office/", "", 200, ""},
		{"an asset of an older build", "GET", alone + "/office/assets/index-0.js", "", 404, "not_found"},
		{"nothing above the folder", "GET", alone + "/office/../../embed.go", "", 404, ""},
		{"the phone before a stand-in", "GET", tried + "/phone/", "", 200, "<title>"},
		{"no phone without one", "GET", alone + "/phone/", "", 404, ""},
		{"no phone in production", "GET", production + "/phone/", "", 404, ""},
		{"a log-in code", "POST", tried + "/_standin/codes", `{"openid":"somebody"}`, 200, `"code"`},
		{"no code in production", "POST", production + "/_standin/codes", `{"openid":"somebody"}`, 404, ""},
	} {
		request, err := http.NewRequestWithContext(t.Context(), c.method, c.url, strings.NewReader(c.body))
		if err != nil {
			t.Fatal(err)
		}
		response, err := http.DefaultTransport.RoundTrip(request) // follows no redirect
		if err != nil {
			t.Fatal(err)
		}
		text, err := io.ReadAll(response.Body)
		if err := response.Body.Close(); err != nil {
			t.Error(err)
		}
		if err != nil || response.StatusCode != c.status || !strings.Contains(string(text), c.has) {
			t.Errorf("%s: %d %s %v", c.name, response.StatusCode, text, err)
		}
		page := response.StatusCode == http.StatusOK && !strings.Contains(c.url, "_standin")
		if policy := response.Header.Get("Content-Security-Policy"); page &&
			!strings.HasPrefix(policy, "default-src 'self';") {
			t.Errorf("%s: policy %q", c.name, policy)
		}
	}
}

func TestAForeignPageGetsNoCodeThroughTheServer(t *testing.T) {
	gin.SetMode(gin.ReleaseMode)
	platform := httptest.NewServer(standin.New(standin.Config{AppID: "wx", Secret: "s"}))
	defer platform.Close()
	engine := gin.New()
	if err := servePages(engine, config.Settings{Env: config.Development,
		Wechat: config.Wechat{BaseURL: platform.URL}}); err != nil {
		t.Fatal(err)
	}
	web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("From") != "" {
			r.RemoteAddr = r.Header.Get("From")
		}
		engine.ServeHTTP(w, r)
	}))
	defer web.Close()
	for header, value := range map[string]string{"Sec-Fetch-Site": "cross-site", "Origin": "https://elsewhere.example",
		"From": "192.0.2.7:4000"} {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, web.URL+"/_standin/codes",
			strings.NewReader(`{"openid":"somebody"}`))
		if err != nil {
			t.Fatal(err)
		}
		request.Header.Set(header, value)
		response, err := http.DefaultClient.Do(request)
		if err != nil {
			t.Fatal(err)
		}
		if err := response.Body.Close(); err != nil || response.StatusCode != http.StatusForbidden {
			t.Errorf("%s: %d %v", header, response.StatusCode, err)
		}
	}
}
