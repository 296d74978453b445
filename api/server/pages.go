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

// pagePolicy lets a client's pages load from this address and nowhere else; blob: is what
// somebody has just recorded or photographed.
const pagePolicy = "default-src 'self'; connect-src 'self' blob:; img-src 'self' data: blob:; media-src 'self' " +
	"blob:; " +
	"frame-src 'self' blob:; worker-src 'self' blob:; style-src 'self' 'unsafe-inline'; font-src 'self' data:; " +
	"object-src 'none'; base-uri 'none'; form-action 'self'; frame-ancestors 'self'"

// servePages answers the console under /office/ and, with an official account, the residents'
// pages under /phone/. Before a stand-in for WeChat it answers those without one too, and the
// stand-in's own orders under /_standin/, so that a browser has one address for all three.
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

// oauthMark tells the residents' client to log in through the official account.
const oauthMark = `<meta name="gongdi-login" content="oauth">`

// serveClient answers the built files of one client below a path. An address
// without a file is one of the client's own pages: the index answers it, with a mark in its head.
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
		case err == nil && hashed: // the name changes with the content
			c.Header("Cache-Control", "public, max-age=31536000, immutable")
		default:
			c.Header("Cache-Control", "no-cache")
		}
		c.Header("Content-Security-Policy", pagePolicy)
		if strings.HasPrefix(name, "assets/pdfWorker-") { // its JPEG 2000 decoder is WebAssembly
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

// passToStandin hands a request on, from this machine only: the stand-in sees
// the server as its caller and could not tell.
func passToStandin(standin *url.URL) gin.HandlerFunc {
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(standin)
		r.Out.Host = r.In.Host // by which it knows other sites' pages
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

// DemoTrial is where 试一试 leads: a poll, and an owner who has yet to answer it.
type DemoTrial struct {
	OpenID   string `json:"openid"`
	MotionID string `json:"motion_id"`
}

// ShowLogins tells both clients whom one can be at a click: staff, and the
// openid of a resident. Only the demo calls it; elsewhere the address is unknown.
func (s *Server) ShowLogins(staff []DemoAccount, resident string, trial DemoTrial) {
	s.API.Engine().GET("/_demo/logins", func(c *gin.Context) {
		c.JSON(http.StatusOK, gin.H{"staff": staff, "resident": gin.H{"openid": resident}, "trial": trial})
	})
}
