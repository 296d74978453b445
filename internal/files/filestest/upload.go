package filestest

import (
	"crypto/md5" //nolint:gosec // the protocol's checksum
	"encoding/base64"
	"io"
	"net/http"
	"strconv"
	"strings"
)

// putObject stores an object or a part of one. Like OSS it refuses aws-chunked bodies.
func (s *FakeBucket) putObject(w http.ResponseWriter, r *http.Request, key string) {
	content, err := io.ReadAll(r.Body)
	sum := md5.Sum(content) //nolint:gosec // the protocol's checksum
	w.Header().Set("ETag", `"x"`)
	switch {
	case err != nil:
		writeRefusal(w, http.StatusBadRequest, "IncompleteBody")
	case strings.HasPrefix(r.Header.Get("X-Amz-Content-Sha256"), "STREAMING-"),
		strings.Contains(r.Header.Get("Content-Encoding"), "aws-chunked"):
		writeRefusal(w, http.StatusBadRequest, "InvalidArgument")
	case r.Header.Get("Content-Md5") != base64.StdEncoding.EncodeToString(sum[:]):
		writeRefusal(w, http.StatusBadRequest, "InvalidDigest")
	case r.URL.Query().Has("uploadId"):
		s.parts[r.URL.Query().Get("partNumber")] = content
	default:
		s.Objects[key] = content
	}
}

// postMultipart begins or completes a multipart upload. There is one at a time.
func (s *FakeBucket) postMultipart(w http.ResponseWriter, r *http.Request, key string) {
	if r.URL.Query().Has("uploads") {
		s.parts = map[string][]byte{}
		_, _ = io.WriteString(w, "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>")
		return
	}
	var content []byte
	for i := range len(s.parts) {
		content = append(content, s.parts[strconv.Itoa(i+1)]...)
	}
	s.Objects[key] = content
	_, _ = io.WriteString(w, "<CompleteMultipartUploadResult><Bucket>uploads</Bucket></CompleteMultipartUploadResult>")
}
