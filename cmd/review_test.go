package cmd

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"gongdi/api"
	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/internal/accesslog"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/identity"
)

const (
	insideAddress, outsideAddress = "192.0.2.7", "203.0.113.9"
	sessionPath                   = "/api/v1/staff/session"
)

func createAccount(h *apitest.App, name string, role model.Role) {
	h.T.Helper()
	_, err := h.Identity.CreateStaff(h.T.Context(), identity.Console, identity.NewStaff{Username: name, Role: role,
		AreaCode: apitest.Street, Password: apitest.Password})
	apitest.Check(h.T, err)
}

func logInFrom(h *apitest.App, address, name, password, totp string) apitest.Answer {
	h.T.Helper()
	return h.Do(http.MethodPost, "", sessionPath, map[string]any{"username": name, "password": password, "totp": totp},
		"X-Forwarded-For", address)
}

func TestStaffCallOnlyFromTheirNetworks(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		install(t, "development")
		t.Setenv("GONGDI_DATABASE", address)
		t.Setenv("GONGDI_STAFF_NETWORKS", "192.0.2.0/24, 2001:db8::/32")
		t.Setenv("GONGDI_TRUSTED_PROXIES", "127.0.0.1")
		t.Setenv("GONGDI_RATE_LIMIT", "0")
		h := serveInProcess(t, time.Now)
		call := func(from, method, token, path string, body any) apitest.Answer {
			return h.Do(method, token, path, body, "X-Forwarded-For", from)
		}
		enrol := func(name string, role model.Role) (token, recovery string) {
			createAccount(h, name, role)
			token = logInFrom(h, insideAddress, name, apitest.Password, "").Want(200).Text("token")
			call(outsideAddress, "GET", token, sessionPath, nil).Code(403, "network_not_allowed")
			logInFrom(h, outsideAddress, name, apitest.Password, "").Code(403, "network_not_allowed")
			offer := call(insideAddress, "POST", token, "/api/v1/staff/totp", map[string]any{"password": apitest.Password})
			code, err := totp.GenerateCode(offer.Text("secret"), time.Now())
			apitest.Check(t, err)
			confirmed := call(insideAddress, "POST", token, "/api/v1/staff/totp/confirm", map[string]any{"code": code})
			return token, confirmed.Text("recovery_codes", 0)
		}
		clerk, clerkCode := enrol("clerk", model.RoleStreet)
		_, gridCode := enrol("walker", model.RoleGrid)
		for _, r := range h.API.Routes() {
			if r.Audience == api.Staff {
				call(outsideAddress, r.Method, clerk, r.Path, nil).Code(403, "network_not_allowed")
			}
		}
		for range 11 { // would lock the account
			logInFrom(h, outsideAddress, "clerk", "wrong", "").Code(403, "network_not_allowed")
		}
		logInFrom(h, outsideAddress, "clerk", apitest.Password, clerkCode).Code(403, "network_not_allowed")
		logInFrom(h, "2001:db8::1", "clerk", apitest.Password, clerkCode).Want(200)
		call(outsideAddress, "GET", "", sessionPath, nil).Code(403, "network_not_allowed")
		call(insideAddress+", "+outsideAddress, "GET", clerk, sessionPath, nil).Code(403, "network_not_allowed")
		call(outsideAddress, "GET", "", "/api/v1/public/site", nil).Want(200)

		logInFrom(h, outsideAddress, "walker", apitest.Password, "").Code(401, "totp_required")
		grid := logInFrom(h, outsideAddress, "walker", apitest.Password, gridCode).Want(200).Text("token")
		call(outsideAddress, "GET", grid, "/api/v1/staff/todo", nil).Want(200)

		t.Setenv("GONGDI_TRUSTED_PROXIES", "")
		logInFrom(serveInProcess(t, time.Now), insideAddress, "clerk", apitest.Password, "").Code(403,
			"network_not_allowed")
	})
}

func TestTheAccessLogNamesRoutesAndNothingThatWasSent(t *testing.T) {
	folder, _ := installMigrated(t)
	t.Setenv("GONGDI_ACCESS_LOG", filepath.Join(folder, "access"))
	t.Setenv("GONGDI_TRUSTED_PROXIES", "127.0.0.1")
	h := serveInProcess(t, time.Now)
	createAccount(h, "secret-name", model.RoleStreet)
	entered := logInFrom(h, insideAddress, "secret-name", apitest.Password, "").Want(200)
	h.Get(entered.Text("token"), "/api/v1/staff/motions/secret-id?q=secret-query").Want(404)
	h.Put("", "/api/v1/motions/secret/ballots/secret", map[string]any{"choice": "secret"}).Want(401)
	h.Get("", "/secret").Want(404)
	names, err := filepath.Glob(filepath.Join(folder, "access", "*.jsonl"))
	apitest.Check(t, err)
	var lines []string
	for _, name := range names { // two at midnight
		text, err := os.ReadFile(name)
		apitest.Check(t, err)
		lines = append(lines, strings.Fields(string(text))...)
	}
	id := entered.Text("staff", "id")
	want := []accesslog.Entry{
		{Address: insideAddress, AccountID: id, Method: "POST", Route: sessionPath, Status: 200},
		{Address: "127.0.0.1", AccountID: id, Method: "GET", Route: "/api/v1/staff/motions/:id", Status: 404},
		{Address: "127.0.0.1", Method: "PUT", Route: "/api/v1/motions/:id/ballots/:voter_id", Status: 401},
		{Address: "127.0.0.1", Method: "GET", Route: "none", Status: 404},
	}
	if len(lines) != len(want) {
		t.Fatal(lines)
	}
	for i, line := range lines {
		var got accesslog.Entry
		apitest.Check(t, json.Unmarshal([]byte(line), &got))
		want[i].Time, want[i].RequestID = got.Time, got.RequestID
		if got != want[i] || got.Time.IsZero() || strings.Contains(line, "secret") {
			t.Error(line)
		}
	}
}

func TestWrongSettingsOfTheReviewAreNamed(t *testing.T) {
	for name, value := range map[string]string{"GONGDI_STAFF_NETWORKS": "10.0.0.0/8,office",
		"GONGDI_STAFF_PASSWORD_DAYS": "-1",
		"GONGDI_ACCESS_LOG_DAYS":     "365", "GONGDI_WEB_APPID": "wx-alone", "GONGDI_WEB_VERIFY_FILE": "*.txt"} {
		t.Run(name, func(t *testing.T) {
			install(t, "development")
			t.Setenv(name, value)
			if _, err := config.Read(""); err == nil || !strings.Contains(err.Error(), name) {
				t.Error(err)
			}
		})
	}
}

func TestTheEnvironmentsSponsorPrevails(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	const site = "/api/v1/staff/system/site"
	data, _ := installMigrated(t)
	t.Setenv("GONGDI_SPONSOR", "织金县住房和城乡建设局")
	h, code := startEmpty(t)
	h.Post("", "/api/v1/public/setup", newSetup(code, data)).Want(204)
	admin := logInFrom(h, insideAddress, "boss", apitest.Password, "").Text("token")
	body := map[string]any{"sponsor": "另一单位", "data_handler": "织金县数据中心", "icp_filing": "黔ICP备00000000号",
		"police_filing": "", "app_filing": ""}
	h.Put(admin, site, body).Code(409, "setting_fixed")
	body["sponsor"] = ""
	h.Put(admin, site, body).Want(204)
	if got := h.Get("", "/api/v1/public/site"); got.Text("sponsor") != "织金县住房和城乡建设局" ||
		got.Text("icp_filing") != "黔ICP备00000000号" || got.At("official_account") != false {
		t.Errorf("%s", got.Raw)
	}
	const handler = "个人信息处理者：织金县数据中心，具体事务由织金县文腾街道办事处办理。"
	if text := h.Get("", "/api/v1/public/privacy").Text("text"); !strings.Contains(text, handler) {
		t.Errorf("the privacy notice names another handler: %s", text)
	}
}
