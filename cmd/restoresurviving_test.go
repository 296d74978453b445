package cmd

import (
	"bytes"
	"image"
	"image/png"
	"os"
	"path/filepath"
	"testing"
	"time"

	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/support/identity"
	"gongdi/service/system"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
)

var streetClerk = model.Caller{Kind: model.StaffSession, ID: "clerk", Role: model.RoleStreet, AreaCode: apitest.Street}

// openPaperVote returns a function that enters so many further ballots.
func openPaperVote(t *testing.T, h *app) func(int) {
	var estate string
	apitest.Check(t, h.db.Read(t.Context()).Raw("SELECT id FROM estates").Scan(&estate).Error)
	m, err := h.Voting.CreateDraft(t.Context(), streetClerk, voting.Draft{ScopeType: model.ScopeEstate, ScopeID: estate,
		Kind: model.Willingness, Title: "改造", Text: "是否愿意", OpensAt: h.now(), ClosesAt: h.now().AddDate(0, 0, 14)})
	apitest.Check(t, err)
	_, err = h.Voting.Publish(t.Context(), streetClerk, m.ID)
	apitest.Check(t, err)
	voters, _, err := h.Voting.Doors.List(t.Context(), doors.Query{MotionID: m.ID, Limit: 100})
	apitest.Check(t, err)
	return func(n int) {
		for _, voter := range voters[:n] {
			_, err := h.Voting.Ballots.EnterPaper(t.Context(), streetClerk, ballot.Paper{MotionID: m.ID, VoterID: voter.ID,
				Channel: vote.Paper, Choice: vote.Agree, SignedOn: quantity.DateOf(h.now())})
			apitest.Check(t, err)
		}
		voters = voters[n:]
	}
}

func uploadPicture(t *testing.T, h *app, size int) string {
	var picture bytes.Buffer
	apitest.Check(t, png.Encode(&picture, image.NewGray(image.Rect(0, 0, size, size))))
	file, err := h.Files.Upload(t.Context(), streetClerk, &picture)
	apitest.Check(t, err)
	return file.ID
}

func eachMigrated(t *testing.T, test func(t *testing.T, address string)) {
	t.Run("sqlite", func(t *testing.T) { test(t, dbtest.SQLiteAddress(t)) })
	if os.Getenv("GONGDI_TEST_MYSQL") != "" {
		t.Run("mysql", func(t *testing.T) { test(t, dbtest.ServerAddress(t)) })
	}
}

func TestASurvivingDatabaseIsKept(t *testing.T) {
	eachMigrated(t, func(t *testing.T, address string) {
		lost := newPackaged(t, address, "GONGDI_RETENTION_DAYS=3650")
		lost.importHomes(8)
		h := lost.open()
		cast := openPaperVote(t, h)
		cast(4)
		saved := uploadPicture(t, h, 8)
		erased := uploadPicture(t, h, 9)
		apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console, system.BackupChoice{Folder: t.TempDir(), Passphrase: sheetPassphrase}))
		apitest.Check(t, h.System.Backups.RunDue(t.Context()))
		status, err := h.System.Backups.ReadStatus(t.Context())
		apitest.Check(t, err)
		whole := lost.backUp()
		cast(2)
		late := uploadPicture(t, h, 10)
		apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error { return tx.Exec("DELETE FROM files WHERE id = ?", erased).Error }))

		for _, file := range []string{whole, status.Verified.Path} {
			p := newPackaged(t, address)
			wantSaid(t, p.run(1, "area", "list"), "数据库会保留")
			wantSaid(t, p.run(1, "restore", "--rehearse", file), "请加 --replace")
			wantSaid(t, p.run(0, "restore", "--replace", file), "投票记录 6 条", "取回上传文件 1 个", "以下 1 个", late, "原服务器：3650")
			kept := p.open()
			if countRows(t, kept.db, "ballots") != 6 || countRows(t, kept.db, "motions WHERE hold_reason <> ''") != 0 {
				t.Error("ballots are lost, or the vote is held")
			}
			wantSaid(t, p.run(0, "restore", "--replace", file), "取回上传文件 0 个", "以下 1 个")
			apitest.Check(t, kept.files.Put(t.Context(), saved, []byte("other")))
			wantSaid(t, p.run(0, "restore", "--replace", file), "取回上传文件 0 个", "以下 2 个", saved)
		}

		stranger := newPackaged(t, dbtest.SQLiteAddress(t))
		stranger.open()
		p := newPackaged(t, address)
		wantSaid(t, p.run(1, "restore", "--replace", stranger.backUp()), "打不开这个数据库")
		wantSaid(t, stranger.run(1, "restore", "--replace", whole), "已有另一个数据密钥")

		apitest.Check(t, h.keys.Rotate()) // and is cut short, after one text has got the new key
		apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console, system.BackupChoice{Folder: t.TempDir()}))
		wantSaid(t, p.run(1, "restore", "--replace", whole), "更换过密钥")
		newest := lost.backUp()
		wantSaid(t, lost.run(0, "restore", "--replace", whole), "数据库已保留")
		apitest.Check(t, store.Tx(t.Context(), h.db, func(tx *gorm.DB) error { return tx.Exec("DELETE FROM audit_log").Error }))
		wantSaid(t, p.run(1, "restore", "--replace", newest), "比备份还旧")
		if !isMissing(p.folder + "/data.key") {
			t.Error("a refused restore placed its key")
		}
	})
}

func TestBallotsAreBackedUpWithinTheHour(t *testing.T) {
	eachMigrated(t, func(t *testing.T, address string) {
		second := t.TempDir()
		p := newPackaged(t, address, "GONGDI_BACKUP_COPY=file:"+second)
		p.importHomes(4)
		now := quantity.DateOf(time.Now()).AddDays(1).Start().Add(9 * time.Hour)
		h, err := openApp(t.Context(), p.open().given, true, func() time.Time { return now })
		apitest.Check(t, err)
		defer h.closeAll()
		cast := openPaperVote(t, h)
		folder := t.TempDir()
		apitest.Check(t, h.System.SetBackups(t.Context(), identity.Console, system.BackupChoice{Folder: folder, Passphrase: sheetPassphrase}))
		for i, step := range []struct {
			after                     time.Duration
			hourly, nightly, thenCast int
		}{
			{0, 0, 1, 0}, {2 * time.Hour, 0, 1, 1}, {time.Minute, 1, 1, 0}, {time.Minute, 1, 1, 1}, {58 * time.Minute, 1, 1, 0},
			{time.Minute, 2, 1, 0}, {3 * time.Hour, 2, 1, 0}, {40 * time.Hour, 2, 2, 0}, {24 * time.Hour, 0, 3, 0},
		} {
			now = now.Add(step.after)
			apitest.Check(t, h.System.Backups.RunDue(t.Context()))
			for _, place := range []string{folder, second} {
				hourly, _ := filepath.Glob(place + "/*-hourly.age")
				nightly, _ := filepath.Glob(place + "/*[0-9].age")
				if len(hourly) != step.hourly || len(nightly) != step.nightly {
					t.Fatalf("step %d: %v, %v", i, hourly, nightly)
				}
			}
			if cast(step.thenCast); i == 5 {
				fresh := newPackaged(t, dbtest.SQLiteAddress(t), "GONGDI_BACKUP_COPY=file:"+second)
				wantSaid(t, fresh.run(0, "restore", "--from-copy", "--rehearse"), "-hourly.age", "投票记录 2 条")
			}
		}
	})
}
