package api

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humagin"
	"github.com/gin-gonic/gin"
)

// pipeListener accepts the connections that are sent to it.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, open := <-l; open {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (l pipeListener) Close() error   { close(l); return nil }
func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{} }

// requestDownload serves a body with the timeouts of the real server, and requests it over a connection in memory.
func requestDownload(t *testing.T, body func(huma.Context), header string) *http.Response {
	t.Helper()
	a, err := New(Options{})
	if err != nil {
		t.Fatal(err)
	}
	a.engine.GET("/file", func(c *gin.Context) {
		c.Header("Content-Type", "application/pdf")
		body(humagin.NewContext(&huma.Operation{DefaultStatus: http.StatusOK}, c))
		if err := c.Request.Context().Err(); err != nil && header != stalls {
			t.Errorf("the request's context has ended, which would stop reading from a bucket: %v", err)
		}
	})
	server := &http.Server{Handler: a.Handler(), ReadTimeout: time.Minute, WriteTimeout: 2 * time.Minute}
	listener := make(pipeListener)
	go server.Serve(listener)
	t.Cleanup(func() { _ = server.Close() })
	client, accepted := net.Pipe()
	listener <- accepted
	_, err = io.WriteString(client, "GET /file HTTP/1.1\r\nHost: x\r\nAccept-Encoding: gzip\r\n"+header+"\r\n")
	if err != nil {
		t.Fatal(err)
	}
	response, err := http.ReadResponse(bufio.NewReader(client), nil)
	if err != nil {
		t.Fatal(err)
	}
	return response
}

// stalls marks the request of a client that stops reading.
const stalls = "X-Stalls: 1\r\n"

func TestADownloadLastsWhileItMoves(t *testing.T) {
	const size, perSecond = 20 << 20, 100_000
	content := make([]byte, size)
	write := func(w io.Writer) error {
		_, err := w.Write(content)
		return err
	}
	generated := func() func(huma.Context) {
		file, err := NewDownload("application/pdf", "a.pdf", write)
		if err != nil {
			t.Fatal(err)
		}
		return file.Body
	}
	stored := func() func(huma.Context) { return sendRange(bytes.NewReader(content)) }
	for name, c := range map[string]struct {
		body   func() func(huma.Context)
		header string
		length int64
	}{
		"a stored file":    {stored, "", size},
		"a range":          {stored, "Range: bytes=0-\r\n", size},
		"a generated file": {generated, "", size},
		"an export": {func() func(huma.Context) { return NewSizedDownload("text/csv", "a.csv", size, write).Body },
			"", size},
		"a print of unknown size": {func() func(huma.Context) {
			return NewStreamedDownload("application/pdf", "a.pdf", write).Body
		}, "", -1},
	} {
		synctest.Test(t, func(t *testing.T) {
			response := requestDownload(t, c.body(), c.header)
			var arrived int64
			var err error
			for err == nil {
				var n int64
				n, err = io.CopyN(io.Discard, response.Body, perSecond)
				arrived += n
				time.Sleep(time.Second)
			}
			if !errors.Is(err, io.EOF) || arrived != size || response.ContentLength != c.length {
				t.Errorf("%s: %d bytes of %d arrive at 0.8 Mbit/s: %v", name, arrived, response.ContentLength, err)
			}
		})
		synctest.Test(t, func(t *testing.T) {
			response := requestDownload(t, c.body(), stalls)
			time.Sleep(2*time.Minute + time.Second)
			if n, err := io.Copy(io.Discard, response.Body); !errors.Is(err, io.ErrUnexpectedEOF) {
				t.Errorf("%s: a client that stopped reading still gets %d bytes: %v", name, n, err)
			}
		})
	}
}
