package server

import (
	"bytes"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/http/httputil"
	"net/netip"
	"net/url"
	"path"
	"strings"

	"github.com/gin-gonic/gin"

	"gongdi/api"
	"gongdi/clients"
	"gongdi/config"
	"gongdi/internal/fault"
	"gongdi/model"
)

// pagePolicy is the Content-Security-Policy of the web pages: they may load nothing from another origin. blob: URLs are
// allowed, for content such as the recordings and photos that the user has just made.
const pagePolicy = "default-src 'self'; connect-src 'self' blob:; img-src 'self' data: blob:; media-src 'self' " +
	"blob:; " +
	"frame-src 'self' blob:; worker-src 'self' blob:; style-src 'self' 'unsafe-inline'; font-src 'self' data:; " +
	"object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'self'"

// servePages serves the manual, the API reference, the staff console under /office/ and, if there is a WeChat official
// account, the residents' pages under /phone/. Without such an account, a development server that uses a fake WeChat
// server still serves the residents' pages. It then also proxies the fake's control endpoints under /_standin/ and
// /_sms/, so that a browser reaches everything from one origin.
func servePages(engine *gin.Engine, settings config.Settings) error {
	engine.GET("/", func(c *gin.Context) {
		if settings.Web.AppID != "" && strings.Contains(c.Request.UserAgent(), "MicroMessenger") {
			c.Redirect(http.StatusFound, "/phone/")
			return
		}
		c.Redirect(http.StatusFound, "/office/")
	})
	serveManual(engine)
	serveReference(engine)
	if err := serveClient(engine, "/office", "office/dist", ""); err != nil {
		return err
	}
	if settings.Web.AppID != "" {
		return serveClient(engine, "/phone", "resident/dist", oauthMark)
	}
	if settings.Env != config.Development || settings.Wechat.BaseURL == "" {
		return nil
	}
	standin, err := url.Parse(settings.Wechat.BaseURL)
	if err != nil {
		return fmt.Errorf("GONGDI_WECHAT_BASE_URL: %w", err)
	}
	engine.Any("/_standin/*path", passToStandin(standin))
	engine.Any("/_sms/*path", passToStandin(standin))
	return serveClient(engine, "/phone", "resident/dist", "")
}

// oauthMark is the meta tag that makes the residents' client log in through the WeChat official account.
const oauthMark = `<meta name="gongdi-login" content="oauth">`

// serveClient serves the built files of one web client under a URL path, given by the argument at. A URL that matches
// no file, has no file extension and is not below assets/ is one of the client's own pages. It gets index.html, with
// the HTML in mark inserted into the <head>.
func serveClient(engine *gin.Engine, at, folder, mark string) error {
	files, err := fs.Sub(clients.Built, folder)
	if err != nil {
		return fmt.Errorf("the client at %s: %w", at, err)
	}
	index, err := fs.ReadFile(files, "index.html")
	if err != nil {
		return fmt.Errorf("the client at %s: %w", at, err)
	}
	index = bytes.Replace(index, []byte("</head>"), []byte(mark+"</head>"), 1)
	answer := func(c *gin.Context) {
		name := strings.TrimPrefix(path.Clean(c.Param("path")), "/")
		_, err := fs.Stat(files, name)
		switch hashed := strings.HasPrefix(name, "assets/"); {
		case err != nil && (hashed || path.Ext(name) != ""):
			api.WriteFault(c, fault.ErrNotFound)
			return
		case err == nil && hashed: // The file name contains a hash of the content.
			c.Header("Cache-Control", "public, max-age=31536000, immutable")
		default:
			c.Header("Cache-Control", "no-cache")
		}
		c.Header("Content-Security-Policy", pagePolicy)
		if strings.HasPrefix(name, "assets/pdfWorker-") { // The PDF worker's JPEG 2000 decoder is WebAssembly.
			c.Header("Content-Security-Policy", pagePolicy+"; script-src 'self' 'wasm-unsafe-eval'")
		}
		c.Header("X-Frame-Options", "SAMEORIGIN")
		if err != nil || name == "index.html" {
			c.Data(http.StatusOK, "text/html; charset=utf-8", index)
			return
		}
		if !api.AsksForOneRange(c.Request) {
			c.Request.Header.Del("Range")
		}
		http.ServeFileFS(c.Writer, c.Request, files, name)
	}
	engine.GET(at, func(c *gin.Context) { c.Redirect(http.StatusFound, at+"/") })
	engine.GET(at+"/*path", answer)
	engine.HEAD(at+"/*path", answer)
	return nil
}

// passToStandin returns a handler that proxies requests to the fake WeChat server, from loopback addresses only. The
// fake sees this server as its client, so it cannot check the address itself.
func passToStandin(standin *url.URL) gin.HandlerFunc {
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(standin)
		r.Out.Host = r.In.Host // The fake uses the Host header to detect requests from other sites' pages.
	}}
	return func(c *gin.Context) {
		host, _, err := net.SplitHostPort(c.Request.RemoteAddr)
		if ip, parseErr := netip.ParseAddr(host); err != nil || parseErr != nil || !ip.Unmap().IsLoopback() {
			api.WriteFault(c, fault.ErrForbidden)
			return
		}
		proxy.ServeHTTP(c.Writer, c.Request)
	}
}

// DemoAccount is an account of the demo, which anybody may use.
type DemoAccount struct {
	Role     model.Role `json:"role"`
	Username string     `json:"username"`
	Password string     `json:"password"`
}

// DemoTrial holds what the demo's 试一试 (try it) button opens: a poll (意愿征询), and the WeChat openid of an owner who has
// not answered it yet.
type DemoTrial struct {
	OpenID   string `json:"openid"`
	MotionID string `json:"motion_id"`
}

// ShowLogins adds the route /_demo/logins, which gives both clients the demo's staff accounts and resident openid for
// one-click log-in. Only the demo calls it; otherwise the route does not exist.
func (s *Server) ShowLogins(staff []DemoAccount, resident string, trial DemoTrial, liftOwners []string) {
	s.API.Engine().GET("/_demo/logins", func(c *gin.Context) {
		c.JSON(http.StatusOK, gin.H{"staff": staff, "resident": gin.H{"openid": resident}, "trial": trial,
			"lift_owners": liftOwners})
	})
}
