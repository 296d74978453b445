package store

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"os"

	mysqldriver "github.com/go-sql-driver/mysql"
)

// Options say how to connect to a MySQL server. SQLite ignores them.
type Options struct {
	Connections      int    // the size of the main pool; 0 for the default
	BatchConnections int    // the size of the batch pool, used only with a standalone MariaDB; 0 for the default
	CAFile           string // a PEM file of certificate authorities; if set, TLS is required and only they are trusted
}

// requireAuthority configures the MySQL connection to require TLS, with a server certificate issued by a CA in the
// given PEM file. With tls=skip-verify in the DSN, the certificate chain is still verified but the host name is not.
// That is for the certificates that MySQL generates itself, which contain no host name.
func requireAuthority(cfg *mysqldriver.Config, file string) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("GONGDI_DATABASE_CA: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(content) {
		return errors.New("GONGDI_DATABASE_CA holds no certificate in PEM form")
	}
	cfg.AllowFallbackToPlaintext = false
	cfg.TLS = &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}
	if cfg.TLSConfig == "skip-verify" {
		cfg.TLS.InsecureSkipVerify = true //nolint:gosec // verifyChain takes its place
		cfg.TLS.VerifyConnection = func(s tls.ConnectionState) error { return verifyChain(s.PeerCertificates, roots) }
	}
	return nil
}

func verifyChain(chain []*x509.Certificate, roots *x509.CertPool) error {
	intermediates := x509.NewCertPool()
	for _, certificate := range chain[1:] {
		intermediates.AddCert(certificate)
	}
	_, err := chain[0].Verify(x509.VerifyOptions{Roots: roots, Intermediates: intermediates})
	return err
}
