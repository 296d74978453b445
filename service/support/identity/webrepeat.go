package identity

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/internal/wechat"
	"gongdi/model"
)

// Time limits for handling a repeated login callback. WeChat's browser may send the callback twice, but its login code
// can be redeemed only once. The second callback therefore gets the outcome of the first.
const (
	repeatLife      = 10 * time.Second // how long a repeat is accepted after the first callback ends
	callbackTimeout = 20 * time.Second
	repeatPoll      = 100 * time.Millisecond

	loginToken vault.Field = "login.token"
)

// The stored outcomes of WeChat's first callback for a login in its browser. If WeChat repeats the callback, the repeat
// gets the same outcome.
const (
	outcomeRunning  = ""
	outcomeLoggedIn = "logged_in"
	outcomeSnapshot = "snapshot"
	outcomeFailed   = "failed"
)

// newWebSession returns a session whose token is derived from the browser's ticket and the OAuth code with the data
// key. A repeated callback thus gets the same session, although no token is stored.
func (s *Service) newWebSession(c WebCallback) NewSession {
	pass := s.newSessionToken(model.ResidentSession, "", c.Device)
	pass.Token = s.Vault.Index(loginToken, c.Ticket+" "+c.Code)[:tokenLength]
	pass.Session.TokenHash = digestOf(pass.Token).String()
	return pass
}

// recordOutcome stores how the first callback with an OAuth state ended. failure is nil for a successful login.
func (s *Service) recordOutcome(ctx context.Context, state string, failure error) error {
	outcome := outcomeFailed
	if failure == nil {
		outcome = outcomeLoggedIn
	} else if errors.Is(failure, wechat.ErrSnapshot) {
		outcome = outcomeSnapshot
	}
	return store.ExecInTx(ctx, s.DB, "record the outcome of a log-in",
		"UPDATE used_login_states SET outcome = ?, repeat_until = ? WHERE state_hash = ?",
		outcome, s.Now().Add(repeatLife), digestOf(state).String())
}

const findFirstCallback = `SELECT u.token_hash, u.outcome, u.repeat_until, COALESCE(s.id, '') AS session_id,
COALESCE(s.subject_id, '') AS resident_id
FROM used_login_states u LEFT JOIN sessions s ON s.token_hash = u.token_hash WHERE u.state_hash = ?`

// awaitFirstCallback handles a WeChat OAuth callback that arrives a second time. It waits for the first callback with
// the same state to finish, and copies the session of that login into pass. It returns ErrLoginState if the OAuth code
// differs, the repeat comes too late, the login failed or the session has ended. If the login failed with
// wechat.ErrSnapshot, it returns that error instead.
func (s *Service) awaitFirstCallback(ctx context.Context, state string, pass *NewSession) error {
	for {
		var first struct {
			TokenHash, Outcome, SessionID, ResidentID string
			RepeatUntil                               *time.Time
		}
		err := s.DB.Read(ctx).Raw(findFirstCallback, digestOf(state).String()).Take(&first).Error
		switch {
		case errors.Is(err, gorm.ErrRecordNotFound): // This cluster node has not applied the row yet.
		case err != nil:
			return fmt.Errorf("find the first callback of a log-in: %w", err)
		case first.TokenHash != pass.Session.TokenHash || first.RepeatUntil == nil || !s.Now().Before(*first.RepeatUntil):
			return ErrLoginState
		case first.Outcome == outcomeLoggedIn && first.SessionID != "":
			pass.Session.ID, pass.Session.SubjectID = first.SessionID, first.ResidentID
			return nil
		case first.Outcome == outcomeSnapshot:
			return wechat.ErrSnapshot
		case first.Outcome != outcomeRunning:
			return ErrLoginState
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("wait for the first callback of a log-in: %w", ctx.Err())
		case <-time.After(repeatPoll):
		}
	}
}
