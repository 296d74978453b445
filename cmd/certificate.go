package cmd

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/net/idna"

	"gongdi/service/system"
)

// certificate is the server's TLS key pair, loaded from two files. It detects a change by the files' content, so it
// does not matter how they are replaced. An invalid pair does not replace a valid one.
type certificate struct {
	certFile, keyFile string
	now               func() time.Time
	inUse             atomic.Pointer[tls.Certificate]

	mu      sync.Mutex // allows one reload at a time
	host    string     // the host name of the public address; may be empty
	content []byte     // the content of the two files from which inUse was loaded
	logged  string     // the last reload's error, so that it is logged once
}

// openCertificate loads the TLS key pair at startup. An expired certificate is accepted and logged as an error, because
// background jobs (sealing votes, backups, alarms) must keep running until somebody renews it.
func openCertificate(certFile, keyFile string, now func() time.Time) (*certificate, error) {
	c := &certificate{certFile: certFile, keyFile: keyFile, now: now}
	if err := c.loadFiles(); err != nil {
		return nil, err
	}
	if err := c.checkValidity(c.inUse.Load()); err != nil {
		slog.Error("browsers will refuse the TLS certificate", "error", err)
	}
	return c, nil
}

// setHost names the host that the certificate must cover. The console can change it.
func (c *certificate) setHost(host string) {
	if ascii, err := idna.ToASCII(host); err == nil {
		host = ascii
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.host = host
	if err := c.checkHost(); err != nil {
		slog.Error("browsers will refuse the TLS certificate", "error", err)
	}
}

// watchFiles periodically reloads the certificate files until ctx ends.
func (c *certificate) watchFiles(ctx context.Context) {
	for sleepFor(ctx, reloadEvery) {
		_, _ = c.reloadFiles() // it logs its error
	}
}

// reloadFiles loads the certificate files if they have changed, and returns the expiry time of the certificate in use.
// It also returns an error if the files could not be loaded or the certificate does not cover the host.
func (c *certificate) reloadFiles() (notAfter time.Time, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if err = c.loadFiles(); err == nil {
		c.logged = ""
	} else if c.logged != err.Error() {
		c.logged = err.Error()
		slog.Warn("the TLS files were not loaded; the previous certificate stays in use", "error", err)
	}
	return c.inUse.Load().Leaf.NotAfter, errors.Join(err, c.checkHost())
}

func (c *certificate) loadFiles() error {
	chain, err := os.ReadFile(c.certFile)
	if err != nil {
		return fmt.Errorf("GONGDI_TLS_CERT: %w", err)
	}
	key, err := os.ReadFile(c.keyFile)
	if err != nil {
		return fmt.Errorf("GONGDI_TLS_KEY: %w", err)
	}
	old, content := c.inUse.Load(), slices.Concat(chain, key)
	if old != nil && bytes.Equal(content, c.content) {
		return nil
	}
	pair, err := tls.X509KeyPair(chain, key)
	if err != nil {
		return fmt.Errorf("GONGDI_TLS_CERT and GONGDI_TLS_KEY are not a PEM certificate and its key: %w", err)
	}
	if bytes.Count(chain, []byte("-----BEGIN CERTIFICATE")) != len(pair.Certificate) {
		return errors.New("GONGDI_TLS_CERT: a certificate of the chain is truncated")
	}
	if err := c.checkValidity(&pair); err != nil && old != nil && c.checkValidity(old) == nil {
		return err
	}
	if old != nil && !c.isSameSite(old.Leaf, pair.Leaf) {
		return fmt.Errorf("%w: it names %q", system.ErrOtherDomain, listNames(pair.Leaf))
	}
	c.inUse.Store(&pair)
	c.content = content
	slog.Info("TLS certificate loaded", "names", pair.Leaf.DNSNames, "not_after", pair.Leaf.NotAfter)
	return nil
}

func (c *certificate) checkValidity(pair *tls.Certificate) error {
	if now, leaf := c.now(), pair.Leaf; now.Before(leaf.NotBefore) || now.After(leaf.NotAfter) {
		return fmt.Errorf("GONGDI_TLS_CERT is valid only from %s to %s",
			leaf.NotBefore.Format(time.RFC3339), leaf.NotAfter.Format(time.RFC3339))
	}
	return nil
}

func (c *certificate) checkHost() error {
	if leaf := c.inUse.Load().Leaf; c.host != "" && !coversAny(leaf, c.host) {
		return fmt.Errorf("%w: it names %q", system.ErrOtherDomainInUse, listNames(leaf))
	}
	return nil
}

// isSameSite reports whether the certificate next may replace old. It may if it covers the public host. If neither
// certificate covers that host, the two must have a name in common, unless old has no names.
func (c *certificate) isSameSite(old, next *x509.Certificate) bool {
	if coversAny(next, c.host) {
		return true
	}
	if coversAny(old, c.host) {
		return false
	}
	names := listNames(old)
	return len(names) == 0 || coversAny(next, names...) || coversAny(old, listNames(next)...)
}

func coversAny(leaf *x509.Certificate, hosts ...string) bool {
	return slices.ContainsFunc(hosts, func(host string) bool { return leaf.VerifyHostname(host) == nil })
}

func listNames(leaf *x509.Certificate) []string {
	names := slices.Clone(leaf.DNSNames)
	for _, ip := range leaf.IPAddresses {
		names = append(names, ip.String())
	}
	return names
}
