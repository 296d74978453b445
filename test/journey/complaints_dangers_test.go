package journey

import (
	"bytes"
	"fmt"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"gorm.io/gorm"

	"gongdi/api/apitest"
	"gongdi/internal/robot/robottest"
	"gongdi/internal/store"
	"gongdi/model/rule/complaint"
)

func TestDangerIsMarkedAndLiftedInEveryOpenState(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		d.into = d.file()
		for _, state := range complaint.States {
			id := d.reach(state)
			d.act(id, "lift-danger").Code(409, "step_not_allowed")
			if !state.Open() {
				d.act(id, "mark-danger").Code(409, "step_not_allowed")
				continue
			}
			calm := d.read(id).Text("due_at")
			d.act(id, "mark-danger", "danger", "falling").Want(200)
			d.wantCount(d.act(id, "mark-danger", "danger", "falling").Want(200), `"mark-danger"`, 1)
			d.wantTerm(id, "falling", d.twoHoursAfter(id, "danger_at"))
			d.act(id, "lift-danger", "text", " ").Code(422, "invalid_request")
			d.act(id, "lift-danger", "text", "墙体牢固").Want(200)
			d.wantTerm(id, "", calm)
			d.wantCount(d.Get(d.resident, "/api/v1/complaints/"+id), "墙体牢固", 1)
			if d.status(id) != state {
				t.Errorf("%s became %s", state, d.status(id))
			}
		}
		d.wantCount(d.Get(d.resident, "/api/v1/inbox?page_size=100"), "不再按“高空坠物”办理", 8)
		d.Post(d.Department("water", apitest.Street), cases+d.into+"/mark-danger", word()).Code(404, "not_found")
	})
}

func TestCorrectedTextRaisesOnlyANewDanger(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(_ *testing.T, d dangerDesk) {
		filed := d.Post(d.clerk, "/api/v1/staff/complaints",
			object{"text": "楼道里霉气很重", "channel": "call", "estate_id": d.estates["临江花园"]}).Want(201)
		id := filed.Text("id")
		calm := d.read(id).Text("due_at")
		correct := func(text string) { d.correctRecord("complaints/"+id, object{"text": text}).Want(204) }
		correct("楼道里霉味很重")
		d.wantTerm(id, "", calm)
		correct("楼道里煤气味很重")
		d.wantTerm(id, "gas", d.twoHoursAfter(id, "danger_at"))
		d.wantCount(d.read(id), "更正后的事项提到：燃气泄漏", 1)
		d.act(id, "lift-danger", "text", "检测无泄漏").Want(200)
		correct("三楼楼道里煤气味很重")
		d.wantTerm(id, "", calm)
		correct("脚手架要倒了")
		correct("脚手架挡路")
		d.wantTerm(id, "falling", d.twoHoursAfter(id, "danger_at"))
	})
}

func TestDangerComesWithAStepAndOutweighsAnEarlierExtension(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id, late, extended := d.file(), d.file(), d.reach(complaint.ExtensionAsked)
		longer := d.act(extended, "decide-extension").Want(200).Text("due_at")
		d.pass(24 * time.Hour)
		d.act(id, "accept", "danger", "unknown").Code(422, "invalid_request")
		d.act(id, "refuse", "danger", "gas", "reason", "repeated").Code(422, "invalid_request")
		d.act(id, "accept", "danger", "injury").Want(200)
		due := d.twoHoursAfter(id, "danger_at")
		d.act(extended, "contact", "danger", "fire").Want(200)
		d.wantTerm(extended, "fire", d.twoHoursAfter(extended, "danger_at"))
		d.act(extended, "lift-danger").Want(200)
		d.wantTerm(extended, "", longer)
		d.pass(61 * time.Minute)
		d.act(id, "assign", "danger", "gas", "category", "gas", "complex", true).Want(200)
		d.wantTerm(id, "gas", due)
		apitest.Check(t, d.Complaints.HandleDue(t.Context()))
		d.wantCount(d.Get(d.clerk, "/api/v1/staff/complaint-alerts"), `"due_soon"`, 1)
		d.wantCount(d.Get(d.clerk, "/api/v1/staff/inbox"), `"case_danger"`, 3)
		d.steps(d.clerk, id, "take", "extend", "decide-extension")
		if got := d.read(id).Text("due_at"); got <= due {
			t.Errorf("an extension after the marking ends at %s", got)
		}
		d.pass(30 * 24 * time.Hour)
		missed := d.read(late).Text("due_at")
		d.act(late, "mark-danger").Want(200)
		d.wantTerm(late, "injury", missed)
	})
}

func TestDangerByAResidentsTap(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		for text, kind := range map[string]string{"路灯不亮": "injury", "楼道里煤气味很重": "gas"} {
			id := d.report(text, "danger", "injury", "category", "greening")
			d.wantTerm(id, kind, d.twoHoursAfter(id, "filed_at"))
			d.wantCount(d.read(id), `"number":"120"`, 1)
		}
		id := d.report("路灯不亮")
		calm := d.act(id, "accept").Want(200).Text("due_at")
		home := d.Get(d.clerk, "/api/v1/staff/properties?estate_id="+d.estates["临江花园"]).Text("items", 0, "id")
		neighbour, join := d.bind("neighbour", home, "tenant"), "/api/v1/complaints/"+id+"/me-too"
		d.Post(d.Resident("stranger"), join, word("danger", "injury")).Code(403, "not_a_neighbour")
		d.Post(neighbour, join, nil).Want(200)
		d.wantTerm(id, "", calm)
		d.Post(neighbour, join, word("danger", "injury")).Want(200)
		d.wantTerm(id, "injury", d.twoHoursAfter(id, "danger_at"))
		d.wantCount(d.read(id), "未配置群机器人", 1)
		d.act(id, "lift-danger").Want(200)
		d.Post(neighbour, join, word("danger", "injury")).Want(200)
		d.wantTerm(id, "", calm)
	})
}

func TestDangerAndTheEarlierDeadlineSurviveMerging(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		old := d.file()
		d.pass(20 * 24 * time.Hour)
		smell := d.report("楼道里煤气味很重")
		d.pass(time.Hour)
		question, tapped, young := d.report("燃气改造什么时候做"), d.report("路灯不亮", "danger", "injury"), d.file()
		due := d.read(smell).Text("due_at")
		d.act(smell, "merge", "into", question).Want(200)
		d.wantTerm(question, "gas", due)
		d.act(question, "merge", "into", tapped).Want(200)
		d.act(tapped, "accept", "category", "gas").Want(200)
		d.act(d.file(), "merge", "into", tapped).Want(200)
		d.wantTerm(tapped, "gas", due)

		due = d.read(old).Text("due_at")
		d.act(old, "merge", "into", young).Want(200)
		d.act(young, "accept", "category", "greening").Want(200)
		d.steps(d.clerk, young, "mark-danger", "lift-danger")
		d.wantTerm(young, "", due)
		d.wantCount(d.Get(d.clerk, "/api/v1/staff/inbox"), `"case_due_earlier"`, 1)
		d.steps(d.clerk, young, "assign", "take", "extend", "decide-extension")
		d.wantTerm(young, "", due) // The inherited deadline had passed.

		first := d.file()
		due = d.read(first).Text("due_at")
		d.pass(48 * time.Hour)
		second := d.file()
		d.act(first, "merge", "into", second).Want(200)
		d.steps(d.clerk, second, "accept", "assign", "take", "extend", "decide-extension")
		if got := d.read(second).Text("due_at"); got <= due {
			t.Errorf("an extension after the merging ends at %s", got)
		}
	})
}

func (d dangerDesk) setColumns(id, assignments string) {
	apitest.Check(d.T, store.Tx(d.T.Context(), d.DB, func(tx *gorm.DB) error {
		return tx.Exec("UPDATE complaints SET "+assignments+" WHERE id = ?", id).Error
	}))
}

func TestDangerThatNobodyAcceptsGoesToTheGroupOnce(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		var group robottest.Group
		web := httptest.NewServer(&group)
		defer web.Close()
		d.Complaints.Robot.Webhook = web.URL + robottest.WeCom
		sendAfter := func(span time.Duration) string {
			d.pass(span)
			var replicas sync.WaitGroup
			for range 3 {
				replica := d.secondComplaints()
				replica.Robot = d.Complaints.Robot
				replicas.Go(func() {
					if err := replica.SendUnaccepted(t.Context()); err != nil && !group.Busy.Load() {
						t.Error(err)
					}
				})
			}
			replicas.Wait()
			return strings.Join(group.Drain(), "\n")
		}
		const smell = "楼道里煤气味很重"
		waiting, merged, remaining := d.report(smell), d.report(smell), d.file()
		d.act(d.report(smell), "accept").Want(200)
		d.act(d.report(smell), "lift-danger").Want(200)
		d.setColumns(d.report(smell), "robot_after = NULL") // as an upgrade leaves it
		if sent := sendAfter(25 * time.Minute); sent != "" {
			t.Errorf("too early: %s", sent)
		}
		d.act(merged, "merge", "into", remaining).Want(200)
		group.Busy.Store(true)
		sendAfter(5 * time.Minute)
		d.wantCount(d.read(waiting), "未能通知工作群", 1)
		group.Busy.Store(false)
		sent := sendAfter(2 * time.Minute)
		for _, id := range []string{waiting, remaining} {
			if !strings.Contains(sent, "鼓场街道 编号 "+d.read(id).Text("number")) ||
				strings.Count(sent, "编号") != 2 || strings.ContainsAny(sent, "气灯园") {
				t.Errorf("the group reads %s", sent)
			}
			d.wantCount(d.read(id), `"notify-group"`, 1)
			d.wantCount(d.Get(d.resident, "/api/v1/complaints/"+id).Want(200), `"notify-group"`, 0)
		}
		if sent := sendAfter(time.Hour); sent != "" {
			t.Errorf("again: %s", sent)
		}
	})
}

func TestProposalsThatClerksChangedAreCounted(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		const broken = "小区的健身器材坏了"
		d.report(broken) // nobody has looked at it
		d.act(d.report(broken, "category", "lift"), "accept", "category", "gas").Want(200)
		d.act(d.report(broken), "accept", "category", "quality").Want(200)
		for _, last := range []string{"quality", "fitness"} {
			id := d.report(broken)
			d.act(id, "accept", "category", "greening").Want(200)
			d.act(id, "assign", "category", last).Want(200)
		}
		both := d.report("门牌和健身器材")
		choices := d.read(both).Items("category_choices")
		if len(choices) != 2 {
			t.Fatalf("%s", d.read(both).Raw)
		}
		d.wantCount(d.act(both, "accept", "category", choices[1]).Want(200), "category_choices", 0)
		d.wantCount(d.Get(d.clerk, "/api/v1/staff/complaint-statistics/proposals").Want(200),
			`"proposed":4,"close":1,"changed":2,"changes":[`+
				`{"from":"fitness","from_label":"健身设施","to":"quality","to_label":"施工质量","count":2}]`, 1)
		d.wantCount(d.Get(d.clerk, "/api/v1/staff/complaint-statistics/proposals?until=2020-01-01"), `"proposed":0`, 1)
		book, err := excelize.OpenReader(bytes.NewReader(d.Get(d.clerk, "/api/v1/staff/complaint-statistics.xlsx").Want(200).Raw))
		apitest.Check(t, err)
		rows, err := book.GetRows("分类调整")
		apitest.Check(t, err)
		if got := fmt.Sprint(rows); !strings.Contains(got, "[健身设施 施工质量 2 50.00%]") {
			t.Error(got)
		}
	})
}
