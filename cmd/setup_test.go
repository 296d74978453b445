package cmd

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/service/assessment"
)

const sheetPassphrase = "R8KD-5MWT-Q2HX-9FCN-J7VA-3PGE"

// startEmpty runs gongdi serve on a database without accounts, and returns a client and the link's code.
func startEmpty(t *testing.T) (client *apitest.App, code string) {
	t.Helper()
	t.Setenv("GONGDI_LISTEN", "127.0.0.1:0")
	ctx, stop := context.WithCancel(t.Context())
	printed, out := io.Pipe()
	ended := make(chan int, 1)
	go func() {
		ended <- runCommand(&environment{Context: ctx, out: out, now: time.Now}, []string{"serve"})
		out.Close()
	}()
	t.Cleanup(func() {
		if stop(); <-ended != 0 {
			t.Error("serve failed")
		}
	})
	link := regexp.MustCompile(`(http://\S+)/office/#/setup\?code=(\w+)`)
	for lines := bufio.NewScanner(printed); lines.Scan(); {
		if m := link.FindStringSubmatch(lines.Text()); m != nil {
			go io.Copy(io.Discard, printed) //nolint:errcheck // ends with the server
			return &apitest.App{Server: apitest.SQLite(t).Server, T: t, URL: m[1]}, m[2]
		}
	}
	t.Fatal("no link was printed")
	return nil, ""
}

func newSetup(code, folder string) map[string]any {
	account := func(name string) map[string]any {
		return map[string]any{"name": "测试", "username": name, "password": apitest.Password}
	}
	return map[string]any{
		"code": code, "accounts": []any{account("boss"), account("first"), account("second")},
		"area": map[string]any{"county_code": "520524", "county_name": "织金县", "street_code": "520524002",
			"street_name": "文腾街道"},
		"backup": map[string]any{"folder": folder, "passphrase": sheetPassphrase},
	}
}

func TestTheFirstStartIsCompletedOnceAndOnlyWithItsLink(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	const setup, system = "/api/v1/public/setup", "/api/v1/staff/system"
	platform := standin.New(standin.Config{AppID: "wx-new", Secret: "the-secret", Now: time.Now})
	defer platform.Close()
	wechat := httptest.NewServer(platform)
	defer wechat.Close()
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		data, _ := install(t, "development")
		t.Setenv("GONGDI_DATABASE", address)
		t.Setenv("GONGDI_WECHAT_BASE_URL", wechat.URL)
		h, code := startEmpty(t)
		folder := filepath.Join(data, "nightly")
		with := func(step string, value any) map[string]any {
			body := newSetup(code, folder)
			body[step] = value
			return body
		}
		h.Post("", setup, newSetup("", folder)).Code(403, "setup_code_invalid")
		h.Post("", setup+"/check", newSetup(strings.Repeat("0", 24), folder)).Code(403, "setup_code_invalid")
		h.Post("", setup, map[string]any{"code": code}).Code(422, "invalid_request")
		h.Post("", setup, newSetup(code, filepath.Join(os.Getenv("GONGDI_DATA_KEY_FILE"), "x"))).Code(422,
			"backup_folder_unwritable")
		h.Post("", setup, with("wechat", map[string]any{"appid": "wx-new", "secret": "wrong"})).Code(422,
			"wechat_check_failed")
		weak := newSetup(code, folder)
		weak["accounts"].([]any)[2].(map[string]any)["password"] = "short"
		if at := h.Post("", setup, weak).Want(422).Text("errors", 0, "location"); at != "body.accounts[2].password" {
			t.Errorf("a weak password is refused at %s", at)
		}
		if h.Get("", setup).At("needed") != true {
			t.Fatal("a refused setup stored something")
		}

		h.Post("", setup, with("wechat", map[string]any{"appid": "wx-new", "secret": "the-secret"})).Want(204)
		h.Post("", setup, newSetup(code, folder)).Code(409, "setup_done")
		h.Post("", "/api/v1/auth/wechat", map[string]any{"code": platform.LoginCode("somebody")}).Want(200)
		if text := h.Get("", "/api/v1/public/privacy").Text("text"); !strings.Contains(text, "织金县文腾街道办事处") {
			t.Errorf("the office is not the one that was set up: %s", text)
		}
		logIn := func(name string) apitest.Answer {
			return h.Post("", "/api/v1/staff/session", map[string]any{"username": name, "password": apitest.Password})
		}
		admin := logIn("boss").Want(200).Text("token")
		if areas := h.Get(admin, "/api/v1/staff/areas").Want(200); bytes.Contains(areas.Raw, []byte("520523")) ||
			!bytes.Contains(areas.Raw, []byte("文腾街道")) || logIn("first").At("staff", "must_change_password") != true {
			t.Errorf("%s", areas.Raw)
		}
		for range 600 {
			if bytes.Contains(h.Get(admin, system+"/backups").Raw, []byte(`"state":"verified"`)) {
				break
			}
			time.Sleep(100 * time.Millisecond)
		}
		if first := h.Get(admin, system+"/backups"); first.Text("items", 0, "state") != "verified" ||
			filepath.Dir(first.Text("items", 0, "path")) != folder || first.Text("warning") != "" {
			t.Errorf("the first backup: %s", first.Raw)
		}
		status := h.Get(admin, system+"/status").Want(http.StatusOK)
		if !strings.Contains(status.Text("checks", 1, "summary"), "同一磁盘") || status.Text("checks", 3, "level") != "ok" {
			t.Errorf("%s", status.Raw)
		}
		var stored []string
		db := openTestApp(t, time.Now).db.Read(t.Context())
		apitest.Check(t, db.Raw("SELECT content FROM settings").Scan(&stored).Error)
		if all := strings.Join(stored, " "); strings.Contains(all, "the-secret") || strings.Contains(all, "织金") {
			t.Errorf("settings are stored in the clear: %s", all)
		}
		t.Setenv("GONGDI_WECHAT_APPID", "wx-environment")
		if w := openTestApp(t, time.Now).effective.Wechat; w.AppID != "wx-environment" || w.Secret != "" {
			t.Errorf("the environment does not prevail: %+v", w)
		}
	})
}

func TestASetupStartsWithRanksHiddenAndTurnoutUnscored(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		data, _ := install(t, "development")
		t.Setenv("GONGDI_DATABASE", address)
		h, code := startEmpty(t)
		h.Post("", "/api/v1/public/setup", newSetup(code, data)).Want(204)
		admin := logInFrom(h, insideAddress, "boss", apitest.Password, "").Text("token")
		h.Post(admin, "/api/v1/staff/areas", map[string]any{"code": "520524003", "name": "金凤街道"}).Want(201)
		if got := h.Get(admin, "/api/v1/staff/county"); got.At("hide_ranks") != true ||
			got.Text("policy_number") != model.NationalPolicy.Number {
			t.Errorf("%s", got.Raw)
		}
		assessments := assessment.Service{DB: openTestApp(t, time.Now).db}
		for _, street := range []string{"520524002", "520524003"} {
			rows, err := assessments.Weights(t.Context(), model.Caller{AreaCode: street})
			apitest.Check(t, err)
			weights := map[string]int64{}
			for _, row := range rows {
				if row.UnitKind == assess.Community {
					weights[row.Indicator] = row.Weight
				}
			}
			if assess.ValidateWeights(assess.Community, weights) != nil || weights[assess.Participation] != 0 {
				t.Errorf("the weights of %s: %v", street, weights)
			}
		}
		h.Put(admin, "/api/v1/staff/county", map[string]any{"policy_title": "细则", "policy_number": "",
			"built_until": 2000, "hide_ranks": false}).Want(200)
		if h.Get(admin, "/api/v1/staff/assessment-notice").At("ranks_shown") != false {
			t.Error("a county that chose to show ranks is told of the default")
		}
	})
}

func TestAnAccountMadeByTheCommandEndsTheSetup(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	data, command := install(t, "production")
	t.Setenv("GONGDI_DATA_KEY_CREATE", "true")
	t.Setenv("GONGDI_AREA", "520523001 鼓场街道")
	t.Setenv("GONGDI_BACKUP_AUTOSTART", "false")
	h, code := startEmpty(t)
	h.Post("", "/api/v1/public/setup", newSetup(code, data)).Code(409, "setting_fixed")
	if exit, said := command(apitest.Password, "staff", "create", "--username", "boss", "--role", "admin", "--area",
		"520523001"); exit != 0 {
		t.Fatal(said)
	}
	h.Post("", "/api/v1/public/setup/check", map[string]any{"code": code}).Code(409, "setup_done")
	admin := h.Post("", "/api/v1/staff/session", map[string]any{"username": "boss", "password": apitest.Password})
	h.Post(admin.Text("token"), "/api/v1/staff/system/backups", nil).Code(409, "backup_passphrase_unset")
	h.Post(admin.Text("token"), "/api/v1/staff/system/robot-test", nil).Code(409, "robot_unset")
	list := h.Get(admin.Text("token"), "/api/v1/staff/system/backups")
	if !strings.Contains(list.Text("warning"), "备份口令") {
		t.Errorf("an office without a passphrase is not warned: %s", list.Raw)
	}
}

func TestTheVersionIsPrinted(t *testing.T) {
	_, command := install(t, "development")
	exit, said := command("", "--version")
	if exit != 0 || !regexp.MustCompile(`^gongdi \d+\.\d+\.\d+ \(.+\)`).MatchString(said) {
		t.Errorf("%d %s", exit, said)
	}
}
