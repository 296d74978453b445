package cmd

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/service/support/settings"
)

func TestTheCommandAndTheConsoleGiveTheSameMiniProgram(t *testing.T) {
	const appID, route = "wx0123456789abcdef", "/api/v1/staff/system/mini-program.zip"
	folder, command := install(t, "production") // it has neither a key nor a database
	file := filepath.Join(folder, "project.zip")
	for _, c := range []struct {
		name, url string
		exit      int
	}{{"HTTP", "http://gongdi.example.cn", 1}, {"HTTPS", publicURL, 0}, {"an existing file", publicURL + ":8443", 1}} {
		if exit, said := command("", "miniprogram", file, "--appid", appID, "--url", c.url); exit != c.exit {
			t.Fatalf("%s: %d %s", c.name, exit, said)
		}
	}
	written, err := os.ReadFile(file)
	apitest.Check(t, err)
	h := apitest.SQLite(t)
	admin := h.Staff(model.RoleAdmin, "520523001")
	if !bytes.Equal(h.Post(admin, route, map[string]any{"appid": appID, "url": publicURL}).Want(200).Raw, written) {
		t.Error("the two zips differ")
	}
	h.Post(admin, route, map[string]any{"appid": "wx1", "url": publicURL}).Code(422, "invalid_request")
}

// startWithSeed serves as gongdi serve does after a start or a reload.
func startWithSeed(t *testing.T) *apitest.App {
	t.Helper()
	h := serveInProcess(t, time.Now)
	apitest.Check(t, h.System.SeedRelease(t.Context()))
	h.System.Reload = nil // no loop applies settings here
	return h
}

func TestCodesWaitForTheMiniProgramsRelease(t *testing.T) {
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		platform := installOfficialAccount(t, address, true)
		h := startWithSeed(t)
		admin := h.Staff(model.RoleAdmin, "520523001")
		say := func(appID string, released bool, version string) apitest.Answer {
			return h.Put(admin, "/api/v1/staff/system/mini-program-release",
				map[string]any{"appid": appID, "released": released, "version": version})
		}
		want := func(released bool, status string) {
			t.Helper()
			h = startWithSeed(t)
			site := h.Get("", "/api/v1/public/site")
			if site.At("mini_program") != released || site.At("mini_program_unreleased") == released ||
				(h.Codes.InBrowser || h.Codes.OnPaper) == released {
				t.Errorf("%s: %s", status, site.Raw)
			}
			if shown := string(h.Get(admin, "/api/v1/staff/system/status").Raw); !strings.Contains(shown, status) {
				t.Errorf("%s is not in %s", status, shown)
			}
		}
		own := h.System.MiniProgram.Version()
		h.Put(admin, "/api/v1/staff/system/wechat", map[string]any{"appid": "wx-mini", "secret": "mini"}).Want(204)
		want(false, "仍使用公众号的二维码")
		h.Post("", "/api/v1/auth/wechat", map[string]any{"code": platform.LoginCode("reviewer")}).Want(200)

		say("wx-earlier", true, own).Code(422, "invalid_request")
		for errcode, reason := range map[int]string{41030: "尚无正式版", 48001: "48001"} {
			apitest.Check(t, platform.Fail(standin.Fault{Path: "/wxa/getwxacodeunlimit", Errcode: errcode, Times: 1}))
			if detail := say("wx-mini", true, own).Code(422, "wechat_check_failed").Text("detail"); !strings.Contains(detail, reason) {
				t.Errorf("%d: %s", errcode, detail)
			}
		}
		want(false, "尚未发布")
		say("wx-mini", true, own).Want(204)
		want(true, "与本系统的代码包一致")
		say("wx-mini", true, "00000000").Want(204)
		h.Put(admin, "/api/v1/staff/system/wechat", map[string]any{"appid": "wx-mini", "secret": "mini"}).Want(204)
		want(true, "请重新下载、上传并发布")

		t.Setenv("GONGDI_WECHAT_APPID", "wx-another")
		want(false, "尚未发布")
		t.Setenv("GONGDI_WECHAT_APPID", "")
		want(true, "已打印的码继续有效")
		say("wx-mini", false, own).Want(204)
		t.Setenv("GONGDI_WEB_APPID", "")
		t.Setenv("GONGDI_WEB_SECRET", "")
		want(false, "打印件不带码")
		if h.Voting.ByPhone {
			t.Error("ballot papers still carry a code")
		}
	})
}

func TestAnUpgradedInstallationKeepsItsCodes(t *testing.T) {
	for _, where := range []string{"environment", "console"} {
		t.Run(where, func(t *testing.T) {
			installMigrated(t)
			if where == "environment" {
				t.Setenv(settings.WechatAppID, "wx-old")
			} else {
				h := openTestApp(t, time.Now)
				apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error {
					return settings.Add(tx, h.keys, settings.WechatAppID, "wx-old")
				}))
			}
			for start := range 2 {
				if startWithSeed(t).Codes.OnPaper {
					t.Errorf("start %d prints no codes", start)
				}
			}
		})
	}
}
