// Package identity handles authentication: residents who log in with WeChat, staff accounts, their sessions, and
// acceptance of the privacy notice. A resident is linked to the registry of homes only by a binding (绑定).
package identity

import (
	"cmp"
	"context"
	"time"

	"gongdi/internal/cache"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/service/support/audit"
)

// Platform is the WeChat mini-program API (微信小程序) used for login and phone numbers.
type Platform interface {
	// Login exchanges a wx.login code for the user's WeChat identity.
	Login(ctx context.Context, code string) (wechat.Session, error)
	// Phone exchanges the code from WeChat's phone number button for the user's number.
	Phone(ctx context.Context, code string) (string, error)
}

// Service manages residents, staff accounts and sessions. Call MaintainSessions at least every half minute while it
// serves requests.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Platform Platform
	AppID    string // the mini-program's AppID; an openid is valid for one AppID only
	// Contact is the telephone number or address that the privacy notice lists for questions about personal data. One
	// Gongdi server can serve several street offices. Contact applies only to the first street, the one entered at
	// set-up; streets added later use their office's telephone number.
	Contact string
	// DataHandler is the organisation responsible for personal data (个人信息处理者) in every street. If it is empty, each
	// street's office is.
	DataHandler string
	// IsRehearsal is true if this server is a rehearsal (演练), which the console shows to all staff.
	IsRehearsal bool
	// Official is the WeChat official account (公众号) used for browser login; the zero value if there is none.
	Official OfficialAccount
	store.Clock
	// RetentionDays is the retention period stated in the privacy notice; zero means three years.
	RetentionDays int

	// ResidentSession is how long a resident stays logged in after the last
	// use; zero is thirty days.
	ResidentSession time.Duration
	// StaffSession is the maximum lifetime of a staff session; zero means twelve hours.
	StaffSession time.Duration
	// StaffIdle is the idle timeout of a staff session; zero means half an hour. Use is recorded to the minute, so a
	// session may end up to a minute early.
	StaffIdle time.Duration
	// RequireTOTP keeps an account that has no second factor (动态口令) from doing any work until it sets one up.
	RequireTOTP bool
	// SecondAdmin requires a second administrator to confirm an account that can reveal personal data in full or manage
	// accounts, after one administrator has created, reset or reassigned it. The account cannot be used until then.
	SecondAdmin bool
	// PasswordDays is the age in days at which a password must be changed; zero means never.
	PasswordDays int
	// Cost is the cost of hashing a password; the zero value means DefaultCost.
	Cost Cost

	recent cache.Cache[digest, model.Caller]
	seen   sessionUses
}

func (s *Service) residentSession() time.Duration {
	return cmp.Or(s.ResidentSession, 30*24*time.Hour)
}

func (s *Service) staffSession() time.Duration { return cmp.Or(s.StaffSession, 12*time.Hour) }

// IdleLimit returns the idle timeout of a staff session.
func (s *Service) IdleLimit() time.Duration { return cmp.Or(s.StaffIdle, 30*time.Minute) }
