// Package identity knows who somebody is: residents who log in with WeChat,
// accounts of the office, their sessions, and what they have agreed to. Who a
// resident is in the registry, only a binding says.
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

// Platform is the mini-program platform (微信小程序).
type Platform interface {
	// Login turns the code of a log-in into the person it stands for.
	Login(ctx context.Context, code string) (wechat.Session, error)
	// Phone turns the code of the phone button into the number.
	Phone(ctx context.Context, code string) (string, error)
}

// Service keeps residents, accounts and sessions. RunClockJobs is to be called about
// every half minute for as long as it serves requests.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Platform Platform
	AppID    string // of the mini-program; openids are valid for one only
	// Contact is where the first street answers for personal data: a telephone or an address.
	Contact string
	// DataHandler is the body that answers for personal data in every street; empty for the street's office.
	DataHandler string
	// Official is the zero value without an official account.
	Official OfficialAccount
	store.Clock
	// RetentionDays is the period that the privacy notice names; zero is three years.
	RetentionDays int

	// ResidentSession is how long a resident stays logged in after the last
	// use; zero is thirty days.
	ResidentSession time.Duration
	// StaffSession is how long a log-in of the office lasts at most; zero is
	// twelve hours.
	StaffSession time.Duration
	// StaffIdle ends a log-in of the office that is not used; zero is half an
	// hour. Use is noted to the minute, so an end may come so much early.
	StaffIdle time.Duration
	// RequireTOTP lets an account without a second factor do nothing but set
	// one up.
	RequireTOTP bool
	// SecondAdmin keeps accounts that may read people from being used until
	// another administrator has confirmed that they were made or reset.
	SecondAdmin bool
	// PasswordDays is the age at which a password must be changed; zero is never.
	PasswordDays int
	// Cost of hashing a password; zero is DefaultCost.
	Cost Cost

	recent cache.Cache[digest, model.Caller]
	seen   sessionUses
}

func (s *Service) residentSession() time.Duration {
	return cmp.Or(s.ResidentSession, 30*24*time.Hour)
}

func (s *Service) staffSession() time.Duration { return cmp.Or(s.StaffSession, 12*time.Hour) }

// IdleLimit is how long a log-in of the office lasts without use.
func (s *Service) IdleLimit() time.Duration { return cmp.Or(s.StaffIdle, 30*time.Minute) }
