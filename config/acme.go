package config

import (
	"net"
	"net/url"
	"path/filepath"
	"regexp"
	"strings"
)

var asciiDomain = regexp.MustCompile(`^[a-z0-9-]+(\.[a-z0-9-]+)*$`)

// PublicHost returns the host of GONGDI_PUBLIC_URL without its port; it is empty if there is none.
func (s Settings) PublicHost() string {
	u, err := url.Parse(s.PublicURL)
	if err != nil {
		return ""
	}
	return strings.ToLower(u.Hostname())
}

// ACMEFolder returns the folder for ACME keys and certificates: "acme" beside a SQLite database, or else beside the
// data key.
func (s Settings) ACMEFolder() string { return filepath.Join(s.dataFolder(), "acme") }

func (s *Settings) checkACME(refuse func(bad bool, text string)) {
	if s.TLSACME == "" {
		return
	}
	u, err := url.Parse(s.TLSACME)
	refuse(err != nil || u.Scheme != "https" || u.Hostname() == "",
		"GONGDI_TLS_ACME must be the address of an ACME directory, https://HOST/…")
	refuse(s.TLSCert != "", "GONGDI_TLS_ACME replaces GONGDI_TLS_CERT and GONGDI_TLS_KEY: leave those empty")
	host := s.PublicHost()
	refuse(!strings.HasPrefix(s.PublicURL, "https://") || !asciiDomain.MatchString(host) || net.ParseIP(host) != nil,
		"GONGDI_TLS_ACME needs GONGDI_PUBLIC_URL=https://DOMAIN beside it: no IP address, a Chinese domain as xn--…")
}
