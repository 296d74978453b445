package files

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"gongdi/internal/durable"
	"gongdi/internal/store"
)

// Folder stores uploads as files in a local folder, in sub-folders named after the last two characters of the id. No id
// can reach a path outside the folder.
type Folder struct {
	root    *os.Root
	writing sync.Mutex // allows one write at a time
}

// OpenFolder opens "file:FOLDER", making it when it is missing.
func OpenFolder(address string) (*Folder, error) {
	kind, folder, _ := strings.Cut(address, ":")
	if kind != "file" || folder == "" {
		return nil, ErrAddress
	}
	if err := durable.MakeFolder(folder); err != nil {
		return nil, fmt.Errorf("make the folder of files: %w", err)
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return nil, fmt.Errorf("open the folder of files: %w", err)
	}
	return &Folder{root: root}, nil
}

// Close closes the folder's handle.
func (f *Folder) Close() error { return f.root.Close() }

// Path returns the folder's path.
func (f *Folder) Path() string { return f.root.Name() }

// Free returns the free space of the folder's disk, in bytes.
func (f *Folder) Free() (uint64, error) { return store.FreeDiskSpace(f.root.Name()) }

// PathOf returns an upload's path relative to its folder, or to the prefix in its bucket.
func PathOf(id string) string {
	return path.Join(id[max(len(id)-2, 0):], id) // the end of an id is random; its beginning is a timestamp
}

// PartialSuffix is appended to a file's name while the file is being written.
const PartialSuffix = ".half"

// Put writes a file whole or not at all: it is on the disk when Put returns.
func (f *Folder) Put(ctx context.Context, id string, content []byte) error {
	return f.WriteObject(context.WithoutCancel(ctx), PathOf(id), bytes.NewReader(content), int64(len(content)))
}

// WriteObject implements Objects.
func (f *Folder) WriteObject(ctx context.Context, name string, content io.Reader, size int64) error {
	f.writing.Lock()
	defer f.writing.Unlock()
	half := name + PartialSuffix
	if err := f.root.Remove(half); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("write file %s: %w", name, err)
	}
	if err := f.makeFolder(path.Dir(name)); err != nil {
		return fmt.Errorf("make a folder of files: %w", err)
	}
	file, err := f.root.OpenFile(half, os.O_CREATE|os.O_WRONLY|os.O_EXCL, 0o600)
	if err != nil {
		return fmt.Errorf("write file %s: %w", name, err)
	}
	durable.KeepOwner(file)
	if err = errors.Join(writeGently(ctx, file, content, size), file.Close()); err == nil {
		err = f.root.Rename(half, name)
	}
	if err != nil {
		return fmt.Errorf("write file %s: %w", name, errors.Join(err, f.root.Remove(half)))
	}
	return f.syncParent(name)
}

func (f *Folder) makeFolder(name string) error {
	if _, err := f.root.Stat(name); !errors.Is(err, fs.ErrNotExist) || name == "." {
		return err
	}
	if err := f.makeFolder(path.Dir(name)); err != nil {
		return err
	}
	if err := f.root.Mkdir(name, 0o700); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	made, err := f.root.Open(name)
	if err != nil {
		return err
	}
	durable.KeepOwner(made)
	return errors.Join(made.Close(), f.syncParent(name))
}

func (f *Folder) syncParent(name string) error {
	return durable.SyncFolder(filepath.Join(f.Path(), path.Dir(name)))
}

// syncEvery is the number of bytes written between two syncs of a file. It is small because a ballot's commit has to
// wait for the pending writes of all other files.
const syncEvery = 1 << 20

// writeGently copies size bytes to file in synced chunks. After each full chunk it sleeps as long as the chunk took,
// which leaves the disk to other writers half of the time.
func writeGently(ctx context.Context, file *os.File, content io.Reader, size int64) error {
	for ; size > 0; size -= syncEvery {
		begun := time.Now()
		if _, err := io.CopyN(file, content, min(size, syncEvery)); err != nil {
			return err
		}
		if err := errors.Join(file.Sync(), ctx.Err()); err != nil {
			return err
		}
		if size >= syncEvery {
			time.Sleep(time.Since(begun))
		}
	}
	return nil
}

// Get returns a file's stored bytes, without decrypting them.
func (f *Folder) Get(_ context.Context, id string) ([]byte, error) {
	content, err := f.root.ReadFile(PathOf(id))
	if err != nil {
		return nil, fmt.Errorf("read file %s: %w", id, err)
	}
	return content, nil
}

// GetRange implements Storage.
func (f *Folder) GetRange(_ context.Context, id string, buffer []byte, offset int64) (size int64, err error) {
	file, err := f.root.Open(PathOf(id))
	if err != nil {
		return 0, fmt.Errorf("read file %s: %w", id, err)
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if _, err := file.ReadAt(buffer, offset); err != nil && !errors.Is(err, io.EOF) {
		return 0, fmt.Errorf("read file %s: %w", id, err)
	}
	return file.Seek(0, io.SeekEnd)
}

// Remove removes a file, and any partial file that an interrupted write left.
func (f *Folder) Remove(ctx context.Context, id string) error { return f.RemoveObject(ctx, PathOf(id)) }
