package cmd

import (
	"bytes"
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/clients"
	"gongdi/config"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/wechat/standin"
	"gongdi/service/system"
)

// packagedServer is a package's settings and data in a temporary folder.
type packagedServer struct {
	installation
	t *testing.T
}

func newPackaged(t *testing.T, database string, lines ...string) *packagedServer {
	clearSettings(t)
	p := &packagedServer{installation{filepath.Join(t.TempDir(), "gongdi.env"), t.TempDir()}, t}
	p.addSettings("GONGDI_DATABASE="+database, "GONGDI_FILES=file:"+p.folder+"/files", "GONGDI_DATA_KEY_FILE="+p.folder+"/data.key")
	p.addSettings(lines...)
	return p
}

func (p *packagedServer) addSettings(lines ...string) {
	before, _ := os.ReadFile(p.settingsFile)
	apitest.Check(p.t, os.WriteFile(p.settingsFile, append(before, strings.Join(lines, "\n")+"\n"...), 0o600))
}

// runBare runs a command as typed, and returns its output and standard error.
func (p *packagedServer) runBare(want int, args ...string) string {
	p.t.Helper()
	var said bytes.Buffer
	exit := runCommand(&environment{Context: p.t.Context(), in: strings.NewReader(sheetPassphrase), out: &said, remarks: &said,
		now: time.Now, installed: p.installation}, args)
	if exit != want {
		p.t.Fatalf("%v: exit %d\n%s", args, exit, &said)
	}
	return said.String()
}

func (p *packagedServer) run(want int, args ...string) string {
	p.t.Helper()
	return p.runBare(want, append(args, "--config", p.settingsFile)...)
}

func (p *packagedServer) backUp() string {
	path := filepath.Join(p.t.TempDir(), "backup.age")
	p.run(0, "backup", "--no-verify", path)
	return path
}

func (p *packagedServer) open() *app {
	settings, err := config.Read(p.settingsFile)
	apitest.Check(p.t, err)
	h, err := openApp(p.t.Context(), settings, true, time.Now)
	apitest.Check(p.t, err)
	apitest.Check(p.t, h.forgetAgreedSettings(p.t.Context()))
	h.System.Reload = nil // nothing serves
	p.t.Cleanup(func() { h.closeAll() })
	return h
}

func (p *packagedServer) importHomes(n int) {
	list := "小区,楼栋,单元,房号,面积,产权人\n"
	for i := range n {
		list += fmt.Sprintf("试点小区,1栋,1单元,%d01,70,测试%c\n", i+1, '甲'+i)
	}
	path := filepath.Join(p.t.TempDir(), "list.csv")
	apitest.Check(p.t, os.WriteFile(path, []byte(list), 0o600))
	p.run(0, "roster", "import", path)
}

func wantSaid(t *testing.T, said string, words ...string) {
	t.Helper()
	for _, word := range words {
		if !strings.Contains(said, word) {
			t.Errorf("%q is not in:\n%s", word, said)
		}
	}
}

func readCheck(t *testing.T, h *app, item string) system.Check {
	checks := h.System.ReadStatus(t.Context())
	return checks[slices.IndexFunc(checks, func(c system.Check) bool { return c.Item == item })]
}

func TestCommandsFindTheirInstallation(t *testing.T) {
	database := dbtest.SQLiteAddress(t)
	p := newPackaged(t, database)
	t.Chdir(t.TempDir())
	wantSaid(t, p.runBare(1, "area", "list"), "还没有启动过")
	if !isMissing(p.folder + "/data.key") {
		t.Fatal("a command that only reads made a key, which would stop a restore")
	}
	p.importHomes(3)
	wantSaid(t, p.runBare(0, "backup", "--no-verify", "a.age"), database, "房屋 3 套，表决 0 项")
	wantSaid(t, p.runBare(1, "backup", "a.age"), "never written over", "已有同名文件")
	wantSaid(t, p.runBare(2, "restore", "none.age"), "找不到")
	wantSaid(t, p.runBare(0, "area", "list"), database, "鼓场街道")
	if !isMissing("data") {
		t.Fatal("they made ./data")
	}
	wantSaid(t, p.runBare(0, "area", "add", "520523002", "岩孔(东)街道"), "不是已安装的数据库",
		"sudo -u gongdi gongdi area add 520523002 '岩孔(东)街道' --config "+p.settingsFile)
	wantSaid(t, p.runBare(0, "backup", "--no-verify", "b.age"), "不是已安装的数据库", "没有任何房屋")
	if said := p.run(0, "area", "list"); strings.Contains(said, "岩孔") || strings.Contains(said, "注意") {
		t.Error(said)
	}
}

func TestAnUnreadableKeyIsNotReady(t *testing.T) {
	p := newPackaged(t, dbtest.SQLiteAddress(t))
	h := p.open()
	apitest.Check(t, os.Remove(p.folder+"/data.key"))
	answer := httptest.NewRecorder()
	h.API.Handler().ServeHTTP(answer, httptest.NewRequest(http.MethodGet, "/readyz", nil))
	if answer.Code != http.StatusServiceUnavailable {
		t.Errorf("/readyz answers %d", answer.Code)
	}
	wantSaid(t, readCheck(t, h, "storage").Summary, "数据密钥文件无法读取")
}

func TestOnlyOneRangeIsServed(t *testing.T) {
	handler := apitest.SQLite(t).API.Handler()
	names, err := fs.Glob(clients.Built, "office/dist/assets/*.css")
	apitest.Check(t, err)
	for ranges, want := range map[string]int{"0-9": 206, "-5": 206, "0-0,2-2": 200, strings.Repeat("0-0,", 5000): 200} {
		request := httptest.NewRequest(http.MethodGet, "/office/assets/"+filepath.Base(names[0]), nil)
		request.Header.Set("Range", "bytes="+ranges)
		answer := httptest.NewRecorder()
		if handler.ServeHTTP(answer, request); answer.Code != want {
			t.Errorf("%.20s: %d, want %d", ranges, answer.Code, want)
		}
	}
}

func TestTheStatusNamesWhatAnInstallerOverlooks(t *testing.T) {
	platform := standin.New(standin.Config{AppID: "wx-test", Secret: "secret", Now: time.Now})
	defer platform.Close()
	web := httptest.NewServer(platform)
	defer web.Close()
	apitest.Check(t, platform.Fail(standin.Fault{Path: "/cgi-bin/stable_token", Errcode: 40164, Times: 9}))
	h := newPackaged(t, dbtest.SQLiteAddress(t), "GONGDI_WECHAT_APPID=wx-test", "GONGDI_WECHAT_SECRET=secret",
		"GONGDI_WECHAT_BASE_URL="+web.URL, "GONGDI_STAFF_TOTP=required", "GONGDI_STAFF_TOTP=optional",
		"GONGDI_PUBLIC_URL=https://example.cn/gongdi/").open()
	wantSaid(t, readCheck(t, h, "wechat").Summary, "40164", "添加 203.0.113.7")
	wantSaid(t, readCheck(t, h, "settings").Summary, "重复填写了 GONGDI_STAFF_TOTP", "GONGDI_PUBLIC_URL）带有路径")
	wantSaid(t, readCheck(t, h, "dangers").Summary, "收不到险情提醒")
}
