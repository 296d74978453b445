// Package filestest provides a fake S3 bucket for tests of code that stores files.
package filestest

import (
	"fmt"
	"io"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

// FakeBucket is a fake in-memory S3 server. It implements only the requests that the file storage uses.
type FakeBucket struct {
	mu      sync.Mutex
	Objects map[string][]byte
	Down    bool // if true, every request is rejected
	// ReadOnly refuses PUT requests. HostStyle refuses requests that name the bucket in the path, as COS and OBS do.
	ReadOnly, HostStyle bool
	// Domain is the bucket's custom domain. If it is set, requests to other hosts are rejected, as they are for newer
	// Alibaba OSS accounts.
	Domain string
	// Prefix restricts access to the object keys below it. Requests on the bucket as a whole are then rejected.
	Prefix string
	// IgnoresRanges answers a request for a range with the whole object, as OSS does if the range exceeds the object.
	IgnoresRanges bool
	// Sent counts the bytes of objects that were sent.
	Sent  atomic.Int64
	parts map[string][]byte // the parts of the current multipart upload, by part number
}

// ServeHTTP serves the bucket "uploads" to requests that are signed with the keys "access" and "secret".
func (s *FakeBucket) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !isSigned(r) {
		writeRefusal(w, http.StatusForbidden, "AccessDenied")
		return
	}
	bucket, key, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/"), "/")
	if s.HostStyle {
		if bucket, _, _ = strings.Cut(r.Host, "."); bucket != "uploads" {
			writeRefusal(w, http.StatusForbidden, "PathStyleDomainForbidden")
			return
		}
		key = strings.TrimPrefix(r.URL.Path, "/")
	}
	if s.Domain != "" {
		bucket = "uploads"
		key = strings.TrimPrefix(r.URL.Path, "/")
	}
	held, there := s.Objects[key]
	switch {
	case s.Domain != "" && r.Host != s.Domain:
		writeRefusal(w, http.StatusBadRequest, "PublicEndpointForbidden")
	case s.Down, s.ReadOnly && r.Method == http.MethodPut, !strings.HasPrefix(key+r.URL.Query().Get("prefix"), s.Prefix):
		writeRefusal(w, http.StatusForbidden, "AccessDenied")
	case bucket != "uploads":
		writeRefusal(w, http.StatusNotFound, "NoSuchBucket")
	case r.URL.Query().Has("location"):
		_, _ = io.WriteString(w, `<LocationConstraint xmlns="http://s3.amazonaws.com/doc/2006-03-01/"></LocationConstraint>`)
	case key == "" && r.Method == http.MethodGet:
		s.listObjects(w, r.URL.Query())
	case key == "":
		w.WriteHeader(http.StatusOK)
	case r.Method == http.MethodPut:
		s.putObject(w, r, key)
	case r.Method == http.MethodPost:
		s.postMultipart(w, r, key)
	case r.Method == http.MethodDelete:
		delete(s.Objects, key)
		w.WriteHeader(http.StatusNoContent)
	case !there:
		writeRefusal(w, http.StatusNotFound, "NoSuchKey")
	default:
		s.getObject(w, r, held)
	}
}

// getObject sends an object, or the requested range of it.
func (s *FakeBucket) getObject(w http.ResponseWriter, r *http.Request, object []byte) {
	w.Header().Set("ETag", `"x"`)
	w.Header().Set("Last-Modified", time.Unix(0, 0).UTC().Format(http.TimeFormat))
	status := http.StatusOK
	var first, last int
	if _, err := fmt.Sscanf(r.Header.Get("Range"), "bytes=%d-%d", &first, &last); err == nil && !s.IgnoresRanges {
		if first >= len(object) {
			writeRefusal(w, http.StatusRequestedRangeNotSatisfiable, "InvalidRange")
			return
		}
		last = min(last, len(object)-1)
		w.Header().Set("Content-Range", fmt.Sprintf("bytes %d-%d/%d", first, last, len(object)))
		object = object[first : last+1]
		status = http.StatusPartialContent
	}
	s.Sent.Add(int64(len(object)))
	w.Header().Set("Content-Length", strconv.Itoa(len(object)))
	w.WriteHeader(status)
	_, _ = w.Write(object)
}

func writeRefusal(w http.ResponseWriter, status int, code string) {
	w.Header().Set("Content-Type", "application/xml")
	w.WriteHeader(status)
	_, _ = fmt.Fprintf(w, "<Error><Code>%s</Code></Error>", code)
}

// Names returns the keys of all stored objects, in no particular order.
func (s *FakeBucket) Names() (out []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for name := range s.Objects {
		out = append(out, name)
	}
	return out
}
