// Package system sets a new installation up, changes what the browser may set, and reports its status.
package system

import (
	"context"
	"time"

	"gongdi/internal/accesslog"
	"gongdi/internal/fault"
	"gongdi/internal/miniprogram"
	"gongdi/internal/robot"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/service/support/audit"
	"gongdi/service/support/backup"
	"gongdi/service/support/calendar"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
	"gongdi/service/support/settings"
	"gongdi/service/support/sms"
)

// ErrFixed refuses to change what the environment sets.
var ErrFixed = fault.New(fault.Conflict, "setting_fixed", "此项由服务器配置文件指定，请联系安装人员修改")

// Settings are the server's settings in effect, by their names in the environment.
type Settings interface {
	Value(name string) string
	// IsFixed reports whether the environment sets it, so that the browser cannot.
	IsFixed(name string) bool
	MiniProgramReleased() bool
	// TemplatesFixed reports whether the environment sets the message templates.
	TemplatesFixed() bool
	// ChosenTemplate returns the message template that was chosen in the browser, if it is in effect.
	ChosenTemplate() string
	IsTrialAddress(address string) bool
	// ListUnrestored returns where they differ from those of a restored backup.
	ListUnrestored() []settings.Difference
	// ListRepeated returns the names that the settings' file sets more than once.
	ListRepeated() []string
}

// Host is what the process that serves provides. Its zero value suits a server that is never restarted.
type Host struct {
	StartedAt time.Time
	// CheckWechat tries an AppID and a secret with WeChat.
	CheckWechat func(ctx context.Context, appID, secret string) error
	// CheckRelease asks WeChat whether printed codes would open the mini-program.
	CheckRelease func(ctx context.Context) error
	// WechatRefusal returns the error with which WeChat has lately refused the account, if any.
	WechatRefusal func() error
	// Reload puts the stored settings into effect.
	Reload func(ctx context.Context)
	// AccessLog is nil where it is switched off.
	AccessLog *accesslog.Log
	// Certificate returns when the TLS certificate in use expires, and why changed files were not loaded.
	// It is nil without TLS.
	Certificate func() (notAfter time.Time, reloadErr error)
	// UsesACME says that the error of Certificate is that of the last attempt to obtain one.
	UsesACME bool
}

// Service is the installation as a whole.
type Service struct {
	Host
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Identity *identity.Service
	Backups  *backup.Service
	Messages *messages.Service
	SMS      *sms.Service
	County   *county.Service
	Calendar *calendar.Service
	Settings Settings
	Version  string // with the commit
	Now      func() time.Time

	MiniProgram   miniprogram.Template
	Templates     TemplateLister
	StaffNetworks []string
	TrustsProxy   bool
	Robot         robot.Robot // its webhook is empty where there is none
	DailyLineAt   string      // HH:MM in Beijing; empty for no daily line
}

func (s *Service) reload(ctx context.Context) {
	if s.Reload != nil {
		s.Reload(ctx)
	}
}
