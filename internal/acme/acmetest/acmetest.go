// Package acmetest runs Pebble, Let's Encrypt's test CA, on loopback with a resolver of its own.
package acmetest

import (
	"crypto/tls"
	"crypto/x509"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/letsencrypt/pebble/v2/ca"
	"github.com/letsencrypt/pebble/v2/core"
	"github.com/letsencrypt/pebble/v2/db"
	"github.com/letsencrypt/pebble/v2/va"
	"github.com/letsencrypt/pebble/v2/wfe"
	"github.com/miekg/dns"
)

// Domain is the only name that the CA resolves, to 127.0.0.1.
const Domain = "gongdi.test"

// CA is a test ACME server. It issues certificates for 45 days, and validates the domain again for each.
type CA struct {
	*httptest.Server
	Directory  string
	Browser    *tls.Config // accepts only this CA's certificates for Domain
	Unresolved atomic.Bool // if true, Domain does not resolve in the CA's DNS
}

// Start runs a certificate authority (CA) for tests. To validate a domain, the CA connects to the port of the given
// loopback address instead of port 443. Start sets environment variables, so the calling test cannot be parallel.
func Start(t *testing.T, address string) *CA {
	t.Setenv("PEBBLE_VA_NOSLEEP", "1")
	t.Setenv("PEBBLE_VA_ALWAYS_VALID", "0")
	t.Setenv("PEBBLE_AUTHZREUSE", "100") // a fault in expireAuthorizations then shows in every run
	t.Setenv("PEBBLE_WFE_NONCEREJECT", "0")
	c := &CA{Browser: &tls.Config{RootCAs: x509.NewCertPool(), ServerName: Domain, MinVersion: tls.VersionTLS12}}
	logger := log.New(io.Discard, "", 0)
	store := db.NewMemoryStore()
	issuer := ca.New(logger, store, "", "ecdsa", 0, 1, map[string]ca.Profile{"default": {ValidityPeriod: 45 * 86400}})
	validator := va.New(logger, 0, int(netip.MustParseAddrPort(address).Port()), true, c.startResolver(t), store)
	front := wfe.New(logger, store, validator, issuer, []string{"pebble.test"}, true, false, 0, 0)
	c.Server = httptest.NewTLSServer(expireAuthorizations(store, front.Handler()))
	t.Cleanup(c.Close)
	c.Directory = c.URL + wfe.DirectoryPath
	c.Browser.RootCAs.AddCert(issuer.GetRootCert(0).Cert)
	return c
}

// expireAuthorizations makes the test ACME server, Pebble, validate the domain again for each order, by expiring the
// previous authorization first. Pebble's own setting is not enough: even with PEBBLE_AUTHZREUSE=0, one order in a
// hundred reuses an authorization.
func expireAuthorizations(store *db.MemoryStore, next http.Handler) http.Handler {
	var latest atomic.Pointer[core.Authorization]
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if id, ok := strings.CutPrefix(r.URL.Path, "/authZ/"); ok {
			latest.Store(store.GetAuthorizationByID(id))
		}
		if previous := latest.Load(); previous != nil && r.URL.Path == "/order-plz" {
			previous.Lock()
			previous.ExpiresDate = time.Time{}
			previous.Unlock()
		}
		next.ServeHTTP(w, r)
	})
}

func (c *CA) startResolver(t *testing.T) (address string) {
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	server := &dns.Server{Listener: listener, Handler: dns.HandlerFunc(c.answerQuery)}
	go func() { _ = server.ActivateAndServe() }() // ends with the listener
	return listener.Addr().String()
}

func (c *CA) answerQuery(w dns.ResponseWriter, query *dns.Msg) {
	reply := new(dns.Msg).SetReply(query)
	if q := query.Question[0]; q.Qtype == dns.TypeA && q.Name == Domain+"." && !c.Unresolved.Load() {
		header := dns.RR_Header{Name: q.Name, Rrtype: dns.TypeA, Class: dns.ClassINET}
		reply.Answer = []dns.RR{&dns.A{Hdr: header, A: net.IPv4(127, 0, 0, 1)}}
	}
	_ = w.WriteMsg(reply) // a lost reply fails the validation
}
