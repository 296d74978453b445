//go:build !unix

package store

import "math"

// ReadDisk knows no limits here, where the program is only tried out.
func ReadDisk(string) (Disk, error) { return Disk{Free: math.MaxInt64, Total: math.MaxInt64}, nil }
