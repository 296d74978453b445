package journey

import (
	"bytes"
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence"
)

// TestALatePaperNeedsItsLineOfTheReceiptLog enters papers after the close as the
// office does, by voter and by printed code, and checks the result with the
// public key and with a receipt that another tool has saved.
func TestALatePaperNeedsItsLineOfTheReceiptLog(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		motion := s.put("东门新村", nil)
		staff := "/api/v1/staff/motions/" + motion
		voters := s.voters(motion)
		own, home := homeOf(voters[0])
		mine := s.bind("owner", home, "owner")
		cast := s.Put(mine, "/api/v1/motions/"+motion+"/ballots/"+own, map[string]any{"choice": "agree"}).Want(200)
		s.Post(s.clerk, "/api/v1/staff/sheets/print", map[string]any{"motion_ids": []string{motion}}).Want(200)

		live := s.Get(s.clerk, staff+"/tally").Want(200)
		if live.Number("shortfall", "quorum_heads") == 0 || live.At("shortfall", "to_pass_heads") != nil ||
			live.At("agree") != nil {
			t.Errorf("while it runs: %s", live.Raw)
		}

		signed, received := s.Now().In(time.FixedZone("", 8*3600)).Format(time.DateOnly), s.Now()
		s.Wait(90 * time.Minute)
		s.clerk = h.Staff(model.RoleStreet, apitest.Street)
		line := func(sheets int, collectors ...string) string {
			return s.Post(s.clerk, staff+"/receipts", map[string]any{
				"way": "box", "place": "门厅", "sheets": sheets, "collectors": collectors, "received_at": received,
			}).Want(http.StatusCreated).Text("id")
		}
		alone, both := line(9, "甲某"), line(2, "甲某", "乙某")
		for _, c := range []struct {
			voter   int
			receipt string
			want    string
		}{{1, "", "unconfirmed"}, {1, alone, "unconfirmed"}, {1, both, "counted"}, {2, both, "counted"},
			{3, both, "unconfirmed"}} {
			voter, _ := homeOf(voters[c.voter])
			paper := map[string]any{"channel": "paper", "choice": "agree", "signed_on": signed, "received_at": received,
				"receipt_id": c.receipt}
			if got := s.Put(s.clerk, staff+"/ballots/"+voter, paper).Want(200); got.Text("standing") != c.want {
				t.Errorf("voter %d with %q: %s, want %s", c.voter, c.receipt, got.Raw, c.want)
			}
		}
		entered := s.Post(s.clerk, "/api/v1/staff/sheets/"+codesOf(t, h, motion)[4], map[string]any{
			"channel": "paper", "signed_on": signed, "entries": []any{map[string]any{"motion_id": motion, "choice": "agree"}},
		}).Want(200)
		if entered.Text("entries", 0, "standing") != "unconfirmed" {
			t.Errorf("by its code: %s", entered.Raw)
		}
		if waiting := s.Get(s.clerk, staff+"/papers").Want(200); waiting.Number("total") != 2 ||
			waiting.At("items", 0, "receipt_missing") != true {
			t.Errorf("listed: %s", waiting.Raw)
		}

		s.wantMatters(motion, "papers_unentered 7", "receipt_missing 2")
		for _, i := range []int{3, 4} { // They came after the close.
			voter, _ := homeOf(voters[i])
			s.Put(s.clerk, staff+"/ballots/"+voter, object{"channel": "paper", "choice": "invalid", "invalid_reason": "late",
				"signed_on": signed, "reason": "截止后才送来"}).Want(200)
		}
		s.confirmWriteOff(motion, 7)
		s.Post(s.clerk, staff+"/close", nil).Want(200)
		tally := s.Get(s.clerk, staff+"/tally").Want(200)
		if tally.Number("agree", "heads") != 3 || tally.Number("papers", "typed_after_close") != 4 ||
			tally.Number("papers", "counted_of_after_close") != 2 ||
			tally.Number("papers", "logged") != 11 {
			t.Errorf("%s", tally.Raw)
		}

		published := s.Get("", "/api/v1/public/result-key").Want(200)
		key, err := evidence.ParsePublicKey(published.Text("pem"))
		apitest.Check(t, err)
		if key.Fingerprint() != published.Text("fingerprint") {
			t.Errorf("%s", published.Raw)
		}
		proof := s.Get(s.clerk, staff+"/evidence.zip").Want(200)
		bundle, err := evidence.Open(bytes.NewReader(proof.Raw), int64(len(proof.Raw)))
		apitest.Check(t, err)
		if report := bundle.Verify(key); !report.IsValid() {
			t.Errorf("%+v", report.Findings)
		}
		var saved map[string]any // as any tool reads and writes it
		apitest.Check(t, json.Unmarshal(cast.Raw, &saved))
		text, err := json.Marshal(saved["receipt"])
		apitest.Check(t, err)
		var receipt evidence.Receipt
		apitest.Check(t, json.Unmarshal(text, &receipt))
		if found := bundle.CheckReceipt(receipt, key); found.Presence != evidence.Present || found.Signed != nil {
			t.Errorf("%s: %+v", text, found)
		}
	})
}
