package journey

import (
	"testing"
	"time"

	"gongdi/api/apitest"
)

func TestAComplexCaseGetsTheLongerTermUnlessItIsLate(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		id := d.report("路灯不亮")
		accepted := d.act(id, "accept").Want(200)
		wantCase(accepted, "complex_working_days", 15.0)
		assigned := d.act(id, "assign", "complex", true).Want(200).Has("属复杂事项", "15个工作日内办结")
		wantCase(assigned, "complex_working_days", nil)
		if assigned.Text("due_at") <= accepted.Text("due_at") {
			t.Errorf("the deadline stays %s", assigned.Text("due_at"))
		}
		d.wantMessage(d.resident, "complaint", "要晚几天答复", "15个工作日")
		wantCase(d.act(d.report(gasLeak), "accept"), "complex_working_days", nil)

		late := d.report("路灯不亮")
		due, err := time.Parse(time.RFC3339, d.act(late, "accept").Text("due_at"))
		apitest.Check(t, err)
		d.pass(due.Sub(d.Now()) + time.Hour)
		wantCase(d.read(late), "complex_working_days", nil)
		d.act(late, "assign", "complex", true).Want(422).Has("已经超期")
		wantCase(d.act(late, "assign").Want(200), "overdue", true)
	})
}

func TestADepartmentAnswersWithAPhoto(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		s := reportDrain(d)
		picture := d.Upload(s.water, staffAPI+"files", "photo.png", photo(t)).Want(201).Text("id")
		d.Post(s.water, cases+s.host+"/answer", word("file_ids", []string{picture})).Want(200)
		d.readOwn(s.host).Has(picture)
		d.Get(d.resident, ownCasesPath+"/"+s.host+"/files/"+picture).Want(200)
	})
}
