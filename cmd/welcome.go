package cmd

import (
	"log/slog"
	"net"
	"strings"

	"gongdi/config"
)

// announceStart prints the link to the first-time setup if the database has no accounts. Otherwise it logs a warning if
// no backup passphrase is set and none will be generated.
func (h *app) announceStart(s *environment, listening net.Addr) error {
	code, err := h.System.SetupCode(s)
	if err != nil {
		return err
	}
	if code != "" {
		p := &printer{to: s.out}
		p.printLine("首次启动。请在浏览器中打开下面的链接，完成系统初始化（仅可使用一次）：")
		p.printLine("  %s/office/#/setup?code=%s", siteAddress(h.effective, listening), code)
		p.printLine("从其他电脑访问时，把链接中的地址换成这台服务器的域名或地址。要从备份恢复，请勿初始化。")
		return p.err
	}
	status, err := h.System.Backups.ReadStatus(s)
	if err == nil && !status.HasPassphrase && !h.effective.BackupAutostart {
		slog.WarnContext(s, "no backup passphrase is set, so there are no nightly backups: "+
			"an administrator sets one in the console under 系统状态")
	}
	return err
}

// siteAddress returns the server's base URL for a browser: the public URL if it is set, and otherwise an address that
// works on this machine. If the server listens on all interfaces behind a proxy, as in compose.yaml, it returns the
// proxy's address, https://127.0.0.1.
func siteAddress(settings config.Settings, listening net.Addr) string {
	if settings.PublicURL != "" {
		return strings.TrimSuffix(settings.PublicURL, "/")
	}
	local := listening.String()
	if host, port, err := net.SplitHostPort(local); err == nil && net.ParseIP(host).IsUnspecified() {
		if len(settings.TrustedProxies) > 0 && !settings.ServesTLS() {
			return "https://127.0.0.1"
		}
		local = net.JoinHostPort("127.0.0.1", port)
	}
	scheme := "http://"
	if settings.ServesTLS() {
		scheme = "https://"
	}
	return scheme + local
}
