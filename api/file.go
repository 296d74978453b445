package api

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/model"
)

// Uploaded is the response to a successful file upload.
type Uploaded struct {
	ID        string `json:"id"`
	MediaType string `json:"media_type" enum:"@media_type"`
	Size      int64  `json:"size" doc:"the size of the stored file, in bytes"`
}

// UploadedOf converts a stored file to the upload response.
func UploadedOf(f *model.File) Uploaded {
	return Uploaded{ID: f.ID, MediaType: f.MediaType, Size: f.Size}
}

// LargestUpload is the largest request body of an upload, in bytes: the file plus its multipart form.
const LargestUpload = 20<<20 + 64<<10

// Reader returns a reader of the uploaded file's content.
func (u *Upload) Reader() (io.Reader, error) {
	content, size, _, err := u.Content()
	if err != nil {
		return nil, err
	}
	return io.NewSectionReader(content, 0, size), nil
}

// Sized is the query parameter that requests a picture as a thumbnail.
type Sized struct {
	Size string `query:"size" enum:"thumb" doc:"thumb returns a picture as a small JPEG thumbnail"`
}

// Show responds with one of a record's stored files, as a thumbnail if the request asks for one.
func (z Sized) Show(ctx context.Context, f *files.Service, about model.About, id string) (*File, error) {
	if z.Size != "" {
		row, thumbnail, err := f.Thumbnail(ctx, about, id)
		return ShowFile(row, bytes.NewReader(thumbnail), err)
	}
	return ShowFile(f.Content(ctx, about, id))
}

// ShowFile responds with a stored file, or with the error of reading it. A resident's upload is always sent as an
// attachment, so that no browser opens it as a page of the console.
func ShowFile(f *model.File, content io.ReadSeeker, err error) (*File, error) {
	if err != nil {
		return nil, err
	}
	how := "inline"
	if f.OwnerKind == model.ResidentSession {
		how = "attachment"
	}
	ending := strings.TrimPrefix(f.MediaType[strings.IndexByte(f.MediaType, '/'):], "/")
	if extension, isOffice := files.OfficeExtensions[f.MediaType]; isOffice {
		how, ending = "attachment", extension
	}
	return &File{ContentType: f.MediaType, ContentDisposition: how + `; filename="` + f.ID + "." + ending + `"`,
		Body: sendRange(content)}, nil
}

var singleRange = regexp.MustCompile(`^bytes=\d{0,18}-\d{0,18}$`)

// AsksForOneRange reports whether a request asks for a single byte range, as browsers do. Any other Range header
// must get the whole file, because net/http does work for each of its ranges (GO-2026-6609).
func AsksForOneRange(r *http.Request) bool { return singleRange.MatchString(r.Header.Get("Range")) }

// sendRange sends the single byte range that the request asks for, or else everything. Safari plays a recording only in
// ranges. The content must be the same at each request, so do not use it for a document that is generated anew each
// time.
func sendRange(content io.ReadSeeker) func(huma.Context) {
	return func(hc huma.Context) {
		request := humagin.Unwrap(hc).Request
		if !AsksForOneRange(request) {
			sendWhole(content)(hc)
			return
		}
		sendDownload(hc, func(w *downloadWriter) error {
			watched := &watchedReader{ReadSeeker: content}
			http.ServeContent(w, request, "", time.Time{}, watched)
			return watched.err
		})
	}
}

// watchedReader records the error of a failed read, which http.ServeContent does not report.
type watchedReader struct {
	io.ReadSeeker
	err error
}

func (r *watchedReader) Read(p []byte) (int, error) {
	n, err := r.ReadSeeker.Read(p)
	if err != nil && err != io.EOF { //nolint:errorlint // a wrapped EOF is a failure of the storage
		r.err = err
	}
	return n, err
}

// sendWhole sends all of content, with its length. It does not announce Accept-Ranges: a PDF viewer would then fetch
// pages as they are read, after the file's link has expired.
func sendWhole(content io.ReadSeeker) func(huma.Context) {
	return func(hc huma.Context) {
		sendDownload(hc, func(w *downloadWriter) error {
			size, err := content.Seek(0, io.SeekEnd)
			if err != nil {
				return err
			}
			if _, err := content.Seek(0, io.SeekStart); err != nil {
				return err
			}
			w.Header().Set("Content-Length", strconv.FormatInt(size, 10))
			w.WriteHeader(hc.Operation().DefaultStatus)
			_, err = io.Copy(w, content)
			return err
		})
	}
}

// Upload is one file sent as a form, under the name "file".
type Upload struct {
	RawBody huma.MultipartFormFiles[UploadForm]
}

// UploadForm is the form of an upload.
type UploadForm struct {
	File huma.FormFile `form:"file" contentType:"application/octet-stream" doc:"the file to upload; required"`
}

// Content returns the uploaded file's content, its size in bytes and the file name that the client sent.
func (u *Upload) Content() (content io.ReaderAt, size int64, name string, err error) {
	file := u.RawBody.Data().File
	if !file.IsSet {
		return nil, 0, "", fault.InvalidField("body.file", "请选择要上传的文件")
	}
	return file.File, file.Size, file.Filename, nil
}

// FilePath is the input of a route that returns a file attached to an object.
type FilePath struct {
	ID     string `path:"id"`
	FileID string `path:"file_id"`
	Sized
}
