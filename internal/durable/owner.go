package durable

import (
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
)

// KeepOwner changes the owner of a file that root has just created, so that the service's user can still use the file.
// The file gets the owner of its folder. If the folder belongs to root, the file gets the owner of the file that it
// replaces, whose path is in replaces. KeepOwner does nothing unless the process runs as root, and a failure is only
// logged.
func KeepOwner(made *os.File, replaces ...string) {
	if os.Geteuid() != 0 {
		return
	}
	for _, path := range append([]string{filepath.Dir(made.Name())}, replaces...) {
		user, group := readOwner(path)
		if user == 0 {
			continue
		}
		if err := made.Chown(user, group); err != nil {
			slog.Warn("a new file did not get the owner of its folder", "error", err)
		}
		return
	}
}

// MakeFolder creates a folder and its missing parents with mode 0700. When run as root, it gives each new folder to the
// owner of its parent (see KeepOwner).
func MakeFolder(path string) error {
	path = filepath.Clean(path)
	parent := filepath.Dir(path)
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) || parent == path {
		return os.MkdirAll(path, 0o700) // its error names the file that is in the way
	}
	if err := MakeFolder(parent); err != nil {
		return err
	}
	if err := os.MkdirAll(path, 0o700); err != nil || os.Geteuid() != 0 {
		return err
	}
	made, err := os.OpenInRoot(parent, filepath.Base(path)) // a symbolic link swapped in here cannot lead outside parent
	if err != nil {
		return err
	}
	KeepOwner(made)
	return made.Close()
}
