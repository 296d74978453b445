package evidence

import (
	"crypto/ecdsa"
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"slices"

	"github.com/emmansun/gmsm/sm2"
	"github.com/emmansun/gmsm/sm3"
	"github.com/emmansun/gmsm/smx509"

	"gongdi/internal/fault"
)

// ErrPublicKey is returned for a text that is not a public key as this program writes it.
var ErrPublicKey = fault.New(fault.Unreadable, "public_key_unreadable", "不是可以读取的公钥文件")

// Key is the office's signing key (签章密钥, SM2). It is safe for concurrent use.
type Key struct {
	Name    string // the name under which the key is stored
	public  *PublicKey
	private *sm2.PrivateKey

	fingerprint string // fingerprint of the public key, cached because every receipt contains it
	signerHash  []byte // Z_A of GB/T 32918.2, which is hashed before every text
}

// Public returns the public key.
func (k *Key) Public() *PublicKey { return k.public }

// Sign signs a text with SM2 and SM3, using the standard's default signer ID (GB/T 32918.2, GB/T 35276). It returns DER
// in base64, at most 96 characters. The nonce is derived from key and text (RFC 6979), so a text always has the same
// signature.
func (k *Key) Sign(text []byte) (string, error) {
	hash := sm3.Sum(slices.Concat(k.signerHash, text))
	signature, err := sm2.SignDeterministic(k.private, hash[:], nil)
	if err != nil {
		return "", fmt.Errorf("sign: %w", err)
	}
	return base64.StdEncoding.EncodeToString(signature), nil
}

// PublicKey is the office's SM2 public key, which verifies its signatures.
type PublicKey struct {
	key *ecdsa.PublicKey
	der []byte
}

const pemType = "PUBLIC KEY"

func newPublicKey(key *ecdsa.PublicKey) (*PublicKey, error) {
	der, err := smx509.MarshalPKIXPublicKey(key)
	if err != nil {
		return nil, fmt.Errorf("encode the public key: %w", err)
	}
	return &PublicKey{key: key, der: der}, nil
}

// ParsePublicKey parses a public key. It returns ErrPublicKey unless the text is exactly as PublicKey.PEM writes it.
func ParsePublicKey(text string) (*PublicKey, error) {
	block, _ := pem.Decode([]byte(text))
	if block == nil {
		return nil, ErrPublicKey
	}
	parsed, err := smx509.ParsePKIXPublicKey(block.Bytes)
	if err != nil {
		return nil, ErrPublicKey
	}
	key, ok := parsed.(*ecdsa.PublicKey)
	if !ok || !sm2.IsSM2PublicKey(key) {
		return nil, ErrPublicKey
	}
	p, err := newPublicKey(key)
	if err != nil || p.PEM() != text {
		return nil, ErrPublicKey
	}
	return p, nil
}

// PEM returns the key in PEM format, as a SubjectPublicKeyInfo on curve SM2.
func (p *PublicKey) PEM() string {
	return string(pem.EncodeToMemory(&pem.Block{Type: pemType, Bytes: p.der}))
}

// Fingerprint returns the SM3 digest of the key (公钥指纹), for posting on a notice.
func (p *PublicKey) Fingerprint() string { return digestOf(p.der) }

// Signed reports whether signature is a valid signature of text by this key.
func (p *PublicKey) Signed(text []byte, signature string) bool {
	der, err := base64.StdEncoding.Strict().DecodeString(signature)
	// the decoder skips line feeds, so compare the re-encoded text
	if err != nil || base64.StdEncoding.EncodeToString(der) != signature {
		return false
	}
	return sm2.VerifyASN1WithSM2(p.key, nil, text, der)
}
