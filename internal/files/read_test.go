package files

import (
	"bytes"
	"context"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/emmansun/gmsm/sm3"
	"github.com/emmansun/gmsm/sm4"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

// storedFile is a file of random bytes in a storage.
type storedFile struct {
	*Service
	t       *testing.T
	keyFile string
	row     *model.File
	plain   []byte
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func storeRandomFile(t *testing.T, storage Storage, size int) *storedFile {
	t.Helper()
	f := &storedFile{t: t, keyFile: filepath.Join(t.TempDir(), "data.key"), plain: make([]byte, size),
		row: &model.File{ID: store.NewID(), Size: int64(size)}}
	keys, err := vault.Open(f.keyFile, true)
	check(t, err)
	f.Service = &Service{Vault: keys, Storage: storage}
	_, _ = rand.Read(f.plain) // never fails
	f.replace(f.encrypt())
	return f
}

func (f *storedFile) encrypt() string { return f.Vault.Encrypt(content, string(f.plain)) }

// encryptAsOnePiece encrypts as the first releases did.
func (f *storedFile) encryptAsOnePiece() string {
	keys, err := os.ReadFile(f.keyFile)
	check(f.t, err)
	_, text, _ := strings.Cut(string(keys), "k1 ")
	master, err := hex.DecodeString(strings.TrimSpace(text))
	check(f.t, err)
	mac := hmac.New(sm3.New, master)
	mac.Write([]byte("4:seal"))
	block, err := sm4.NewCipher(mac.Sum(nil)[:sm4.BlockSize])
	check(f.t, err)
	gcm, err := cipher.NewGCM(block)
	check(f.t, err)
	nonce := make([]byte, gcm.NonceSize())
	return "1:k1:" + base64.RawStdEncoding.EncodeToString(gcm.Seal(nonce, nonce, f.plain, []byte(content)))
}

func (f *storedFile) replace(stored string) {
	check(f.t, f.Storage.Put(f.t.Context(), f.row.ID, []byte(stored)))
}

func (f *storedFile) open() io.ReadSeeker {
	f.t.Helper()
	reader, err := f.openContent(f.t.Context(), f.row)
	check(f.t, err)
	return reader
}

// expect reads length bytes from offset, and compares them with the file.
func (f *storedFile) expect(reader io.ReadSeeker, offset, length int) {
	f.t.Helper()
	_, err := reader.Seek(int64(offset), io.SeekStart)
	check(f.t, err)
	got := make([]byte, length)
	_, err = io.ReadFull(reader, got)
	check(f.t, err)
	if !bytes.Equal(got, f.plain[offset:offset+length]) {
		f.t.Errorf("%d bytes from %d of %d differ", length, offset, len(f.plain))
	}
}

func TestAFileOfAnySizeIsReadWholeAndInRanges(t *testing.T) {
	const piece = vault.PieceSize
	storages := places(t)
	shelf, ignoring := openShelf(t)
	shelf.IgnoresRanges = true
	storages["bucket without ranges"] = ignoring
	for name, storage := range storages {
		for _, size := range []int{2, piece - 1, piece, piece + 1, piece + 2, piece + 3, 2 * piece, 3*piece + 77} {
			t.Run(fmt.Sprint(name, "/", size), func(t *testing.T) {
				f := storeRandomFile(t, storage, size)
				for _, stored := range []string{f.encrypt(), f.encryptAsOnePiece()} {
					f.replace(stored)
					whole, err := f.readContent(t.Context(), f.row)
					if err != nil || !bytes.Equal(whole, f.plain) {
						t.Errorf("%d bytes: %v", len(whole), err)
					}
					reader := f.open()
					f.expect(reader, size-2, 2)
					f.expect(reader, 0, 2)
					f.expect(reader, size/3, size/2)
				}
			})
		}
	}
}

func TestNoDamagedPieceIsRead(t *testing.T) {
	for name, storage := range places(t) {
		f := storeRandomFile(t, storage, 4*vault.PieceSize)
		stored := f.encrypt()
		pieces := strings.Split(stored, ".")
		foreign := strings.Split(f.encrypt(), ".")
		join := func(pieces ...string) string { return strings.Join(pieces, ".") }
		change := func(text string, at int) string {
			if text[at] == 'A' {
				return text[:at] + "B" + text[at+1:]
			}
			return text[:at] + "A" + text[at+1:]
		}
		for damage, c := range map[string]struct {
			stored string
			sound  int // the pieces before the damage
		}{
			"the first nonce":         {change(stored, 6), 0},
			"the version":             {change(stored, 0), 0},
			"a byte in the middle":    {change(stored, len(stored)/2+99), 2},
			"the last byte":           {change(stored, len(stored)-1), 3},
			"a dot":                   {change(stored, len(pieces[0])), 0},
			"line breaks":             {join(pieces[0], strings.Repeat("\n", len(pieces[1])), pieces[2], pieces[3]), 1},
			"two pieces are swapped":  {join(pieces[0], pieces[2], pieces[1], pieces[3]), 1},
			"a piece is repeated":     {join(pieces[0], pieces[1], pieces[1], pieces[3]), 2},
			"a piece of another file": {join(pieces[0], pieces[1], foreign[2], pieces[3]), 2},
			"cut between two pieces":  {join(pieces[:3]...), 0},
			"cut within a piece":      {stored[:len(stored)-4], 0},
			"cut to one piece":        {pieces[0], 0},
			"cut to nothing":          {"", 0},
			"a piece is added":        {join(stored, pieces[3]), 0},
			"a file of one piece":     {change(f.encryptAsOnePiece(), len(stored)/2), 0},
		} {
			f.replace(c.stored)
			var got []byte
			reader, err := f.openContent(t.Context(), f.row)
			if err == nil {
				got, err = io.ReadAll(reader)
			}
			if !errors.Is(err, vault.ErrDamaged) || !bytes.Equal(got, f.plain[:c.sound*vault.PieceSize]) {
				t.Errorf("%s, %s: %d bytes, %v", name, damage, len(got), err)
			}
		}
	}
}

func TestAFileThatChangesWhileItIsRead(t *testing.T) {
	for name, storage := range places(t) {
		t.Run(name, func(t *testing.T) {
			f := storeRandomFile(t, storage, 4*vault.PieceSize)
			reader := f.open()
			f.expect(reader, 0, vault.PieceSize)
			check(t, f.Vault.Rotate())
			f.replace(f.encrypt())
			f.expect(reader, vault.PieceSize, vault.PieceSize)

			slices.Reverse(f.plain)
			f.replace(f.encrypt())
			if got, err := io.ReadAll(reader); len(got) != 0 || !errors.Is(err, vault.ErrDamaged) {
				t.Errorf("after another file took its place: %d bytes, %v", len(got), err)
			}
			check(t, storage.Remove(t.Context(), f.row.ID))
			if got, err := io.ReadAll(reader); len(got) != 0 || !errors.Is(err, ErrLost) {
				t.Errorf("after its removal: %d bytes, %v", len(got), err)
			}
		})
	}
}

// countingStorage counts the bytes that are read from a storage.
type countingStorage struct {
	Storage
	read int
}

func (s *countingStorage) Get(ctx context.Context, id string) ([]byte, error) {
	stored, err := s.Storage.Get(ctx, id)
	s.read += len(stored)
	return stored, err
}

func (s *countingStorage) GetRange(ctx context.Context, id string, buffer []byte, offset int64) (int64, error) {
	s.read += len(buffer)
	return s.Storage.GetRange(ctx, id, buffer, offset)
}

func TestARangeReadsOnePiece(t *testing.T) {
	shelf, bucket := openShelf(t)
	for _, storage := range []Storage{places(t)["folder"], bucket} {
		for _, size := range []int{2 << 20, 20 << 20} {
			counted := &countingStorage{Storage: storage}
			f := storeRandomFile(t, counted, size)
			shelf.Sent.Store(0)
			f.expect(f.open(), size/2, 2)
			if most := vault.PieceSize * 3 / 2; counted.read > most || int(shelf.Sent.Load()) > most {
				t.Errorf("two of %d bytes read %d, and %d from the bucket", size, counted.read, shelf.Sent.Load())
			}
		}
	}
}

func TestManyReadersOfALargeFileNeedLittleMemory(t *testing.T) {
	const readers, size = 150, 20 << 20
	f := storeRandomFile(t, places(t)["folder"], size)
	readHeap := func() int64 {
		var memory runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&memory)
		return int64(memory.HeapAlloc)
	}
	for layout, encrypt := range map[string]func() string{"in pieces": f.encrypt, "one piece": f.encryptAsOnePiece} {
		f.replace(encrypt())
		idle := readHeap()
		var open []io.ReadSeeker
		for range readers {
			reader := f.open()
			f.expect(reader, size/2, 2*vault.PieceSize)
			open = append(open, reader)
		}
		if held := readHeap() - idle; held > 64<<20 {
			t.Errorf("%s: %d readers hold %d MiB", layout, readers, held>>20)
		}
		runtime.KeepAlive(open)
		clear(open)
		if held := readHeap() - idle; held > size/2 {
			t.Errorf("%s: %d MiB stay after the last reader", layout, held>>20)
		}
	}
}

func TestReadingALargeFileAllocatesLittle(t *testing.T) {
	f := storeRandomFile(t, places(t)["folder"], 20<<20)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := io.Copy(io.Discard, f.open())
	check(t, err)
	runtime.ReadMemStats(&after)
	if allocated := after.TotalAlloc - before.TotalAlloc; allocated > 2<<20 {
		t.Errorf("%d KiB", allocated>>10)
	}
}
