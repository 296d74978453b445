package committees

import (
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/committee"
)

// The kinds of committee task, each a row of the to-do list (今日待办).
const (
	TaskFounding = "foundings"
	TaskMembers  = "committee_members"
	TaskTerm     = "committee_terms"
)

// CommitteeTask is an item on the office's to-do list about an owners' committee (业主委员会).
type CommitteeTask struct {
	Code    string        `json:"code" enum:"@todo"`
	Text    string        `json:"text"`
	DueOn   quantity.Date `json:"due_on,omitempty" format:"date"`
	Overdue bool          `json:"overdue"`
}

// renewalLeadDays is how many days before the deadline for re-electing an owners' committee (换届) the office is
// reminded, so that it can prepare the meeting.
const renewalLeadDays = 90

func (p *CommitteePage) listTasks(today quantity.Date) []CommitteeTask {
	tasks := p.listFoundingTasks()
	if len(p.Newcomers) > 0 {
		tasks = append(tasks, CommitteeTask{Code: TaskMembers, Text: "补选结果待登记"})
	}
	if p.Elected == nil || p.Elected.Lacking > 0 { // Otherwise the next committee is elected and only has to be formed.
		tasks = append(tasks, p.listBodyTasks(today)...)
	}
	for i := range tasks {
		tasks[i].Overdue = tasks[i].DueOn != "" && tasks[i].DueOn < today
	}
	return tasks
}

func (p *CommitteePage) listBodyTasks(today quantity.Date) (tasks []CommitteeTask) {
	standing := 0
	for i := range p.Bodies {
		if b := &p.Bodies[i]; b.Kind == model.Committee && !b.Ended {
			if b.Stands {
				standing++
				tasks = append(tasks, b.listMemberTasks(p.Rules)...)
			}
			if standing == 0 || standing == 1 && b.Stands { // No later committee is in office.
				tasks = append(tasks, b.listTermTasks(p.Rules, today)...)
			}
		}
	}
	if standing > 1 {
		tasks = append(tasks, CommitteeTask{Code: TaskTerm,
			Text: fmt.Sprintf("同时登记有 %d 个业主委员会，请核实并登记终止", standing)})
	}
	return tasks
}

// listFoundingTasks returns at most one to-do task for setting up an owners' committee (筹建). Normally the task is the
// procedure's next step. If that step has no deadline but a later step has a fixed deadline, the task is the later
// step.
func (p *CommitteePage) listFoundingTasks() []CommitteeTask {
	f := p.Founding
	if p.Elected != nil && p.Elected.Lacking == 0 {
		officers := f.Steps[slices.Index(committee.Steps, committee.Officers)]
		return []CommitteeTask{{Code: TaskFounding, Text: "新一届业委会待成立：" + officers.Name, DueOn: officers.DueOn}}
	}
	if f == nil || !f.Open || f.Next == "" {
		return nil
	}
	for _, step := range f.Steps {
		if step.DueOn != "" && (step.Code == f.Next || !step.Provisional) {
			return []CommitteeTask{{Code: TaskFounding, Text: step.Name, DueOn: step.DueOn}}
		}
	}
	switch {
	case p.Elected != nil:
		return []CommitteeTask{{Code: TaskFounding, Text: fmt.Sprintf("委员尚缺 %d 名，须再次选举", p.Elected.Lacking)}}
	case f.ID == "": // An election is running, but the office has recorded no founding.
		return nil
	}
	return []CommitteeTask{{Code: TaskFounding, Text: committee.StepNames[f.Next]}}
}

func (b *BodyView) listMemberTasks(rules committee.Rules) (tasks []CommitteeTask) {
	add := func(text string) { tasks = append(tasks, CommitteeTask{Code: TaskMembers, Text: text}) }
	sold, seated, movesUp, director, directorLeft := 0, 0, false, false, false
	for _, m := range b.People {
		if m.Sold {
			sold++
		}
		if m.LeftOn == "" && m.Office != model.OfficeAlternate {
			seated++
		}
		movesUp = movesUp || m.MayMoveUp
		if m.Office == model.OfficeDirector {
			director, directorLeft = director || m.LeftOn == "", directorLeft || m.LeftOn != ""
		}
	}
	if slices.ContainsFunc(b.People, func(m MemberView) bool { return m.Died }) {
		add("有成员已登记去世，请登记离任")
	}
	if sold > 0 {
		add(fmt.Sprintf("%d 名成员已不是所登记房屋的产权人，请核实资格", sold))
	}
	if directorLeft && !director {
		add("主任空缺，须重新推选")
	}
	switch {
	case seated > b.Seats:
		add(fmt.Sprintf("在任委员 %d 名，多于名额 %d 名，请核对选举用途或登记离任", seated, b.Seats))
	case movesUp:
		add("委员有缺额，候补委员待递补")
	case b.Vacancies > 0 && max(seated, b.Members-b.Vacancies) < rules.LeastMembers:
		add(fmt.Sprintf("在任委员不足 %d 名，须补选", rules.LeastMembers))
	}
	return tasks
}

func (b *BodyView) listTermTasks(rules committee.Rules, today quantity.Date) []CommitteeTask {
	if b.TermEndsOn == "" {
		return nil
	}
	due, text := rules.RenewalDue(b.TermEndsOn), "任期将于"+b.TermEndsOn.Words()+"届满，须换届选举"
	if today < due.AddDays(-renewalLeadDays) {
		return nil
	}
	if !b.Stands {
		text = "任期已于" + b.TermEndsOn.Words() + "届满，须换届选举或登记终止"
	}
	return []CommitteeTask{{Code: TaskTerm, Text: text, DueOn: due}}
}
