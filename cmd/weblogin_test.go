package cmd

import (
	"context"
	"html"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat"
	"gongdi/internal/wechat/standin"
	"gongdi/service/support/identity"
)

const (
	publicURL   = "https://gongdi.example.cn"
	tokenCookie = "__Host-gongdi-token"
)

// serveInProcess serves the application that the environment describes, on a clock that the test turns.
func serveInProcess(t *testing.T, now func() time.Time) *apitest.App {
	t.Helper()
	h := openTestApp(t, now)
	web := httptest.NewServer(h.API.Handler())
	t.Cleanup(web.Close)
	return &apitest.App{Server: h.Server, T: t, URL: web.URL}
}

// wechatBrowser is somebody's browser inside WeChat. It follows no redirect by itself.
type wechatBrowser struct {
	app     *apitest.App
	cookies map[string]string
	page    string // the last that it showed
}

func newBrowser(app *apitest.App, person string) *wechatBrowser {
	return &wechatBrowser{app: app, cookies: map[string]string{standin.PersonCookie: person}}
}

var linkPattern = regexp.MustCompile(`<a href="([^"]+)"`)

// open returns the status, and where the redirect or the page's button leads.
func (b *wechatBrowser) open(address string, header ...string) (status int, next string) {
	t := b.app.T
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet,
		strings.Replace(address, publicURL, b.app.URL, 1), nil)
	apitest.Check(t, err)
	if request.URL.Hostname() != "127.0.0.1" {
		t.Fatalf("led to %q", address)
	}
	request.Header.Set("User-Agent", "MicroMessenger/8.0")
	for i := 0; i < len(header); i += 2 {
		request.Header.Set(header[i], header[i+1])
	}
	for name, value := range b.cookies {
		request.Header.Add("Cookie", name+"="+value)
	}
	response, err := http.DefaultTransport.RoundTrip(request)
	apitest.Check(t, err)
	defer response.Body.Close()
	for _, cookie := range response.Cookies() {
		b.cookies[cookie.Name] = cookie.Value
	}
	page, err := io.ReadAll(response.Body)
	apitest.Check(t, err)
	b.page = string(page)
	if m := linkPattern.FindSubmatch(page); m != nil {
		next = html.UnescapeString(string(m[1]))
	}
	return response.StatusCode, next
}

// authorize goes as far as WeChat's answer, and returns the callback.
func (b *wechatBrowser) authorize(to string) string {
	_, atWechat := b.open(publicURL + "/oauth/start?to=" + url.QueryEscape(to))
	_, callback := b.open(atWechat, "Sec-Fetch-User", "?1")
	return callback
}

func (b *wechatBrowser) logIn() (residentID string) {
	b.app.T.Helper()
	b.open(b.authorize("/"))
	return b.app.Get(b.cookies[tokenCookie], "/api/v1/me").Want(200).Text("id")
}

func installOfficialAccount(t *testing.T, address string, linked bool) *standin.Platform {
	t.Helper()
	platform := standin.New(standin.Config{AppID: "wx-mini", Secret: "mini", Official: standin.OfficialAccount{
		AppID: "wx-web", Secret: "web", Domain: "gongdi.example.cn", Linked: linked}})
	t.Cleanup(platform.Close)
	web := httptest.NewServer(platform)
	t.Cleanup(web.Close)
	install(t, "development")
	for name, value := range map[string]string{"DATABASE": address, "WECHAT_BASE_URL": web.URL,
		"WEB_APPID": "wx-web", "WEB_SECRET": "web", "PUBLIC_URL": publicURL} {
		t.Setenv("GONGDI_"+name, value)
	}
	return platform
}

func TestAStateServesOnceInItsOwnBrowser(t *testing.T) {
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		platform := installOfficialAccount(t, address, true)
		clock := &apitest.App{}
		h := serveInProcess(t, clock.Now)
		mine, other := newBrowser(h, "mine"), newBrowser(h, "other")
		refused := func(name string, b *wechatBrowser, callback string) {
			t.Helper()
			why := identity.ErrLoginState
			if !strings.Contains(callback, "code=") {
				why = wechat.ErrCodeInvalid
			}
			delete(b.cookies, tokenCookie)
			if status, _ := b.open(callback); status != 403 || b.cookies[tokenCookie] != "" ||
				!strings.Contains(b.page, why.Detail) {
				t.Errorf("%s: %d", name, status)
			}
		}
		const door = "/pages/door/index?scene=m%3A1"
		_, atWechat := mine.open(publicURL + "/oauth/start?to=" + url.QueryEscape(door))
		_, callback := mine.open(atWechat)
		refused("a browser that began no log-in", other, callback)
		other.authorize("/")
		refused("a browser that began another", other, callback)
		if status, next := mine.open(callback); status != 303 || next != "/phone/#"+door {
			t.Fatalf("its own browser: %d %s", status, next)
		}
		refused("another browser after the log-in", other, callback)
		_, fresh := mine.open(atWechat)
		refused("a used state with a fresh code", mine, fresh)
		clock.Wait(10 * time.Second)
		refused("the same callback ten seconds later", mine, callback)
		late := mine.authorize("/")
		clock.Wait(30 * time.Minute)
		refused("after half an hour", mine, late)
		if calls := platform.Calls("/sns/oauth2/access_token"); calls != 1 {
			t.Errorf("%d codes reached WeChat", calls)
		}
		refused("no code", mine, strings.Replace(mine.authorize("/"), "code=", "none=", 1))
		for _, to := range []string{"https://elsewhere.example/", "//elsewhere.example", "/pages/../../office/",
			"/pages/a\r\nb"} {
			if _, next := mine.open(mine.authorize(to)); next != "/phone/#/" {
				t.Errorf("%q leads to %q", to, next)
			}
		}
		if first := mine.logIn(); first != mine.logIn() || first == other.logIn() {
			t.Error("residents are not told apart by their openids")
		}
	})
}

func TestARepeatedCallbackGetsTheOutcomeOfTheFirst(t *testing.T) {
	const redeem = "/sns/oauth2/access_token"
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		platform := installOfficialAccount(t, address, true)
		t.Setenv("GONGDI_WEB_UNIONID", "true")
		instant := time.Now()
		now := func() time.Time { return instant }
		h, replica := serveInProcess(t, now), serveInProcess(t, now)
		mine := newBrowser(h, "mine")
		callback := mine.authorize("/")
		apitest.Check(t, platform.Fail(standin.Fault{Path: redeem, DelayMS: 300}))
		var running sync.WaitGroup
		var repeats []*wechatBrowser
		for _, app := range []*apitest.App{h, replica, h, replica} {
			b := &wechatBrowser{app: app, cookies: maps.Clone(mine.cookies)}
			repeats = append(repeats, b)
			running.Go(func() { b.open(callback) })
		}
		running.Wait()
		if status, _ := mine.open(callback); status != 303 || platform.Calls(redeem) != 1 {
			t.Fatalf("afterwards: %d, and %d codes reached WeChat", status, platform.Calls(redeem))
		}
		for i, b := range repeats {
			if b.cookies[tokenCookie] != mine.cookies[tokenCookie] {
				t.Errorf("repetition %d has another session: %s", i, b.page)
			}
		}
		replica.Get(mine.cookies[tokenCookie], "/api/v1/me").Want(200)

		other := newBrowser(h, "other")
		usedCode, _, _ := strings.Cut(callback, "&state=")
		_, ownState, _ := strings.Cut(other.authorize("/"), "&state=")
		for _, why := range []string{wechat.ErrCodeInvalid.Detail, identity.ErrLoginState.Detail} {
			if status, _ := other.open(usedCode + "&state=" + ownState); status != 403 || !strings.Contains(other.page, why) {
				t.Errorf("the used code in another browser's log-in: %d %s", status, other.page)
			}
		}
		_, atWechat := other.open(publicURL + "/oauth/start")
		_, preview := other.open(atWechat)
		for range 2 {
			if other.open(preview); !strings.Contains(other.page, wechat.ErrSnapshot.Detail) {
				t.Errorf("a snapshot: %s", other.page)
			}
		}
		checkHangingUp(t, mine)
	})
}

// checkHangingUp checks that a callback whose browser has hung up still logs in, for its repetition.
func checkHangingUp(t *testing.T, b *wechatBrowser) {
	t.Helper()
	callback, err := url.Parse(b.authorize("/"))
	apitest.Check(t, err)
	ctx, hangUp := context.WithCancel(t.Context())
	hangUp()
	first, _, err := b.app.Identity.FinishWebLogin(ctx, identity.WebCallback{Ticket: b.cookies["__Host-gongdi-login"],
		State: callback.Query().Get("state"), Code: callback.Query().Get("code")})
	apitest.Check(t, err)
	if status, _ := b.open(callback.String()); status != 303 || b.cookies[tokenCookie] != first.Token {
		t.Errorf("after hanging up: %d", status)
	}
}

func TestIdentitiesAreJoinedByTheUnionIDAlone(t *testing.T) {
	t.Run("under one Open Platform account", func(t *testing.T) { checkJoining(t, true) })
	t.Run("without one", func(t *testing.T) { checkJoining(t, false) })
}

func checkJoining(t *testing.T, linked bool) {
	t.Helper()
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		platform := installOfficialAccount(t, address, linked)
		before := serveInProcess(t, time.Now)
		silent, returning := newBrowser(before, "silent").logIn(), newBrowser(before, "returning").logIn()
		t.Setenv("GONGDI_WECHAT_APPID", "wx-mini")
		t.Setenv("GONGDI_WECHAT_SECRET", "mini")
		h := serveInProcess(t, time.Now)
		h.Wechat = platform
		inMini := func(person string) string { return h.Get(h.Resident(person), "/api/v1/me").Text("id") }
		if newBrowser(h, "returning").logIn() != returning || (inMini("returning") == returning) != linked {
			t.Errorf("first in the browser, linked %v", linked)
		}
		if (inMini("new") == newBrowser(h, "new").logIn()) != linked {
			t.Errorf("first in the mini-program, linked %v", linked)
		}
		if inMini("silent") == silent || newBrowser(h, "silent").logIn() != silent {
			t.Error("an identity whose unionid was not known changed its resident")
		}
		preview := newBrowser(h, "previewed")
		_, atWechat := preview.open(publicURL + "/oauth/start")
		_, callback := preview.open(atWechat) // without a tap
		if status, _ := preview.open(callback); status != 403 || preview.cookies[tokenCookie] != "" ||
			!strings.Contains(preview.page, wechat.ErrSnapshot.Detail) {
			t.Errorf("a snapshot's made-up account: %d", status)
		}
	})
}
