package cmd

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
)

// accountCall is a request to WeChat that needs an installation's settings. The others are in
// test/journey/system_outages_test.go.
type accountCall struct {
	name, path string
	errcode    int
	settings   map[string]string // besides those of the official account
	// attempt does what a person does, and returns whether it worked and what she reads.
	attempt               func(h *apitest.App, admin string) (worked bool, shown string)
	ifRefused, ifNoAnswer string
}

const tokenPath = "/cgi-bin/stable_token"

var accountCalls = []accountCall{
	{name: "log-in in the browser", path: "/sns/oauth2/access_token", errcode: 40226,
		ifRefused: "账号存在风险", ifNoAnswer: "系统暂时没有回应",
		attempt: func(h *apitest.App, _ string) (bool, string) {
			b := newBrowser(h, "newcomer")
			b.open(b.authorize("/"))
			return b.cookies[tokenCookie] != "", b.page
		}},
	{name: "saving the mini-program", path: tokenPath, errcode: 40125, ifRefused: "密钥有误", ifNoAnswer: "无法连接微信",
		attempt: saveSetting("wechat", map[string]any{"appid": "wx-mini", "secret": "mini"})},
	{name: "saving the official account", path: tokenPath, errcode: 40125, ifRefused: "密钥有误", ifNoAnswer: "无法连接公众号",
		settings: map[string]string{"WEB_APPID": "", "WEB_SECRET": "", "PUBLIC_URL": ""},
		attempt: saveSetting("official-account",
			map[string]any{"appid": "wx-web", "secret": "web", "public_url": publicURL})},
	{name: "the status page", path: tokenPath, errcode: 40125, ifRefused: "密钥有误", ifNoAnswer: "无法连接公众号",
		attempt: func(h *apitest.App, admin string) (bool, string) {
			status := string(h.Get(admin, statusRoute).Want(http.StatusOK).Raw)
			return strings.Contains(status, "公众号已连接"), status
		}},
	{name: "confirming the release", path: "/wxa/getwxacodeunlimit", errcode: 41030,
		ifRefused: "尚无正式版", ifNoAnswer: "无法连接微信",
		settings: map[string]string{"WECHAT_APPID": "wx-mini", "WECHAT_SECRET": "mini"},
		attempt: saveSetting("mini-program-release",
			map[string]any{"appid": "wx-mini", "released": true, "version": "00000000"})},
}

// saveSetting returns an attempt that counts as having worked if it changed the stored settings.
func saveSetting(name string, body map[string]any) func(*apitest.App, string) (bool, string) {
	return func(h *apitest.App, admin string) (bool, string) {
		count := func() (n int) {
			apitest.Check(h.T, h.DB.Read(h.T.Context()).Raw("SELECT COUNT(*) FROM settings").Scan(&n).Error)
			return n
		}
		before := count()
		answer := h.Put(admin, ofStaff+"system/"+name, body)
		return count() > before, string(answer.Raw)
	}
}

func TestWechatMayRefuseFailOrHangOnAnAccount(t *testing.T) {
	t.Run("refuses", func(t *testing.T) { checkAccountCalls(t, standin.Fault{}) })
	t.Run("fails", func(t *testing.T) { checkAccountCalls(t, standin.Fault{HTTP: http.StatusBadGateway}) })
	t.Run("hangs", func(t *testing.T) {
		dbtest.SkipUnlessLong(t)
		checkAccountCalls(t, standin.Fault{DelayMS: 60_000})
	})
}

// checkAccountCalls applies an outage to each call; the zero value stands for the call's own refusal. The calls run
// side by side, so that all hangs together last as long as one timeout.
func checkAccountCalls(t *testing.T, outage standin.Fault) {
	var running sync.WaitGroup
	defer running.Wait()
	for _, call := range accountCalls {
		platform := installOfficialAccount(t, dbtest.SQLiteAddress(t), true)
		for name, value := range call.settings {
			t.Setenv("GONGDI_"+name, value)
		}
		h := startWithSeed(t)
		admin := h.Staff(model.RoleAdmin, "520523")
		fault := outage
		fault.Path = call.path
		want := call.ifNoAnswer
		if outage == (standin.Fault{}) {
			fault.Errcode = call.errcode
			want = call.ifRefused
		}
		apitest.Check(t, platform.Fail(fault))
		running.Go(func() {
			t.Run(call.name, func(t *testing.T) {
				h.T = t
				call.check(h, admin, want, outage.DelayMS > 0)
			})
		})
	}
}

// check wants the first attempt to fail with some words, and the next to work.
func (call accountCall) check(h *apitest.App, admin, want string, hangs bool) {
	if worked, shown := call.attempt(h, admin); worked || !strings.Contains(shown, want) {
		h.T.Errorf("during the outage: worked %v, want %q in %s", worked, want, shown)
	}
	worked, shown := call.attempt(h, admin)
	// The status page gives up early, so the next looks may join the request that still hangs.
	for tries := 0; hangs && !worked && tries < 2; tries++ {
		worked, shown = call.attempt(h, admin)
	}
	if !worked {
		h.T.Errorf("after the outage: %s", shown)
	}
}
