//go:build unix

package durable

import (
	"syscall"
)

// readOwner returns the user and group ids of a path's owner, or 0, 0 (root) if they cannot be read.
func readOwner(path string) (user, group int) {
	var file syscall.Stat_t
	if syscall.Stat(path, &file) != nil {
		return 0, 0
	}
	return int(file.Uid), int(file.Gid)
}
