package files

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"path"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
)

// Objects gives streaming access to a folder or an S3 bucket, by slash-separated object names.
type Objects interface {
	// ListObjects returns the size of each object in a directory ("." for the top), keyed by full name. If deep is true,
	// it includes subdirectories. A directory that does not exist is empty.
	ListObjects(ctx context.Context, dir string, deep bool) (map[string]int64, error)
	// OpenObject opens an object for reading. It returns fs.ErrNotExist for an unknown name.
	OpenObject(ctx context.Context, name string) (io.ReadCloser, error)
	// WriteObject stores an object durably, whole or not at all.
	WriteObject(ctx context.Context, name string, content io.Reader, size int64) error
	// RemoveObject deletes an object. An unknown name is not an error.
	RemoveObject(ctx context.Context, name string) error
}

// ReadObject returns the content of an object.
func ReadObject(ctx context.Context, from Objects, name string) ([]byte, error) {
	object, err := from.OpenObject(ctx, name)
	if err != nil {
		return nil, err
	}
	content, err := io.ReadAll(object)
	return content, errors.Join(err, object.Close())
}

// ListObjects implements Objects.
func (f *Folder) ListObjects(_ context.Context, dir string, deep bool) (map[string]int64, error) {
	sizes := map[string]int64{}
	err := fs.WalkDir(f.root.FS(), dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() && name != dir && !deep {
			return fs.SkipDir
		}
		if err == nil && !entry.IsDir() {
			var info fs.FileInfo
			if info, err = entry.Info(); err == nil {
				sizes[name] = info.Size()
			}
		}
		if errors.Is(err, fs.ErrNotExist) {
			return nil
		}
		return err
	})
	return sizes, err
}

// OpenObject implements Objects.
func (f *Folder) OpenObject(_ context.Context, name string) (io.ReadCloser, error) {
	return f.root.Open(name)
}

// RemoveObject implements Objects. It also removes what an interrupted write left.
func (f *Folder) RemoveObject(_ context.Context, name string) error {
	for _, one := range []string{name, name + PartialSuffix} {
		if err := f.root.Remove(one); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("remove file %s: %w", name, err)
		}
	}
	return nil
}

func (b *bucket) ListObjects(ctx context.Context, dir string, deep bool) (map[string]int64, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*bucketPatience)
	defer cancel()
	prefix := strings.TrimPrefix(path.Join(b.prefix, dir)+"/", "./")
	sizes := map[string]int64{}
	// Every S3 provider supports version 1 of the listing API.
	options := minio.ListObjectsOptions{Prefix: prefix, Recursive: deep, UseV1: true}
	for object := range b.client.ListObjectsIter(ctx, b.name, options) {
		if object.Err != nil {
			return nil, b.translateError("list", dir, object.Err)
		}
		if !strings.HasSuffix(object.Key, "/") {
			sizes[path.Join(dir, strings.TrimPrefix(object.Key, prefix))] = object.Size
		}
	}
	return sizes, ctx.Err() // a cancelled listing just ends
}

func (b *bucket) OpenObject(ctx context.Context, name string) (io.ReadCloser, error) {
	object, _, _, err := minio.Core{Client: b.client}.GetObject(ctx, b.name, path.Join(b.prefix, name),
		minio.GetObjectOptions{})
	if err != nil {
		return nil, b.translateError("read", name, err)
	}
	return object, nil
}

const (
	partSize    = 16 << 20 // bytes per part of a multipart upload; 10,000 parts allow 156 GiB
	slowestLine = 32 << 10 // the slowest upload speed that the timeout allows for, in bytes a second
)

func (b *bucket) WriteObject(ctx context.Context, name string, content io.Reader, size int64) error {
	ctx, cancel := context.WithTimeout(ctx, bucketPatience+time.Duration(size/slowestLine)*time.Second)
	defer cancel()
	return b.putObject(ctx, name, content, size, size > partSize)
}

func (b *bucket) putObject(ctx context.Context, name string, content io.Reader, size int64, inParts bool) error {
	_, err := b.client.PutObject(ctx, b.name, path.Join(b.prefix, name), content, size, minio.PutObjectOptions{
		ContentType: "application/octet-stream", DisableMultipart: !inParts, PartSize: partSize, SendContentMd5: true,
		// Over http the client would sign in aws-chunked pieces, which OSS refuses. The signed MD5 covers the body.
		DisableContentSha256: true,
	})
	if err != nil {
		return b.translateError("write", name, err)
	}
	return nil
}

func (b *bucket) RemoveObject(ctx context.Context, name string) error {
	ctx, cancel := context.WithTimeout(ctx, bucketPatience)
	defer cancel()
	err := b.client.RemoveObject(ctx, b.name, path.Join(b.prefix, name), minio.RemoveObjectOptions{})
	if err != nil && minio.ToErrorResponse(err).StatusCode != http.StatusNotFound {
		return b.translateError("remove", name, err)
	}
	return nil
}
