package journey

import (
	"slices"
	"strings"
	"testing"

	"gongdi/api/apitest"
	"gongdi/model"
)

func TestAnEndingIsPreviewedConfirmedAndTakenBackByTwoPeople(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		s := open(t, h)
		const list = "/api/v1/staff/endings"
		second, home := h.Staff(model.RoleStreet, apitest.Street), s.stairwell("临江花园").home(0)
		third := h.Staff(model.RoleStreet, apitest.Street)
		retire, reason := "/api/v1/staff/properties/"+home+"/retire", map[string]any{"reason": "某甲说已拆除"}
		wantState := func(when string, retired, waiting bool) {
			t.Helper()
			if got := s.count("SELECT COUNT(*) FROM properties WHERE retired_at IS NOT NULL") == 1; got != retired {
				t.Errorf("%s: retired is %t", when, got)
			}
			listed := s.Get(second, list+"?open=true").Want(200).Number("total") == 1
			todo := strings.Contains(string(s.Get(third, "/api/v1/staff/todo").Want(200).Raw), `"endings"`)
			if listed != waiting || todo != waiting {
				t.Errorf("%s: listed as waiting %t, in the day's work %t", when, listed, todo)
			}
		}

		s.Post(s.clerk, retire, map[string]any{"reason": " "}).Want(422)
		s.Post(s.clerk, retire, map[string]any{"reason": "拆除", "on": "2999-01-01"}).Want(422)
		preview := s.Post(s.clerk, retire+"?dry_run=true", reason).Want(200)
		wantState("after the preview", false, false)

		declined := list + "/" + s.Post(s.clerk, retire, reason).Want(200).Text("id")
		s.Post(second, retire, reason).Code(409, "ending_waiting")
		s.Post(second, declined+"/revert", reason).Code(409, "ending_not_revertible")
		s.Post(second, declined+"/decline", reason).Want(200)
		s.Post(second, declined+"/confirm", nil).Code(409, "ending_not_waiting")
		wantState("declined", false, false)

		id := h.Do("POST", s.clerk, retire, reason, "Idempotency-Key", "retire-once").Want(200).Text("id")
		if again := h.Do("POST", s.clerk, retire, reason, "Idempotency-Key", "retire-once").Want(200); again.Text("id") != id {
			t.Errorf("a repeated request: %s", again.Raw)
		}
		ending := list + "/" + id
		s.Post(s.clerk, ending+"/confirm", nil).Code(403, "own_ending")
		s.wantLeftToOthers(s.clerk, "endings")
		s.Post(h.Staff(model.RoleAdmin, apitest.Street), ending+"/confirm", nil).Want(404)
		wantState("proposed", false, true)
		done := s.Post(second, ending+"/confirm", nil).Want(200)
		if len(done.Items("consequences")) == 0 || !slices.Equal(done.Items("consequences"), preview.Items("consequences")) {
			t.Errorf("previewed %s, done %s", preview.Raw, done.Raw)
		}
		wantState("confirmed", true, false)

		s.Post(second, ending+"/revert", reason).Want(200)
		s.Post(second, ending+"/confirm", nil).Code(403, "own_ending")
		wantState("its reversal proposed", true, true)
		s.Post(s.clerk, ending+"/confirm", nil).Want(200)
		wantState("reverted", false, false)

		history := s.Get(s.clerk, list+"?of="+home).Want(200)
		if history.Number("total") != 2 || history.Text("items", 0, "status") != "reverted" ||
			len(history.Items("items", 0, "steps")) != 4 || history.Text("items", 0, "steps", 0, "reason") != reason["reason"] {
			t.Errorf("%s", history.Raw)
		}
		for table, column := range map[string]string{"endings": "content", "audit_log": "reason", "idempotency_keys": "answer"} {
			if s.count("SELECT COUNT(*) FROM "+table+" WHERE "+column+" LIKE '%某甲%'") != 0 {
				t.Errorf("%s has the reason in plain text", table)
			}
		}
	})
}
