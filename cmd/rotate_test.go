package cmd

import (
	"errors"
	"os"
	"testing"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
)

func TestAChangeOfTheKeySkipsAndListsDamagedValues(t *testing.T) {
	reload, pending := keyReloadWait, pendingWritesWait
	t.Cleanup(func() { keyReloadWait, pendingWritesWait = reload, pending })
	keyReloadWait, pendingWritesWait = 0, 0
	dbtest.EachAddress(t, func(t *testing.T, address string) {
		_, command := install(t, "development")
		t.Setenv("GONGDI_DATABASE", address)
		h := openInstalled(t)
		exec := func(statement string, args ...any) {
			apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error { return tx.Exec(statement, args...).Error }))
		}
		rotate := func() string {
			exit, said := command("", "rotate-key", "--retire")
			if exit != 0 {
				t.Fatal(said)
			}
			apitest.Check(t, h.keys.Refresh())
			return said
		}
		rotate()
		if !isMissing(h.given.DataKeyFile + ".until-k2") {
			t.Error("the earlier key is kept although nothing needs it")
		}

		const field = "scrutineer.name"
		whole := h.keys.Encrypt(field, "测试甲")
		names := map[string]string{"a": whole, "cut": whole[:len(whole)-2], "foreign": "1:k9:AAAA", "z": whole}
		for id, name := range names {
			exec("INSERT INTO scrutineers (motion_id, resident_id, name, named_by, named_at) VALUES ('m', ?, ?, 's', ?)",
				id, name, h.startedAt)
		}
		exec("INSERT INTO settings (name, content) VALUES ('damaged', ?)", names["cut"])
		wantSaid(t, rotate(), "scrutineers.name[m cut]", "scrutineers.name[m foreign]", "settings.content[damaged]",
			"跳过的 3 处", "data.key.until-k3", "已移除更早的密钥")
		stored, err := store.ReadNames(h.db.Read(t.Context()), "SELECT resident_id, name FROM scrutineers")
		apitest.Check(t, err)
		for _, id := range []string{"a", "z"} {
			if name, err := h.keys.Decrypt(field, stored[id]); err != nil || name != "测试甲" {
				t.Errorf("row %s beside the damage reads %q: %v", id, name, err)
			}
		}
		if stored["cut"] != names["cut"] || stored["foreign"] != names["foreign"] {
			t.Error("a damaged value was changed")
		}
		if _, err := h.keys.Decrypt(field, whole); !errors.Is(err, vault.ErrUnknownKey) {
			t.Errorf("the earlier key is still in use: %v", err)
		}
		saved, err := os.ReadFile(h.given.DataKeyFile + ".until-k3")
		apitest.Check(t, err)
		earlier, err := vault.Parse(saved)
		apitest.Check(t, err)
		if name, err := earlier.Decrypt(field, whole); err != nil || name != "测试甲" {
			t.Errorf("the repaired value reads %q: %v", name, err)
		}
	})
}
