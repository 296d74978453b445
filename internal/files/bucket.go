package files

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"math"
	"net"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"gongdi/internal/fault"
	"gongdi/internal/store"
)

// ErrUnavailable is returned when a request to an S3 bucket to read, write, list or remove files fails for a reason
// other than a missing file. It does not cover errors from the reader that OpenObject returns.
var ErrUnavailable = fault.New(fault.Unavailable, "files_unavailable", "文件暂时无法存取，请稍后再试")

const (
	bucketPatience = time.Minute // the timeout for one upload, including retries
	bucketTries    = 3
)

// bucket stores uploads as objects in an S3-compatible bucket (OSS, COS, OBS, MinIO, …).
type bucket struct {
	client       *minio.Client
	name, prefix string
	idle         interface{ CloseIdleConnections() }
}

// hostStyleDomains are the services that want the bucket in the host name: COS, OBS and OSS.
// The client does the same for AWS by itself.
var hostStyleDomains = []string{".myqcloud.com", ".tencentcos.cn", ".myhuaweicloud.com", ".myhuaweicloud.eu",
	".aliyuncs.com"}

// chooseLookup returns whether requests put the bucket's name in the host or in the path. If style is empty, the
// storage provider's host name decides.
func chooseLookup(style, host string) (minio.BucketLookupType, error) {
	insists := slices.ContainsFunc(hostStyleDomains, func(d string) bool {
		return strings.HasSuffix(strings.ToLower(host), d)
	})
	switch {
	case style == "host", style == "" && insists:
		return minio.BucketLookupDNS, nil
	case style == "path", style == "cname":
		return minio.BucketLookupPath, nil
	case style == "":
		return minio.BucketLookupAuto, nil
	}
	return 0, errors.New("the bucket's style must be host, path or cname")
}

type dialFunc func(ctx context.Context, network, address string) (net.Conn, error)

// openBucket connects to a bucket; dial is nil for the usual network.
func openBucket(ctx context.Context, address string, keys Keys, dial dialFunc) (*bucket, error) {
	at, err := url.Parse(address)
	if err != nil || at.Host == "" || at.Scheme != "s3" {
		return nil, ErrAddress
	}
	endpoint, err := url.Parse(at.Query().Get("endpoint"))
	if err != nil || endpoint.Host == "" || endpoint.Scheme != "http" && endpoint.Scheme != "https" {
		return nil, ErrAddress
	}
	line, err := minio.DefaultTransport(endpoint.Scheme == "https")
	if err != nil {
		return nil, fmt.Errorf("prepare the line to the bucket: %w", err)
	}
	if dial != nil {
		line.DialContext, line.Proxy = dial, nil
	}
	lookup, err := chooseLookup(at.Query().Get("style"), endpoint.Hostname())
	if err != nil {
		return nil, err
	}
	region := at.Query().Get("region")
	var transport http.RoundTripper = line
	if at.Query().Get("style") == "cname" {
		if region == "" {
			return nil, errors.New("a bucket with style=cname needs its region")
		}
		transport = cnameTransport{next: line, bucket: at.Host, region: region, keys: keys}
	}
	client, err := minio.New(endpoint.Host, &minio.Options{
		Creds: credentials.NewStaticV4(keys.Access, keys.Secret, ""), Secure: endpoint.Scheme == "https",
		Region: region, Transport: transport, MaxRetries: bucketTries, BucketLookup: lookup,
	})
	if err != nil {
		return nil, fmt.Errorf("prepare the bucket: %w", err)
	}
	b := &bucket{client: client, name: at.Host, prefix: strings.Trim(at.Path, "/"), idle: line}
	ctx, cancel := context.WithTimeout(ctx, bucketPatience)
	defer cancel()
	there, err := b.findBucket(ctx)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open bucket %s: %w", b.name, b.addAdvice(err)), b.Close())
	}
	if !there {
		return nil, errors.Join(fmt.Errorf("there is no bucket %s", b.name), b.Close())
	}
	return b, nil
}

// findBucket reports whether the bucket exists. It lists the prefix, because an access key that is limited to the
// prefix may not call HeadBucket. If listing is forbidden, it falls back to HeadBucket.
func (b *bucket) findBucket(ctx context.Context) (bool, error) {
	options := minio.ListObjectsOptions{Prefix: strings.TrimPrefix(b.prefix+"/", "/"), MaxKeys: 1, UseV1: true}
	var first minio.ObjectInfo
	for first = range b.client.ListObjectsIter(ctx, b.name, options) {
		break
	}
	switch answer := minio.ToErrorResponse(first.Err); {
	case answer.Code == minio.NoSuchBucket:
		return false, nil
	case answer.StatusCode == http.StatusForbidden:
		return b.client.BucketExists(ctx, b.name)
	}
	return true, cmp.Or(first.Err, ctx.Err())
}

// CheckWritable writes, reads and removes a test object, so that a bucket's missing permissions show at startup. A
// local folder is not tested, so that a server with a full disk still starts and can be read.
func CheckWritable(ctx context.Context, s Storage) error {
	if _, isBucket := s.(*bucket); !isBucket {
		return nil
	}
	id := store.NewID()
	if err := s.Put(ctx, id, []byte("write check")); err != nil {
		return err
	}
	_, err := s.Get(ctx, id)
	if removeErr := s.Remove(ctx, id); removeErr != nil {
		slog.WarnContext(ctx, "the bucket refuses to delete: expired files will stay", "error", removeErr)
	}
	return err
}

// Close closes the idle connections to the bucket.
func (b *bucket) Close() error {
	b.idle.CloseIdleConnections()
	return nil
}

// Free returns the largest uint64, because a bucket has no fixed size.
func (*bucket) Free() (uint64, error) { return math.MaxUint64, nil }

func (b *bucket) Get(ctx context.Context, id string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, bucketPatience)
	defer cancel()
	object, err := b.client.GetObject(ctx, b.name, path.Join(b.prefix, PathOf(id)), minio.GetObjectOptions{})
	if err != nil {
		return nil, b.translateError("read", id, err)
	}
	content, err := io.ReadAll(object)
	if err = errors.Join(err, object.Close()); err != nil {
		return nil, b.translateError("read", id, err)
	}
	return content, nil
}

func (b *bucket) GetRange(ctx context.Context, id string, buffer []byte, offset int64) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, bucketPatience)
	defer cancel()
	var options minio.GetObjectOptions
	if err := options.SetRange(offset, offset+int64(len(buffer))-1); err != nil {
		return 0, fmt.Errorf("read file %s: %w", id, err)
	}
	name := path.Join(b.prefix, PathOf(id))
	body, info, header, err := minio.Core{Client: b.client}.GetObject(ctx, b.name, name, options)
	if minio.ToErrorResponse(err).StatusCode == http.StatusRequestedRangeNotSatisfiable {
		return 0, nil
	}
	if err != nil {
		return 0, b.translateError("read", id, err)
	}
	size := info.Size
	if _, total, isRange := strings.Cut(header.Get("Content-Range"), "/"); isRange {
		size, err = strconv.ParseInt(total, 10, 64)
	} else { // OSS sends the whole object if the range reaches beyond its end.
		_, err = io.CopyN(io.Discard, body, min(offset, size))
	}
	if err == nil && offset < size {
		_, err = io.ReadFull(body, buffer[:min(int64(len(buffer)), size-offset)])
	}
	if err = errors.Join(err, body.Close()); err != nil {
		return 0, b.translateError("read", id, err)
	}
	return size, nil
}

func (b *bucket) Put(ctx context.Context, id string, content []byte) error {
	ctx, cancel := context.WithTimeout(ctx, bucketPatience)
	defer cancel()
	return b.putObject(ctx, PathOf(id), bytes.NewReader(content), int64(len(content)), false)
}

func (b *bucket) Remove(ctx context.Context, id string) error { return b.RemoveObject(ctx, PathOf(id)) }

// translateError converts an S3 error to fs.ErrNotExist if the object is missing, and to ErrUnavailable otherwise.
func (b *bucket) translateError(what, id string, err error) error {
	var answer minio.ErrorResponse
	if errors.As(err, &answer) && answer.Code == minio.NoSuchKey {
		return fmt.Errorf("%s file %s: %w", what, id, fs.ErrNotExist)
	}
	return fmt.Errorf("%w: %s file %s: %w", ErrUnavailable, what, id, b.addAdvice(err))
}

// addAdvice adds a configuration hint to err if Alibaba OSS has refused access through its public endpoint
// (PublicEndpointForbidden). The response to a HEAD request carries no error code, so a plain status 400 from OSS gets
// the hint too. A wrapped or joined error gets no hint.
func (b *bucket) addAdvice(err error) error {
	answer := minio.ToErrorResponse(err)
	isOSS := strings.HasSuffix(b.client.EndpointURL().Hostname(), ".aliyuncs.com")
	if answer.Code == "PublicEndpointForbidden" || isOSS && strings.HasPrefix(answer.Code, "400") {
		return fmt.Errorf("%w (newer OSS accounts need the internal endpoint, or a custom domain with style=cname)", err)
	}
	return err
}
