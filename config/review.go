package config

import (
	"fmt"
	"net/netip"
	"strings"

	"gongdi/service/support/settings"
)

// Web holds the settings of the WeChat official account (公众号) through which residents log in to /phone/.
type Web struct {
	AppID  string `env:"APPID"`
	Secret string `env:"SECRET" secret:"true"`
	// VerifyFile names the file by which WeChat verifies the domain: MP_verify_….txt.
	VerifyFile string `env:"VERIFY_FILE"`
	// UnionID makes the WeChat log-in ask for the user's unionid even though there is no mini-program yet. With a
	// mini-program, the unionid is always asked for.
	UnionID bool `env:"UNIONID"`
}

// Site holds the legal details that both clients display: the site's sponsor, the data handler and the filing numbers
// (备案号).
type Site struct {
	Sponsor      string `env:"SPONSOR"`
	DataHandler  string `env:"DATA_HANDLER"`
	ICPFiling    string `env:"ICP_FILING"`
	PoliceFiling string `env:"POLICE_FILING"`
	AppFiling    string `env:"APP_FILING"`
}

// accessLogDaysLeast is the minimum retention of access logs in days: a year with a leap day (互联网政务应用安全管理规定 art. 20).
const accessLogDaysLeast = 366

// ParseStaffNetworks returns the networks from which staff may send requests; an empty list allows all. A single IP
// address counts as a network of one address.
func (s Settings) ParseStaffNetworks() ([]netip.Prefix, error) {
	var networks []netip.Prefix
	for _, text := range s.StaffNetworks {
		network, err := netip.ParsePrefix(strings.TrimSpace(text))
		if ip, notAlone := netip.ParseAddr(strings.TrimSpace(text)); notAlone == nil {
			network, err = ip.Unmap().Prefix(ip.Unmap().BitLen())
		}
		if err != nil {
			return nil, fmt.Errorf("GONGDI_STAFF_NETWORKS: %q is no network such as 10.20.0.0/16", text)
		}
		networks = append(networks, network)
	}
	return networks, nil
}

// checkAccessSettings validates the settings for the WeChat official account (公众号), the retention of access logs
// and the expiry of staff passwords.
func (s *Settings) checkAccessSettings(refuse func(bad bool, text string)) {
	refuse(s.AccessLogDays < accessLogDaysLeast, "GONGDI_ACCESS_LOG_DAYS must be at least 366")
	refuse(s.StaffPasswordDays < 0 || s.StaffPasswordDays > 3650, "GONGDI_STAFF_PASSWORD_DAYS must be from 0 to 3650")
	refuse((s.Web.AppID == "") != (s.Web.Secret == ""), "GONGDI_WEB_APPID and GONGDI_WEB_SECRET belong together")
	refuse(s.Web.AppID != "" && s.Web.AppID == s.Wechat.AppID,
		"GONGDI_WEB_APPID must be the official account's AppID, not the mini-program's")
	refuse(s.Web.VerifyFile != "" && !settings.IsVerifyFile(s.Web.VerifyFile),
		"GONGDI_WEB_VERIFY_FILE must be the name of WeChat's file, MP_verify_….txt")
	refuse(s.Env == Production && s.Web.AppID != "" && strings.HasPrefix(s.PublicURL, "http:"),
		"GONGDI_PUBLIC_URL must begin with https:// for the log-in through GONGDI_WEB_APPID")
}

// IsTrialAddress reports whether an address is http://PRIVATE-IP[:PORT] on a server in development.
// WeChat's test official account (测试号) accepts such a callback; a real one does not.
func (s Settings) IsTrialAddress(address string) bool {
	host, plain := strings.CutPrefix(strings.TrimSuffix(address, "/"), "http://")
	if !strings.Contains(host, ":") {
		host += ":80"
	}
	at, err := netip.ParseAddrPort(host)
	return s.Env == Development && plain && err == nil && at.Addr().IsPrivate() && at.Port() != 0
}
