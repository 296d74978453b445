package cmd

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/klauspost/compress/gzhttp"
)

const (
	// directHeaderTimeout is for a phone's handshake, and again for its headers, with no proxy to wait for them.
	directHeaderTimeout = 10 * time.Second
	// maxCompressions bounds the compressors, of about 1 MiB each; further answers go uncompressed.
	maxCompressions = 32
)

// enableTLS has a server that has not started speak HTTPS, in a proxy's place.
func (web *webServer) enableTLS(c *certificate) (err error) {
	web.certificate, web.ReadHeaderTimeout = c, directHeaderTimeout
	web.listener = tls.NewListener(web.listener, &tls.Config{
		MinVersion: tls.VersionTLS12,
		// No HTTP/2: the limits on connections and memory rely on one request per connection,
		// and the header timeout does not apply to its streams.
		NextProtos:     []string{"http/1.1"},
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.inUse.Load(), nil },
	})
	web.Handler, err = compressClients(web.Handler)
	return err
}

// compressClients gzips the files of the two clients, which are large and hold no secrets.
func compressClients(next http.Handler) (http.Handler, error) {
	wrap, err := gzhttp.NewWrapper(gzhttp.EnableZstd(false))
	if err != nil {
		return nil, fmt.Errorf("set up compression: %w", err)
	}
	compressed, slots := wrap(next), make(chan struct{}, maxCompressions)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		handler := next
		if strings.HasPrefix(r.URL.Path, "/office/") || strings.HasPrefix(r.URL.Path, "/phone/") {
			select {
			case slots <- struct{}{}:
				defer func() { <-slots }()
				handler = compressed
			default:
			}
		}
		handler.ServeHTTP(w, r)
	}), nil
}
