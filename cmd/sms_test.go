package cmd

import (
	"path/filepath"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/config"
	provider "gongdi/internal/sms"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/service/support/sms"
)

func TestOnlyProductionHasTheSMSProvidersAddress(t *testing.T) {
	for env, want := range map[config.Environment]provider.Client{
		config.Development: {}, config.Production: provider.NewTencent(),
	} {
		if got, err := newSMSClient(config.Settings{Env: env}); err != nil || got != want {
			t.Errorf("%s: %v, %v", env, got, err)
		}
	}
}

func TestARestoreEmptiesTheSMSQueue(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	folder, command := installMigrated(t)
	h, archive := openTestApp(t, time.Now), filepath.Join(folder, "backup.age")
	run := &sms.Run{Street: apitest.Street, ExpiresAt: time.Now().Add(time.Hour)}
	apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error {
		_, err := h.SMS.Enqueue(tx, run, []string{"19900000001"})
		return err
	}))
	if code, said := command(sheetPassphrase, "backup", archive); code != 0 {
		t.Fatal(said)
	}
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			install(t, "development")
			t.Setenv("GONGDI_DATABASE", address)
			if code, said := command(sheetPassphrase, "restore", "--replace", archive); code != 0 {
				t.Fatal(said)
			}
			got, err := sms.FindRun(openTestApp(t, time.Now).db.Read(t.Context()), run.ID)
			if err != nil || got.State != sms.Cancelled || got.Counts != (sms.Counts{Unknown: 1}) {
				t.Errorf("%+v, %v", got, err)
			}
		})
	}
}
