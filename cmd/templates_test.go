package cmd

import (
	"context"
	"maps"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/service/support/messages"
)

const (
	templatesRoute = "/api/v1/staff/system/message-templates"
	templateRoute  = "/api/v1/staff/system/message-template"
	statusRoute    = "/api/v1/staff/system/status"
)

// installMiniProgram gives the AppID in the environment, which must leave the template to the console.
func installMiniProgram(t *testing.T, address string) *standin.Platform {
	t.Helper()
	platform := installOfficialAccount(t, address, true)
	t.Setenv("GONGDI_WECHAT_APPID", "wx-mini")
	t.Setenv("GONGDI_WECHAT_SECRET", "mini")
	return platform
}

// pushTo has a new resident allow a template and be told of something, and returns what reached the phone.
func pushTo(t *testing.T, h *apitest.App, platform *standin.Platform, template, kind string) standin.Message {
	t.Helper()
	openID := "o-" + store.NewID()
	login := h.Post("", "/api/v1/auth/wechat", map[string]any{"code": platform.LoginCode(openID)}).Want(200)
	platform.Grant(openID, template, 1)
	h.Post(login.Text("token"), "/api/v1/me/subscriptions",
		map[string]any{"results": map[string]any{template: "accept"}}).Want(200)
	notification := messages.Notification{Kind: kind, AboutType: "notice", AboutID: "n1", Text: "明天停水",
		PushText: "明天停水", Fields: map[string]string{"title": "停水通知"}, Urgent: true}
	apitest.Check(t, store.Tx(t.Context(), h.DB, func(tx *gorm.DB) error {
		return messages.Send(tx, []string{login.Text("resident", "id")}, notification, time.Now().Add(-time.Second))
	}))
	apitest.Check(t, h.Messages.Push(t.Context()))
	delivered := platform.Messages(openID)
	if len(delivered) != 1 || delivered[0].Template != template {
		t.Fatalf("%s reached the phone as %+v, want one of %s", kind, delivered, template)
	}
	return delivered[0]
}

// awaitReplicaReload lets a running replica find changed settings by itself, and serves its new services.
func awaitReplicaReload(t *testing.T, replica *app) *apitest.App {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	apitest.Check(t, err)
	web := newWebServer(listener, replica.effective)
	t.Cleanup(func() { apitest.Check(t, web.Close()) })
	web.setServices(replica)
	replica.awaitReload(ctx, web)
	return &apitest.App{Server: replica.Server, T: t, URL: "http://" + listener.Addr().String()}
}

func TestEveryReplicaPushesWithTheChosenTemplate(t *testing.T) {
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		platform := installMiniProgram(t, address)
		h := startWithSeed(t)
		replica := openTestApp(t, time.Now)
		admin := h.Staff(model.RoleAdmin, "520523001")
		offer := h.Get(admin, templatesRoute).Want(200)
		if offer.Text("items", 1, "id") != "standin-community" || offer.At("items", 1, "long_term") != true ||
			offer.At("items", 1, "chosen") != false {
			t.Fatalf("%s", offer.Raw)
		}
		h.Put(admin, templateRoute, map[string]any{"template_id": "standin-community",
			"fields": []any{map[string]any{"key": "name7", "value": "=临江社区"}}}).Want(204)

		other := awaitReplicaReload(t, replica)
		sent := pushTo(t, other, platform, "standin-community", "notice")
		delete(sent.Data, "time3")
		want := map[string]standin.Text{
			"thing2": {Value: "停水通知"}, "thing5": {Value: "明天停水"}, "enum_string1": {Value: "社区通知"},
			"name7": {Value: "临江社区"},
		}
		if !maps.Equal(sent.Data, want) || sent.Page != "pages/inbox/index?about=n1&kind=notice" {
			t.Errorf("%+v", sent)
		}
		other.Get(admin, templatesRoute).Want(200).Has(`"chosen":true`, "=临江社区")
		other.Get(admin, statusRoute).Want(200).Has("全部提醒使用模板“社区事务提醒”", `"templates_fixed":false`)

		t.Setenv("GONGDI_WECHAT_TEMPLATES", `{"*":{"id":"own","fields":{"text":"thing1"}}}`)
		h = startWithSeed(t)
		pushTo(t, h, platform, "own", "notice")
		h.Get(admin, statusRoute).Want(200).Has("以服务器配置文件为准", `"templates_fixed":true`).Lacks("社区事务提醒")
		h.Put(admin, templateRoute, map[string]any{"template_id": "standin-news"}).Code(409, "setting_fixed")

		t.Setenv("GONGDI_WECHAT_TEMPLATES", "")
		t.Setenv("GONGDI_WECHAT_APPID", "wx-another")
		startWithSeed(t).Get(admin, statusRoute).Want(200).Lacks("社区事务提醒")
		t.Setenv("GONGDI_WECHAT_APPID", "wx-mini")
		h = startWithSeed(t)
		h.Get(admin, statusRoute).Want(200).Has("社区事务提醒")
		h.Put(admin, templateRoute, map[string]any{"template_id": ""}).Want(204)
		startWithSeed(t).Get(admin, statusRoute).Want(200).Lacks("社区事务提醒")
	})
}

func TestATemplateThatCannotServeIsRefused(t *testing.T) {
	installMigrated(t)
	platform := installMiniProgram(t, os.Getenv("GONGDI_DATABASE"))
	h := startWithSeed(t)
	admin := h.Staff(model.RoleAdmin, "520523001")
	for id, reason := range map[string]string{"deleted": "没有这个模板", "standin-payment": "没有能写消息内容的栏目"} {
		h.Put(admin, templateRoute, map[string]any{"template_id": id}).Code(422, "invalid_request").Has(reason)
	}
	apitest.Check(t, platform.Fail(standin.Fault{Path: "/wxaapi/newtmpl/gettemplate", Errcode: 48001, Times: 2}))
	h.Get(admin, templatesRoute).Code(422, "wechat_check_failed").Has("没有这项接口权限")
	h.Put(admin, templateRoute, map[string]any{"template_id": "standin-news"}).Code(422, "wechat_check_failed")
	startWithSeed(t).Get(admin, templatesRoute).Want(200).Lacks(`"chosen":true`)
}

func TestThePrintedExamplesOfTemplatesWorkWhenPasted(t *testing.T) {
	example := regexp.MustCompile(`(?m)^#?(GONGDI_WECHAT_TEMPLATES=.*)$`)
	for _, page := range []string{".env.example", "docs/operate/miniprogram.md", "docs/zh/deploy.md"} {
		text, err := os.ReadFile(filepath.Join("..", page))
		apitest.Check(t, err)
		t.Run(filepath.Base(page), func(t *testing.T) {
			lines := example.FindAllSubmatch(text, -1)
			if len(lines) != 1 { // a later line would replace the example
				t.Fatalf("%d lines set the templates, want 1", len(lines))
			}
			file := filepath.Join(t.TempDir(), "gongdi.env")
			apitest.Check(t, os.WriteFile(file, lines[0][1], 0o600))
			installMigrated(t)
			platform := installMiniProgram(t, os.Getenv("GONGDI_DATABASE"))
			pasted, err := config.Read(file)
			apitest.Check(t, err)
			t.Setenv("GONGDI_WECHAT_TEMPLATES", pasted.Wechat.Templates)
			h := startWithSeed(t)
			if sent := pushTo(t, h, platform, "NOTICE_TEMPLATE_ID", "notice"); sent.Data["thing1"].Value != "停水通知" {
				t.Errorf("%+v", sent)
			}
			if sent := pushTo(t, h, platform, "TEMPLATE_ID", "complaint"); sent.Data["thing1"].Value != "明天停水" {
				t.Errorf("%+v", sent)
			}
		})
	}
}
