package evidence

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/emmansun/gmsm/sm2"
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

const (
	keyName                = "seal-1"
	privateKey vault.Field = "signing_key.private"
)

// LoadKey returns the office's signing key, creating it if there is none yet. If several replicas start at once, one
// key is stored and all use it.
func LoadKey(ctx context.Context, db *store.DB, v *vault.Vault) (*Key, error) {
	key, err := readKey(ctx, db, v)
	if !errors.Is(err, gorm.ErrRecordNotFound) {
		return key, err
	}
	if err := insertNewKey(ctx, db, v); err != nil && !errors.Is(err, gorm.ErrDuplicatedKey) {
		return nil, fmt.Errorf("keep the signing key: %w", err)
	}
	return readKey(ctx, db, v)
}

func readKey(ctx context.Context, db *store.DB, v *vault.Vault) (*Key, error) {
	var row struct{ PrivateKey, PublicKey string }
	err := db.Read(ctx).Raw("SELECT private_key, public_key FROM signing_keys WHERE name = ?", keyName).Take(&row).Error
	if err != nil {
		return nil, fmt.Errorf("read the signing key: %w", err)
	}
	text, err := v.Decrypt(privateKey, row.PrivateKey)
	if err != nil {
		return nil, fmt.Errorf("reveal the signing key: %w", err)
	}
	scalar, err := hex.DecodeString(strings.TrimSuffix(text, upgradedMark))
	if err != nil {
		return nil, errors.New("the signing key is damaged")
	}
	private, err := sm2.NewPrivateKey(scalar)
	if err != nil {
		return nil, fmt.Errorf("read the signing key: %w", err)
	}
	key, err := newKey(private)
	if err == nil && key.public.PEM() != row.PublicKey {
		return nil, errors.New("the two halves of the signing key do not belong together")
	}
	return key, err
}

func newKey(private *sm2.PrivateKey) (*Key, error) {
	public, err := newPublicKey(&private.PublicKey)
	if err != nil {
		return nil, err
	}
	signerHash, err := sm2.CalculateZA(&private.PublicKey, nil) // with the default signer ID
	if err != nil {
		return nil, fmt.Errorf("hash the signer's id: %w", err)
	}
	return &Key{Name: keyName, public: public, private: private, fingerprint: public.Fingerprint(),
		signerHash: signerHash}, nil
}

const insertKey = "INSERT INTO signing_keys (name, public_key, private_key, created_at) VALUES (?, ?, ?, ?)"

func insertNewKey(ctx context.Context, db *store.DB, v *vault.Vault) error {
	private, err := sm2.GenerateKey(rand.Reader)
	if err != nil {
		return fmt.Errorf("make a key: %w", err)
	}
	key, err := newKey(private)
	if err != nil {
		return err
	}
	sealed := v.Encrypt(privateKey, hex.EncodeToString(private.D.FillBytes(make([]byte, 32)))+upgradedMark)
	return store.ExecInTx(ctx, db, "store the signing key", insertKey, keyName, key.public.PEM(), sealed,
		toMillisecond(time.Now()))
}

// upgradedMark keeps old releases away from a database whose votes are protected by MACs. It is appended to the private
// signing key before the key is encrypted. A release without MACs cannot parse such a key, and so does not start.
const upgradedMark = " macs"

func revealPrivateKey(db *gorm.DB, v *vault.Vault) (string, error) {
	var encrypted string
	if err := db.Raw("SELECT private_key FROM signing_keys WHERE name = ?", keyName).Scan(&encrypted).Error; err != nil {
		return "", fmt.Errorf("read the signing key: %w", err)
	}
	text, err := v.Decrypt(privateKey, encrypted)
	if err != nil {
		return "", fmt.Errorf("reveal the signing key: %w", err)
	}
	return text, nil
}

// IsUpgraded reports whether the one-time upgrade has run that adds integrity codes (MACs) to the votes whose result is
// not yet final (封存). The upgrade is recorded by the suffix upgradedMark on the stored signing key. A database without
// a signing key counts as upgraded.
func IsUpgraded(db *gorm.DB, v *vault.Vault) (bool, error) {
	text, err := revealPrivateKey(db, v)
	return text == "" || strings.HasSuffix(text, upgradedMark), err
}

// MarkUpgraded permanently records that the one-time upgrade has run that adds integrity codes (MACs) to unfinished
// votes and their ballots. IsUpgraded then returns true. The mark is stored with the encrypted signing key.
func MarkUpgraded(ctx context.Context, db *store.DB, v *vault.Vault) error {
	return store.Tx(ctx, db, func(tx *gorm.DB) error {
		text, err := revealPrivateKey(tx, v)
		if err != nil {
			return err
		}
		marked := v.Encrypt(privateKey, strings.TrimSuffix(text, upgradedMark)+upgradedMark)
		return tx.Exec("UPDATE signing_keys SET private_key = ? WHERE name = ?", marked, keyName).Error
	})
}
