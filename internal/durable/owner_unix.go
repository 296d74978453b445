//go:build unix

package durable

import (
	"syscall"
)

// readOwner returns the ids of a path's owner; those of root where they are unknown.
func readOwner(path string) (user, group int) {
	var file syscall.Stat_t
	if syscall.Stat(path, &file) != nil {
		return 0, 0
	}
	return int(file.Uid), int(file.Gid)
}
