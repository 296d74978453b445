package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"time"

	"gongdi/api"
	"gongdi/api/server"
	"gongdi/config"
	"gongdi/internal/accesslog"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/internal/wechat"
	"gongdi/service/doorcode"
	"gongdi/service/support/backup"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
	"gongdi/service/system"
)

// app holds an open, migrated database and the services that use it.
type app struct {
	*server.Server
	db            *store.DB
	limiterCloser io.Closer // closes the rate limiter's Redis connection; nil without Redis
	files         files.Storage
	keys          *vault.Vault
	limits        api.Limiter
	now           func() time.Time
	startedAt     time.Time
	startedFull   bool           // the database's disk was full when the server started
	accessLog     *accesslog.Log // nil if the access log is off; only a server opens its file

	given     config.Settings    // the settings from the environment and the settings file
	effective config.Settings    // the given settings merged with those stored from the console
	reloads   chan chan struct{} // requests to apply stored settings; each is closed when that is done
	adjust    func()             // applies the demo's overrides again whenever the services are rebuilt; may be nil
}

// openApp opens the database, the data key and the file storage, and starts the services. If migrate is false, an older
// schema is not migrated.
func openApp(ctx context.Context, given config.Settings, migrate bool, now func() time.Time) (*app, error) {
	db, err := openDatabase(ctx, given)
	if err != nil {
		return nil, err
	}
	h := &app{db: db, given: given, now: now, startedAt: now(), reloads: make(chan chan struct{})}
	if given.AccessLog != "" {
		h.accessLog = &accesslog.Log{Folder: given.AccessLog, Days: given.AccessLogDays, Now: now}
	}
	if err := h.open(ctx, migrate); err != nil {
		return nil, errors.Join(err, h.closeAll())
	}
	return h, nil
}

func (h *app) open(ctx context.Context, migrate bool) (err error) {
	mayCreate := h.given.Env == config.Development || h.given.DataKeyCreate
	if h.keys, err = backup.OpenDataKey(ctx, h.db, h.given.DataKeyFile, mayCreate); err != nil {
		return err
	}
	schema, err := store.ReadSchema(ctx, h.db)
	if err != nil {
		return err
	}
	if err = schema.CheckServable(); migrate && errors.Is(err, store.ErrSchemaOlder) {
		err = backUpAndMigrate(ctx, h.db, h.given, h.now)
	}
	if err != nil {
		return err
	}
	if h.limits, err = h.openLimits(h.given); err != nil {
		return err
	}
	if h.files, err = files.Open(ctx, h.given.Files, fileKeys(h.given)); err == nil {
		err = files.CheckWritable(ctx, h.files)
	}
	if err != nil {
		return fmt.Errorf("GONGDI_FILES: %w", err)
	}
	return h.startServices(ctx)
}

// startServices creates the services, and finishes setting up a database that is new or was just restored.
func (h *app) startServices(ctx context.Context) error {
	wasInUse, err := backup.IsInUse(ctx, h.db)
	if err != nil {
		return err
	}
	effective, err := h.readEffective(ctx)
	if err != nil {
		return err
	}
	if err := h.newServices(ctx, effective); err != nil {
		return err
	}
	if h.accessLog != nil {
		h.accessLog.Days = effective.AccessLogDays
	}
	if !wasInUse {
		if err := h.System.Backups.StartIncremental(ctx); err != nil {
			return err
		}
	}
	if _, err := finishRestore(ctx, h.Voting, effective); err != nil {
		return err
	}
	if err := h.seedAreas(ctx, effective); err != nil {
		return err
	}
	if err := h.followRehearsal(ctx); err != nil {
		return err
	}
	return h.warnOfDifferences(ctx)
}

// followRehearsal rebuilds the services if finishing a killed restore has just made this server a rehearsal (演练), so
// that no job sends anything before the next reload.
func (h *app) followRehearsal(ctx context.Context) error {
	effective, err := h.readEffective(ctx)
	if err != nil || effective.IsRehearsal() == h.effective.IsRehearsal() {
		return err
	}
	return h.newServices(ctx, effective)
}

func (h *app) readEffective(ctx context.Context) (config.Settings, error) {
	stored, err := settings.Load(ctx, h.db, h.keys)
	return h.given.WithStored(stored), err
}

// newServices builds the services from the given settings. On an error the existing services stay in use.
func (h *app) newServices(ctx context.Context, effective config.Settings) error {
	mini := wechatConfig(effective.Wechat)
	mini.Trial = !effective.MiniProgramReleased()
	platform, err := wechat.New(mini)
	if err != nil {
		return fmt.Errorf("GONGDI_WECHAT_BASE_URL: %w", err)
	}
	web := effective.Web
	official, err := wechat.New(wechat.Config{AppID: web.AppID, Secret: web.Secret, BaseURL: effective.Wechat.BaseURL})
	if err != nil {
		return fmt.Errorf("GONGDI_WEB_APPID: %w", err)
	}
	checkWechat := func(ctx context.Context, appID, secret string) error {
		w := effective.Wechat
		if appID == w.AppID && secret == w.Secret {
			return platform.CheckConnection(ctx)
		}
		if appID == web.AppID && secret == web.Secret {
			return official.CheckConnection(ctx)
		}
		w.AppID, w.Secret = appID, secret
		other, err := wechat.New(wechatConfig(w))
		if err != nil {
			return err
		}
		return other.CheckConnection(ctx)
	}
	o := server.Options{
		Settings: effective, DB: h.db, Files: h.files, Vault: h.keys, Platform: platform, Limits: h.limits, Now: h.now,
		OAuth: official,
	}
	if o.SMS, err = newSMSClient(effective); err != nil {
		return fmt.Errorf("GONGDI_SMS_BASE_URL: %w", err)
	}
	made, err := server.New(ctx, o)
	if err != nil {
		return err
	}
	made.AddSystem(o, system.Host{StartedAt: h.startedAt, CheckWechat: checkWechat, Reload: h.requestReload,
		AccessLog: h.accessLog})
	made.System.WechatRefusal = func() error { return cmp.Or(platform.LastRefusal(), official.LastRefusal()) }
	made.System.CheckRelease = func(ctx context.Context) error { return platform.CheckReleased(ctx, doorcode.Page) }
	h.Server, h.effective = made, effective
	if h.adjust != nil {
		h.adjust()
	}
	return nil
}

func wechatConfig(w config.Wechat) wechat.Config {
	return wechat.Config{AppID: w.AppID, Secret: w.Secret, Token: w.Token, AESKey: w.AESKey, BaseURL: w.BaseURL}
}

// openDatabase connects to the database, and returns an error if its server does not meet the program's requirements.
func openDatabase(ctx context.Context, settings config.Settings) (*store.DB, error) {
	db, err := connectDatabase(ctx, settings)
	if err != nil {
		return nil, err
	}
	if err := db.CheckServer(ctx); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return db, nil
}

func fileKeys(s config.Settings) files.Keys {
	return files.Keys{Access: s.FilesAccessKey, Secret: s.FilesSecretKey}
}

func (h *app) seedAreas(ctx context.Context, settings config.Settings) error {
	countyCode, county, err := config.ParseDivision(settings.County, 6)
	if err != nil {
		return err
	}
	streetCode, street, err := config.ParseDivision(settings.Area, 9)
	if err != nil {
		return err
	}
	return h.Identity.SeedAreas(ctx, identity.NamedArea{Code: countyCode, Name: county},
		identity.NamedArea{Code: streetCode, Name: street})
}

func (h *app) openLimits(settings config.Settings) (api.Limiter, error) {
	if settings.RateLimit == 0 {
		return nil, nil
	}
	if settings.Redis == "" {
		return api.NewLocalLimits(settings.RateLimit), nil
	}
	if u, err := url.Parse(settings.Redis); err != nil || u.Host == "" || u.Scheme != "redis" && u.Scheme != "rediss" {
		return nil, errors.New("GONGDI_REDIS must be redis://host:port/db")
	}
	shared := api.NewSharedLimits(settings.Redis, settings.RateLimit)
	h.limiterCloser = shared
	return shared, nil
}

func (h *app) closeAll() error {
	var err error
	if h.limiterCloser != nil {
		err = h.limiterCloser.Close()
	}
	if h.accessLog != nil {
		err = errors.Join(err, h.accessLog.Close())
	}
	if h.files != nil {
		err = errors.Join(err, h.files.Close())
	}
	return errors.Join(err, h.db.Close())
}
