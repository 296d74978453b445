package backup

import (
	"bytes"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"filippo.io/age"
	"golang.org/x/text/unicode/norm"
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

// poolStanza marks a backup whose uploads are in the pool.
const poolStanza = "gongdi-pool"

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
	wrapped, err := encryptText(private.String(), lock.recipients...)
	if err != nil {
		return nil, fmt.Errorf("wrap the backup key: %w", err)
	}
	return map[string]string{
		publicSetting: private.Recipient().String(), privateSetting: base64.StdEncoding.EncodeToString(wrapped),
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
	key := headerNote{Type: keyStanza, Body: wrapped}
	return Lock{recipients: []age.Recipient{key, public, throwaway.Recipient()}, verifier: throwaway}, nil
}

func encryptText(text string, to ...age.Recipient) ([]byte, error) {
	var encrypted bytes.Buffer
	w, err := age.Encrypt(&encrypted, to...)
	if err != nil {
		return nil, err
	}
	_, err = io.WriteString(w, text)
	err = errors.Join(err, w.Close())
	return encrypted.Bytes(), err
}

// headerNote puts a stanza into a backup's header.
type headerNote age.Stanza

// Wrap returns the stanza; it does not carry the file key.
func (n headerNote) Wrap([]byte) ([]*age.Stanza, error) {
	return []*age.Stanza{(*age.Stanza)(&n)}, nil
}

// passphraseIdentity opens a backup that is encrypted with the passphrase, or to a key that it wraps.
type passphraseIdentity string

// Unwrap returns the file key. A passphrase from a recovery sheet may be typed in lower case,
// in full-width characters, and without its dashes.
func (p passphraseIdentity) Unwrap(stanzas []*age.Stanza) (fileKey []byte, err error) {
	upper := strings.ToUpper(strings.TrimSpace(string(p)))
	for _, passphrase := range slices.Compact([]string{string(p), upper, formatAsGenerated(upper)}) {
		if fileKey, err = unwrapWith(passphrase, stanzas); err == nil {
			break
		}
	}
	return fileKey, err
}

var (
	separators = regexp.MustCompile(`[\s\p{Z}\p{Pd}\p{Cf}]`)
	generated  = regexp.MustCompile(`^` + strings.Repeat(`([A-Z0-9]{4})`, 6) + `$`)
)

// formatAsGenerated writes 24 letters and digits as the console does, in six groups. It leaves other texts alone.
func formatAsGenerated(typed string) string {
	if groups := generated.FindStringSubmatch(separators.ReplaceAllString(norm.NFKC.String(typed), "")); groups != nil {
		return strings.Join(groups[1:], "-")
	}
	return typed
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
