package identity

import (
	"context"
	"crypto/rand"
	"database/sql"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"github.com/emmansun/gmsm/sm3"
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// ErrTokenInvalid is returned for an unknown, expired or revoked session token.
var ErrTokenInvalid = fault.New(fault.Unauthenticated, "token_invalid", "登录已失效，请重新登录")

// NewSession is the result of a login: the session and its token. Only the token's hash is stored.
type NewSession struct {
	Token   string
	Session model.Session
}

// tokenBytes is the number of random bytes in a session token, which is encoded in URL-safe base64.
const tokenBytes = 32

var tokenLength = base64.RawURLEncoding.EncodedLen(tokenBytes)

// digest is the SM3 hash of a token, by which its session is looked up.
type digest [sm3.Size]byte

func digestOf(token string) digest { return sm3.Sum([]byte(token)) }

func (d digest) String() string { return hex.EncodeToString(d[:]) }

func (s *Service) newSessionToken(kind model.SessionKind, subjectID, device string) NewSession {
	b := make([]byte, tokenBytes)
	_, _ = rand.Read(b) // never fails since Go 1.24
	token, now := base64.RawURLEncoding.EncodeToString(b), s.Now()
	return NewSession{Token: token, Session: model.Session{
		TokenHash: digestOf(token).String(), ID: store.NewID(), Kind: kind, SubjectID: subjectID,
		Device: store.Truncate(device, 120), CreatedAt: now, SeenAt: now, ExpiresAt: now.Add(s.sessionLifetime(kind)),
	}}
}

func (s *Service) sessionLifetime(kind model.SessionKind) time.Duration {
	if kind == model.StaffSession {
		return s.staffSession()
	}
	return s.residentSession()
}

func insertSession(tx *gorm.DB, session model.Session) error {
	return store.Create(tx, "open a session", &session)
}

const findSession = `SELECT s.id, s.kind, s.subject_id, s.seen_at, s.expires_at, s.created_at, a.password_at,
  COALESCE(a.role, ''), COALESCE(a.area_code, ''), COALESCE(a.department, ''), COALESCE(a.must_change, 0),
  CASE WHEN s.kind = 'staff' AND COALESCE(a.totp_secret, '') = '' THEN 1 ELSE 0 END,
  CASE WHEN s.kind = 'resident' OR (a.id IS NOT NULL AND a.disabled_at IS NULL AND (a.department = ''
  OR EXISTS (SELECT 1 FROM departments d WHERE d.code = a.department AND d.valid_until = ''))) THEN 1 ELSE 0 END,
  CASE WHEN LENGTH(a.area_code) > 6
  THEN (SELECT COUNT(*) > 0 FROM areas WHERE parent = SUBSTR(a.area_code, 1, 6) AND added_later = 1) ELSE 0 END
FROM sessions s LEFT JOIN staff a ON a.id = s.subject_id AND s.kind = 'staff'
WHERE s.token_hash = ?`

// CallerOf returns the caller that a session token identifies, with the account's current role and area. It returns
// ErrTokenInvalid when the session has ended or been idle too long, or when its account is disabled or belongs to a
// retired department.
//
// Results are cached for a second. A revocation by this process takes effect at once; one by another replica or a
// command takes effect within that second.
func (s *Service) CallerOf(ctx context.Context, token string) (model.Caller, error) {
	if len(token) != tokenLength {
		return model.Caller{}, ErrTokenInvalid
	}
	d, now := digestOf(token), s.Now()
	caller, ticket, ok := s.recent.Get(d, now)
	if ok {
		return caller, nil
	}
	found, err := s.lookUpSession(ctx, d)
	if errors.Is(err, sql.ErrNoRows) {
		return model.Caller{}, ErrTokenInvalid
	}
	if err != nil {
		return model.Caller{}, fmt.Errorf("look up a session: %w", err)
	}
	if !s.isValid(found, now) {
		return model.Caller{}, ErrTokenInvalid
	}
	if now.Sub(found.seenAt) >= min(seenEvery, s.IdleLimit()/10) {
		if ctx.Value(unattendedKey{}) != nil {
			return found.caller, nil // Do not cache: a cache hit would hide the next real use.
		}
		s.seen.noteUse(d, found.caller.Kind, now)
	}
	s.recent.Put(d, found.caller, ticket, found.expiresAt)
	return found.caller, nil
}

// ForgetCachedSessions clears the session cache, so that changes to accounts take effect at once in this process.
func (s *Service) ForgetCachedSessions() { s.recent.Clear() }

// sessionState holds the stored state of a token's session and account.
type sessionState struct {
	caller            model.Caller
	seenAt, expiresAt time.Time
	alive             bool
}

func (s *Service) lookUpSession(ctx context.Context, d digest) (sessionState, error) {
	var f sessionState
	var begunAt time.Time
	var passwordAt sql.NullTime
	c := &f.caller
	row := s.DB.Read(ctx).Raw(findSession, d.String()).Row()
	err := row.Scan(&c.SessionID, &c.Kind, &c.ID, &f.seenAt, &f.expiresAt, &begunAt, &passwordAt,
		&c.Role, &c.AreaCode, &c.Department, &c.MustChange, &c.MustEnrol, &f.alive, &c.AmongStreets)
	// Check the password's age as of login, so that nobody is interrupted in the middle of a form or of door-to-door
	// visits.
	if passwordAt.Valid && s.isExpired(passwordAt.Time, begunAt) {
		c.MustChange = true
	}
	c.MustEnrol = c.MustEnrol && s.RequireTOTP
	return f, err
}

func (s *Service) isValid(f sessionState, now time.Time) bool {
	if !f.alive || !now.Before(f.expiresAt) {
		return false
	}
	return f.caller.Kind != model.StaffSession || now.Sub(f.seenAt) < s.IdleLimit()
}
