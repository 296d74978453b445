package server

import (
	"errors"
	"log/slog"
	"net/http"
	"strings"

	"github.com/gin-gonic/gin"

	"gongdi/api"
	"gongdi/config"
	"gongdi/internal/fault"
	"gongdi/internal/wechat"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
)

// The cookies of the web log-in. The __Host- prefix keeps other sites below the same domain, such as gov.cn, from
// setting them.
const (
	ticketCookie = "__Host-gongdi-login"
	tokenCookie  = "__Host-gongdi-token" //nolint:gosec // a name
	// tokenHandover is the token cookie's lifetime in seconds: the time for the page to load and read its token.
	tokenHandover = 300
)

// webLogin logs residents in through the WeChat official account (公众号), with OAuth.
type webLogin struct {
	identity *identity.Service
	public   string
	trial    bool // a trial installation on the local network, over plain HTTP
}

func (s *Server) serveWebLogin(given config.Settings) {
	engine := s.API.Engine()
	// WeChat fetches this file before it accepts the domain.
	if file := given.Web.VerifyFile; settings.IsVerifyFile(file) {
		content := strings.TrimSuffix(strings.TrimPrefix(file, "MP_verify_"), ".txt")
		engine.GET("/"+file, func(c *gin.Context) { c.String(http.StatusOK, content) })
	}
	if given.Web.AppID == "" {
		return
	}
	login := webLogin{identity: s.Identity, public: strings.TrimSuffix(given.PublicURL, "/"),
		trial: given.IsTrialAddress(given.PublicURL)}
	engine.GET("/oauth/start", login.start)
	engine.GET("/oauth/callback", login.finish)
}

func (l webLogin) start(c *gin.Context) {
	if l.public == "" {
		writeNote(c, http.StatusServiceUnavailable, note{Head: "手机办理还没有开通", Lines: []string{atTheCounter}})
		return
	}
	if !strings.Contains(c.Request.UserAgent(), "MicroMessenger") {
		writeNote(c, http.StatusOK, note{Head: "请用微信打开", Lines: []string{"打开微信，点“扫一扫”，再扫一次这个码。", atTheCounter}})
		return
	}
	address, ticket, err := l.identity.BeginWebLogin(l.public+"/oauth/callback", c.Query("to"))
	if err != nil {
		refuseLogin(c, "/", err)
		return
	}
	l.setCookie(c, ticketCookie, ticket, int(identity.WebLoginLife.Seconds()))
	if !l.identity.Official.WithUnionID {
		c.Redirect(http.StatusFound, address)
		return
	}
	writeNote(c, http.StatusOK, note{ // WeChat shows its dialogue only after a tap
		Head: "先用微信登录", Lines: []string{"微信问您的时候，请点“允许”。", "只用来认出是您，不保存昵称和头像。", atTheCounter},
		Button: "用微信登录", Link: address,
	})
}

func (l webLogin) finish(c *gin.Context) {
	callback := identity.WebCallback{State: c.Query("state"), Code: c.Query("code"), Device: c.Request.UserAgent()}
	if cookie, err := c.Request.Cookie(l.nameCookie(ticketCookie)); err == nil {
		callback.Ticket = cookie.Value
	}
	pass, page, err := l.identity.FinishWebLogin(c.Request.Context(), callback)
	if err != nil {
		refuseLogin(c, page, err)
		return
	}
	api.NoteAccount(c.Request.Context(), pass.Session.SubjectID)
	l.setCookie(c, tokenCookie, pass.Token, tokenHandover) // Never put the token in a URL, because people share URLs.
	c.Redirect(http.StatusSeeOther, "/phone/#"+page)
}

// nameCookie returns the cookie name to use. A trial installation drops the __Host- prefix, which browsers accept only
// over HTTPS.
func (l webLogin) nameCookie(name string) string {
	if l.trial {
		return strings.TrimPrefix(name, "__Host-")
	}
	return name
}

// setCookie sets a log-in cookie that the browser also sends after WeChat's redirect. Only the token cookie is readable
// by scripts.
func (l webLogin) setCookie(c *gin.Context, name, value string, seconds int) {
	http.SetCookie(c.Writer, &http.Cookie{ //nolint:gosec // see above
		Name: l.nameCookie(name), Value: value, Path: "/", MaxAge: seconds, Secure: !l.trial,
		HttpOnly: name != tokenCookie, SameSite: http.SameSiteLaxMode,
	})
}

func refuseLogin(c *gin.Context, page string, err error) {
	status, why := http.StatusServiceUnavailable, "系统暂时没有回应，请稍后再试"
	var refusal *fault.Error
	switch {
	case errors.Is(err, wechat.ErrSnapshot):
		writeNote(c, http.StatusForbidden, note{Head: wechat.ErrSnapshot.Detail})
		return
	case errors.As(err, &refusal) && refusal.Kind != fault.Unavailable:
		status, why = http.StatusForbidden, refusal.Detail
	default:
		slog.ErrorContext(c.Request.Context(), "a log-in in the browser failed", "error", err)
	}
	writeNote(c, status, note{Head: "没有登录上", Lines: []string{why + "。", atTheCounter}, Button: "再试一次",
		Link: "/phone/#" + page})
}
