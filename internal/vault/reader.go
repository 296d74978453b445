package vault

import (
	"crypto/cipher"
	"errors"
	"io"
	"slices"
	"strings"
)

// ErrNotInPieces is returned by NewReader for a ciphertext that does not have the layout that Encrypt writes. It is
// either damaged, or from an early release that encrypted a value of any size as one piece. Decrypt tells which.
var ErrNotInPieces = errors.New("ciphertext is not stored in pieces")

// Source reads a stored ciphertext from offset, until the buffer is full or the ciphertext ends. It returns the length
// of the whole ciphertext.
type Source func(buffer []byte, offset int64) (length int64, err error)

// NewReader returns a reader of a value of size bytes, more than PieceSize, that Encrypt encrypted for the same field.
// The reader fetches only the pieces that are read, holds one in memory, and returns no byte of a piece before it has
// authenticated the piece. Reading a damaged, misplaced or foreign piece returns ErrDamaged.
func (v *Vault) NewReader(field Field, size int64, source Source) (io.ReadSeeker, error) {
	r := &pieceReader{vault: v, field: field, source: source, size: size, pieces: int((size + PieceSize - 1) / PieceSize)}
	var err error
	if r.head, err = r.readHead(); err != nil {
		return nil, err
	}
	return io.NewSectionReader(r, 0, size), nil
}

// pieceReader decrypts a stored value piece by piece. It is not safe for concurrent use.
type pieceReader struct {
	vault  *Vault
	field  Field
	source Source
	size   int64 // of the plain text
	pieces int
	head   head

	buffer []byte // a piece is read, decoded and decrypted in it
	plain  []byte // the decrypted piece, within buffer; nil if there is none
	index  int    // the number of that piece
}

// head is what the beginning of a ciphertext says about all its pieces.
type head struct {
	key    string
	gcm    cipher.AEAD
	nonce  []byte // of the first piece
	start  int64  // the offset of the first piece
	length int64  // of the whole ciphertext
}

const (
	headSize  = 256 // enough for the format version, a key's name and a nonce
	nonceSize = 12
	tagSize   = 16
)

// storedSize returns the length of an encrypted and encoded piece that holds size bytes.
func storedSize(size int64) int64 { return int64(encoding.EncodedLen(nonceSize + int(size) + tagSize)) }

// locate returns where a piece is stored, counted from the first piece, and its length with the dot that follows it.
func (r *pieceReader) locate(index int) (offset, length int64) {
	stride := storedSize(PieceSize) + 1
	offset = int64(index) * stride
	if index < r.pieces-1 {
		return offset, stride
	}
	return offset, storedSize(r.size - int64(index)*PieceSize)
}

func (r *pieceReader) readHead() (head, error) {
	text := make([]byte, headSize)
	length, err := r.source(text, 0)
	if err != nil {
		return head{}, err
	}
	h := head{key: KeyNameOf(string(text)), length: length}
	encoded, found := strings.CutPrefix(string(text), "1:"+h.key+":")
	h.start = int64(len(text) - len(encoded))
	lastOffset, lastLength := r.locate(r.pieces - 1)
	encodedNonce := encoding.EncodedLen(nonceSize)
	if !found || len(encoded) < encodedNonce || length != h.start+lastOffset+lastLength {
		return head{}, ErrNotInPieces
	}
	if h.nonce, err = encoding.DecodeString(encoded[:encodedNonce]); err != nil {
		return head{}, ErrDamaged
	}
	h.gcm, err = r.vault.cipherFor(h.key)
	return h, err
}

// ReadAt fills p from the plain text. The section reader around it keeps p within the value.
func (r *pieceReader) ReadAt(p []byte, offset int64) (int, error) {
	read := 0
	for read < len(p) {
		at := offset + int64(read)
		if err := r.loadPiece(int(at / PieceSize)); err != nil {
			return read, err
		}
		read += copy(p[read:], r.plain[at%PieceSize:])
	}
	return read, nil
}

// loadPiece makes a piece the current one. If a key rotation has replaced the ciphertext since the head was read, it
// continues in the new ciphertext.
func (r *pieceReader) loadPiece(index int) (err error) {
	if r.plain != nil && r.index == index {
		return nil
	}
	r.index = index
	if r.plain, err = r.decryptPiece(index); !errors.Is(err, ErrDamaged) {
		return err
	}
	current, headErr := r.readHead()
	if headErr != nil || current.key == r.head.key {
		return errors.Join(err, headErr)
	}
	r.head = current
	r.plain, err = r.decryptPiece(index)
	return err
}

func (r *pieceReader) decryptPiece(index int) ([]byte, error) {
	offset, length := r.locate(index)
	r.buffer = slices.Grow(r.buffer[:0], int(length))
	text := r.buffer[:length]
	stored, err := r.source(text, r.head.start+offset)
	if err != nil {
		return nil, err
	}
	if stored != r.head.length {
		return nil, ErrDamaged
	}
	if index < r.pieces-1 {
		if text[length-1] != '.' {
			return nil, ErrDamaged
		}
		text = text[:length-1]
	}
	piece, err := decodeInPlace(text)
	if err != nil || len(piece) != encoding.DecodedLen(len(text)) {
		return nil, ErrDamaged
	}
	encrypted := piece[nonceSize:]
	label := pieceLabel(r.field, r.head.nonce, index, r.pieces)
	plain, err := r.head.gcm.Open(encrypted[:0], piece[:nonceSize], encrypted, label)
	if err != nil {
		return nil, ErrDamaged
	}
	return plain, nil
}

// decodeInPlace decodes base64 into the memory of text, so that a download needs only one buffer.
func decodeInPlace(text []byte) (decoded []byte, err error) {
	var scratch [4096]byte
	decoded = text[:0]
	for chunk := range slices.Chunk(text, len(scratch)) {
		n := copy(scratch[:], chunk)
		if decoded, err = encoding.AppendDecode(decoded, scratch[:n]); err != nil {
			return nil, err
		}
	}
	return decoded, nil
}
