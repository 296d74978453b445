package store

import (
	"crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"strings"
	"time"
)

var idAlphabet = base32.NewEncoding("0123456789abcdefghjkmnpqrstvwxyz").WithPadding(base32.NoPadding)

// NewID returns a 26-character id that sorts by creation time and cannot be guessed: 48 bits of milliseconds and 80
// random bits.
func NewID() string {
	var b [16]byte
	binary.BigEndian.PutUint64(b[:8], uint64(time.Now().UnixMilli())<<16)
	_, _ = rand.Read(b[6:]) // never fails since Go 1.24
	return idAlphabet.EncodeToString(b[:])
}

// TimeOfID returns the time at which an id was created, by its creator's clock. It returns the zero time for a string
// that is not an id.
func TimeOfID(id string) time.Time {
	b, err := idAlphabet.DecodeString(id)
	if err != nil || len(id) != IDLength {
		return time.Time{}
	}
	return time.UnixMilli(int64(binary.BigEndian.Uint64(b) >> 16))
}

// IDLength is how many characters an id has.
const IDLength = 26

// idTimeLength is the number of leading characters of an id that hold its creation time.
const idTimeLength = 10

// WithoutTime returns an id with zeros in place of its creation time. The random rest still identifies the row. A
// string that is not an id is returned unchanged.
func WithoutTime(id string) string {
	if len(id) != IDLength {
		return id
	}
	return strings.Repeat("0", idTimeLength) + id[idTimeLength:]
}
