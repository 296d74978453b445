package cmd

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/support/identity"
	"gongdi/service/system"
)

func TestARestoreOffersTheSettingsAndAppliesNone(t *testing.T) {
	old := newPackaged(t, dbtest.SQLiteAddress(t), "GONGDI_RETENTION_DAYS=3650", "GONGDI_ACCESS_LOG_DAYS=900",
		"GONGDI_STAFF_TOTP=required", "GONGDI_ALARM_WEBHOOK=http://127.0.0.1:1/send?key=hush", `GONGDI_SPONSOR=县 "住建" 局 #1`)
	before := old.open().given
	first := newPackaged(t, dbtest.SQLiteAddress(t))
	said := first.run(0, "restore", "--replace", old.backUp())
	wantSaid(t, said, "GONGDI_RETENTION_DAYS  原服务器：3650  本机：1095", "GONGDI_ALARM_WEBHOOK  原服务器：****")
	h := first.open()
	if strings.Contains(said+fmt.Sprint(h.effective.ListUnrestored()), "hush") || h.Identity.RequireTOTP {
		t.Errorf("a secret is shown, or a setting applied:\n%s", said)
	}
	wantState := func(h *app, level model.CheckLevel, days time.Duration) system.Check {
		t.Helper()
		c := readCheck(t, h, "settings")
		if c.Level != level || h.Privacy.Retention != days*24*time.Hour {
			t.Errorf("%+v, retention %v", c, h.Privacy.Retention)
		}
		return c
	}
	wantSaid(t, wantState(h, model.CheckWarning, 3650).Summary, "5 项")
	if h.effective.AccessLogDays != 900 {
		t.Errorf("the access log is kept %d days", h.effective.AccessLogDays)
	}

	// This server is lost too, before anybody has looked.
	second := newPackaged(t, dbtest.SQLiteAddress(t))
	second.run(0, "restore", "--replace", first.backUp())
	wantState(second.open(), model.CheckWarning, 3650)
	path := filepath.Join(second.folder, restoredSettingsFile)
	if info, err := os.Stat(path); err != nil || info.Mode() != 0o600 {
		t.Fatal(info, err)
	}
	plain, _ := os.ReadFile(second.settingsFile)
	lines, _ := os.ReadFile(path)
	second.addSettings(string(lines))
	again := second.open()
	wantState(again, model.CheckOK, 3650)
	if got := again.given; got.Site != before.Site || got.AlarmWebhook != before.AlarmWebhook || got.Database == before.Database {
		t.Errorf("the file gives %+v", got)
	}
	apitest.Check(t, os.WriteFile(second.settingsFile, plain, 0o600))
	wantState(second.open(), model.CheckOK, 1095) // a later change is meant

	apitest.Check(t, h.System.AcceptSettings(t.Context(), identity.Console))
	wantState(first.open(), model.CheckOK, 1095)
	if countAudit(t, h, "%.accept_settings") != 1 {
		t.Error("the acceptance is not in the audit log")
	}
}
