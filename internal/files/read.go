package files

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"sync"
	"weak"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/model"
)

// ErrLost is returned when an upload has a database row but its content is missing, as can happen after a restore.
var ErrLost = fault.New(fault.NotFound, "file_lost", "这个文件已丢失，请向提供文件的人索取")

// Content returns the row of a file that is attached to the given record, and a reader of its content. The reader
// decrypts piece by piece until ctx ends, and fails with vault.ErrDamaged at a damaged piece. It needs no closing. The
// caller must already have checked that the user may see that record.
func (s *Service) Content(ctx context.Context, about model.About, id string) (*model.File, io.ReadSeeker, error) {
	f, err := s.fileOf(ctx, about, id)
	if err != nil {
		return nil, nil, err
	}
	reader, err := s.openContent(ctx, f)
	return f, reader, err
}

// ReadOwn is like Content, for a file that the caller uploaded.
func (s *Service) ReadOwn(ctx context.Context, caller model.Caller, id string) (*model.File, io.ReadSeeker, error) {
	f, err := s.findFile(ctx, id, ownFile, id, caller.Kind, caller.ID)
	if err != nil {
		return nil, nil, err
	}
	reader, err := s.openContent(ctx, f)
	return f, reader, err
}

// ReadAll is like Content, but returns the whole content, for work that must know beforehand that it is undamaged.
func (s *Service) ReadAll(ctx context.Context, about model.About, id string) ([]byte, error) {
	f, err := s.fileOf(ctx, about, id)
	if err != nil {
		return nil, err
	}
	return s.readContent(ctx, f)
}

func (s *Service) readContent(ctx context.Context, f *model.File) ([]byte, error) {
	reader, err := s.openContent(ctx, f)
	if err != nil {
		return nil, err
	}
	whole := bytes.NewBuffer(make([]byte, 0, f.Size+bytes.MinRead))
	if _, err := whole.ReadFrom(reader); err != nil {
		return nil, fmt.Errorf("read file %s: %w", f.ID, err)
	}
	return whole.Bytes(), nil
}

func (s *Service) openContent(ctx context.Context, f *model.File) (io.ReadSeeker, error) {
	decryptWhole := func() ([]byte, error) { return s.decryptWhole(ctx, f) }
	if f.Size <= vault.PieceSize {
		plain, err := decryptWhole()
		return bytes.NewReader(plain), err
	}
	reader, err := s.Vault.NewReader(content, f.Size, func(buffer []byte, offset int64) (int64, error) {
		size, err := s.Storage.GetRange(ctx, f.ID, buffer, offset)
		return size, markLost(err)
	})
	if errors.Is(err, vault.ErrNotInPieces) {
		return s.unsplit.open(f.ID, decryptWhole)
	}
	if err != nil {
		return nil, fmt.Errorf("open file %s: %w", f.ID, err)
	}
	return reader, nil
}

func (s *Service) decryptWhole(ctx context.Context, f *model.File) ([]byte, error) {
	stored, err := s.Storage.Get(ctx, f.ID)
	if err != nil {
		return nil, markLost(err)
	}
	plain, err := s.Vault.Decrypt(content, string(stored))
	if len(stored) == 0 && f.Size > 0 { // Decrypt takes an empty text for an empty value.
		err = vault.ErrDamaged
	}
	if err != nil {
		return nil, fmt.Errorf("read file %s: %w", f.ID, err)
	}
	return []byte(plain), nil
}

func markLost(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w: %w", ErrLost, err)
	}
	return err
}

// unsplitFiles serves the large files that an early release encrypted as one piece. Such a file can only be
// authenticated as a whole, so one is decrypted at a time and its readers share the result. The garbage collector frees
// it after the last reader.
type unsplitFiles struct {
	mu    sync.Mutex
	plain map[string]weak.Pointer[bytes.Reader] // by file id
}

func (u *unsplitFiles) open(id string, decrypt func() ([]byte, error)) (io.ReadSeeker, error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	shared := u.plain[id].Value()
	if shared == nil {
		plain, err := decrypt()
		if err != nil {
			return nil, err
		}
		shared = bytes.NewReader(plain)
		if u.plain == nil {
			u.plain = map[string]weak.Pointer[bytes.Reader]{}
		}
		maps.DeleteFunc(u.plain, func(_ string, p weak.Pointer[bytes.Reader]) bool { return p.Value() == nil })
		u.plain[id] = weak.Make(shared)
	}
	return io.NewSectionReader(shared, 0, shared.Size()), nil
}
