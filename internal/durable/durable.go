// Package durable makes changes to a folder survive a power cut.
package durable

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
)

// Rename renames a file within its folder, and syncs the folder.
func Rename(from, to string) error {
	if err := os.Rename(from, to); err != nil {
		return err
	}
	return SyncFolder(filepath.Dir(to))
}

// SyncFolder writes a folder's entries to the disk. Windows and some network file systems
// have no such operation; that is no error.
func SyncFolder(path string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	if err = folder.Sync(); errors.Is(err, errors.ErrUnsupported) || errors.Is(err, syscall.EINVAL) {
		err = nil
	}
	return errors.Join(err, folder.Close())
}

// WriteSecret writes content to a temporary file that only its owner can read, and then moves it to path with put. Pass
// os.Rename to replace an existing file, or os.Link to fail if there is one.
func WriteSecret(path string, content []byte, put func(draft, path string) error) error {
	draft, err := os.CreateTemp(filepath.Dir(path), ".key")
	if err != nil {
		return err
	}
	defer os.Remove(draft.Name())
	KeepOwner(draft, path)
	_, err = draft.Write(content)
	if err = errors.Join(err, draft.Chmod(0o600), draft.Sync(), draft.Close()); err != nil {
		return err
	}
	if err := put(draft.Name(), path); err != nil {
		return err
	}
	return SyncFolder(filepath.Dir(path))
}
