package complaints

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/messages"
)

// StatusWords maps each case status to its Chinese label for staff.
var StatusWords = map[complaint.State]string{
	complaint.Submitted: "已提交", complaint.Accepted: "已受理", complaint.Refused: "不予受理", complaint.Assigned: "已派单",
	complaint.Returned: "已退单",
	complaint.Taken:    "已签收", complaint.InProgress: "办理中", complaint.ExtensionAsked: "申请延期",
	complaint.Answered: "已答复，待评价",
	complaint.NotRated: "逾期未评价", complaint.Rated: "已评价", complaint.CalledBack: "已回访", complaint.Archived: "已归档",
	complaint.Reopened: "重办", complaint.Merged: "已并案",
}

// StepWords maps each kind of case step to its Chinese label for staff.
var StepWords = map[complaint.Step]string{
	complaint.Accept: "受理", complaint.Refuse: "不予受理", complaint.Assign: "派单", complaint.Take: "签收", complaint.Return: "退单",
	complaint.Contact: "联系诉求人", complaint.Extend: "申请延期", complaint.DecideExtension: "审批延期", complaint.Answer: "答复",
	complaint.Rate: "评价", complaint.Lapse: "逾期未评价", complaint.CallBack: "回访", complaint.Archive: "归档",
	complaint.Reopen: "要求重办",
	complaint.Merge:  "并案", model.StepFiled: "提交", model.StepCoTake: "协办签收", model.StepCoAnswer: "协办答复",
	model.StepNote:       "督办意见",
	model.StepRecomputed: "期限重新计算", model.StepJoined: "我也遇到", model.StepAbsorbed: "并入另一件",
	model.StepMarkDanger: "标为险情", model.StepClearDanger: "解除险情", model.StepNotifyGroup: "已通知工作群",
	model.StepMessage: "留言", model.StepTransfer: "转交其他街道", model.StepUnmerge: "撤销并案",
	model.StepWithdrawAnswer: "撤回答复", model.StepSplit: "拆分", model.StepProposeAnswer: "拟答复",
	model.StepRuleOutDanger: "确认不是险情", model.StepSummarize: "记录事项", model.StepTell: "已告知本人",
	model.StepUnreached: "联系不上本人", model.StepMarkSecret: "改为保密", model.StepPassOn: "转交",
	model.StepRecall: "街道收回",
}

// hiddenSteps are the case steps that saveStep marks as hidden from residents. For stepsWithoutText, residents see that
// the step was taken, but not its text.
var (
	hiddenSteps = []complaint.Step{complaint.Return, complaint.CallBack, model.StepNote, model.StepCoTake,
		model.StepCoAnswer, model.StepProposeAnswer, model.StepRuleOutDanger, model.StepSummarize, model.StepTell,
		model.StepUnreached, model.StepMarkSecret, model.StepPassOn}
	stepsWithoutText = []complaint.Step{complaint.Assign, complaint.Take, model.StepMarkDanger}
)

// notifyResident notifies the reporter of a case of important steps, such as a refusal, an extension, an answer or a
// merge. The neighbours who joined the case are notified too, except of an extension or a split. Only they are notified
// of a reopening.
func (d *runningStep) notifyResident() error {
	headline := d.chooseHeadline()
	if headline == "" {
		return nil
	}
	if d.act.Step != complaint.Reopen {
		if err := d.notifyReporter(d.c, headline); err != nil {
			return err
		}
	}
	if slices.Contains([]complaint.Step{complaint.DecideExtension, complaint.Assign, model.StepSplit}, d.act.Step) {
		return nil
	}
	return d.notifyNeighbours(headline)
}

// chooseHeadline returns what residents are told of the current step, or "" if they are not told of it.
func (d *runningStep) chooseHeadline() string {
	isExtended := d.act.Step == complaint.DecideExtension && d.c.ExtensionDays > 0
	if isExtended || d.isProlonged {
		return "要晚几天答复，请看哪天"
	}
	if d.act.Step == model.StepClearDanger && d.c.Overdue(d.at) {
		return "不按急事办了，还在接着办"
	}
	return headlines[d.act.Step]
}

var headlines = map[complaint.Step]string{
	complaint.Refuse:         "没有受理，请看该找谁",
	complaint.Merge:          "和别人的一起办了",
	complaint.Answer:         "办好了吗？请您说一声",
	complaint.Reopen:         "还没办好，重新办了",
	model.StepClearDanger:    "不按急事办了，请看哪天答复",
	model.StepTransfer:       "转给别的街道办了",
	model.StepUnmerge:        "改回单独办了",
	model.StepWithdrawAnswer: "答复有误，还在接着办",
	model.StepSplit:          "分成两件办了",
}

// concernHeadlines replace some headlines for a concern about a lift, in which nothing is repaired.
var concernHeadlines = map[complaint.Step]string{
	complaint.Answer: "有答复了，这个答复您接受吗？",
	complaint.Reopen: "有人不接受答复，重新办了",
}

// newCaseNotification returns a resident's notification about the case that she knows: c. The push has only the
// headline.
func newCaseNotification(c *model.Complaint, headline, detail string) messages.Notification {
	return messages.Notification{Kind: "complaint", AboutType: "complaint", AboutID: c.ID, PushText: headline,
		Text: headline + "\n" + detail}
}

// notifyOfChange sends a headline, the case's number and any detail to the resident who filed a case and, if
// withNeighbours is set, to those who joined it.
func (s *Service) notifyOfChange(tx *gorm.DB, c *model.Complaint, withNeighbours bool,
	headline, detail string) (err error) {
	now := s.Now()
	var residents []string
	if withNeighbours {
		if residents, err = neighboursOf(tx, c, now); err != nil {
			return err
		}
	}
	if c.ResidentID != "" {
		residents = append(residents, c.ResidentID)
	}
	return messages.Send(tx, residents, newCaseNotification(c, headline, "编号"+c.Number+"。"+detail), now)
}

// describeStep returns the details of the current step for a resident who knows the case c.
func (d *runningStep) describeStep(c *model.Complaint) string {
	number := "编号" + c.Number
	if c.ID != d.c.ID {
		number += "（和编号" + d.c.Number + "一起办）"
	}
	if d.act.Step == complaint.Answer {
		return d.step.ActorName + "答复了，" + number + "。"
	}
	if d.act.Step == complaint.Assign { // The message outlasts the department, which may return the case.
		return number + "。属复杂事项，" + d.c.Promise
	}
	return number + "。" + d.step.Detail
}

// notifyReporter notifies the reporter of c, which is the current case or one that is merged into it. After an answer
// she is asked, in her own words, whether the matter is done or, of a concern about a lift, whether she accepts the
// answer. The push quotes nothing, because others may see it.
func (d *runningStep) notifyReporter(c *model.Complaint, headline string) error {
	if c.ResidentID == "" {
		return nil
	}
	reopening := "没有办好的"
	if c.LiftPlanID != "" {
		headline = cmp.Or(concernHeadlines[d.act.Step], headline)
		reopening = "不接受的"
	}
	n := newCaseNotification(c, "您反映的事"+headline, d.describeStep(c))
	if d.act.Step == complaint.Answer {
		subject, err := d.readSubject(c)
		if err != nil {
			return err
		}
		n.Asks = true
		n.Text = subject + "，" + headline + "\n" + d.describeStep(c) + "请在7日内评价；" + reopening + "，15日内可以要求重办。"
	}
	return messages.Send(d.tx, []string{c.ResidentID}, n, d.at)
}

// notifyNeighbours notifies the residents who follow the current case. One whose own case is merged into it (并案) is
// notified about her own, so that each message replaces the last one in her inbox.
func (d *runningStep) notifyNeighbours(headline string) error {
	neighbours, err := neighboursOf(d.tx, d.c, d.at)
	if err != nil || len(neighbours) == 0 {
		return err
	}
	merged, err := listAllMerged(d.tx, d.c.ID)
	if err != nil {
		return err
	}
	for i := range slices.Backward(merged) {
		at := slices.Index(neighbours, merged[i].ResidentID)
		if at < 0 {
			continue
		}
		neighbours = slices.Delete(neighbours, at, at+1)
		if err := d.notifyReporter(&merged[i], headline); err != nil {
			return err
		}
	}
	if d.act.Step == complaint.Answer {
		headline = "有答复了，请看看办好了没有"
	}
	return messages.Send(d.tx, neighbours, newCaseNotification(d.c, "您也遇到的事"+headline, d.describeStep(d.c)), d.at)
}

// desks is a bit set of the staff groups that receive a notification about a case.
type desks int

const (
	leadDesk      desks = 1 << iota // accounts of the lead department (主办)
	helperDesk                      // accounts of the co-handling departments (协办)
	streetDesk                      // accounts of the street office
	communityDesk                   // accounts of the case's community
)

// dangerLiftedKind is the kind of message that calls off everybody who was alarmed.
const dangerLiftedKind = "case_danger_lifted"

const allDesks = leadDesk | helperDesk | streetDesk | communityDesk

// officeNotifications defines the notification to staff, and its recipients, for steps of a case such as an assignment
// or a reopening.
var officeNotifications = map[complaint.Step]struct {
	kind, words string
	to          desks
}{
	complaint.Assign:          {"case_assigned", "已派单，请签收办理", leadDesk | helperDesk},
	complaint.Return:          {"case_returned", "被退回，请重新派单", streetDesk},
	complaint.Extend:          {"case_extension", "申请延期，请审批", streetDesk},
	complaint.DecideExtension: {"case_extension", "延期申请已审批", leadDesk},
	complaint.Reopen:          {"case_reopened", "诉求人要求重办", leadDesk | streetDesk},
	model.StepCoAnswer:        {"case_co_answered", "协办部门已答复", leadDesk},
	model.StepNote:            {"case_note", "有督办意见", leadDesk},
	model.StepClearDanger:     {dangerLiftedKind, "已解除险情", allDesks},
	model.StepAbsorbed:        {"case_due_earlier", "因并案期限提前", leadDesk | helperDesk},
	model.StepTransfer:        {"case_transferred", "由其他街道转来，请受理", streetDesk},
	model.StepUnmerge:         {"case_unmerged", "已撤销并案", leadDesk | helperDesk | streetDesk},
	model.StepWithdrawAnswer:  {"case_answer_withdrawn", "的答复已撤回，请继续办理", leadDesk | helperDesk},
	model.StepSplit:           {"case_split", "已拆分", leadDesk | helperDesk},
}

// notifyOffice notifies the staff who have to follow up a step on a case, such as the department it was assigned to.
func (s *Service) notifyOffice(tx *gorm.DB, c *model.Complaint, step complaint.Step, detail string,
	at time.Time) error {
	n, told := officeNotifications[step]
	if !told {
		return nil
	}
	text := "诉求 " + c.Number + " " + n.words
	if detail != "" {
		text += "：" + detail
	}
	return s.notifyOf(tx, c, n.to,
		messages.Notification{Kind: n.kind, Text: text, PushText: "一件诉求" + n.words}, at)
}

const helpersOf = `SELECT department_code FROM complaint_handlers WHERE complaint_id = ? AND lead_part = ?
ORDER BY department_code`

// notifyOf sends a notification about a case to the selected staff groups: the lead department, the co-handlers, the
// street or the community.
func (s *Service) notifyOf(tx *gorm.DB, c *model.Complaint, to desks, notification messages.Notification,
	at time.Time) error {
	var codes []string
	if to&helperDesk != 0 {
		if err := tx.Raw(helpersOf, c.ID, false).Scan(&codes).Error; err != nil {
			return fmt.Errorf("read who helps with case %s: %w", c.ID, err)
		}
	}
	switch {
	case to&leadDesk == 0:
	case isOnlyProposed(c) && notification.Kind != dangerLiftedKind: // The department could not open the case.
		to |= streetDesk
	default:
		codes = append(codes, c.DepartmentCode)
	}
	if to&streetDesk != 0 {
		codes = append(codes, model.StreetDepartment)
	}
	community := model.CommunityHandler(c.AreaCode)
	if to&communityDesk != 0 {
		codes = append(codes, community)
	}
	isKept, err := isKeptFromCommunity(tx, c)
	if err != nil {
		return err
	}
	if isKept {
		codes = slices.DeleteFunc(codes, func(code string) bool { return code == community })
	}
	notification.AboutType, notification.AboutID = "complaint", c.ID
	wasAlarmed := notification.Kind == dangerLiftedKind && !c.AboutCommunity
	if isKept && wasAlarmed {
		callOff := notification
		callOff.AboutType = "former_complaint" // The community can no longer open the case.
		if err := messages.NotifyCommunity(tx, c.AreaCode, callOff, at); err != nil {
			return err
		}
	}
	return messages.NotifyDesks(tx, codes, c.AreaCode, notification, at)
}

// alertTexts defines the text and recipients of each deadline alert (催办). The alerts escalate: the lead department is
// warned shortly before the deadline and again after it, then the street is told, and finally both learn that the case
// is listed for the joint meeting (联席会议).
var alertTexts = map[model.AlertKind]struct {
	text, pushText string
	to             desks
}{
	model.AlertDueSoon: {"即将到期，请按时答复", "一件诉求即将到期", leadDesk},
	model.AlertOverdue: {"已超过办结期限，请立即办理，联络员请跟进", "一件诉求已经逾期", leadDesk},
	model.AlertStreet:  {"逾期未办结，请街道督办", "一件诉求逾期，请督办", streetDesk},
	model.AlertJoint:   {"逾期未办结，已列入联席会议清单", "一件诉求列入联席会议", leadDesk | streetDesk},
}

// sendAlert notifies the recipients of a deadline alert (催办), in the transaction that raised the alert.
func (s *Service) sendAlert(tx *gorm.DB, c *model.Complaint, kind model.AlertKind, at time.Time) error {
	alert := alertTexts[kind]
	text := fmt.Sprintf("诉求 %s（%s，%s到期）%s", c.Number, c.DepartmentName, quantity.InstantWords(c.DueAt), alert.text)
	onPaper, err := listPaperHandlers(tx, c)
	if err != nil {
		return err
	}
	if len(onPaper) > 0 && onPaper[0].Lead {
		alert.to |= streetDesk
		text += "。该部门没有账号，请街道转告"
	}
	return s.notifyOf(tx, c, alert.to,
		messages.Notification{Kind: "case_" + string(kind), Text: text, PushText: alert.pushText}, at)
}

// notifyOfDanger notifies the street, the community and the responsible departments of a danger (险情). It skips a merged
// case, because the case it was merged into sends the notification.
func (s *Service) notifyOfDanger(tx *gorm.DB, c *model.Complaint, at time.Time) error {
	if c.Danger == model.NoDanger || c.Status == complaint.Merged {
		return nil
	}
	text := "险情：诉求 " + c.Number + "（" + c.DepartmentName + "）须在" + quantity.InstantWords(c.DueAt) + "前处置，请立即处理"
	return s.notifyOf(tx, c, allDesks,
		messages.Notification{Kind: "case_danger", Text: text, PushText: "一件险情，请立即处理"}, at)
}
