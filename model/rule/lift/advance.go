package lift

import (
	"fmt"

	"gongdi/model/rule/way"
)

// returnAdvance returns the step that gives the homes their advance back once the subsidy has arrived: the settlement
// that fixes each refund. A lift settled earlier needs no such step, since the subsidy outdates its settlement.
func (f *Facts) returnAdvance() *way.Step {
	if f.Advanced == 0 || f.Money.Subsidy == 0 || f.Money.SettledOn != "" || f.Money.Paid == 0 {
		return nil
	}
	return f.onPage("settle", "补贴到了，退还各户垫付的钱",
		fmt.Sprintf("补贴已到账 %s 元。先结算，算出每户应退多少。", f.Money.Subsidy), "办理结算")
}

// awaitSubsidy keeps a settled lift open while its homes wait for the subsidy that they advanced. Completing the
// official step of the subsidy ends the wait, in case less is granted.
func (f *Facts) awaitSubsidy() *way.Step {
	if f.Money.Subsidy >= f.Advanced || f.Money.Paid == 0 || f.doneOn("subsidy") != "" {
		return nil
	}
	step := f.onPage("await_subsidy", "等补贴到账",
		fmt.Sprintf("各户还垫着 %s 元。补贴到账后请登记，再退还各户。", f.Advanced-f.Money.Subsidy), "登记补贴到账")
	step.Waiting = true
	return step
}
