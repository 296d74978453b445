package identity

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"regexp"
	"strconv"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/internal/wechat"
)

// ErrLoginState is returned for an OAuth callback whose state belongs to another browser, has expired or was already
// used. An immediate repeat of a successful callback is accepted (see FinishWebLogin).
var ErrLoginState = fault.New(fault.Forbidden, "login_state_invalid", "这个链接已经用过，或者过期了")

// WebLoginLife is the time allowed to complete a WeChat login in the browser.
const WebLoginLife = 30 * time.Minute

const loginTicket vault.Field = "login.ticket"

// OAuth is WeChat's log-in through an official account (网页授权).
type OAuth interface {
	AuthorizeURL(callback, state string, withUnionID bool) (string, error)
	LoginInBrowser(ctx context.Context, code string) (wechat.Session, error)
}

// OfficialAccount is the WeChat official account (公众号) through which residents log in to the browser version.
type OfficialAccount struct {
	OAuth
	AppID string
	// WithUnionID requests the unionid, which makes WeChat show the resident a consent dialogue.
	WithUnionID bool
}

// ownPage matches a page of the residents' client, with its escaped parameters.
var ownPage = regexp.MustCompile(`^/pages(/\w{1,30}){1,4}(\?[\w%=&:.~-]{0,500})?$`)

// BeginWebLogin returns WeChat's authorization URL, and an encrypted ticket that only this browser may hold. page is
// where to return afterwards; anything but one of the client's own pages is replaced by "/". Nothing is stored.
func (s *Service) BeginWebLogin(callback, page string) (address, ticket string, err error) {
	if !ownPage.MatchString(page) {
		page = "/"
	}
	state, until := rand.Text(), strconv.FormatInt(s.Now().Add(WebLoginLife).Unix(), 10)
	address, err = s.Official.AuthorizeURL(callback, state, s.Official.WithUnionID)
	return address, s.Vault.Encrypt(loginTicket, state+" "+until+" "+page), err
}

// WebCallback holds the values that a browser sends when WeChat redirects it back after login.
type WebCallback struct{ Ticket, State, Code, Device string }

// FinishWebLogin completes a resident's browser login. It returns the page at which the login began, even with an error
// (such as ErrLoginState or one from WeChat), or "/" if the ticket is unreadable. For a few seconds, repeating the call
// with the same ticket and code succeeds again.
func (s *Service) FinishWebLogin(ctx context.Context, c WebCallback) (_ NewSession, page string, _ error) {
	plain, err := s.Vault.Decrypt(loginTicket, c.Ticket)
	parts := strings.Split(plain, " ")
	if err != nil || len(parts) != 3 {
		return NewSession{}, "/", ErrLoginState
	}
	state, page := parts[0], parts[2]
	until, err := strconv.ParseInt(parts[1], 10, 64)
	if err != nil || s.Now().Unix() >= until || subtle.ConstantTimeCompare([]byte(state), []byte(c.State)) != 1 {
		return NewSession{}, page, ErrLoginState
	}
	pass := s.newWebSession(c)
	// A browser that repeats the callback cancels the first request, which must still redeem the code.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), callbackTimeout)
	defer cancel()
	switch err = s.useLoginState(ctx, state, pass.Session.TokenHash, time.Unix(until, 0)); {
	case err == nil:
		err = s.redeemWebCode(ctx, state, c.Code, &pass)
	case errors.Is(err, ErrLoginState):
		err = s.awaitFirstCallback(ctx, state, &pass)
	}
	if err != nil {
		return NewSession{}, page, err
	}
	return pass, page, nil
}

func (s *Service) redeemWebCode(ctx context.Context, state, code string, pass *NewSession) error {
	person, failure := s.Official.LoginInBrowser(ctx, code)
	if failure == nil {
		_, failure = s.logResidentIn(ctx, s.Official.AppID, person, pass)
	}
	if err := s.recordOutcome(ctx, state, failure); err != nil {
		return err
	}
	return failure
}

// useLoginState marks an OAuth state as used. It returns ErrLoginState if any replica has used the state before.
func (s *Service) useLoginState(ctx context.Context, state, tokenHash string, until time.Time) error {
	err := store.ExecInTx(ctx, s.DB, "use a log-in state",
		"INSERT INTO used_login_states (state_hash, expires_at, token_hash, repeat_until) VALUES (?, ?, ?, ?)",
		digestOf(state).String(), until.UTC(), tokenHash, s.Now().Add(callbackTimeout))
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrLoginState
	}
	return err
}

// deleteLoginStates deletes used OAuth states that have been expired for so long that no replica accepts them, even one
// whose clock is behind.
func (s *Service) deleteLoginStates(ctx context.Context) error {
	return store.ExecInTx(ctx, s.DB, "delete expired log-in states", "DELETE FROM used_login_states WHERE expires_at < ?",
		s.Now().Add(-WebLoginLife))
}
