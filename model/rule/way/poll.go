package way

import (
	"fmt"
)

// Turnout is the progress of the answers to a running willingness poll (意愿征询).
type Turnout struct {
	HasBallots bool  // at least one ballot was cast or entered, whether or not it counts
	Lacking    int64 // number of homes still needed for the quorum
	Waiting    int64 // answers that a clerk has yet to accept or refuse

	Matters Matters // set once the poll has closed
}

// waitingAnswersOf is the console URL of a poll's pending answers; append the poll's ID.
const waitingAnswersOf = "/waiting-answers?motion="

// wordForPoll rewrites the text and link of a vote's next step for a willingness poll (意愿征询). The step's code is
// unchanged.
func (v Vote) wordForPoll(step *Step) {
	step.IsPoll = true
	name := "“" + v.Title + "”"
	page := "/motions/" + v.ID
	switch v.State {
	case Draft:
		step.Title = "发布意愿征询"
		step.Button = "打开草稿"
	case Open:
		step.Title = "录入征询表"
		step.Detail = name + v.OpensOn.Words() + "开始。收回的征询表，请按门牌录入。"
		step.Button = "去录入"
		step.Link = page
		step.Waiting = true
		if !v.Turnout.HasBallots { // existing answers show that the notice was already posted
			step.leadToPosting(name, v.Ticks)
		}
		if step.Waiting {
			step.Link = linkToLine(page, EnterPapers)
		}
	case Held:
		step.Title = "处理暂缓的意愿征询"
		step.Detail = name + "已暂缓出结果，须由街道处理。"
	case Counting:
		v.wordForClosedPoll(step)
	default:
		if !v.IsChallenged {
			step.Title = "公示征询结果"
		}
	}
}

// wordForClosedPoll fills in the "next step" hint (下一步) for a poll that has closed. If a matter is open, or paper forms
// may still need typing in, the hint asks staff to do that. Otherwise it asks staff to finalise the result, or offers
// an extension if too few homes answered.
func (v Vote) wordForClosedPoll(step *Step) {
	matters := v.Turnout.Matters
	closed := "“" + v.Title + "”已截止"
	byClock := "到期未办理的，系统自动出结果。"
	if matters.AreOpen() {
		closed += "，" + matters.Describe()
		byClock = "办完才能出结果。"
	}
	switch {
	case matters.Count(AnswersWaiting) > 0 && matters.Count(PapersUnentered) == 0:
		step.Title = "核对手机作答"
		step.Detail = closed + "。" + byClock
		step.Link = waitingAnswersOf + v.ID
	case matters.NeedsTyping():
		step.Title = "录入征询表"
		step.Detail = closed + "。" + byClock
		if matters.NoneTyped {
			step.Detail = closed + "。请录入收回的征询表；没有收回的，点“没有纸质的”。" + byClock
		}
		step.Link = linkToLine(step.Link, EnterPapers)
	case matters.AreOpen():
		step.Title = "办完再出结果"
		step.Detail = closed + "。"
	case v.Turnout.Lacking > 0:
		step.Title = "延长或出结果"
		step.Detail = fmt.Sprintf("%s，还差 %d 户。%s", closed, v.Turnout.Lacking, byClock)
	default:
		step.Title = "出结果"
		step.Detail = closed + "。" + byClock
	}
	step.Button = step.Title
}

// pollChecklist returns the staff's checklist for a willingness poll (意愿征询). While the poll runs, the items are posting
// the notice, entering the paper forms and, if there are warnings about doubts, resolving them. After the poll has
// ended, only the posting is listed, and only if it was ticked. page is the console URL of the poll.
func (w VoteWork) pollChecklist(page string) Checklist {
	list := listPreparations(page, []preparation{posting}, w.Ticks, w.Photos, w.State == Open && !w.Turnout.HasBallots)
	if !w.IsRunning() {
		return list.keepDone()
	}
	entering := ChecklistLine{Code: EnterPapers, Title: "录入征询表",
		Detail: fmt.Sprintf("已录入 %d 户", w.Entered), Button: "去录入", Link: linkToLine(page, EnterPapers)}
	if w.State == Counting {
		entering.Done = !w.Matters.NeedsTyping()
		entering.Tickable = w.Entered == 0 && w.Matters.Count(PapersUnentered) == 0
		if entering.Done && entering.Tickable {
			entering.Detail = "没有纸质的"
		}
	}
	if !w.HasOpened {
		entering.Detail = w.OpensOn.Words() + "开始后录入"
		entering.Button = ""
		entering.Link = ""
	}
	list = w.addWarnings(append(list, entering), page)
	list.markCurrent()
	return list
}
