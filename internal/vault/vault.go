// Package vault keeps personal data unreadable at rest: names, document
// numbers and phones are sealed with SM4-GCM, and a keyed digest (HMAC-SM3)
// beside them serves look-up. Nobody without the key file can read or guess
// either.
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

// What can be wrong with a key file or a sealed text.
var (
	ErrNoKey   = errors.New("data key file is missing")
	ErrBadKey  = errors.New("data key file cannot be read: expected lines of a name and 64 hexadecimal digits")
	ErrForeign = errors.New("sealed with a key that is not in the key file")
	ErrOther   = errors.New("there is another data key file: move it away first")
	ErrTorn    = errors.New("sealed text is damaged")
)

// Field says what a sealed text is, such as "owner.name". A text sealed as one
// field does not open as another.
type Field string

// Vault seals and reveals with the keys of one file, and takes up what is
// added to it while it works.
type Vault struct {
	path string
	keys atomic.Pointer[ring]
	mu   sync.Mutex  // one reader of the file at a time
	read fs.FileInfo // the file as it was read last
}

// ring is what a key file holds.
type ring struct {
	current string
	sealing map[string]cipher.AEAD
	index   []byte
	digests sync.Pool // of hashes that have taken in the index key
}

func newRing() *ring {
	r := &ring{sealing: map[string]cipher.AEAD{}}
	r.digests.New = func() any { return hmac.New(sm3.New, r.index) }
	return r
}

// Current is the name of the key that seals now.
func (v *Vault) Current() string { return v.keys.Load().current }

// IsRelated reports whether two vaults hold the keys of one installation, before or after a rotation.
func (v *Vault) IsRelated(other *Vault) bool {
	return hmac.Equal(v.keys.Load().index, other.keys.Load().index)
}

// Sealed says under which key a text is sealed; empty when it is not.
func Sealed(text string) (key string) {
	if parts := strings.SplitN(text, ":", 3); len(parts) == 3 && parts[0] == "1" {
		return parts[1]
	}
	return ""
}

// encryptedStart matches the version, a key's name, and the length of a nonce, one byte and a tag.
var encryptedStart = regexp.MustCompile(`^1:[^:\s]+:[A-Za-z0-9+/]{39}`)

// IsEncrypted tells ciphertext from the plain text that an earlier release stored in the same column.
func IsEncrypted(text string) bool { return encryptedStart.MatchString(text) }

// RevealIfEncrypted is Reveal for a column that may also hold plain text.
func (v *Vault) RevealIfEncrypted(field Field, stored string) (string, error) {
	if !IsEncrypted(stored) {
		return stored, nil
	}
	return v.Reveal(field, stored)
}

// newCipher derives the cipher's 128-bit key, so that the file's keys serve one
// purpose each whatever the cipher's key length.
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

// pieceSize is how much is sealed in one step. The program cannot do anything
// else during a step, so that a file in one piece would hold up every request.
const pieceSize = 256 << 10

// encoding writes a piece in one way only, so that no changed text opens.
var encoding = base64.RawStdEncoding.Strict()

// Seal makes a text unreadable. Nothing stays nothing, so that what is absent
// can still be told from what is there.
func (v *Vault) Seal(field Field, plain string) string {
	if plain == "" {
		return ""
	}
	keys := v.keys.Load()
	gcm := keys.sealing[keys.current]
	pieces := (len(plain) + pieceSize - 1) / pieceSize
	sealed := make([]byte, 0, len(plain)+len(plain)/2+64)
	sealed = append(sealed, "1:"+keys.current+":"...)
	var first []byte // nonce, by which the pieces of one text know each other
	for i := range pieces {
		piece := plain[i*pieceSize : min((i+1)*pieceSize, len(plain))]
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

// pieceLabel binds a piece to its field and, where there are several, to its
// text and its place there: none can be left out, moved or taken from elsewhere.
func pieceLabel(field Field, first []byte, piece, pieces int) []byte {
	if pieces == 1 {
		return []byte(field)
	}
	return fmt.Appendf(nil, "%s\x00%x\x00%d/%d", field, first, piece, pieces)
}

// Reveal reads what Seal made for the same field.
func (v *Vault) Reveal(field Field, sealed string) (string, error) {
	if sealed == "" {
		return "", nil
	}
	parts := strings.SplitN(sealed, ":", 3)
	if len(parts) != 3 || parts[0] != "1" {
		return "", ErrTorn
	}
	gcm, err := v.cipherFor(parts[1])
	if err != nil {
		return "", err
	}
	var first, plain []byte
	pieces := strings.Split(parts[2], ".")
	for i, piece := range pieces {
		b, err := encoding.DecodeString(piece)
		if err != nil || len(b) < gcm.NonceSize() {
			return "", ErrTorn
		}
		if i == 0 {
			first = b[:gcm.NonceSize()]
		}
		if plain, err = gcm.Open(plain, b[:gcm.NonceSize()], b[gcm.NonceSize():],
			pieceLabel(field, first, i, len(pieces))); err != nil {
			return "", ErrTorn
		}
	}
	return string(plain), nil
}

// Index is the look-up digest of a normalised text; equal texts of one field
// have equal ones. Nothing has none.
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
