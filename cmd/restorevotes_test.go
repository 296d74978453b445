package cmd

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store"
	"gongdi/internal/store/dbtest"
	"gongdi/model"
	"gongdi/service/evidence"
)

// The backups of the releases were made in the middle of votes; in the first two, ballots have no MACs.
func TestVotesOfARestoredBackupWaitForTheStreet(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	eachRelease(t, func(t *testing.T, folder string) {
		lacksMACs := slices.Contains([]string{"00c3fcf", "c8b6ff9"}, filepath.Base(folder))
		for engine, address := range dbtest.EmptyAddresses(t) {
			t.Run(engine, func(t *testing.T) {
				data, command := install(t, "development")
				t.Setenv("GONGDI_DATABASE", address)
				t.Setenv("GONGDI_RATE_LIMIT", "0")
				said := restoreOnceUnused(t, address, func() (int, string) {
					return command("a passphrase of tests", "restore", "--replace", copyWithCheapLock(t, filepath.Join(folder, "backup.age")))
				})
				h := openTestApp(t, func() time.Time { return time.Now().AddDate(1, 0, 0) }) // all votes have ended
				apitest.Check(t, h.Voting.StartHeartbeat(t.Context()))
				apitest.Check(t, h.Voting.SealDue(t.Context()))
				var held model.Motion
				apitest.Check(t, h.db.Read(t.Context()).Raw(`SELECT * FROM motions WHERE stage = 'published'
AND roll_digest <> '' ORDER BY upgraded_ballots DESC, closes_at LIMIT 1`).Scan(&held).Error)
				var lines int
				apitest.Check(t, h.db.Read(t.Context()).Raw(
					"SELECT COUNT(*) FROM audit_log WHERE action LIKE '%.restore'").Scan(&lines).Error)
				if (held.UpgradedBallots > 0) != lacksMACs || !strings.Contains(said, held.ID+"  "+held.Title) || lines != 1 {
					t.Fatalf("%d ballots upgraded, %d audit lines; said %s", held.UpgradedBallots, lines, said)
				}
				bundle := filepath.Join(data, "evidence.zip")
				apitest.Check(t, os.WriteFile(bundle, sealHeldVote(t, h, held.ID), 0o600))
				code, said := command("", "verify", "--json", bundle)
				if strings.Contains(said, `"authenticated_at_upgrade"`) != lacksMACs {
					t.Errorf("ballots had no MACs: %t; said %s", lacksMACs, said)
				}
				for _, want := range []string{`"status": "sound"`, `"hold_restored"`} {
					if code != 0 || !strings.Contains(said, want) {
						t.Errorf("exit %d without %s: %s", code, want, said)
					}
				}
			})
		}
	})
}

// restoreOnceUnused wants a restore to be refused under a server, and to succeed after it has stopped.
func restoreOnceUnused(t *testing.T, address string, restore func() (int, string)) string {
	t.Helper()
	db, err := store.Open(t.Context(), address)
	apitest.Check(t, err)
	release, err := db.MarkInUse(t.Context())
	apitest.Check(t, err)
	if code, _ := restore(); code == 0 {
		t.Fatal("a backup was restored under a running server")
	}
	release()
	apitest.Check(t, db.Close())
	code, said := restore()
	if code != 0 {
		t.Fatalf("restore: %s", said)
	}
	return said
}

// sealHeldVote does over HTTP what the street does with a restored vote, and returns the bundle.
func sealHeldVote(t *testing.T, h *app, id string) []byte {
	t.Helper()
	web := httptest.NewServer(h.API.Handler())
	defer web.Close()
	client, street := &apitest.App{Server: h.Server, T: t, URL: web.URL}, newClerk(t, h).token
	path := ofStaff + "motions/" + id
	if m := client.Get(street, path); m.Text("status") != "counting" || m.Text("hold", "reason") != "restored" {
		t.Fatalf("%s", m.Raw)
	}
	if tally := client.Get(street, path+"/tally").Want(http.StatusOK); tally.At("agree") != nil {
		t.Errorf("choices are shown: %s", tally.Raw)
	}
	if todo := client.Get(street, ofStaff+"todo").Want(http.StatusOK); !strings.Contains(string(todo.Raw), id+"/hold") {
		t.Errorf("it is not among today's work: %s", todo.Raw)
	}
	if report := client.Get(street, path+"/hold").Want(http.StatusOK); len(report.Items("voters")) > 0 {
		t.Errorf("%s", report.Raw)
	}
	client.Get(street, path+"/result.pdf").Code(http.StatusConflict, "motion_not_closed")
	checker := client.Staff(model.RoleStreet, apitest.Street)
	unchecked := client.Get(street, path+"/papers").Want(http.StatusOK)
	for i := range unchecked.Items("items") {
		client.Post(checker, path+"/ballots/"+unchecked.Text("items", i, "voter_id")+"/confirm", nil).Want(http.StatusOK)
	}
	client.Post(street, path+"/close", nil).Want(http.StatusUnprocessableEntity)
	sealed := client.Post(street, path+"/close", map[string]any{"reason": "无法补投"}).Want(http.StatusOK)
	if sealed.Text("status") != "closed" || sealed.At("hold") != nil {
		t.Errorf("%s", sealed.Raw)
	}
	return client.Get(street, path+"/evidence.zip").Want(http.StatusOK).Raw
}

// receiptsIn collects the receipts anywhere in a JSON value.
func receiptsIn(value any) (receipts []map[string]any) {
	switch v := value.(type) {
	case map[string]any:
		if v["format"] == "gongdi-receipt/1" {
			return append(receipts, v)
		}
		for _, member := range v {
			receipts = append(receipts, receiptsIn(member)...)
		}
	case []any:
		for _, item := range v {
			receipts = append(receipts, receiptsIn(item)...)
		}
	}
	return receipts
}

func TestReceiptsOfTheReleasesStillVerify(t *testing.T) {
	eachRelease(t, func(t *testing.T, folder string) {
		var answers any
		apitest.Check(t, json.Unmarshal(readFixture(t, folder, "answers.json.gz"), &answers))
		receipts := receiptsIn(answers)
		if len(receipts) == 0 {
			t.Fatal("the fixtures hold no receipt")
		}
		data, command := install(t, "development")
		for _, receipt := range receipts {
			text, err := json.Marshal(receipt)
			apitest.Check(t, err)
			file := filepath.Join(data, "receipt.json")
			apitest.Check(t, os.WriteFile(file, text, 0o600))
			_, said := command("", "verify", filepath.Join(folder, "evidence.zip"), "--receipt", file, "--json")
			var got verificationJSON
			apitest.Check(t, json.Unmarshal([]byte(said), &got))
			want := evidence.Elsewhere
			if receipt["motion_id"] == got.MotionID {
				want = evidence.Present
			}
			if len(got.Findings) > 0 || !got.Receipt.Signed || got.Receipt.Presence != want {
				t.Errorf("%s: %s", text, said)
			}
		}
	})
}

func TestVerifyAnswersInJSONWhatItCannotRead(t *testing.T) {
	data, command := install(t, "development")
	newer := filepath.Join(data, "receipt.json")
	apitest.Check(t, os.WriteFile(newer, []byte(`{"format": "gongdi-receipt/2"}`), 0o600))
	for status, args := range map[string][]string{
		"unreadable":   {newer},
		"newer_format": {"testdata/releases/c8b6ff9/evidence.zip", "--receipt", newer},
	} {
		code, said := command("", append([]string{"verify", "--json"}, args...)...)
		var got verificationJSON
		if err := json.Unmarshal([]byte(said), &got); err != nil || code != 1 || got.OK || got.Status != status {
			t.Errorf("exit %d, %s", code, said)
		}
	}
}
