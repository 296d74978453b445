package cmd

import (
	"context"
	"crypto/tls"
	"time"

	"gongdi/config"
	"gongdi/internal/acme"
)

// directHeaderTimeout limits a client's TLS handshake, and separately its request headers, when the server serves
// HTTPS itself.
const directHeaderTimeout = 10 * time.Second

// startTLS enables HTTPS if the settings ask for it, and keeps the certificate current until ctx ends.
func (web *webServer) startTLS(ctx context.Context, settings config.Settings, now func() time.Time) (err error) {
	if !settings.ServesTLS() {
		return nil
	}
	if settings.TLSACME != "" {
		web.acme = acme.Open(acme.Config{Directory: settings.TLSACME, Domain: settings.PublicHost(),
			Folder: settings.ACMEFolder(), Now: now})
		go web.renewCertificate(ctx)
		web.enableTLS(web.acme.GetCertificate, acme.Protocol)
		return nil
	}
	if web.certificate, err = openCertificate(settings.TLSCert, settings.TLSKey, now); err != nil {
		return err
	}
	web.certificate.setHost(settings.PublicHost())
	go web.certificate.watchFiles(ctx)
	web.enableTLS(func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return web.certificate.inUse.Load(), nil })
	return nil
}

func (web *webServer) renewCertificate(ctx context.Context) {
	for sleepFor(ctx, time.Second) {
		if web.handler.Load() != nil { // the CA cannot connect until the server has a handler
			web.acme.RenewIfDue(ctx)
		}
	}
}

type certificateSource func(*tls.ClientHelloInfo) (*tls.Certificate, error)

// enableTLS makes the server serve HTTPS itself, without a proxy. It must be called before the server starts.
func (web *webServer) enableTLS(source certificateSource, otherProtocols ...string) {
	web.ReadHeaderTimeout = directHeaderTimeout
	web.listener = tls.NewListener(web.listener, &tls.Config{
		MinVersion: tls.VersionTLS12,
		// No HTTP/2: the limits on connections and memory rely on one request per connection,
		// and the header timeout does not apply to its streams.
		NextProtos:     append([]string{"http/1.1"}, otherProtocols...),
		GetCertificate: source,
	})
}
