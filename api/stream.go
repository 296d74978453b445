package api

import (
	"io"
	"log/slog"
	"net/http"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"
)

// Stream is a document to save that is sent while it is made.
type Stream struct {
	Body func(huma.Context)
}

// SaveStream answers with a long document without holding it in memory. Whatever can be refused
// must have been refused before: when write fails, the connection is cut, so that no client
// takes half a file for a whole one.
func SaveStream(mediaType, name string, write func(w io.Writer) error) *Stream {
	return &Stream{Body: func(hc huma.Context) {
		hc.SetHeader("Content-Type", mediaType)
		hc.SetHeader("Content-Disposition", `attachment; filename="`+name+`"`)
		hc.SetHeader("X-Accel-Buffering", "no") // nginx passes each part on at once
		w := humagin.Unwrap(hc).Writer
		if err := write(flushingWriter{w}); err != nil {
			cut := http.NewResponseController(w).SetWriteDeadline(time.Unix(1, 0))
			slog.ErrorContext(hc.Context(), "a document was not sent to its end", "name", name, "error", err, "cut", cut)
		}
	}}
}

type flushingWriter struct {
	to interface {
		io.Writer
		http.Flusher
	}
}

func (f flushingWriter) Write(b []byte) (int, error) {
	defer f.to.Flush()
	return f.to.Write(b)
}
