// Package phonecheck collects what phones report about themselves: self-checks (手机自检) and script errors.
// Both arrive without a log-in, so everything is bounded and scrubbed.
package phonecheck

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/service/evidence"
	"gongdi/service/support/audit"
)

// Platform draws a code for one version of the mini-program.
type Platform interface {
	MiniCodeOfVersion(ctx context.Context, version, scene, page string) (picture []byte, mediaType string, err error)
}

// Service stores and lists the phones' reports.
type Service struct {
	DB    *store.DB
	Audit *audit.Log
	store.Clock
	Key       *evidence.Key
	Platform  Platform
	Scrubber  *Scrubber
	PublicURL string
	Clients   []Client // that this installation serves

	wrongCodes, errorReports minuteCounter
}

// Client is the browser build, or a version of the mini-program by WeChat's name for it.
type Client string

// The clients.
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
	Wechat  string `json:"wechat" maxLength:"100" doc:"its version; empty outside WeChat"`
	Library string `json:"library" maxLength:"100" doc:"the version of the mini-program's base library"`
}

// PhoneReports is what 系统状态 shows, the newest first.
type PhoneReports struct {
	Clients []Client      `json:"clients" enum:"@phone_client" doc:"for which a code can be issued"`
	Checks  []PhoneCheck  `json:"checks"`
	Errors  []ScriptError `json:"errors"`
}

const (
	retention    = 30 * 24 * time.Hour
	listedChecks = 50
)

// List returns the latest self-checks and all script errors.
func (s *Service) List(ctx context.Context) (PhoneReports, error) {
	all := PhoneReports{Clients: s.Clients}
	err := s.DB.Read(ctx).Raw("SELECT * FROM phone_checks ORDER BY started_at DESC, id LIMIT ?", listedChecks).
		Scan(&all.Checks).Error
	if err != nil {
		return all, fmt.Errorf("list self-checks: %w", err)
	}
	err = s.DB.Read(ctx).Raw("SELECT * FROM script_errors ORDER BY last_at DESC, id").Scan(&all.Errors).Error
	if err != nil {
		return all, fmt.Errorf("list script errors: %w", err)
	}
	return all, nil
}

// DeleteExpired removes old codes and reports. A check's uploads belong to nothing, and expire as all such files do.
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
