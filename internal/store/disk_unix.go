//go:build unix

package store

import (
	"errors"
	"fmt"

	"golang.org/x/sys/unix"
)

// ReadDisk measures the file system that holds a path.
func ReadDisk(path string) (Disk, error) {
	var disk unix.Statfs_t
	var file unix.Stat_t
	if err := errors.Join(unix.Statfs(path, &disk), unix.Stat(path, &file)); err != nil {
		return Disk{}, fmt.Errorf("measure the disk of %s: %w", path, err)
	}
	block := uint64(disk.Bsize) //nolint:gosec // a block has a size
	return Disk{Device: fmt.Sprint(file.Dev), Free: disk.Bavail * block, Total: disk.Blocks * block}, nil
}
