package resident

import (
	"fmt"
	"slices"

	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/model/rule/way"
	"gongdi/service/reporting"
)

// leadStep is the organiser's next thing to do, with the texts that the phone displays. It is derived from the doors
// and from what every owner can read, and never from the office's next step, which knows of refusals.
type leadStep struct {
	Code      string   `json:"code" example:"ask_signatures" doc:"the kind of step: try_prices, ask_votes, ask_signatures, ask_payments or wait; later releases may add codes"`
	Title     string   `json:"title" example:"还有3户没签"`
	Rooms     []string `json:"rooms,omitempty" doc:"the doors to visit" example:"[\"302\",\"501\",\"602\"]"`
	Hint      string   `json:"hint" example:"请去问一问"`
	GroupText string   `json:"group_text" doc:"a text for the stairwell's chat group; it names no door"`
}

const leadWait = "wait"

// findLeadStep returns the step for a stairwell that has an open plan.
func findLeadStep(lead *reporting.Lead) *leadStep {
	w := lead.Way
	switch {
	case w.State.IsSuspended():
		return newWaitingStep("暂停了，在等街道处理", "先不要催邻居签字、交钱")
	case w.State.HasEnded():
		return newWaitingStep("这个方案办不下去了", "请找社区商量，要不要改了再问大家")
	case w.Facts.Vote.State == way.Open && w.Facts.Vote.OpensOn > w.Facts.Today:
		return newWaitingStep(sayDay(w.Facts.Vote.OpensOn)+"开始投票", "请告诉邻居先看方案")
	case w.Facts.Vote.State == way.Open:
		return askForVotes(lead)
	}
	if rooms := listOpenRooms(lead, func(d reporting.LedDoor) *bool { return d.Signed }); len(rooms) > 0 {
		return &leadStep{Code: "ask_signatures", Title: fmt.Sprintf("还有%d户没签", len(rooms)), Rooms: rooms, Hint: "请去问一问",
			GroupText: fmt.Sprintf("装电梯的投票通过了，协议还差%d户签字。手机上能签，也可以签在纸上。", len(rooms))}
	}
	if rooms := listOpenRooms(lead, func(d reporting.LedDoor) *bool { return d.Paid }); len(rooms) > 0 {
		return &leadStep{Code: "ask_payments", Title: fmt.Sprintf("还有%d户没交齐", len(rooms)), Rooms: rooms,
			Hint:      "请去提醒，不要代收钱",
			GroupText: fmt.Sprintf("装电梯的钱还差%d户交齐。请按手机上或社区给的账户交，不要转给个人。", len(rooms))}
	}
	return findWaitingStep(w)
}

func findStepBeforePlan(isDeferred, hasEstimate bool) *leadStep {
	const invitation = "我们单元在商量装电梯。请在手机上说说想不想装，不算投票，也不是答应出钱。"
	switch {
	case isDeferred:
		return &leadStep{Code: "try_prices", Title: "社区暂不办理", Hint: "原因在消息里。情况变了，可以再交一次试算",
			GroupText: "装电梯的事，社区暂不办理，原因在手机上能看到。"}
	case hasEstimate:
		return &leadStep{Code: leadWait, Title: "等社区起草方案", Hint: "请邻居说说想不想装",
			GroupText: invitation + "各家大约出多少，手机上看得到。"}
	}
	return &leadStep{Code: "try_prices", Title: "问个价，算一算", Hint: "算好了，交给社区起草方案", GroupText: invitation}
}

func askForVotes(lead *reporting.Lead) *leadStep {
	closing := sayDay(lead.Way.Facts.Vote.ClosesOn) + "截止"
	step := &leadStep{Code: "ask_votes", Title: "请提醒邻居投票", Hint: closing + "。这次不显示哪几户投了",
		GroupText: "装电梯正在投票，" + closing + "。还没投的邻居请在手机上投，或者找社区要纸票。"}
	if !slices.ContainsFunc(lead.Doors, func(d reporting.LedDoor) bool { return d.Voted != nil }) {
		return step
	}
	step.Rooms = listOpenRooms(lead, func(d reporting.LedDoor) *bool { return d.Voted })
	if len(step.Rooms) == 0 {
		return newWaitingStep("各家都投了", closing+"，等社区公布结果")
	}
	step.Title = fmt.Sprintf("还有%d户没投", len(step.Rooms))
	step.Hint = "请去提醒，" + closing
	return step
}

func sayDay(day quantity.Date) string { return day.Start().In(quantity.Shanghai).Format("1月2日") }

// listOpenRooms returns the doors that have yet to do something.
func listOpenRooms(lead *reporting.Lead, hasDone func(reporting.LedDoor) *bool) (rooms []string) {
	for _, door := range lead.Doors {
		if done := hasDone(door); done != nil && !*done {
			rooms = append(rooms, door.Room)
		}
	}
	return rooms
}

// waitingSteps holds a title and a hint for each stage in which no door is to be visited.
var waitingSteps = map[lift.Stage]struct{ title, hint string }{
	lift.Planning:    {"方案出来了", "请邻居先看方案，等社区发起投票"},
	lift.Voting:      {"在等投票结果", "有疑问请找社区"},
	lift.Signing:     {"在等社区登记签字", "签过的纸，请交给社区"},
	lift.Publicising: {"等公示结束", "邻居有意见，请他们告诉社区"},
	lift.Paying:      {"在等社区公布账户", "先不要交钱，也不要代收钱"},
	lift.Approval:    {"正在报批", "请问问社区还缺什么材料"},
	lift.Works:       {"到施工这一步了", "施工有问题，请告诉社区"},
	lift.Acceptance:  {"在等验收", "验收、登记以前，请大家不要用电梯"},
	lift.Settling:    {"在等社区结算", "多退少补，由社区办"},
	lift.Done:        {"账已经结清了", "辛苦您了"},
}

func findWaitingStep(w *reporting.LiftWay) *leadStep {
	words := waitingSteps[w.Stage]
	if detail := describeLiftStage(w); detail != "" {
		words.title = detail
	}
	return newWaitingStep(words.title, words.hint)
}

func newWaitingStep(title, hint string) *leadStep {
	return &leadStep{Code: leadWait, Title: title, Hint: hint, GroupText: "装电梯的进展：" + title + "。方案和进度在手机上都能看。"}
}
