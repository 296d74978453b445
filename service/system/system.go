// Package system handles first-time setup, the settings that can be changed in the browser, and the system status with
// its alarms.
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

// ErrFixed is returned for an attempt to change a setting that the server's environment sets.
var ErrFixed = fault.New(fault.Conflict, "setting_fixed", "此项由服务器配置文件指定，请联系安装人员修改")

// Settings provides the server's settings in effect, by their environment variable names.
type Settings interface {
	Value(name string) string
	// IsFixed reports whether the environment controls the named setting, which then cannot be changed in the browser.
	// An AppID set there also fixes the other settings of that WeChat account.
	IsFixed(name string) bool
	MiniProgramReleased() bool
	// TemplatesFixed reports whether the environment sets the message templates.
	TemplatesFixed() bool
	// ChosenTemplate returns, as JSON, the WeChat message template (订阅消息) that an administrator chose in the console.
	// It is empty if there is none, if the environment sets the templates, or if the choice was for another AppID.
	ChosenTemplate() string
	IsTrialAddress(address string) bool
	// ListUnrestored returns the settings whose values differ from those saved in the backup from which this server was
	// restored. It omits differences that an administrator has accepted, and the locations of the database, the uploads
	// and the data key.
	ListUnrestored() []settings.Difference
	// ListRepeated returns the names that the settings file sets more than once.
	ListRepeated() []string
	// IsRehearsal reports whether this server is a rehearsal (演练), which sends and removes nothing.
	IsRehearsal() bool
}

// Host holds the functions and state that the server process provides to Service.
type Host struct {
	StartedAt time.Time
	// CheckWechat asks WeChat whether the AppID and secret of a mini-program or official account (公众号) are valid.
	CheckWechat func(ctx context.Context, appID, secret string) error
	// CheckRelease asks WeChat whether the mini-program is released, so that printed codes would open it.
	CheckRelease func(ctx context.Context) error
	// WechatRefusal returns the error with which WeChat recently rejected the account's requests, if any.
	WechatRefusal func() error
	// Reload puts the stored settings into effect.
	Reload func(ctx context.Context)
	// AccessLog is the access log, or nil if it is switched off.
	AccessLog *accesslog.Log
	// Certificate returns the expiry time of the TLS certificate in use. It also returns an error if changed
	// certificate files could not be loaded, or if the certificate does not cover the public URL's host. The field is
	// nil if the server does not use TLS.
	Certificate func() (notAfter time.Time, reloadErr error)
	// UsesACME means that certificates are obtained automatically. The error from Certificate is then that of the last
	// attempt to obtain one.
	UsesACME bool
}

// Service handles the setup, settings and status of the whole installation.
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
	Version  string // the program's version, with its commit
	Now      func() time.Time

	MiniProgram   miniprogram.Template
	Templates     TemplateLister
	StaffNetworks []string
	TrustsProxy   bool
	Robot         robot.Robot // the group chat robot for alarms; its webhook is empty if there is none
	DailyLineAt   string      // time of the daily heartbeat report, as HH:MM Beijing time; empty for none
}

func (s *Service) reload(ctx context.Context) {
	if s.Reload != nil {
		s.Reload(ctx)
	}
}
