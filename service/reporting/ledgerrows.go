package reporting

import (
	"context"
	"fmt"

	"gongdi/model/quantity"
	"gongdi/service/document"
	"gongdi/service/projects"
)

// ledgerRows holds the monthly report's cumulative figures from the project ledger (项目台账), with a note on missing data.
// If a total is 0 and some of its inputs were never entered, its row shows "未填" (not entered) instead of 0.
type ledgerRows struct {
	rows [][]any
	note string
}

func (l *ledgerRows) add(label, unit string, figure any) {
	l.rows = append(l.rows, []any{label, unit, "—", figure})
}

func newLedgerRows(ledger *projects.Statistics) *ledgerRows {
	l := &ledgerRows{}
	l.addInvested(ledger)
	for i, h := range projects.WorksCategories {
		var done any = quantity.Amount{Hundredths: ledger.Done[i], Unit: h.Unit}
		if n := ledger.Unmeasured[i]; n > 0 {
			l.note += fmt.Sprintf("%s有 %d 项内容的完成量未填。", h.Label, n)
			if ledger.Done[i] == 0 {
				done = document.NotGiven
			}
		}
		l.add(h.Label, h.Unit, done)
	}
	return l
}

func (l *ledgerRows) addInvested(ledger *projects.Statistics) {
	var unknown []string
	var hasWiderZone bool
	for _, z := range ledger.Zones {
		if z.Paid.Share == nil {
			unknown = append(unknown, z.Name)
		}
		hasWiderZone = hasWiderZone || !z.IsWithin
		l.note += describeZone(z)
	}
	lacking := ledger.Unpaid + ledger.Unbudgeted
	var invested any = ledger.Invested
	switch {
	case ledger.Invested > 0:
	case lacking+len(unknown) > 0:
		invested = document.NotGiven
	case hasWiderZone:
		invested = "—"
	}
	l.add("完成投资", "元", invested)
	for _, name := range unknown {
		l.add(name+"完成投资", "元", document.NotGiven)
	}
	if lacking > 0 {
		l.add("完成投资未填的项目", "个", int64(lacking))
	}
	if ledger.Unpaid > 0 {
		l.note += fmt.Sprintf("%d 个已开工的项目支付进度未填，没有计入完成投资。", ledger.Unpaid)
	}
	if ledger.Unbudgeted > 0 {
		l.note += fmt.Sprintf("%d 个项目有支付进度，总投资未填。", ledger.Unbudgeted)
	}
}

// countBuiltLifts counts an area's lifts that were finished by the day last through a stairwell's own lift plan (加装电梯).
// Such lifts are not recorded in the ledger of renewal projects (项目台账).
func (s *Service) countBuiltLifts(ctx context.Context, area string, last quantity.Date) (built int, _ error) {
	ways, err := s.ListLiftWays(ctx, LiftFilter{Area: area})
	for i := range ways {
		if w := &ways[i]; w.PlanID == w.LeadingID && isBetween(w.Facts.FindBuiltDay(), "", last) {
			built++
		}
	}
	return built, err
}

// describeZone returns the monthly report's note on a renewal zone's (片区) shared budget, or "" if none is needed. The
// note says why the budget is not counted as investment completed (完成投资), or that its payment progress is outdated.
func describeZone(z projects.SharedZone) string {
	var why string
	switch {
	case !z.IsWithin:
		why = "跨社区，只计入街道"
	case z.Paid.Share == nil:
		why = "支付进度未填，没有计入完成投资"
	case z.Paid.IsStale:
		why = z.Paid.DescribeStale()
	default:
		return ""
	}
	return fmt.Sprintf("“%s”（%s等）共用投资 %s 元，%s。", z.Name, z.Estate, z.Total, why)
}
