package files

import (
	"context"
	"errors"
	"strings"
)

// ErrAddress is returned when a storage address, such as GONGDI_FILES, is neither a folder nor an S3 bucket.
var ErrAddress = errors.New("files address must be file:FOLDER or s3://BUCKET/PREFIX?endpoint=https://HOST")

// Storage stores encrypted uploads by id, in a folder or an S3 bucket.
type Storage interface {
	Objects
	// Get returns a file's stored, still encrypted bytes. It returns fs.ErrNotExist if the file is missing.
	Get(ctx context.Context, id string) ([]byte, error)
	// GetRange is like Get, but reads from offset until the buffer is full or the file ends. It returns the size of
	// the whole file, which may be reported as 0 if the file ends before offset.
	GetRange(ctx context.Context, id string, buffer []byte, offset int64) (size int64, err error)
	// Put stores a file atomically, replacing any file with the same id. The file is durable when Put returns.
	Put(ctx context.Context, id string, content []byte) error
	// Remove deletes a file. A missing file is not an error.
	Remove(ctx context.Context, id string) error
	// Free returns how many more bytes can be stored. A bucket counts as unlimited.
	Free() (uint64, error)
	Close() error
}

// Keys are the access key and secret key of an S3 bucket. A folder needs none.
type Keys struct{ Access, Secret string }

// Open opens the storage at an address: "file:FOLDER", which is created if it is missing, or
// "s3://BUCKET/PREFIX?endpoint=https://HOST&region=REGION", which must exist.
func Open(ctx context.Context, address string, keys Keys) (Storage, error) {
	if strings.HasPrefix(address, "s3:") {
		b, err := openBucket(ctx, address, keys, nil)
		if err != nil {
			return nil, err
		}
		return b, nil
	}
	f, err := OpenFolder(address)
	if err != nil {
		return nil, err
	}
	return f, nil
}
