package acme

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/sha256"
	"crypto/x509"
	"encoding/hex"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"gongdi/internal/durable"
)

// locateFile returns the path of a stored key or certificate. Each CA has its own folder, so that a staging certificate
// is not served after a switch to another CA.
func (m *Manager) locateFile(name string) string {
	sum := sha256.Sum256([]byte(m.config.Directory))
	return filepath.Join(m.config.Folder, hex.EncodeToString(sum[:6]), name)
}

func (m *Manager) loadCertificate() error {
	bundle, err := os.ReadFile(m.locateFile(m.config.Domain + ".pem"))
	if err != nil {
		return err
	}
	return m.useCertificate(bundle)
}

func (m *Manager) saveCertificate() error {
	if m.unsaved == nil {
		return nil
	}
	if err := writeSecret(m.locateFile(m.config.Domain+".pem"), m.unsaved); err != nil {
		return fmt.Errorf("%w: %w", ErrStorage, err)
	}
	m.unsaved = nil
	return nil
}

// openAccountKey reads the private key of the ACME account, which is used to request TLS certificates. It creates the
// key if there is none.
func (m *Manager) openAccountKey() (*ecdsa.PrivateKey, error) {
	path := m.locateFile("account.key")
	stored, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		key, keyPEM, err := generateKey()
		if err != nil {
			return nil, err
		}
		return key, writeSecret(path, keyPEM)
	}
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(stored)
	if block == nil {
		return nil, fmt.Errorf("%s is damaged: remove it to open a new account", path)
	}
	return x509.ParseECPrivateKey(block.Bytes)
}

func generateKey() (key *ecdsa.PrivateKey, keyPEM []byte, err error) {
	key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, nil, err
	}
	der, err := x509.MarshalECPrivateKey(key)
	return key, pem.EncodeToMemory(&pem.Block{Type: "EC PRIVATE KEY", Bytes: der}), err
}

// writeSecret replaces a file atomically with one that only its owner can read.
func writeSecret(path string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return durable.WriteSecret(path, content, os.Rename)
}
