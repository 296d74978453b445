package journey

import (
	"strings"
	"testing"

	"gongdi/api/apitest"
)

// wantPaidWithoutWorks checks the way, the board, 今日待办 and the phone.
func (l *liftAccount) wantPaidWithoutWorks(stage string, want bool) {
	l.T.Helper()
	office := l.Get(l.clerk, l.at("/way")).Want(200)
	phone := l.Get(l.owners[0], "/api/v1/lift-plans/"+l.plan+"/my-share").Want(200)
	if office.Text("stage") != stage || office.At("paid_without_works") != want ||
		phone.Text("way", "stage") != stage || phone.At("way", "paid_without_works") != want {
		l.T.Fatalf("want %s, %t: %s, the phone: %v", stage, want, office.Raw, phone.At("way"))
	}
	for path, words := range map[string]string{"board/lifts": `"paid_without_works":true`, "todo": "已付款，未登记开工"} {
		if got := l.Get(l.clerk, staffAPI+path).Want(200); strings.Contains(string(got.Raw), words) != want {
			l.T.Fatalf("want %t in %s: %s", want, path, got.Raw)
		}
	}
}

func TestHalfOfTheCostPaidWithoutAPermitIsNoWork(t *testing.T) {
	eachSixHomes(t, func(t *testing.T, l *liftAccount) {
		const warning = "paid_without_works"
		l.endPublicity(l.publicity("结算1号院", fields{"subject": "lift_scheme", "publicity_days": 10,
			"about": fields{"type": "lift_plan", "id": l.plan, "version": 1}}))
		l.pay(sixOf(50_000)...)
		l.enterExpense("?dry_run=true", 149_999).Lacks(warning)
		l.enterExpense("?dry_run=true", 150_000).Has(warning, "150,000.00")

		first := l.enterExpense("", 100_000).Lacks(warning)
		second := l.enterExpense("", 50_000).Has(warning)
		l.Get(l.colleague, staffAPI+"receipts/"+first.Text("id")).Has(warning) // either may be booked last
		l.check(second).Want(200)
		l.wantPaidWithoutWorks("approval", false)
		l.check(first).Want(200)
		l.wantPaidWithoutWorks("approval", true)
		l.wantNext("approval", "record_step", true)

		l.check(l.Post(l.clerk, staffAPI+"receipts/"+second.Text("id")+"/reverse", object{"reason": "记错了"})).Want(200)
		l.wantPaidWithoutWorks("approval", false)
		l.spend("cash", 150_000)
		l.wantPaidWithoutWorks("approval", true)

		l.Put(l.clerk, l.at("/steps/construction"), fields{"begun_on": l.day}).Want(200)
		l.wantPaidWithoutWorks("works", false)
		l.enterExpense("?dry_run=true", 50_000).Lacks(warning)
	})
}

func TestASettledLiftWithoutRecordedStepsStaysFinished(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newLiftAccount(h, threeShares...)
		l.pay(threeShares...)
		l.spend("cash", 300_000)
		l.wantPaidWithoutWorks("payment", true)
		l.settle(0)
		l.wantPaidWithoutWorks("done", false)

		id := l.raiseConcern(l.owners[5], "有噪声").Text("id")
		l.wantNext("done", "answer_concerns", false)
		l.answerConcern(id)
		l.wantNext("done", "", false)
	})
}
