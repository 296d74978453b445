// Package tlstest makes certificates for tests.
package tlstest

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"
)

// Pair is a self-signed certificate and its key, as PEM.
type Pair struct {
	Cert, Key []byte
	NotAfter  time.Time
}

// NewPair returns a self-signed certificate that is valid for a year and expires in the given number of days. Without
// domains it is for 127.0.0.1.
func NewPair(t testing.TB, days int, domains ...string) Pair {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	end := time.Now().AddDate(0, 0, days).Truncate(time.Second)
	leaf := &x509.Certificate{NotBefore: end.AddDate(-1, 0, 0), NotAfter: end, DNSNames: domains}
	if len(domains) == 0 {
		leaf.IPAddresses = []net.IP{{127, 0, 0, 1}}
	}
	cert, certErr := x509.CreateCertificate(rand.Reader, leaf, leaf, key.Public(), key)
	private, keyErr := x509.MarshalPKCS8PrivateKey(key)
	if err := errors.Join(certErr, keyErr); err != nil {
		t.Fatal(err)
	}
	return Pair{pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert}),
		pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), end}
}

// WriteFiles writes cert.pem and key.pem into a folder.
func (p Pair) WriteFiles(t testing.TB, folder string) (certFile, keyFile string) {
	t.Helper()
	certFile, keyFile = filepath.Join(folder, "cert.pem"), filepath.Join(folder, "key.pem")
	if err := errors.Join(os.WriteFile(certFile, p.Cert, 0o600), os.WriteFile(keyFile, p.Key, 0o600)); err != nil {
		t.Fatal(err)
	}
	return certFile, keyFile
}

// NewClient returns a client that trusts this certificate alone and, like a browser, offers HTTP/2.
func (p Pair) NewClient() *http.Client {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(p.Cert)
	return &http.Client{Transport: &http.Transport{TLSClientConfig: &tls.Config{RootCAs: roots}, ForceAttemptHTTP2: true}}
}
