package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// TestATypingErrorUndoesNothing corrects a title on a plan in force, and then
// changes what is built.
func TestATypingErrorUndoesNothing(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		m := moneyOf(open(t, h), "供电局家属院")
		items := func(name string) map[string]any {
			return map[string]any{"cost_items": []any{map[string]any{"name": name, "amount_fen": 45000000}}}
		}
		m.revise(items("土健"))
		if got := m.Get(m.clerk, lifts+"/"+m.plan).Want(200); got.Number("version") != 2 {
			t.Errorf("what nobody relies on is replaced at once: %s", got.Raw)
		}
		for i := range m.homes {
			m.signs(i, 2).Want(200)
		}
		m.votes(m.plan, m.owners, func(vote apitest.Answer) {
			m.Put(m.clerk, lifts+"/"+m.plan+"/motion", map[string]any{"motion_id": vote.Text("id")}).Want(204)
		})
		before := m.Get(m.clerk, lifts+"/"+m.plan).Want(200)
		state := func() apitest.Answer { return m.readLiftPart(m.plan, "agreement") }
		signed := state().Number("signed")
		if state().At("in_force") != true || signed == 0 {
			t.Fatalf("%s", state().Raw)
		}

		change := items("土建")
		change["title"] = "方案一（贯通式轿厢）"
		after := m.revise(change)
		if after.Number("version") != 2 || after.Text("digest") != before.Text("digest") ||
			after.Text("motion_id") != before.Text("motion_id") ||
			after.Text("title") != change["title"] || after.Text("signed_title") != "方案一" || after.Text("corrected_at") == "" ||
			after.Text("cost_items", 0, "name") != "土建" {
			t.Errorf("%s", after.Raw)
		}
		if got := state(); got.Number("signed") != signed || got.At("in_force") != true {
			t.Errorf("a title undid what was signed: %s", got.Raw)
		}
		if list := m.Get(m.owners[2], "/api/v1/lift-plans/"+m.plan+"/my-share").Want(200); list.Text("variants", 0,
			"title") != change["title"] {
			t.Errorf("%s", list.Raw)
		}
		m.Get(m.clerk, lifts+"/"+m.plan+"/agreement.pdf").Want(200)
		if same := m.revise(nil); same.Number("version") != 2 || same.At("revision") != nil {
			t.Errorf("nothing was changed: %s", same.Raw)
		}

		office := lifts + "/" + m.plan + "/revision"
		m.Post(m.colleague, office+"/confirm", nil).Code(409, "no_revision")
		asked := m.revise(map[string]any{"works": map[string]any{"supplier": "另一家电梯厂"}})
		if asked.Number("version") != 2 || asked.Number("revision", "touches_signatures") != float64(len(m.homes)) ||
			asked.Text("revision", "touches_motion_id") != before.Text("motion_id") ||
			asked.Text("revision", "touches_verdict") != "passed" || asked.Text("revision", "works", "supplier") != "另一家电梯厂" {
			t.Errorf("%s", asked.Raw)
		}
		if got := m.Get(m.owners[2], "/api/v1/lift-plans/"+m.plan).Want(200); strings.Contains(string(got.Raw), "另一家") {
			t.Errorf("residents see what is only proposed: %s", got.Raw)
		}
		if todo := m.Get(m.colleague, "/api/v1/staff/todo").Want(200); !strings.Contains(string(todo.Raw),
			`"lift_revisions"`) {
			t.Errorf("nobody is told to look: %s", todo.Raw)
		}
		m.Post(m.clerk, office+"/confirm", nil).Code(403, "own_revision")
		m.wantLeftToOthers(m.clerk, "lift_revisions")
		m.Do("DELETE", m.clerk, office, nil).Want(204)
		m.Do("DELETE", m.clerk, office, nil).Code(409, "no_revision")
		if got := state(); got.At("in_force") != true {
			t.Errorf("%s", got.Raw)
		}
		m.revise(map[string]any{"works": map[string]any{"supplier": "另一家电梯厂"}})
		if next := m.Post(m.colleague, office+"/confirm", nil).Want(200); next.Number("version") != 3 ||
			next.Text("digest") == before.Text("digest") {
			t.Errorf("%s", next.Raw)
		}
		if got := state(); got.Number("signed") != 0 || got.Text("verdict") != "none" {
			t.Errorf("%s", got.Raw)
		}
	})
}
