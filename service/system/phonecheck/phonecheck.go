// Package phonecheck collects diagnostics from phones: self-checks (手机自检) and script errors. Both arrive without a
// login, so all input is limited and stripped of personal data.
package phonecheck

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/service/evidence"
	"gongdi/service/support/audit"
)

// Platform is the WeChat API that generates a mini-program code for a given version of the mini-program.
type Platform interface {
	MiniCodeOfVersion(ctx context.Context, version, scene, page string) (picture []byte, mediaType string, err error)
}

// Service stores and lists the reports of the phone self-check (手机自检).
type Service struct {
	DB    *store.DB
	Audit *audit.Log
	store.Clock
	Key       *evidence.Key
	Platform  Platform
	Scrubber  *Scrubber
	PublicURL string
	Clients   []Client // the clients that this installation serves

	wrongCodes, errorReports minuteCounter
}

// Client identifies the app that a resident uses: the web app in a browser, or a version of the mini-program.
// Mini-program versions use WeChat's names, such as "release" and "trial".
type Client string

// The residents' clients: three versions of the mini-program, and the browser version.
const (
	Develop Client = "develop"
	Trial   Client = "trial"
	Release Client = "release"
	Browser Client = "browser"
)

// PhoneDevice describes a phone without identifying it.
type PhoneDevice struct {
	Client  Client `json:"client" enum:"@phone_client"`
	Model   string `json:"model" maxLength:"100"`
	System  string `json:"system" maxLength:"100"`
	Wechat  string `json:"wechat" maxLength:"100" doc:"the version of WeChat; empty outside WeChat"`
	Library string `json:"library" maxLength:"100" doc:"the version of the mini-program's base library"`
}

// PhoneReports holds the self-checks and script errors shown on the status page (系统状态), newest first.
type PhoneReports struct {
	Clients []Client      `json:"clients" enum:"@phone_client" doc:"the clients for which a self-check code can be issued"`
	Checks  []PhoneCheck  `json:"checks"`
	Errors  []ScriptError `json:"errors"`
}

const (
	retention    = 30 * 24 * time.Hour
	listedChecks = 50
)

// List returns the latest self-checks and all script errors.
func (s *Service) List(ctx context.Context) (PhoneReports, error) {
	db := s.DB.Read(ctx)
	checks, err := store.All[PhoneCheck](db, "self-checks",
		"SELECT * FROM phone_checks ORDER BY started_at DESC, id LIMIT ?", listedChecks)
	if err != nil {
		return PhoneReports{}, err
	}
	scriptErrors, err := store.All[ScriptError](db, "script errors",
		"SELECT * FROM script_errors ORDER BY last_at DESC, id")
	return PhoneReports{Clients: s.Clients, Checks: checks, Errors: scriptErrors}, err
}

// DeleteExpired deletes the expired access codes of the phone self-check, and old self-check reports and script errors.
// Files uploaded during a self-check are attached to nothing, and expire like all unattached files.
func (s *Service) DeleteExpired(ctx context.Context) error {
	now := s.Now()
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := tx.Exec("DELETE FROM phone_check_codes WHERE expires_at <= ?", now).Error; err != nil {
			return err
		}
		if err := tx.Exec("DELETE FROM phone_checks WHERE started_at <= ?", now.Add(-retention)).Error; err != nil {
			return err
		}
		return tx.Exec("DELETE FROM script_errors WHERE last_at <= ?", now.Add(-retention)).Error
	})
}

func digestOf(parts ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(parts, "\x00")))
	return hex.EncodeToString(sum[:])
}
