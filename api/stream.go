package api

import (
	"io"
	"log/slog"
	"mime"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"
	"github.com/klauspost/compress/gzhttp"
)

// Stream is a file download that is sent while its content is being generated or read.
type Stream struct {
	Body func(huma.Context)
}

// NewStreamedDownload returns a download that streams a long document without holding it in memory. Validate the
// request beforehand: if the function write fails, the connection is cut, so that no client mistakes a partial file for
// a complete one.
func NewStreamedDownload(mediaType, name string, write func(w io.Writer) error) *Stream {
	return newStream(map[string]string{
		"Content-Type":        mediaType,
		"Content-Disposition": `attachment; filename="` + name + `"`,
	}, write)
}

// NewSizedDownload is NewStreamedDownload for a document of a known size, whose name may be Chinese.
func NewSizedDownload(mediaType, name string, size int64, write func(w io.Writer) error) *Stream {
	return newStream(map[string]string{
		"Content-Type":        mediaType,
		"Content-Disposition": mime.FormatMediaType("attachment", map[string]string{"filename": name}),
		"Content-Length":      strconv.FormatInt(size, 10),
	}, write)
}

func newStream(headers map[string]string, write func(w io.Writer) error) *Stream {
	return &Stream{Body: func(hc huma.Context) {
		for name, value := range headers {
			hc.SetHeader(name, value)
		}
		hc.SetHeader("X-Accel-Buffering", "no") // nginx passes each part on at once
		sendDownload(hc, func(w *downloadWriter) error {
			w.flushes = true
			return write(w)
		})
	}}
}

// sendDownload sends a response body through the function write. If that fails before the first byte, the client gets
// an error response. If it fails later, the connection is cut, so that no client takes a partial file for a whole one.
func sendDownload(hc huma.Context, write func(w *downloadWriter) error) {
	ctx := hc.Context()
	c := humagin.Unwrap(hc)
	// Compression would remove the Content-Length, and takes a megabyte of memory for each download.
	c.Header(gzhttp.HeaderNoCompression, "1")
	w := &downloadWriter{ResponseWriter: c.Writer, connection: http.NewResponseController(c.Writer)}
	if server, found := ctx.Value(http.ServerContextKey).(*http.Server); found {
		w.patience = server.WriteTimeout
	}
	err := write(w)
	if err == nil {
		return
	}
	if !c.Writer.Written() {
		for _, name := range []string{"Content-Type", "Content-Length", "Content-Range", "Content-Disposition"} {
			c.Writer.Header().Del(name)
		}
		writeProblem(c, problemOf(ctx, err))
		return
	}
	level := slog.LevelError
	if w.isAbandoned || ctx.Err() != nil {
		level = slog.LevelDebug
	}
	cut := w.connection.SetWriteDeadline(time.Unix(1, 0))
	slog.Log(ctx, level, "a document was not sent to its end", "route", hc.Operation().Path, "error", err, "cut", cut)
}

// downloadStep is the most bytes that a client must accept within one write timeout.
const downloadStep = 64 << 10

// downloadWriter extends the write deadline, so that a long download is not cut off while it makes progress.
type downloadWriter struct {
	http.ResponseWriter
	connection  *http.ResponseController
	patience    time.Duration // the write timeout for each step; 0 for no limit
	flushes     bool          // each write is sent at once
	isAbandoned bool          // the client has hung up or stopped reading
}

func (w *downloadWriter) Write(b []byte) (sent int, err error) {
	for step := range slices.Chunk(b, downloadStep) {
		if w.patience > 0 {
			if err := w.connection.SetWriteDeadline(time.Now().Add(w.patience)); err != nil {
				slog.Warn("extend the deadline of a download", "error", err)
			}
		}
		n, err := w.ResponseWriter.Write(step)
		sent += n
		if err != nil {
			w.isAbandoned = true
			return sent, err
		}
	}
	if w.flushes {
		err = w.connection.Flush()
	}
	return sent, err
}
