// Package standin simulates WeChat's mini-program API (微信小程序平台) for tests, the demo and client development. It speaks
// WeChat's own wire protocol for the endpoints that Gongdi uses, with errors inside responses of status 200. A control
// API is served below /_standin/. All state is in memory.
package standin

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"
)

// The lifetimes of WeChat's codes and access tokens.
const (
	codeLife  = 5 * time.Minute
	tokenLife = 2 * time.Hour
	// tokenEdge is how long before its expiry the simulated WeChat server renews a stable access token (stable_token). It
	// is also the longest that an access token stays valid after being replaced.
	tokenEdge = 5 * time.Minute
)

// Config holds the credentials that the WeChat stand-in accepts, and its clock.
type Config struct {
	// AppID and Secret are the mini-program's credentials, which callers must present.
	AppID, Secret string
	// Token and AESKey sign and encrypt the events that the simulated WeChat pushes to the Gongdi server.
	Token, AESKey string
	// Official is the official account (公众号) that accompanies the mini-program, if there is one.
	Official OfficialAccount
	// Now returns the current time. If it is nil, time.Now is used.
	Now func() time.Time
	// LoginsPerMinute limits how often one user may log in to the mini-program; further attempts get errcode 45011.
	// Zero means no limit. The real WeChat allows a hundred.
	LoginsPerMinute int
}

// Platform is the WeChat stand-in: an http.Handler that serves both WeChat's API and the control API. It is safe for
// concurrent use. Create one with New.
type Platform struct {
	cfg     Config
	control http.Handler

	mu       sync.Mutex
	codes    codes
	tokens   tokens
	users    map[string]*user
	messages []Message
	sent     int64
	faults   map[string][]Fault
	calls    map[string]int
	media    MediaMode
	traces   map[string]string // the submitter's openid by the trace id of each moderated picture
	pushTo   string

	background sync.WaitGroup
	closed     context.Context //nolint:containedctx // of what goes on in the background
	close      context.CancelFunc
}

// user is what the simulated WeChat server remembers about one WeChat user.
type user struct {
	seen   time.Time
	minute time.Time // the minute that logins counts
	logins int
	grants map[string]int // the number of messages still permitted, by template
	heard  bool           // the user has answered a subscription prompt, so delivery events are pushed to the server
}

// New returns a WeChat stand-in without any users.
func New(cfg Config) *Platform {
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	p := &Platform{cfg: cfg}
	p.closed, p.close = context.WithCancel(context.Background())
	p.control = p.loopbackOnly(p.controlHandler())
	p.Reset()
	return p
}

// Reset clears the simulated WeChat server's users, codes, tokens, messages, faults, request counts, submitted pictures
// and MediaMode. It keeps the URL that was set with PushTo.
func (p *Platform) Reset() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.codes = newCodes()
	p.tokens = newTokens()
	p.users = map[string]*user{}
	p.messages, p.sent = nil, 0
	p.faults = map[string][]Fault{}
	p.calls = map[string]int{}
	p.media, p.traces = MediaMode{}, map[string]string{}
}

// LoginCode issues the code that wx.login would return for this user, valid once and for five minutes. An unknown user
// is created.
func (p *Platform) LoginCode(openID string) string {
	return p.issueCode(code{kind: loginCode, openID: openID})
}

// PhoneCode issues the code that the mini-program's phone button would return for this user and phone number, valid
// once and for five minutes.
func (p *Platform) PhoneCode(openID, phone string) string {
	return p.issueCode(code{kind: phoneCode, openID: openID, phone: phone})
}

// Messages returns the subscribe messages (订阅消息) delivered to a user, or to all users if openID is empty, oldest first.
// Only the latest ten thousand messages are kept, counting rejected ones.
func (p *Platform) Messages(openID string) []Message {
	p.mu.Lock()
	defer p.mu.Unlock()
	list := []Message{}
	for _, m := range p.messages {
		if m.Errcode == 0 && (openID == "" || m.To == openID) {
			list = append(list, m)
		}
	}
	return list
}

// Grant permits the given number of further messages of a template to a user. Each delivery uses one permission, unless
// the template is long-term. Without a permission, a message is rejected with errcode 43101.
func (p *Platform) Grant(openID, template string, messages int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.findUser(openID).grants[template] += messages
}

// Calls returns the number of requests to a path of WeChat's API, including failed ones.
func (p *Platform) Calls(path string) int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.calls[path]
}

// ServeHTTP serves WeChat's API, and the control API below /_standin/.
func (p *Platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, "/_standin/") {
		p.control.ServeHTTP(w, r)
		return
	}
	if r.URL.Path == authorizePath {
		p.serveAuthorize(w, r)
		return
	}
	p.servePlatform(w, r)
}

func (p *Platform) issueCode(c code) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.findUser(c.openID)
	return p.codes.issueCode(c, p.cfg.Now())
}

// findUser returns the user with an openid, creating one if needed, and marks the user as just seen. The caller must
// hold the lock.
func (p *Platform) findUser(openID string) *user {
	u := p.users[openID]
	if u == nil {
		u = &user{grants: map[string]int{}}
		p.users[openID] = u
	}
	u.seen = p.cfg.Now()
	return u
}
