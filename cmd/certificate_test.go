package cmd

import (
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/tlstest"
)

func wantCertificate(t *testing.T, c *certificate, want tlstest.Pair, refused bool) {
	t.Helper()
	if notAfter, err := c.reloadFiles(); !notAfter.Equal(want.NotAfter) || refused != (err != nil) {
		t.Errorf("in use until %v, want %v; error: %v", notAfter, want.NotAfter, err)
	}
}

func TestABadCertificateKeepsTheOldOne(t *testing.T) {
	old, next := tlstest.NewPair(t, 10), tlstest.NewPair(t, 90)
	for name, bad := range map[string]tlstest.Pair{
		"the certificate comes first": {Cert: next.Cert, Key: old.Key},
		"the key comes first":         {Cert: old.Cert, Key: next.Key},
		"a truncated certificate":     {Cert: next.Cert[:200], Key: next.Key},
		"a truncated chain":           {Cert: slices.Concat(next.Cert, old.Cert[:200]), Key: next.Key},
		"a truncated key":             {Cert: next.Cert, Key: next.Key[:100]},
		"empty":                       {},
		"expired":                     tlstest.NewPair(t, -1),
		"not valid yet":               tlstest.NewPair(t, 400),
	} {
		t.Run(name, func(t *testing.T) {
			folder := t.TempDir()
			certFile, keyFile := old.WriteFiles(t, folder)
			c, err := openCertificate(certFile, keyFile, time.Now)
			apitest.Check(t, err)
			bad.WriteFiles(t, folder)
			wantCertificate(t, c, old, true)
			_, err = openCertificate(certFile, keyFile, time.Now)
			if malformed := bad.NotAfter.IsZero(); malformed != (err != nil) ||
				malformed && !strings.Contains(err.Error(), "GONGDI_TLS_CERT") {
				t.Errorf("at the start: %v", err)
			}
			old.WriteFiles(t, folder)
			wantCertificate(t, c, old, false)
			next.WriteFiles(t, folder)
			wantCertificate(t, c, next, false)
		})
	}
}

func TestACertificateFollowsASymlinkOnceItIsValid(t *testing.T) {
	old, next, now := tlstest.NewPair(t, 10), tlstest.NewPair(t, 370), time.Now()
	live, second := filepath.Join(t.TempDir(), "live"), t.TempDir()
	apitest.Check(t, os.Symlink(t.TempDir(), live))
	certFile, keyFile := old.WriteFiles(t, live)
	next.WriteFiles(t, second)
	c, err := openCertificate(certFile, keyFile, func() time.Time { return now })
	apitest.Check(t, errors.Join(err, os.Remove(live)))
	wantCertificate(t, c, old, true)
	apitest.Check(t, os.Symlink(second, live))
	wantCertificate(t, c, old, true)
	now = now.AddDate(0, 0, 7)
	wantCertificate(t, c, next, false)
}

func TestATLSConnectionInUseIsNeverClosed(t *testing.T) {
	places := limitConnections(nil, nil)
	places.ofAddress = 1
	busy, other := net.Pipe()
	places.noteState(tls.Server(places.trackConnection(busy), nil), http.StateActive)
	if places.trackConnection(other) != nil {
		t.Error("a request under way made room")
	}
}
