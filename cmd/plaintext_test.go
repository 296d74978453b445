package cmd

import (
	"bytes"
	"encoding/json"
	"net/http/httptest"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/backup"
)

// plainReasons are what 0.2.0 could store: a sale, a text that begins like ciphertext, and the longest.
var plainReasons = []string{"过户（2026年9月1日）：离婚析产", "1:1:离婚析产", "离婚析产" + strings.Repeat("𠮷", 496)}

// storePlainReasons writes a home's history as 0.2.0 did, and deletes a further row, which leaves remains in SQLite.
func storePlainReasons(t *testing.T, address string) (home string) {
	db, err := store.Open(t.Context(), address)
	apitest.Check(t, err)
	defer db.Close()
	apitest.Check(t, db.Read(t.Context()).Raw("SELECT MIN(id) FROM properties").Scan(&home).Error)
	keys, err := vault.Open(os.Getenv("GONGDI_DATA_KEY_FILE"), false)
	apitest.Check(t, err)
	state := keys.Encrypt("property.state", "{}")
	exec := func(query string, args ...any) {
		apitest.Check(t, store.Tx(t.Context(), db, func(tx *gorm.DB) error { return tx.Exec(query, args...).Error }))
	}
	for i, reason := range append([]string{strings.Repeat("离婚析产", 120)}, plainReasons...) {
		exec(`INSERT INTO property_changes (id, property_id, version, staff_id, import_id, reason, fields, before_state,
after_state, at) VALUES (?, ?, ?, '', '', ?, 'note', ?, ?, ?)`, store.NewID(), home, 100-i, reason, state, state,
			time.Now().UTC())
	}
	exec("DELETE FROM property_changes WHERE version = 100")
	return home
}

func TestPlainTextsOf020AreEncryptedWithoutRemainsAndSurviveAKeyRotation(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	const folder = "testdata/releases/7d6a9f1"
	var recorded recording
	apitest.Check(t, json.Unmarshal(readFixture(t, folder, "answers.json.gz"), &recorded))
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			_, command := install(t, "development")
			t.Setenv("GONGDI_DATABASE", address)
			if code, said := command(releasePassphrase, "restore", "--replace", copyWithCheapLock(t, folder+"/backup.age")); code != 0 {
				t.Fatalf("restore: %s", said)
			}
			home := storePlainReasons(t, address)
			h := openTestApp(t, func() time.Time { return recorded.At })
			wantNoPlainText(t, h.db)
			web := httptest.NewServer(h.API.Handler())
			defer web.Close()
			client := &apitest.App{Server: h.Server, T: t, URL: web.URL}
			logInAgain(client, recorded)
			clerk := recorded.Tokens["street"]
			path := "/api/v1/staff/properties/" + home
			client.Post(clerk, path+"/reveal", map[string]any{"reason": plainReasons[2]}).Want(200) // a new audit line

			if code, said := command("", "rotate-key"); code != 0 {
				t.Fatal(said)
			}
			keys, err := backup.OpenDataKey(t.Context(), h.db, os.Getenv("GONGDI_DATA_KEY_FILE"), false)
			apitest.Check(t, err)
			dbtest.EachText(t, h.db, func(column, text string) {
				if vault.IsEncrypted(text) && vault.KeyNameOf(text) != keys.Current() {
					t.Errorf("%s is still under the old key", column)
				}
			})
			history := client.Get(clerk, path+"/history").Want(200)
			for i, want := range plainReasons {
				if got := history.Text("items", i, "reason"); got != want {
					t.Errorf("the history says %q, want %q", got, want)
				}
			}
			lines, _, err := h.Audit.Lines(t.Context(), model.Caller{Kind: model.StaffSession, AreaCode: "520523"},
				audit.Filter{Limit: 10_000})
			apitest.Check(t, err)
			if !slices.ContainsFunc(lines, func(l audit.Line) bool { return l.Reason == plainReasons[2] }) ||
				slices.ContainsFunc(lines, func(l audit.Line) bool { return !l.Sound }) {
				t.Error("an audit line lost its reason or fails its check")
			}
		})
	}
}

func wantNoPlainText(t *testing.T, db *store.DB) {
	t.Helper()
	dbtest.EachText(t, db, func(column, text string) {
		fromRelease := column == "resident_tidings.text" || column == "vouchers.note"
		if strings.Contains(text, "离婚析产") || fromRelease && text != "" && !vault.IsEncrypted(text) {
			t.Errorf("%s holds %.20s", column, text)
		}
	})
	if db.Path() == "" {
		return
	}
	for _, file := range []string{db.Path(), db.Path() + "-wal"} {
		content, err := os.ReadFile(file)
		apitest.Check(t, err)
		if bytes.Contains(content, []byte("离婚析产")) {
			t.Errorf("%s has remains", file)
		}
	}
}
