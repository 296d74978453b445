package backup

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"filippo.io/age"
)

// PassphraseLeast is the length of the shortest passphrase, in characters.
const PassphraseLeast = 12

// The names under which the key of automatic backups is stored among the settings.
const (
	publicSetting  = "backup.public_key"
	privateSetting = "backup.private_key" // encrypted with the passphrase
)

// keyStanza is the type of the age header's stanza that carries the wrapped private key.
const keyStanza = "gongdi-key"

// Lock says who can open a backup.
type Lock struct {
	recipients []age.Recipient
	verifier   age.Identity // opens it for the verification
}

// PassphraseLock encrypts a backup with a passphrase.
func PassphraseLock(passphrase string) (Lock, error) {
	recipient, err := age.NewScryptRecipient(passphrase)
	if err != nil {
		return Lock{}, fmt.Errorf("take the passphrase: %w", err)
	}
	recipient.SetWorkFactor(WorkFactor)
	return Lock{recipients: []age.Recipient{recipient}, verifier: passphraseIdentity(passphrase)}, nil
}

// NewKey makes the key pair of automatic backups and returns it as settings to store: the public
// half, and the private half encrypted with the passphrase. The passphrase itself is stored nowhere.
func NewKey(passphrase string) (map[string]string, error) {
	private, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, fmt.Errorf("make the backup key: %w", err)
	}
	lock, err := PassphraseLock(passphrase)
	if err != nil {
		return nil, err
	}
	var wrapped bytes.Buffer
	w, err := age.Encrypt(&wrapped, lock.recipients...)
	if err != nil {
		return nil, fmt.Errorf("wrap the backup key: %w", err)
	}
	_, err = io.WriteString(w, private.String())
	if err = errors.Join(err, w.Close()); err != nil {
		return nil, fmt.Errorf("wrap the backup key: %w", err)
	}
	return map[string]string{
		publicSetting: private.Recipient().String(), privateSetting: base64.StdEncoding.EncodeToString(wrapped.Bytes()),
	}, nil
}

// storedLock encrypts a backup to the stored public key, and to a throwaway key that verifies it.
func storedLock(stored map[string]string) (Lock, error) {
	if stored[publicSetting] == "" {
		return Lock{}, ErrNoPassphrase
	}
	public, publicErr := age.ParseX25519Recipient(stored[publicSetting])
	wrapped, wrappedErr := base64.StdEncoding.DecodeString(stored[privateSetting])
	throwaway, err := age.GenerateX25519Identity()
	if err = errors.Join(publicErr, wrappedErr, err); err != nil {
		return Lock{}, fmt.Errorf("read the backup key: %w", err)
	}
	return Lock{recipients: []age.Recipient{wrappedKey(wrapped), public, throwaway.Recipient()}, verifier: throwaway}, nil
}

// wrappedKey puts the wrapped private key into a backup's header.
type wrappedKey []byte

// Wrap returns the stanza; it does not carry the file key.
func (k wrappedKey) Wrap([]byte) ([]*age.Stanza, error) {
	return []*age.Stanza{{Type: keyStanza, Body: k}}, nil
}

// passphraseIdentity opens a backup that is encrypted with the passphrase, or to a key that it wraps.
type passphraseIdentity string

// Unwrap returns the file key. A passphrase from a recovery sheet may be typed in lower case.
func (p passphraseIdentity) Unwrap(stanzas []*age.Stanza) (fileKey []byte, err error) {
	for _, passphrase := range slices.Compact([]string{string(p), strings.ToUpper(strings.TrimSpace(string(p)))}) {
		if fileKey, err = unwrapWith(passphrase, stanzas); err == nil {
			break
		}
	}
	return fileKey, err
}

func unwrapWith(passphrase string, stanzas []*age.Stanza) ([]byte, error) {
	scrypt, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return nil, err
	}
	scrypt.SetMaxWorkFactor(mostWork)
	i := slices.IndexFunc(stanzas, func(s *age.Stanza) bool { return s.Type == keyStanza })
	if i < 0 {
		return scrypt.Unwrap(stanzas)
	}
	opened, err := age.Decrypt(bytes.NewReader(stanzas[i].Body), scrypt)
	if err != nil {
		return nil, err
	}
	private, err := age.ParseIdentities(opened)
	if err != nil {
		return nil, err
	}
	return private[0].Unwrap(stanzas)
}
