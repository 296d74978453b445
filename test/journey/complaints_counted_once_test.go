package journey

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestTheDaysWorkHasACaseOnce(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		setDue := func(id string, fromNow time.Duration) {
			d.exec("UPDATE complaints SET due_at = ? WHERE id = ?", d.Now().Add(fromNow).UTC(), id)
		}
		d.report(crackedStair)
		setDue(d.report(crackedStair), time.Minute)
		setDue(d.report(crackedStair), -time.Minute) // today, and late
		setDue(d.report(crackedStair), -72*time.Hour)
		photoOnly := object{"file_ids": []string{d.uploadPhoto()}, "estate_id": d.estates["临江花园"]}
		setDue(d.Post(d.resident, ownCasesPath, photoOnly).Want(201).Text("id"), -time.Minute)

		todo := d.Get(d.clerk, staffAPI+"todo").Want(200)
		wantText(t, "the street's tasks", fmt.Sprint(counted(todo)),
			"map[cases:1 cases_due:1 cases_overdue:2 cases_unchecked:1]")
		wantAt(t, todo, 5, "total")
		wantText(t, "the community's tasks", fmt.Sprint(counted(d.Get(d.openCommunity(), staffAPI+"todo"))),
			"map[cases:4 cases_unchecked:1]")
		wantAt(t, d.Get(d.clerk, staffAPI+"complaints?list=overdue").Want(200), 3, "total")
		sheet := printedWords(t, d.Get(d.clerk, staffAPI+"todo.pdf?estate_id="+d.estates["临江花园"]).Want(200))
		for _, number := range d.column("SELECT number FROM complaints") {
			if n := strings.Count(sheet, number); n != 1 {
				t.Errorf("case %s is printed %d times", number, n)
			}
		}
	})
}

func TestAFiledCaseHasTheLabelsOfTheList(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		body := object{"text": "下水道堵了", "category": "water_drain_works", "estate_id": d.estates["临江花园"]}
		label := d.column("SELECT label FROM complaint_categories WHERE code = 'water_drain_works'")[0]
		for path, token := range map[string]string{ownCasesPath: d.resident, staffAPI + "complaints": d.clerk} {
			wantCase(d.Post(token, path, body).Want(201), "category_label", label, "estate", "临江花园")
			wantAt(t, d.Get(token, path).Want(200), label, "items", 0, "category_label")
		}
		tickets := []byte("工单编号,诉求内容\nT1,下水道堵了\n")
		filed := d.Upload(d.clerk, staffAPI+"complaint-imports", "a.csv", tickets).Want(201)
		wantText(t, "the ticket's label", filed.Text("items", 0, "category_label"),
			d.read(filed.Text("items", 0, "id")).Text("category_label"))
	})
}

func TestTheAssessmentCountsACommunitysCasesAsTheBulletinDoes(t *testing.T) {
	t.Parallel()
	eachDangerDesk(t, func(t *testing.T, d dangerDesk) {
		month := d.Now().Format("2006-01")
		community := d.openCommunity()
		for range 4 {
			d.answerDirectly(community, d.report(crackedStair)).Want(200)
		}
		for range 7 { // the street assigns none of these
			d.report(crackedStair)
		}
		d.reportAndAssign("community")
		d.pass(40 * 24 * time.Hour)
		name := d.column("SELECT a.name FROM areas a JOIN complaints c ON c.area_code = a.code")[0]
		d.wantHandlerFigures(name, "in_time", 4, "late", 1, "in_time_bp", 8000)
		wantShare := func(want string) {
			table := d.Get(d.clerk, assessments+month).Want(200)
			var got string
			for u := range table.Items("units") {
				if table.Text("units", u, "unit", "name") == name {
					wantAt(t, table, "cases_in_time", "units", u, "indicators", 0, "code")
					got = fmt.Sprint(table.At("units", u, "indicators", 0, "evidence", "numerator"), "/",
						table.At("units", u, "indicators", 0, "evidence", "denominator"))
				}
			}
			wantText(t, "the community's cases in time", got, want)
		}
		wantShare("4/5")

		// A table that was frozen under the earlier rule has all cases of the community's estates.
		d.Post(d.clerk, assessments+month+"/freeze", fields{}).Want(200)
		d.exec("UPDATE assessment_marks SET den = 12 WHERE indicator = 'cases_in_time' AND num = 4")
		wantShare("4/12")
	})
}
