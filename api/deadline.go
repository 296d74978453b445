package api

import (
	"errors"
	"io"
	"log/slog"
	"net/http"
	"time"
)

// The server's read and write timeouts restart after every uploadStep bytes of an upload, until the upload has lasted
// longestUpload.
const (
	uploadStep    = 32 << 10
	longestUpload = 10 * time.Minute
)

// deadlineExtendingBody is a request body that extends the connection's deadlines while a slow upload makes progress.
type deadlineExtendingBody struct {
	io.ReadCloser
	server     *http.Server
	connection *http.ResponseController
	began      time.Time
	arrived    int // bytes since the last extension
}

func extendDeadlinesOnProgress(w http.ResponseWriter, r *http.Request) io.ReadCloser {
	server, found := r.Context().Value(http.ServerContextKey).(*http.Server)
	if !found || server.ReadTimeout == 0 || server.WriteTimeout == 0 {
		return r.Body
	}
	return &deadlineExtendingBody{ReadCloser: r.Body, server: server, connection: http.NewResponseController(w),
		began: time.Now()}
}

func (b *deadlineExtendingBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	b.arrived += n
	// Do not extend the deadline at the end of the body: a read deadline set then would cancel the handler.
	if now := time.Now(); err == nil && b.arrived >= uploadStep && now.Sub(b.began) < longestUpload {
		b.arrived = 0
		if err := errors.Join(b.connection.SetReadDeadline(now.Add(b.server.ReadTimeout)),
			b.connection.SetWriteDeadline(now.Add(b.server.WriteTimeout))); err != nil {
			slog.Warn("extend the deadline of an upload", "error", err)
		}
	}
	return n, err
}
