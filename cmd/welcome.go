package cmd

import (
	"cmp"
	"log/slog"
	"net"
	"strings"

	"gongdi/config"
)

// announceStart prints the setup link of a database without accounts, and warns an office without backups.
func (h *app) announceStart(s *environment, listening net.Addr) error {
	code, err := h.System.SetupCode(s)
	if err != nil {
		return err
	}
	if code != "" {
		p := &printer{to: s.out}
		p.printLine("首次启动。请在浏览器中打开下面的链接，完成系统初始化（仅可使用一次）：")
		p.printLine("  %s/office/#/setup?code=%s", siteAddress(h.effective, listening), code)
		p.printLine("从其他电脑访问时，把链接中的地址换成这台服务器的地址。要从备份恢复，请勿初始化。")
		return p.err
	}
	status, err := h.System.Backups.ReadStatus(s)
	if err == nil && !status.HasPassphrase {
		slog.WarnContext(s, "no backup passphrase is set, so there are no nightly backups: "+
			"an administrator sets one in the console under 系统状态")
	}
	return err
}

func siteAddress(settings config.Settings, listening net.Addr) string {
	local := listening.String()
	if host, port, err := net.SplitHostPort(local); err == nil && net.ParseIP(host).IsUnspecified() {
		local = net.JoinHostPort("127.0.0.1", port)
	}
	scheme := "http://"
	if settings.ServesTLS() {
		scheme = "https://"
	}
	return cmp.Or(strings.TrimSuffix(settings.PublicURL, "/"), scheme+local)
}
