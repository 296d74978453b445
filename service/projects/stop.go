package projects

import (
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/project"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// Stopped is the kind of change record (变更登记) that terminates a renewal project (终止).
const Stopped = "project_stopped"

// StopCauses maps the causes for terminating a project to the texts shown to residents. The clerk's own reason is not
// shown to them.
var StopCauses = map[string]string{
	"residents": "居民不同意继续改造", "funds": "资金没有落实", "planning": "规划调整或者纳入征收",
	"contract": "施工合同解除", "annulled": "业主的决定被撤销",
}

// Errors from terminating or resuming a project, or from changing a terminated one.
var (
	ErrStopped   = fault.New(fault.Conflict, "project_stopped", "这个项目已经终止，不能再办理")
	ErrAccepted  = fault.New(fault.Conflict, "project_accepted", "这个项目已经验收，不能终止")
	ErrSucceeded = fault.New(fault.Conflict, "project_succeeded", "这个小区在同一批次已经另行立项，请先撤回或者终止新的项目")
)

func refuseStopped(p *model.Project) error {
	if p.StoppedOn != "" {
		return ErrStopped
	}
	return nil
}

func (v *View) checkStoppable() error {
	if v.Result == model.Qualified || v.IsCompleted(project.Acceptance) {
		return ErrAccepted
	}
	return refuseStopped(&v.Project)
}

// StatusWords returns the Chinese label of a project's current step, or of its termination with the date.
func (v *View) StatusWords() string {
	if v.StoppedOn != "" {
		return "已终止（" + v.StoppedOn.Words() + "）"
	}
	return project.StepNames[v.CurrentStep()]
}

// PrepareStop locks a project and checks that it can be terminated on the date given in r.
func (s *Service) PrepareStop(r *endings.Run) error {
	v, err := s.lockView(r.Tx, r.SubjectID)
	if err != nil {
		return err
	}
	for _, m := range model.Milestones {
		if day := v.Dates[m.Milestone].Actual; day > r.HappenedOn {
			return fault.InvalidField("body.on", "终止日期不能早于"+m.Name+"日期（"+day.Words()+"）")
		}
	}
	r.Locate(v.AuditObject(), v.EstateID, v.Name)
	return v.checkStoppable()
}

// PrepareResume locks a project whose termination is being reverted.
func (s *Service) PrepareResume(r *endings.Run) error {
	return s.DB.LockRows(r.Tx, "projects", "id = ?", r.SubjectID)
}

// StopConsequences returns the effects of terminating a project, with the functions that apply and revert them.
func (s *Service) StopConsequences() []endings.Consequence {
	return []endings.Consequence{
		{Tables: "projects", Apply: stopProject, Revert: resumeProject},
		{Tables: "project_days", Apply: s.notifyOfComingDays, Revert: s.notifyOfComingDays},
		{Tables: "project_problems", Apply: s.addStopTasks},
		{Tables: "resident_tidings", Apply: notifyOfStop, Revert: notifyOfStop},
	}
}

const setStop = "UPDATE projects SET stopped_on = ?, stop_id = ?, updated_at = ? WHERE id = ?"

func stopProject(r *endings.Run) error {
	r.Describe("项目自%s起终止，不再办理步骤、报送进度；已有记录保留，小区可以重新立项", r.HappenedOn.Words())
	r.Describe("整改期限不再提醒；终止时尚未到期的节点不计入考核")
	return store.Exec(r.Tx, "stop project "+r.SubjectID, setStop, r.HappenedOn, r.ID, r.Now, r.SubjectID)
}

func resumeProject(r *endings.Run) error {
	r.Describe("项目恢复办理，整改期限和节点照原定日期提醒、考核")
	err := store.Exec(r.Tx, "resume project "+r.SubjectID, setStop, "", "", r.Now, r.SubjectID)
	if errors.Is(err, gorm.ErrDuplicatedKey) {
		return ErrSucceeded
	}
	return err
}

// notifyOfComingDays tells residents that a project's scheduled work days (施工安排), from today on, are cancelled because
// the project was terminated. If the termination is reverted, it tells them that the days apply again. It deletes no
// rows: lists just omit the cancelled days.
func (s *Service) notifyOfComingDays(r *endings.Run) error {
	days, err := store.All[model.ProjectDay](r.Tx, "the days of project "+r.SubjectID,
		"SELECT * FROM project_days WHERE project_id = ? AND on_date >= ? ORDER BY on_date, id",
		r.SubjectID, quantity.DateOf(r.Now))
	if err != nil || len(days) == 0 {
		return err
	}
	change, words := dayCancelled, "取消"
	if r.Status == model.EndingReverted {
		change, words = dayEntered, "恢复"
	}
	r.Describe("%s今天起的 %d 项施工安排", words, len(days))
	for i := range days {
		if err := s.notifyOfDay(r.Tx, &days[i], change); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) addStopTasks(r *endings.Run) error {
	v, err := s.readView(r.Tx, r.SubjectID)
	if err != nil {
		return err
	}
	if v.OpenProblems > 0 {
		text := fmt.Sprintf("尚有 %d 个问题未销号，请明确由谁整改", v.OpenProblems)
		if err := r.AddTask(text, project.Link(v.EstateID, v.ID)); err != nil {
			return err
		}
	}
	r.Describe("小区的认缴、到账资金、表决和公告不随项目变动")
	if t := v.Takings[model.FromResidents]; t.Unrefunded() > 0 {
		return r.AddTask("小区居民出资"+collect.Dues{Takings: t}.DescribeReceived()+"，请核对是否需要退还",
			"/estates/"+v.EstateID+"?do=entries")
	}
	return nil
}

func notifyOfStop(r *endings.Run) error {
	p, err := projectOf(r.Tx, projectByID, r.SubjectID)
	if err != nil {
		return err
	}
	n := messages.Notification{Kind: "project_stopped", AboutType: "works", AboutID: p.EstateID, PushText: "小区的改造项目停止了"}
	detail := p.Name + "自" + r.HappenedOn.Words() + "起终止。"
	if r.Status == model.EndingReverted {
		n.PushText, detail = "小区的改造项目继续进行", p.Name+"的终止登记已经撤回。"
	}
	n.Text = n.PushText
	if p.StoppedOn != "" && r.Cause != "" {
		n.Text += "：" + StopCauses[r.Cause]
	}
	n.Text += "\n" + detail + "有疑问请问社区。"
	if err := registry.NotifyEstate(r, n); err != nil {
		return err
	}
	n.AboutType, n.AboutID, n.Text = "project", p.ID, detail
	desks, err := listDepartmentCodes(r.Tx, p)
	if err != nil {
		return err
	}
	desks = append(desks, model.StreetDepartment)
	if err := messages.NotifyDesks(r.Tx, desks, p.AreaCode, n, r.Now); err != nil {
		return err
	}
	return messages.NotifyCommunity(r.Tx, p.AreaCode, n, r.Now)
}
