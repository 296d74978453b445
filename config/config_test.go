package config

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
)

func unset(t *testing.T) {
	t.Helper()
	for _, pair := range os.Environ() {
		if name, _, _ := strings.Cut(pair, "="); strings.HasPrefix(name, "GONGDI_") {
			t.Setenv(name, "")
			if err := os.Unsetenv(name); err != nil {
				t.Fatal(err)
			}
		}
	}
}

func TestDefaultsServeAtOnce(t *testing.T) {
	unset(t)
	s, err := Read("")
	if err != nil {
		t.Fatal(err)
	}
	if s.Listen != "127.0.0.1:8080" || s.Database != "sqlite:data/gongdi.db" || s.RateLimit != 50 || s.NoticeDays != 15 {
		t.Errorf("%+v", s)
	}
}

func TestTheEnvironmentPrevailsOverTheFile(t *testing.T) {
	unset(t)
	path := filepath.Join(t.TempDir(), ".env")
	content := "# remark\nGONGDI_LISTEN=127.0.0.1:1\nexport GONGDI_AREA=\"520523002 西洛街道\"\n"
	if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GONGDI_LISTEN", "127.0.0.1:2")
	s, err := Read(path)
	if err != nil {
		t.Fatal(err)
	}
	if s.Listen != "127.0.0.1:2" || s.Area != "520523002 西洛街道" {
		t.Errorf("%+v", s)
	}
}

func TestAFileWrittenOnWindowsIsRead(t *testing.T) {
	unset(t)
	const line = "GONGDI_AREA=520523002 岩孔街道\r\n"
	for name, as := range map[string]encoding.Encoding{
		"PowerShell 7": unicode.UTF8,
		"PowerShell 5": unicode.UTF16(unicode.LittleEndian, unicode.UseBOM),
		"Notepad":      unicode.UTF8BOM,
	} {
		content, err := as.NewEncoder().Bytes([]byte(line))
		file := filepath.Join(t.TempDir(), "try.env")
		if err = errors.Join(err, os.WriteFile(file, content, 0o600)); err != nil {
			t.Fatal(err)
		}
		if s, err := Read(file); err != nil || s.Area != "520523002 岩孔街道" {
			t.Errorf("%s: %q, %v", name, s.Area, err)
		}
	}
}

func TestProductionNamesEachInsecureSetting(t *testing.T) {
	unset(t)
	key := filepath.Join(t.TempDir(), "data.key")
	t.Setenv("GONGDI_ENV", "production")
	t.Setenv("GONGDI_DATA_KEY_FILE", key)
	t.Setenv("GONGDI_RATE_LIMIT", "0")
	t.Setenv("GONGDI_WECHAT_BASE_URL", "http://127.0.0.1:1")
	t.Setenv("GONGDI_SMS_ANY_HOUR", "true")
	t.Setenv("GONGDI_DATABASE", "mysql:root@tcp(127.0.0.1:3306)/gongdi")
	_, err := Read("")
	if err == nil {
		t.Fatal("started")
	}
	for _, name := range []string{"GONGDI_DATA_KEY_FILE", "GONGDI_RATE_LIMIT", "GONGDI_WECHAT_BASE_URL",
		"GONGDI_SMS_ANY_HOUR",
		"GONGDI_WECHAT_APPID", "GONGDI_DATABASE"} {
		if !strings.Contains(err.Error(), name) {
			t.Errorf("does not name %s", name)
		}
	}
	if err := os.WriteFile(key, nil, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := Read(""); !strings.Contains(err.Error(), "chmod 600") {
		t.Errorf("a key that others read: %v", err)
	}
}

func TestProductionStartsBeforeThereIsAMiniProgram(t *testing.T) {
	unset(t)
	key := filepath.Join(t.TempDir(), "data.key")
	if err := os.WriteFile(key, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GONGDI_ENV", "production")
	t.Setenv("GONGDI_DATA_KEY_FILE", key)
	if _, err := Read(""); err != nil {
		t.Error(err)
	}
	t.Setenv("GONGDI_WECHAT_SECRET", "half of it")
	if _, err := Read(""); err == nil || !strings.Contains(err.Error(), "GONGDI_WECHAT_APPID") {
		t.Errorf("a secret alone: %v", err)
	}
}

// TestProductionRefusesWhatLetsSomebodyIn sets one thing at a time.
func TestProductionRefusesWhatLetsSomebodyIn(t *testing.T) {
	key := filepath.Join(t.TempDir(), "data.key")
	if err := os.WriteFile(key, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, value string
		sound       bool
	}{
		{"GONGDI_TRUSTED_PROXIES", "0.0.0.0/0", false},
		{"GONGDI_TRUSTED_PROXIES", "127.0.0.1,0.0.0.0/1", false},
		{"GONGDI_TRUSTED_PROXIES", "::/0", false},
		{"GONGDI_TRUSTED_PROXIES", "proxy", false},
		{"GONGDI_TRUSTED_PROXIES", "127.0.0.1,172.30.0.0/24", true},
		{"GONGDI_METRICS_LISTEN", "0.0.0.0:9465", false},
		{"GONGDI_METRICS_LISTEN", ":9465", false},
		{"GONGDI_METRICS_LISTEN", "[::]:9465", false},
		{"GONGDI_METRICS_LISTEN", "203.0.113.5:9465", false},
		{"GONGDI_METRICS_LISTEN", "127.0.0.1:9465", true},
		{"GONGDI_METRICS_LISTEN", "10.0.0.5:9465", true},
		{"GONGDI_PUBLIC_URL", "gongdi.example.cn", false},
		{"GONGDI_PUBLIC_URL", "https://", false},
		{"GONGDI_PUBLIC_URL", "http://127.0.0.1:8080", false},
		{"GONGDI_PUBLIC_URL", "http://localhost", false},
		{"GONGDI_PUBLIC_URL", "https://gongdi.example.cn", true},
		{"GONGDI_STAF_TOTP", "required", false},
		{"GONGDI_WECHAT_SECRETS", "x", false},
		{"GONGDI_TEST_MYSQL", "x", true},
		{"OTHER_SETTING", "x", true},
	} {
		t.Run(c.name+"="+c.value, func(t *testing.T) {
			unset(t)
			t.Setenv("GONGDI_ENV", "production")
			t.Setenv("GONGDI_DATA_KEY_FILE", key)
			t.Setenv(c.name, c.value)
			s, err := Read("")
			if c.name == "GONGDI_METRICS_LISTEN" && err == nil && len(s.Warnings()) > 0 { // starts, with a warning
				err = errors.New(s.Warnings()[0])
			}
			if c.sound != (err == nil) || err != nil && !strings.Contains(err.Error(), c.name) {
				t.Errorf("%v", err)
			}
		})
	}
	unset(t)
	t.Setenv("GONGDI_ENV", "production")
	t.Setenv("GONGDI_DATA_KEY_FILE", key)
	t.Setenv("GONGDI_METRICS_LISTEN", "0.0.0.0:9465")
	t.Setenv("GONGDI_METRICS_UNPUBLISHED", "true")
	if _, err := Read(""); err != nil {
		t.Errorf("in a container that publishes no port: %v", err)
	}
}

// TestEverySettingStandsInTheExample keeps the example whole.
func TestEverySettingStandsInTheExample(t *testing.T) {
	example, err := os.ReadFile("../.env.example")
	if err != nil {
		t.Fatal(err)
	}
	unset(t)
	s, err := Read("")
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	if err := s.Print(&all); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(all.String()) {
		name, _, _ := strings.Cut(line, "=")
		if !strings.Contains(string(example), name+"=") && name != "GONGDI_WECHAT_BASE_URL" { // of tests alone
			t.Errorf("%s is not in .env.example", name)
		}
	}
}

func TestWrongValuesAreRefused(t *testing.T) {
	for name, value := range map[string]string{
		"GONGDI_ENV": "staging", "GONGDI_AREA": "520523", "GONGDI_RATE_LIMIT": "-1", "GONGDI_COUNTY": "52 金沙县",
		"GONGDI_STAFF_TOTP": "maybe", "GONGDI_VOTE_COUNTING_DAYS": "61",
	} {
		unset(t)
		t.Setenv(name, value)
		if _, err := Read(""); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s=%s: %v", name, value, err)
		}
	}
}

func TestSecretsAreNotPrinted(t *testing.T) {
	unset(t)
	t.Setenv("GONGDI_WECHAT_SECRET", "s3cret")
	t.Setenv("GONGDI_DATABASE", "mysql:u:s3cret@tcp(db)/g")
	t.Setenv("GONGDI_REDIS", "redis://:s3cret@cache:6379/0")
	t.Setenv("GONGDI_FILES", "s3://key:s3cret@uploads/x?endpoint=https://u:s3cret@oss.example.cn&region=cn&secret=s3cret")
	s, err := Read("")
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if err := s.Print(&out); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(out.String(), "s3cret") || !strings.Contains(out.String(), "GONGDI_WECHAT_SECRET=****") {
		t.Error(out.String())
	}
}

func TestPlainHTTPIsForATrialOnTheLocalNetworkOnly(t *testing.T) {
	for address, want := range map[string]bool{
		"http://192.168.1.20:8080": true, "http://10.0.0.2/": true, "https://10.0.0.2": false, "10.0.0.2:80": false,
		"http://203.0.113.9": false, "http://gongdi.example.cn": false, "http://10.0.0.2:80/phone": false,
	} {
		if (Settings{Env: Development}).IsTrialAddress(address) != want || (Settings{Env: Production}).IsTrialAddress(address) {
			t.Errorf("%s: want %v in development, and false in production", address, want)
		}
	}
}

func TestAPublicURLWithAPathIsAcceptedWithAWarning(t *testing.T) {
	for address, warned := range map[string]bool{
		"https://example.cn/gongdi": true, "https://example.cn:8443/a/b/": true,
		"https://example.cn": false, "https://example.cn:8443/": false,
	} {
		unset(t)
		t.Setenv("GONGDI_PUBLIC_URL", address)
		s, err := Read("")
		if err != nil || strings.Contains(strings.Join(s.Warnings(), "\n"), "GONGDI_PUBLIC_URL has a path") != warned {
			t.Errorf("%s: %v, %q", address, err, s.Warnings())
		}
	}
}
