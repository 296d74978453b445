package server

import (
	"context"
	"runtime/debug"
	"time"

	"gongdi/api"
	"gongdi/clients"
	"gongdi/config"
	"gongdi/internal/files"
	"gongdi/internal/robot"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/backup"
	"gongdi/service/support/settings"
	"gongdi/service/system"
)

// commit is the Git commit hash. The linker sets it in a build that has no Git repository.
var commit string

// Build returns the version and the commit of this program.
func Build() string {
	revision := commit
	if info, ok := debug.ReadBuildInfo(); ok && revision == "" {
		for _, setting := range info.Settings {
			if setting.Key == "vcs.revision" {
				revision = setting.Value
			}
		}
	}
	if revision == "" {
		return Version + " (commit unknown)"
	}
	return Version + " (" + revision[:min(len(revision), 7)] + ")"
}

// AddSystem sets up the system service, which handles the first start, the status page and backups. It is separate from
// New because it needs data about the serving process, given in host. Call it before the first request.
func (s *Server) AddSystem(o Options, host system.Host) {
	s.API.SetAccessLog(host.AccessLog)
	backups := NewBackups(o.Settings, o.DB, o.Files, o.Vault, o.Now)
	backups.Audit = s.Audit
	*s.System = system.Service{
		Host: host, DB: o.DB, Vault: o.Vault, Audit: s.Audit, Identity: s.Identity, Messages: s.Messages,
		Calendar: s.Calendar, Settings: o.Settings, Version: Build(), Now: o.Now, SMS: s.SMS,
		MiniProgram:   clients.MiniProgram,
		Templates:     o.Platform,
		DailyLineAt:   o.Settings.AlarmDaily,
		StaffNetworks: o.Settings.StaffNetworks, TrustsProxy: len(o.Settings.TrustedProxies) > 0,
		County: s.County, Robot: newRobot(o.Settings),
		Backups: backups,
	}
}

// NewBackups creates the backup service. It needs no Server, so that commands can use it on an older schema.
func NewBackups(given config.Settings, db *store.DB, uploads files.Storage, keys *vault.Vault,
	now func() time.Time) *backup.Service {
	access, secret := given.BackupCopyKeys()
	return &backup.Service{
		Source: backup.Source{DB: db, Files: uploads, KeyFile: given.DataKeyFile, Now: now, Settings: given.Export()},
		Vault:  keys, Audit: &audit.Log{DB: db, Vault: keys, Now: now}, Autostart: given.BackupAutostart,
		Folder: given.BackupFolder(), FolderFixed: given.IsFixed(settings.BackupFolder),
		Copy: given.BackupCopy, CopyKeys: files.Keys{Access: access, Secret: secret},
	}
}

func newRobot(s config.Settings) robot.Robot {
	return robot.Robot{Webhook: s.AlarmWebhook, Secret: s.AlarmSecret, IsMuted: s.IsRehearsal()}
}

// RunBackups makes the backups that fall due, until ctx ends. Every replica may do it.
func (s *Server) RunBackups(ctx context.Context) {
	runEvery(ctx, 3*time.Second, jobsByName{"back up": s.System.Backups.RunDue})
}

// watchSystem periodically raises system alarms (告警) and updates their metrics, until ctx ends.
func (s *Server) watchSystem(ctx context.Context) {
	watch := s.System.NewWatch()
	runEvery(ctx, 30*time.Second, jobsByName{"raise alarms": func(ctx context.Context) error {
		active, err := watch.RaiseAlarms(ctx)
		for _, cause := range system.Causes {
			api.NoteAlarm(string(cause), active[cause] != "")
		}
		return err
	}})
}

// watchWrites periodically probes the database and raises an alarm if it accepts no writes, until ctx ends.
func (s *Server) watchWrites(ctx context.Context) {
	watch := s.System.NewWriteWatch()
	runEvery(ctx, 10*time.Second, jobsByName{"probe the database": func(ctx context.Context) error {
		writable, err := watch.ProbeDatabase(ctx)
		api.NoteAlarm(string(system.DatabaseUnwritable), !writable)
		return err
	}})
}

func systemWords() map[string]WordList {
	return map[string]WordList{
		"backup_kind": listOf([]word[model.BackupKind]{
			{model.BackupNightly, "每日自动"}, {model.BackupManual, "手动"}, {model.BackupCommand, "命令行"},
			{model.BackupUpgrade, "升级前"}, {model.BackupHourly, "每小时自动"},
		}),
		"backup_place": listOf([]word[backup.Place]{
			{backup.FolderPlace, backup.FolderPlace.Title()}, {backup.CopyPlace, backup.CopyPlace.Title()},
		}),
		"backup_state": listOf([]word[model.BackupState]{
			{model.BackupRequested, "等待开始"}, {model.BackupRunning, "正在备份"}, {model.BackupVerified, "校验通过"},
			{model.BackupUnverified, "未校验"}, {model.BackupFailed, "失败"}, {model.BackupRestored, "已用于恢复"},
		}),
		"check_level": listOf([]word[model.CheckLevel]{
			{model.CheckOK, "正常"}, {model.CheckUnset, "未配置"}, {model.CheckWarning, "警告"},
		}),
		"system_check": listOf([]word[string]{
			{"version", "软件版本"}, {"backup", "数据备份"}, {"storage", "存储空间"}, {"wechat", "微信连接"},
			{"templates", "消息模板"}, {"messages", "未送达消息"}, {"holidays", "节假日安排"},
			{"site", "主办单位"}, {"networks", "办公网络"}, {"access_log", "访问日志"},
			{"second_factor", "动态口令"}, {"second_admin", "管理员复核"}, {"password_age", "密码有效期"},
			{"areas", "辖区设置"}, {"backup_copy", "备份副本"}, {"certificate", "HTTPS 证书"}, {"holds", "表决封存"},
			{"alarms", "告警通知"}, {"sms", "短信"}, {"mini_program", "小程序"}, {"database", "数据库"},
			{"settings", "服务器配置"}, {"dangers", "险情提醒"},
		}),
	}
}
