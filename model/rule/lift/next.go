package lift

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/model/rule/way"
)

// mostRooms is the maximum number of room numbers that are listed together when staff are told which homes have not
// signed a lift's agreement. A longer list is cut off with 等 (etc.).
const mostRooms = 12

// hasOwnJob lists the codes of some next steps (下一步) of a lift plan for which the staff's task list (今日待办) has a
// dedicated kind of task. IsTask leaves these steps out, so that they are not listed twice.
var hasOwnJob = []string{"check_withdrawal", "check_revision", "check_signatures", "check_account", "check_vouchers",
	"check_settlement", "settle_again", "end_hold", "answer_concerns", way.CheckRecord, way.AnswerRecord}

// IsTask reports whether the lift's next step needs an entry in today's task list (今日待办). It is false if there is no
// next step, or if the step is in hasOwnJob and so is listed as another kind of task. It is also false if staff can
// only wait, unless w.PaidWithoutWorks is set: at least half of the cost is spent with no sign of construction.
func (w *Way) IsTask() bool {
	return w.Next != nil && (!w.Next.Waiting || w.PaidWithoutWorks) && !slices.Contains(hasOwnJob, w.Next.Code)
}

// moneySteps lists the codes of some next steps (下一步) of a lift plan that concern money already paid or spent, such as
// paying refunds. Staff still have to do these steps after the stairwell has given up the plan.
var moneySteps = []string{"check_vouchers", "check_settlement", "settle_again", "pay_refunds", "collect_balances",
	"record_expenses"}

// IsAboutMoney reports whether a lift needs the office's attention because of money already paid or spent. That is so
// if its next step is one of moneySteps, such as paying refunds. It is also so if the plan is not withdrawn, and at
// least half of its cost was spent with no sign of construction.
func (w *Way) IsAboutMoney() bool {
	return w.PaidWithoutWorks || w.Next != nil && slices.Contains(moneySteps, w.Next.Code)
}

// onPage builds a next step (下一步) for community staff, whose button links to the lift plan's page in the console.
func (f *Facts) onPage(code, title, detail, button string) *way.Step {
	return &way.Step{Code: code, Title: title, Detail: detail, Button: button, Role: way.Community, TargetID: f.PlanID,
		Link: f.pageLink(code)}
}

func (f *Facts) pageLink(code string) string {
	return "/lifts/" + f.UnitID + "?plan=" + f.PlanID + "&do=" + code
}

// at returns a next step (下一步) to suggest for a lift plan, whose button opens the page at the URL link.
func (f *Facts) at(link, code, title, detail, button string) *way.Step {
	step := f.onPage(code, title, detail, button)
	step.Link = link
	return step
}

func (f *Facts) offerRecord(kind way.RecordKind, step *way.Step) *way.Step {
	return f.Records.Offer(step, kind, f.pageLink(way.CheckRecord))
}

// findCheck returns a next step that asks a second member of staff to check (复核) something entered for the lift plan,
// such as signatures or vouchers. It also returns the staff who made those entries. It returns nil if there is nothing
// to check. It ignores some entries, such as offline records (线下登记) and the signatures of a withdrawn plan.
func (f *Facts) findCheck() (*way.Step, PendingCheck) {
	const detail = "须由登记人以外的同事复核。"
	const button = "去复核"
	isOpen := f.WithdrawnOn == ""
	switch m := &f.Money; {
	case isOpen && len(f.Withdrawal) > 0:
		return f.onPage("check_withdrawal", "复核方案撤回", detail, button), f.Withdrawal
	case isOpen && len(f.Revision) > 0:
		return f.onPage("check_revision", "复核方案修改", detail, button), f.Revision
	case isOpen && f.RivalID == "" && !f.Vote.IsChallenged && len(f.Signatures) > 0:
		return f.onPage("check_signatures", "复核签字", detail, button), f.Signatures
	case len(m.Account) > 0:
		return f.onPage("check_account", "复核收款账户", detail, button), m.Account
	case len(m.Vouchers) > 0:
		return f.onPage("check_vouchers", fmt.Sprintf("复核 %d 张凭证", len(m.Vouchers)), detail, button), m.Vouchers
	case len(m.Settlement) > 0:
		return f.onPage("check_settlement", "复核结算", detail, button), m.Settlement
	}
	return nil, nil
}

func (f *Facts) findNext() *way.Step {
	if f.WithdrawnOn != "" {
		return cmp.Or(f.settleAgain(), f.payRefunds(), f.collectBalances(), f.payBills())
	}
	if f.RivalID != "" {
		return cmp.Or(f.settleAgain(), f.payRefunds(), f.at("/lifts/"+f.UnitID+"?plan="+f.RivalID,
			"follow_variant", "办理已生效的方案",
			"本单元另一个方案已经生效。本方案可以撤回。", "打开已生效的方案"))
	}
	if f.Money.HasOverpayment { // It waits for no vote and no signature.
		return f.payRefunds()
	}
	return cmp.Or(f.Records.AnswerObjection(), f.nextOfVote(), f.nextOfAgreement(), f.settleAgain(), f.payRefunds(),
		f.returnAdvance(), f.nextOfPublicity(), f.nextOfPayment(), f.nextOfficialStep(), f.settle(), f.collectBalances(),
		f.payBills(), f.awaitSubsidy())
}

// putConcernsFirst takes the step suggested for a lift plan. If an owner's objection is unanswered, it returns the step
// of answering that objection instead. There are two exceptions:
//   - A suggestion to check an offline record (线下登记) is kept.
//   - If money can be refunded, it returns the step of refunding it, or of redoing the final account (结算) if that must
//     come first.
//
// The step's title does not name the objecting home, because it appears on the progress board (进展表).
func (f *Facts) putConcernsFirst(next *way.Step) *way.Step {
	switch {
	case len(f.Concerns) == 0, next != nil && next.Code == way.CheckRecord:
		return next
	case f.Money.Refundable > 0:
		return cmp.Or(f.settleAgain(), f.payRefunds())
	}
	first := f.Concerns[0]
	step := f.at("/complaints/"+first.CaseID, "answer_concerns", "答复业主对电梯的意见",
		fmt.Sprintf("还有 %d 件没有答复，其他手续照常办理。", len(f.Concerns)), "去处理意见")
	step.TargetID = first.CaseID
	step.DueOn = first.DueOn
	if first.IsForStreet {
		step.Role = way.Street
	}
	return step
}

func (f *Facts) nextOfVote() *way.Step {
	v := f.Vote
	switch {
	case (v.State == way.NoVote || v.State == way.Draft) && f.IsEnteredLate:
		return nil
	case v.State == way.NoVote:
		detail := "表决票写明方案、总价和本户出资。"
		if f.Variants > 1 {
			detail += fmt.Sprintf("本单元有 %d 个方案，请先选定要表决的一个。", f.Variants)
		}
		return f.offerRecord(way.LiftRecord, f.onPage("ask_owners", "请本单元业主表决", detail, "新建表决"))
	case v.State == way.Passed:
		if f.Agreement.InForce || f.Publicity.BeginsOn > v.SealedOn || f.Money.Paid > 0 || f.isBuilding() {
			return nil // the homes evidently know the result
		}
		return v.Next()
	case f.IsVoteOutside && v.State != way.Replaced:
		return f.offerRecord(way.LiftRecord, v.AskAgain(f.pageLink("ask_owners")))
	}
	return cmp.Or(v.Next(), v.AskAgain(f.pageLink("ask_owners")))
}

// AwaitsSignatures reports whether the vote on a lift has passed, and the lift needs homes' signatures or consents to
// go on. It does not read the fields Publicity, Steps and Money, so callers need not load them.
func (f *Facts) AwaitsSignatures() bool {
	return f.WithdrawnOn == "" && f.RivalID == "" && f.Vote.State == way.Passed && len(f.Agreement.Missing) > 0 &&
		!f.IsEnteredLate
}

func (f *Facts) nextOfAgreement() *way.Step {
	if !f.AwaitsSignatures() {
		return nil
	}
	a := f.Agreement
	step := f.onPage("collect_signatures", fmt.Sprintf("还差 %d 户签字", len(a.Missing)),
		listRooms(a.Missing)+"。手机上或纸上都可以签。", "登记签字")
	if f.AwaitsOldSheets {
		step.Detail = "在纸上签过协议的，请按真实日期登记；还没签的，请打印协议上门签。有一户的签字生效后，手机上才提醒其余各户。"
		return step
	}
	step.Waiting = len(a.Refused) == 0
	if step.Waiting {
		return step
	}
	step.Title += fmt.Sprintf("，其中 %d 户不签", len(a.Refused))
	step.Detail = listRooms(a.Refused) + " 表示不签，手机上不再提醒。请上门商量；仍不同意的，须修改方案。"
	silent := slices.DeleteFunc(slices.Clone(a.Missing), func(r string) bool { return slices.Contains(a.Refused, r) })
	if len(silent) > 0 {
		step.Detail += "尚未答复：" + listRooms(silent) + "。"
	}
	return step
}

func listRooms(rooms []string) string {
	if len(rooms) > mostRooms {
		return strings.Join(rooms[:mostRooms], "、") + " 等"
	}
	return strings.Join(rooms, "、")
}

func (f *Facts) nextOfPublicity() *way.Step {
	p := f.Publicity
	switch {
	case f.isBuilding() && (!f.IsVoteOutside || f.isSettled()) || f.doneOn("permit") != "":
		return nil
	case p.Objections > 0:
		return f.at("/notices/"+p.ObjectedNoticeID, "answer_objections", "处理异议",
			fmt.Sprintf("还有 %d 件书面异议没有处理完。", p.Objections), "去处理异议")
	case f.isPublicityOver():
		return nil
	case p.EndsOn != "":
		step := f.at("/notices/"+p.NoticeID, "wait_publicity", "等待公示结束", "居民可以在公示期内提出异议。", "查看公示")
		step.Waiting = true
		step.DueOn = p.EndsOn
		return step
	case p.DraftID != "":
		return f.at("/notices/"+p.DraftID+"/draft", "post_publicity", "公示方案", "公示已起草，居民还看不到。", "打开公示草稿")
	}
	return f.offerRecord(way.PublicityRecord,
		f.onPage("post_publicity", "公示方案", "现行版本尚未公示。", "发布方案公示"))
}

// nextOfPayment returns a lift's next step (下一步) for collecting the money that the homes have agreed to pay. It returns
// nil if nothing is owed. It also returns nil once the official approvals or the construction have begun, or the lift
// has a final account (结算).
func (f *Facts) nextOfPayment() *way.Step {
	m := &f.Money
	if m.Owed == 0 || m.SettledOn != "" || f.startedOn("assessment") != "" || f.isBuilding() {
		return nil
	}
	if !m.HasAccount && m.Paid == 0 && !f.IsVoteOutside { // homes that agreed on paper may know where to pay
		return f.onPage("name_account", "登记收款账户", "复核以后，各户在手机上看到交到哪里、何时交。", "登记收款账户")
	}
	step := f.onPage("collect_payments", "收齐各户的钱",
		fmt.Sprintf("%s；还有 %d 户共 %s 元未交。", m.Dues.DescribeReceived(), m.OwingHomes, m.Owed), "登记交款")
	step.DueOn = m.DueOn
	step.Waiting = m.DueOn >= f.Today
	if !m.HasAccount {
		step.Detail += "尚未登记收款账户，住户在手机上看不到交到哪里。"
	}
	return step
}

// findOpenStep returns the first official step that the lift needs and that staff have yet to record; nil for none.
func (f *Facts) findOpenStep() *StepStatus {
	for _, s := range f.ListSteps() {
		isOptional := s.Code == "intents" || s.Code == "operation" || s.Code == "subsidy" && f.Subsidy == 0
		if s.DoneOn == "" && !isOptional && !s.IsAutomatic {
			return &s
		}
	}
	return nil
}

func (f *Facts) nextOfficialStep() *way.Step {
	s := f.findOpenStep()
	if s == nil {
		return nil
	}
	if f.indexOf(s.Code) < f.indexOf("construction") {
		// A lift that went ahead although its records do not meet the steps' conditions cannot complete those steps.
		isBlocked := !f.isCleared() && f.doneOn("permit") == ""
		if f.isSettled() || isBlocked {
			return nil
		}
	}
	if words := f.Agreement.DescribeDenied(); words != "" && s.Code == "permit" {
		step := f.at("/doubts", "wait_denial", "等待核实签字", words+"。核实以前不能办结“"+s.Name+"”。", "查看待核实")
		step.Waiting = true
		return step
	}
	detail := "经办：" + s.Department + "。办完后请登记日期。"
	if s.NeedsPaper {
		detail = "经办：" + s.Department + "。办完后请登记日期，并上传材料。"
	}
	step := f.onPage("record_step", "登记“"+s.Name+"”", detail, "登记这一步")
	step.TargetID = s.Code
	step.Waiting = s.BegunOn != "" && f.indexOf(s.Code) >= f.indexOf("assessment")
	return step
}

// settle returns the next step for staff towards a lift's first settlement of costs (结算). It returns nil if the lift
// already has a settlement. It also returns nil if the lift is registered for use (使用登记) and no money was ever booked
// for it.
func (f *Facts) settle() *way.Step {
	switch m := &f.Money; {
	case m.SettledOn != "" || !m.IsBooked && f.doneOn("registration") != "":
		return nil
	case m.Spent == 0:
		return f.onPage("record_expenses", "登记工程支出", "支出入账以后才能结算。", "登记支出")
	}
	detail := "按实际造价多退少补，不必修改方案。"
	if f.doneOn("registration") == "" {
		detail = "完工以后，" + detail
	}
	if f.Subsidy > 0 {
		detail += "补贴入账以后才计入。"
	}
	step := f.onPage("settle", "办理结算", detail, "办理结算")
	step.Waiting = f.doneOn("registration") == ""
	return step
}

func (f *Facts) settleAgain() *way.Step {
	switch m := &f.Money; {
	case m.IsOutdated:
		return f.onPage("settle_again", "重新结算", "上次结算以后，表决、签字、费用、补贴或者出资的住户有变动。", "重新结算")
	case m.NeedsSettlement:
		return f.onPage("settle_again", "结算已终止的方案", "已经花掉的钱由各户分担，其余退还。", "办理结算")
	}
	return nil
}

func (f *Facts) payRefunds() *way.Step {
	if f.Money.Refundable == 0 {
		return nil
	}
	title := "退还余款"
	if f.Money.HasOverpayment {
		title = "退还多交的钱"
	}
	return f.onPage("pay_refunds", title, fmt.Sprintf("现在可退 %s 元，原路退回。", f.Money.Refundable), "登记退还")
}

func (f *Facts) collectBalances() *way.Step {
	m := &f.Money
	if m.SettledOn == "" || m.Owed == 0 {
		return nil
	}
	step := f.onPage("collect_balances", "收取补缴款",
		fmt.Sprintf("还有 %d 户应补 %s 元。超过协议分摊额的部分，须本户同意。", m.OwingHomes, m.Owed), "登记交款")
	step.Waiting = true
	return step
}

func (f *Facts) payBills() *way.Step {
	if f.Money.UnpaidBills == 0 {
		return nil
	}
	return f.onPage("record_expenses", "付清账单", fmt.Sprintf("按结算还有 %s 元待付。", f.Money.UnpaidBills), "登记支出")
}
