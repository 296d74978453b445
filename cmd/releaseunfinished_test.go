package cmd

import (
	"encoding/json"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/store/dbtest"
	"gongdi/model/quantity"
)

// unfinishedWork is an upgraded installation with the work that testdata/unfinished/record.mjs left in a release.
type unfinishedWork struct {
	At               time.Time
	Owners           []string // the residents' tokens, by floor
	Vote, PaperVoter string
	Receipt          json.RawMessage // of the first owner's ballot
	Survey           string
	Tickets          []string // the first is assigned already
	Lift, Overpaid   string   // a plan, and its pledge that has 100 元 too much

	app            *apitest.App
	command        commandRunner
	clerk, checker string
}

func TestReleasedWorkIsFinishedAfterAnUpgrade(t *testing.T) {
	dbtest.SkipUnlessLong(t)
	const folder = "testdata/unfinished"
	for engine, address := range dbtest.EmptyAddresses(t) {
		t.Run(engine, func(t *testing.T) {
			var w unfinishedWork
			apitest.Check(t, json.Unmarshal(readFixture(t, folder, "recording.json"), &w))
			_, w.command = install(t, "development")
			t.Setenv("GONGDI_DATABASE", address)
			t.Setenv("GONGDI_RATE_LIMIT", "0")
			file := copyWithCheapLock(t, filepath.Join(folder, "backup.age"))
			if code, said := w.command(releasePassphrase, "restore", "--replace", file); code != 0 {
				t.Fatalf("restore: %s", said)
			}
			w.finish(t)
		})
	}
}

func (w *unfinishedWork) finish(t *testing.T) {
	w.app = serveInProcess(t, func() time.Time { return w.At.Add(time.Minute) })
	apitest.Check(t, w.app.DataUpgrades().RunBackground(t.Context()))
	w.clerk = w.logIn("clerk")
	w.checker = w.logIn("checker")
	for name, finish := range map[string]func(*testing.T, *apitest.App){
		"the vote is sealed and verifies": w.sealVote,
		"the survey stays anonymous":      w.closeSurvey,
		"the tickets stay secret":         w.assignTickets,
		"the overpayment is refunded":     w.refundOverpayment,
	} {
		t.Run(name, func(t *testing.T) { finish(t, &apitest.App{Server: w.app.Server, T: t, URL: w.app.URL}) })
	}
}

func (w *unfinishedWork) logIn(username string) (token string) {
	login := map[string]any{"username": username, "password": "Gong-Di-2026"}
	return w.app.Post("", sessionPath, login).Want(http.StatusOK).Text("token")
}

func (w *unfinishedWork) sealVote(t *testing.T, h *apitest.App) {
	path := ofStaff + "motions/" + w.Vote
	if vote := h.Get(w.clerk, path).Want(http.StatusOK); vote.Text("status") != "counting" {
		t.Fatalf("the vote is not in its counting: %s", vote.Raw)
	}
	h.Post(w.checker, path+"/ballots/"+w.PaperVoter+"/confirm", nil).Want(http.StatusOK)
	h.Post(w.clerk, path+"/close", map[string]any{"reason": "计票完毕"}).Want(http.StatusOK)
	tally := h.Get(w.Owners[0], "/api/v1/motions/"+w.Vote+"/tally").Want(http.StatusOK)
	if tally.Text("outcome") != "passed" || tally.Number("agree", "heads") != 5 || tally.Number("oppose", "heads") != 1 {
		t.Errorf("want 5 to 1: %s", tally.Raw)
	}
	bundle := filepath.Join(t.TempDir(), "evidence.zip")
	receipt := filepath.Join(t.TempDir(), "receipt.json")
	apitest.Check(t, os.WriteFile(bundle, h.Get(w.clerk, path+"/evidence.zip").Want(http.StatusOK).Raw, 0o600))
	apitest.Check(t, os.WriteFile(receipt, w.Receipt, 0o600))
	if code, said := w.command("", "verify", bundle, "--receipt", receipt); code != 0 {
		t.Errorf("verify: %s", said)
	}
}

func (w *unfinishedWork) closeSurvey(t *testing.T, h *apitest.App) {
	const remark = "路面还有积水"
	path := ofStaff + "surveys/" + w.Survey
	answer := func(owner string) apitest.Answer {
		body := map[string]any{"answers": map[string]any{"overall": "satisfied"}}
		return h.Put(owner, "/api/v1/surveys/"+w.Survey+"/response", body)
	}
	answer(w.Owners[0]).Want(http.StatusConflict) // she answered before the upgrade
	answer(w.Owners[5]).Want(http.StatusOK)
	h.Get(w.clerk, path+"/texts").Want(http.StatusOK).Lacks(remark)

	h.Post(w.clerk, path+"/close", nil).Want(http.StatusOK)
	apitest.Check(t, h.Surveys.RefreshFigures(t.Context()))
	h.Get(w.clerk, path+"/results").Want(http.StatusOK).Has(`"counted":6`, `"satisfaction_rate":83.33`)
	h.Get(w.clerk, path+"/texts").Want(http.StatusOK).Has(remark).Lacks("1单元", "测试甲")
	h.Get(w.clerk, path+"/doors").Code(http.StatusConflict, "survey_anonymous")
}

func (w *unfinishedWork) assignTickets(_ *testing.T, h *apitest.App) {
	const cases = ofStaff + "complaints"
	water := h.Department("water", apitest.Street)
	reason := map[string]any{"reason": "回访"}
	unassigned := cases + "/" + w.Tickets[1]
	h.Get(water, unassigned).Want(http.StatusNotFound)
	h.Post(w.clerk, unassigned+"/accept", map[string]any{"text": "已受理"}).Want(http.StatusOK)
	h.Post(w.clerk, unassigned+"/assign", map[string]any{"text": "请处理", "department": "water"}).Want(http.StatusOK)
	for i, caller := range [][]string{{"王试兰", "19900000771"}, {"李试梅", "19900000772"}} {
		path := cases + "/" + w.Tickets[i]
		h.Get(water, cases).Want(http.StatusOK).Has(w.Tickets[i]).Lacks(caller...)
		h.Get(water, path).Want(http.StatusOK).Has("下水道", `"secret":true`).Lacks(caller...)
		h.Post(water, path+"/reveal", reason).Lacks(caller...)
		h.Post(w.clerk, path+"/reveal", reason).Want(http.StatusOK).Has(caller...)
	}
}

func (w *unfinishedWork) refundOverpayment(t *testing.T, h *apitest.App) {
	settlements := ofStaff + "lift-plans/" + w.Lift + "/settlements"
	pledge := ofStaff + "pledges/" + w.Overpaid
	proposed := h.Post(w.clerk, settlements, map[string]any{"reason": "竣工结算", "unpaid_fen": 0}).Want(http.StatusCreated)
	h.Post(w.checker, settlements+"/"+proposed.Text("id")+"/confirm", nil).Want(http.StatusOK)
	if due := h.Get(w.clerk, pledge).Want(http.StatusOK).Number("refund_due_fen"); due != 100_00 {
		t.Fatalf("%v fen are due, want 100 元", due)
	}
	refund := h.Post(w.clerk, pledge+"/refunds", map[string]any{"amount_fen": 100_00, "source": "cash",
		"received_on": quantity.DateOf(w.At), "reference": "B"}).Want(http.StatusCreated)
	h.Post(w.checker, ofStaff+"receipts/"+refund.Text("id")+"/check", nil).Want(http.StatusOK)
	due := h.Get(w.clerk, pledge).Want(http.StatusOK).Number("refund_due_fen")
	ledger := h.Get(w.clerk, ofStaff+"ledger?purpose_type=lift&purpose_id="+w.Lift).Want(http.StatusOK)
	if left := ledger.Number("balances", "cash"); due != 0 || left != 0 {
		t.Errorf("%v fen are still due, and %v are left in the account", due, left)
	}
}
