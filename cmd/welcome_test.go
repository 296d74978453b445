package cmd

import (
	"net"
	"os"
	"regexp"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/config"
	"gongdi/service/support/backup"
)

func TestTheSetupLinkNamesAPortThatIsPublished(t *testing.T) {
	proxy := []string{"172.30.0.10"}
	for _, c := range []struct {
		name, listen, want string
		settings           config.Settings
	}{
		{"alone", "0.0.0.0", "http://127.0.0.1:8080", config.Settings{}},
		{"behind a proxy on the same host", "127.0.0.1", "http://127.0.0.1:8080", config.Settings{TrustedProxies: proxy}},
		{"in compose", "0.0.0.0", "https://127.0.0.1", config.Settings{TrustedProxies: proxy}},
		{"with a public address", "0.0.0.0", "https://gongdi.example.cn",
			config.Settings{TrustedProxies: proxy, PublicURL: "https://gongdi.example.cn/"}},
	} {
		if got := siteAddress(c.settings, &net.TCPAddr{IP: net.ParseIP(c.listen), Port: 8080}); got != c.want {
			t.Errorf("%s: %s, want %s", c.name, got, c.want)
		}
	}
}

func TestARefusedBackupFolderNamesThoseThatTheUnitAllows(t *testing.T) {
	unit, err := os.ReadFile("../deploy/gongdi.service")
	apitest.Check(t, err)
	manual, err := os.ReadFile("../docs/zh/deploy.md")
	apitest.Check(t, err)
	allowed := regexp.MustCompile(`(?m)^ReadWritePaths=(.+)$`).FindStringSubmatch(string(unit))[1]
	for folder := range strings.FieldsSeq(allowed) {
		folder = strings.TrimPrefix(folder, "-")
		if !strings.Contains(backup.ErrFolder.Detail, folder) || !strings.Contains(string(manual), folder) {
			t.Errorf("the message or the manual does not name %s", folder)
		}
	}
}
