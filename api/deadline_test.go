package api

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gin-gonic/gin"
	"github.com/klauspost/compress/gzhttp"
)

// slowLine delivers so many bytes a second, without end, until one of its deadlines has passed.
type slowLine struct {
	http.ResponseWriter
	perSecond   int
	read, write time.Time
}

func (l *slowLine) SetReadDeadline(at time.Time) error  { l.read = at; return nil }
func (l *slowLine) SetWriteDeadline(at time.Time) error { l.write = at; return nil }

func (l *slowLine) Read(p []byte) (int, error) {
	if time.Sleep(time.Second); time.Now().After(l.read) || time.Now().After(l.write) {
		return 0, os.ErrDeadlineExceeded
	}
	return min(len(p), l.perSecond), nil
}

func TestAnUploadLastsWhileItMoves(t *testing.T) {
	server := &http.Server{ReadTimeout: time.Minute, WriteTimeout: 2 * time.Minute}
	for _, c := range []struct {
		name            string
		perSecond, size int
		arrives         bool
	}{
		{"a photo at 16 kbit/s", 2000, 700_000, true},
		{"a trickle", 100, 10_000, false},
		{"a quarter of an hour", 2000, 1_800_000, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			now := time.Now()
			line := &slowLine{httptest.NewRecorder(), c.perSecond, now.Add(server.ReadTimeout), now.Add(server.WriteTimeout)}
			request := httptest.NewRequestWithContext(context.WithValue(t.Context(), http.ServerContextKey, server),
				http.MethodPost, "/", line)
			request.Header.Set("Accept-Encoding", "gzip")
			engine, err := gin.New(), error(nil)
			engine.POST("/", func(g *gin.Context) {
				_, err = io.CopyN(io.Discard, extendDeadlinesOnProgress(g.Writer, g.Request), int64(c.size))
			})
			gzhttp.GzipHandler(engine).ServeHTTP(line, request)
			if (err == nil) != c.arrives {
				t.Errorf("%s: %v", c.name, err)
			}
		})
	}
}
