// Package system serves the routes that administer an installation, such as the first-start setup, the status page,
// backups, and the settings for WeChat and SMS.
package system

import (
	"context"
	"time"

	"gongdi/api"
	"gongdi/api/app"
	"gongdi/api/staff"
	"gongdi/model"
	"gongdi/service/support/backup"
	"gongdi/service/support/settings"
	"gongdi/service/support/versions"
	"gongdi/service/system"
)

const tag = "系统"

type handlers struct{ app.Services }

// Register declares the routes of this package.
func Register(a *api.API, s app.Services) {
	h := &handlers{Services: s}
	h.registerPractice(a)
	h.registerMiniProgram(a)
	h.registerTemplates(a)
	h.registerPhones(a)
	h.registerSetup(a)
	h.registerSMS(a)
	put := func(path, name string) api.Route {
		return staff.PutRoute(path, tag, name, model.ManageSystem).Versioned(versions.System)
	}
	api.Handle(a, staff.GetRoute("/system/status", tag, "the system's health checks, and what needs attention",
		model.ReadSystem).Versioned(versions.System), h.showStatus)
	api.Handle(a, staff.GetRoute("/system/backups", tag, "the last backups", model.ReadSystem).
		Versioned(versions.System), h.listBackups)
	api.Handle(a, staff.PostRoute("/system/backups", tag, "request a backup now",
		model.ManageSystem), h.requestBackup)
	api.Handle(a, staff.PostRoute("/system/accepted-loss", tag,
		"accept the loss of files that a backup reported", model.ManageSystem), h.acceptLoss)
	api.Handle(a, staff.PostRoute("/system/backup-folder", tag, "test whether a folder can take backups",
		model.ManageSystem), h.checkFolder)
	api.Handle(a, staff.PostRoute("/system/backup-takeover", tag,
		"take over a backup location from another installation; this also ends a rehearsal", model.ManageSystem),
		h.takeOverPlace)
	api.Handle(a, staff.GetRoute("/system/backup-warning", tag, "why there is no recent backup", model.ReadBackupGap),
		h.showBackupWarning)
	api.Handle(a, staff.PostRoute("/system/robot-test", tag,
		"send a test message to the group robot", model.ManageSystem), h.testRobot)
	api.Handle(a, staff.DeleteRoute("/system/restored-settings", tag,
		"accept this server's settings after a restore", model.ManageSystem), h.acceptSettings)
	api.Handle(a, staff.DeleteRoute("/system/rehearsal", tag,
		"make a rehearsal the real server, which sends messages and removes expired data", model.ManageSystem),
		h.endRehearsal)
	api.Handle(a, put("/system/backup-settings", "set the backups' folder and passphrase"), h.setBackups)
	api.Handle(a, put("/system/wechat", "set the mini-program's registration"), h.setWechat)
	api.Handle(a, put("/system/official-account", "set the official account"), h.setOfficialAccount)
	api.Handle(a, put("/system/site", "set the sponsor and the filing numbers"), h.setSite)
}

type systemStatusBody struct {
	CheckedAt   time.Time       `json:"checked_at"`
	Checks      []system.Check  `json:"checks"`
	WechatFixed bool            `json:"wechat_fixed" doc:"true if the server's environment sets the mini-program's WeChat credentials"`
	AppID       string          `json:"appid"`
	PublicURL   string          `json:"public_url"`
	Form        system.SiteForm `json:"form"`

	MiniProgram    miniProgramState `json:"mini_program"`
	TemplatesFixed bool             `json:"templates_fixed" doc:"true if the server's environment sets the message templates"`

	RestoredSettings []settings.Difference `json:"restored_settings" doc:"the settings in which this server differs from the restored backup; secret values are hidden"`
}

func (h *handlers) showStatus(ctx context.Context, _ *struct{}) (*api.Body[systemStatusBody], error) {
	form, err := h.System.ReadSiteForm(ctx)
	if err != nil {
		return nil, err
	}
	set := h.System.Settings
	return api.Answer(systemStatusBody{
		CheckedAt: h.System.Now(), Checks: h.System.ReadStatus(ctx), WechatFixed: set.IsFixed(settings.WechatAppID),
		AppID: set.Value(settings.WechatAppID), PublicURL: form.PublicURL, Form: form,
		MiniProgram:      miniProgramState{Released: set.MiniProgramReleased(), Version: h.System.MiniProgram.Version()},
		TemplatesFixed:   set.TemplatesFixed(),
		RestoredSettings: set.ListUnrestored(),
	}), nil
}

type backupBody struct {
	Number    int64             `json:"number"`
	Kind      model.BackupKind  `json:"kind" enum:"@backup_kind"`
	State     model.BackupState `json:"state" enum:"@backup_state"`
	StartedAt time.Time         `json:"started_at"`
	Path      string            `json:"path"`
	Size      int64             `json:"size" doc:"the size of the backup, in bytes"`
	Problem   string            `json:"problem" doc:"a Chinese description of the backup's problem; empty if there is none"`
	Removed   bool              `json:"removed" doc:"true if the backup's file is no longer in the folder"`
}

type backupsBody struct {
	api.List[backupBody]
	Warning       string `json:"warning" doc:"a warning that says why there is no verified backup from the last 26 hours, or that the latest backup's files are missing; otherwise empty, as it also is if backups are switched off or the first one is pending"`
	Folder        string `json:"folder" doc:"the backup folder; empty if backups are switched off"`
	FolderFixed   bool   `json:"folder_fixed" doc:"true if the server's environment sets the backup folder"`
	HasPassphrase bool   `json:"has_passphrase" doc:"true if an administrator has set the backup passphrase"`
	Incremental   bool   `json:"incremental" doc:"true if each uploaded file is backed up once, beside the nightly backup files"`
	Office        string `json:"office" doc:"the name of the office that operates this installation, for the recovery sheet (恢复单)"`

	ForeignPlaces []system.ForeignPlace `json:"foreign_places" doc:"the backup locations that belong to another installation"`
	OpenLoss      *backupBody           `json:"open_loss,omitempty" doc:"the last verified backup, if it reports a loss that nobody has accepted"`
}

func newBackupBody(b model.Backup) backupBody {
	return backupBody{Number: b.Number, Kind: b.Kind, State: b.State, StartedAt: b.StartedAt, Path: b.Path,
		Size: b.Size, Problem: backup.DescribeProblem(b), Removed: backup.IsRemoved(b)}
}

func (h *handlers) listBackups(ctx context.Context, _ *struct{}) (*api.Body[backupsBody], error) {
	division, _, err := h.County.Show(ctx)
	if err != nil {
		return nil, err
	}
	st, err := h.System.Backups.ReadStatus(ctx)
	if err != nil {
		return nil, err
	}
	foreign, err := h.System.ListForeignPlaces(ctx, st.Folder)
	var loss *backupBody
	if st.HasOpenLoss() {
		loss = new(newBackupBody(st.Verified))
	}
	return api.Answer(backupsBody{
		List: api.AllOf(st.Recent, newBackupBody), OpenLoss: loss,
		Warning: st.Warning, Folder: st.Folder, FolderFixed: h.System.Backups.FolderFixed,
		Office: division.Operator(), Incremental: st.Incremental, ForeignPlaces: foreign,
		HasPassphrase: st.HasPassphrase && st.PassphraseFile == "",
	}), err
}

type backupWarningBody struct {
	Warning string `json:"warning" doc:"a warning that says why there is no verified backup from the last 26 hours, or that the latest backup's files are missing; otherwise empty, as it also is if backups are switched off or the first one is pending"`
}

func (h *handlers) showBackupWarning(ctx context.Context, _ *struct{}) (*api.Body[backupWarningBody], error) {
	st, err := h.System.Backups.ReadStatus(ctx)
	return api.Answer(backupWarningBody{Warning: st.Warning}), err
}

func (h *handlers) acceptSettings(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.System.AcceptSettings(ctx, api.Caller(ctx))
}

func (h *handlers) endRehearsal(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.System.EndRehearsal(ctx, api.Caller(ctx))
}

func (h *handlers) testRobot(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.System.TestRobot(ctx, api.Caller(ctx))
}

func (h *handlers) requestBackup(ctx context.Context, _ *struct{}) (*api.Nothing, error) {
	return nil, h.System.Backups.Request(ctx, api.Caller(ctx))
}

type acceptedLossBody struct {
	Backup int64 `json:"backup" minimum:"1" doc:"the number of the backup whose loss is accepted, as returned in open_loss"`
}

func (h *handlers) acceptLoss(ctx context.Context, in *struct{ Body acceptedLossBody }) (*api.Nothing, error) {
	return nil, h.System.Backups.AcceptLoss(ctx, api.Caller(ctx), in.Body.Backup)
}

type takeoverBody struct {
	Place backup.Place `json:"place" enum:"@backup_place"`
}

func (h *handlers) takeOverPlace(ctx context.Context, in *struct{ Body takeoverBody }) (*api.Nothing, error) {
	return nil, h.System.TakeOverPlace(ctx, api.Caller(ctx), in.Body.Place)
}

type backupFolderBody struct {
	Free    int64 `json:"free" doc:"the free space on the folder's disk, in bytes"`
	Shared  bool  `json:"shared" doc:"true if the folder is on the same disk as the database or the uploaded files"`
	Foreign bool  `json:"foreign" doc:"true if the folder belongs to another installation"`
}

func newFolderBody(f backup.Folder) backupFolderBody {
	return backupFolderBody{Free: int64(f.Free), Shared: f.Shared, Foreign: f.Foreign} //nolint:gosec // no disk has 8 EiB
}

func (h *handlers) checkFolder(ctx context.Context, in *struct{ Body system.BackupChoice }) (
	*api.Body[backupFolderBody], error) {
	folder, err := h.System.CheckFolder(ctx, "body.folder", in.Body.Folder)
	return api.Answer(newFolderBody(folder)), err
}

func (h *handlers) setBackups(ctx context.Context, in *struct{ Body system.BackupChoice }) (*api.Nothing, error) {
	return nil, h.System.SetBackups(ctx, api.Caller(ctx), in.Body)
}

func (h *handlers) setWechat(ctx context.Context, in *struct{ Body system.WechatChoice }) (*api.Nothing, error) {
	return nil, h.System.SetWechat(ctx, api.Caller(ctx), in.Body)
}

func (h *handlers) setOfficialAccount(ctx context.Context, in *struct{ Body system.OfficialAccountChoice }) (
	*api.Nothing, error) {
	return nil, h.System.SetOfficialAccount(ctx, api.Caller(ctx), in.Body)
}

func (h *handlers) setSite(ctx context.Context, in *struct{ Body system.Site }) (*api.Nothing, error) {
	return nil, h.System.SetSite(ctx, api.Caller(ctx), in.Body)
}
