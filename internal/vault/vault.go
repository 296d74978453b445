// Package vault encrypts personal data at rest. Names, identity document numbers and phone numbers are encrypted with
// SM4-GCM, and a keyed digest (HMAC-SM3) stored beside them is used for look-ups. Without the key file, nobody can
// decrypt a value, or find it by testing guesses against its digest.
package vault

import (
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io/fs"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/emmansun/gmsm/sm3"
	"github.com/emmansun/gmsm/sm4"
)

// Errors for a missing, invalid or wrong key file, and for ciphertext that cannot be decrypted.
var (
	ErrNoKey        = errors.New("data key file is missing")
	ErrBadKey       = errors.New("data key file cannot be read: expected lines of a name and 64 hexadecimal digits")
	ErrUnknownKey   = errors.New("sealed with a key that is not in the key file")
	ErrOtherKeyFile = errors.New("there is another data key file: move it away first")
	ErrDamaged      = errors.New("sealed text is damaged")
)

// Field names the kind of an encrypted value, such as "owner.name". A value encrypted as one field cannot be decrypted
// as another.
type Field string

// Vault encrypts and decrypts with the keys of one key file. It picks up keys that are added to the file while the
// program runs.
type Vault struct {
	path string
	keys atomic.Pointer[ring]
	mu   sync.Mutex  // one reader of the file at a time
	read fs.FileInfo // the key file's metadata at the last read
}

// ring holds the parsed keys of a key file.
type ring struct {
	current string
	sealing map[string]cipher.AEAD
	index   []byte
	digests sync.Pool // a pool of HMAC hashes that are keyed with the index key
}

func newRing() *ring {
	r := &ring{sealing: map[string]cipher.AEAD{}}
	r.digests.New = func() any { return hmac.New(sm3.New, r.index) }
	return r
}

// Current returns the name of the key that is used for encrypting.
func (v *Vault) Current() string { return v.keys.Load().current }

// IsRelated reports whether two vaults belong to the same installation. It compares their look-up keys, which a key
// rotation does not change.
func (v *Vault) IsRelated(other *Vault) bool {
	return hmac.Equal(v.keys.Load().index, other.keys.Load().index)
}

// KeyNameOf returns the name of the key with which text is encrypted, or "" if text does not begin with "1:NAME:" as
// ciphertext does. Plain text may begin so too; IsEncrypted is the stricter test.
func KeyNameOf(text string) (key string) {
	if parts := strings.SplitN(text, ":", 3); len(parts) == 3 && parts[0] == "1" {
		return parts[1]
	}
	return ""
}

// encryptedStart matches the start of a ciphertext: the format version, a key's name, and enough base64 for a nonce,
// one byte and a tag.
var encryptedStart = regexp.MustCompile(`^1:[^:\s]+:[A-Za-z0-9+/]{39}`)

// IsEncrypted reports whether text looks like ciphertext, as opposed to plain text that an earlier release stored in
// the same column.
func IsEncrypted(text string) bool { return encryptedStart.MatchString(text) }

// DecryptIfEncrypted decrypts a stored value if it looks like ciphertext (see IsEncrypted), and otherwise returns it
// unchanged.
func (v *Vault) DecryptIfEncrypted(field Field, stored string) (string, error) {
	if !IsEncrypted(stored) {
		return stored, nil
	}
	return v.Decrypt(field, stored)
}

// newCipher returns the SM4-GCM cipher for master, a 256-bit encryption key from the key file. SM4 needs a 128-bit key,
// which is derived from master with HMAC-SM3.
func newCipher(master []byte) (cipher.AEAD, error) {
	block, err := sm4.NewCipher(digestParts(master, "seal")[:sm4.BlockSize])
	if err != nil {
		return nil, fmt.Errorf("prepare the cipher: %w", err)
	}
	return cipher.NewGCM(block)
}

func digestParts(key []byte, parts ...string) []byte {
	return sumParts(hmac.New(sm3.New, key), parts...)
}

func sumParts(h hash.Hash, parts ...string) []byte {
	text := make([]byte, 0, 128)
	for _, part := range parts {
		text = append(append(strconv.AppendInt(text, int64(len(part)), 10), ':'), part...)
	}
	_, _ = h.Write(text) // never fails
	return h.Sum(text[:0])
}

// PieceSize is the number of bytes encrypted in one step. A step cannot be pre-empted, so encrypting a large file in
// one piece would hold up every request. NewReader finds the pieces of stored files by it, so it must not change.
const PieceSize = 256 << 10

// encoding is the base64 encoding of ciphertexts. It is strict, so that changing the unused bits of the last character
// makes decryption fail too.
var encoding = base64.RawStdEncoding.Strict()

// Encrypt encrypts plain as a value of the given field. An empty string stays empty, so that absent values can still be
// told from present ones.
func (v *Vault) Encrypt(field Field, plain string) string {
	if plain == "" {
		return ""
	}
	keys := v.keys.Load()
	gcm := keys.sealing[keys.current]
	pieces := (len(plain) + PieceSize - 1) / PieceSize
	sealed := make([]byte, 0, len(plain)+len(plain)/2+64)
	sealed = append(sealed, "1:"+keys.current+":"...)
	var first []byte // the first piece's nonce, which ties all pieces of one text together
	for i := range pieces {
		piece := plain[i*PieceSize : min((i+1)*PieceSize, len(plain))]
		nonce := make([]byte, gcm.NonceSize(), gcm.NonceSize()+len(piece)+gcm.Overhead())
		_, _ = rand.Read(nonce) // never fails since Go 1.24
		if i == 0 {
			first = nonce
		} else {
			sealed = append(sealed, '.')
		}
		sealed = encoding.AppendEncode(sealed, gcm.Seal(nonce, nonce, []byte(piece),
			pieceLabel(field, first, i, pieces)))
	}
	return string(sealed)
}

// pieceLabel returns the additional authenticated data for one piece of a value, which is encrypted in pieces if it is
// long. The label names the field. With several pieces it also holds the first piece's nonce (first), the piece's index
// and the number of pieces, so that no piece can be dropped, reordered or taken from another value.
func pieceLabel(field Field, first []byte, piece, pieces int) []byte {
	if pieces == 1 {
		return []byte(field)
	}
	return fmt.Appendf(nil, "%s\x00%x\x00%d/%d", field, first, piece, pieces)
}

// Decrypt decrypts a value that Encrypt encrypted for the same field. It returns ErrUnknownKey for an unknown key and
// ErrDamaged for damaged ciphertext.
func (v *Vault) Decrypt(field Field, sealed string) (string, error) {
	if sealed == "" {
		return "", nil
	}
	parts := strings.SplitN(sealed, ":", 3)
	if len(parts) != 3 || parts[0] != "1" {
		return "", ErrDamaged
	}
	gcm, err := v.cipherFor(parts[1])
	if err != nil {
		return "", err
	}
	var first []byte
	plain := make([]byte, 0, encoding.DecodedLen(len(parts[2])))
	pieces := strings.Split(parts[2], ".")
	for i, piece := range pieces {
		b, err := encoding.DecodeString(piece)
		if err != nil || len(b) < gcm.NonceSize() {
			return "", ErrDamaged
		}
		if i == 0 {
			first = b[:gcm.NonceSize()]
		}
		if plain, err = gcm.Open(plain, b[:gcm.NonceSize()], b[gcm.NonceSize():],
			pieceLabel(field, first, i, len(pieces))); err != nil {
			return "", ErrDamaged
		}
	}
	return string(plain), nil
}

// Index returns the keyed digest (HMAC) by which a normalised value is looked up. Equal values of one field have equal
// digests, and an empty value has an empty digest.
func (v *Vault) Index(field Field, plain string) string {
	if plain == "" {
		return ""
	}
	keys := v.keys.Load()
	h, _ := keys.digests.Get().(hash.Hash)
	h.Reset()
	defer keys.digests.Put(h)
	return hex.EncodeToString(sumParts(h, string(field), plain))
}
