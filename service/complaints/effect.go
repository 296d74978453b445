package complaints

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
)

// applyStep applies the side effects of an action on a case, such as assigning or answering it, other than the change
// of status.
func (d *runningStep) applyStep() error {
	c := d.c
	switch d.act.Step {
	case complaint.Accept:
		return d.acceptCase()
	case complaint.Refuse:
		return d.refuseCase()
	case complaint.Assign:
		return d.assignCase()
	case complaint.Take:
		return d.advanceLead(model.PartTaken)
	case complaint.Return:
		return d.returnToStreet()
	case complaint.Contact:
		if c.ContactedAt == nil {
			c.ContactedAt = &d.at
		}
	case complaint.Extend:
		return d.askExtension()
	case complaint.DecideExtension:
		return d.decideExtension()
	case complaint.Answer:
		setAnswered(c, d.at)
		return d.advanceLead(model.PartAnswered)
	case complaint.Rate:
		d.setRating(c.DepartmentCode)
		d.step.Detail = ratingOf(c, c.Stars, c.Resolved)
		c.UntoldSince = nil // Whoever rates the answer knows it.
	case complaint.CallBack:
		return d.callBack()
	case complaint.Reopen:
		return d.reopenCase()
	case complaint.Merge:
		return d.mergeCase()
	case complaint.Lapse, complaint.Archive:
	}
	return nil
}

func setAnswered(c *model.Complaint, at time.Time) {
	c.AnsweredAt = &at
	c.DaysTaken = int(quantity.DateOf(at).Start().Sub(quantity.DateOf(c.FiledAt).Start()) / (24 * time.Hour))
}

// acceptCase applies the only side effect of accepting a case (受理): if the request names a different category, the case
// gets that category. It does not change the case's status.
func (d *runningStep) acceptCase() error {
	if d.act.Category == "" || d.act.Category == d.c.CategoryCode {
		return nil
	}
	return d.changeCategory()
}

func (d *runningStep) changeCategory() error {
	category, there := d.r.findCategory(d.act.Category)
	if !there {
		return d.r.refuseCategory()
	}
	estate, err := d.findEstate()
	if err != nil {
		return err
	}
	if d.c.Overdue(d.at) {
		category = keepTerm(category, d.c)
	}
	d.r.setCategory(d.c, category, estate)
	d.c.CategoryBy = ""
	renewTerm(d.c, d.at, d.cal)
	d.step.Detail = "分类改为“" + category.Label + "”。"
	return nil
}

func (d *runningStep) findEstate() (*model.Estate, error) {
	if d.c.EstateID == "" {
		return nil, nil
	}
	return store.One[model.Estate](d.tx, "the estate of case "+d.c.ID, estateByID, d.c.EstateID)
}

// refuseCase validates that a refusal (不予受理) has a lawful reason, given as a code or named in the text, and records the
// reason in the step.
func (d *runningStep) refuseCase() error {
	var lawful []string
	for _, reason := range model.RefusalReasons {
		named := d.act.Reason == "" && slices.ContainsFunc(strings.Fields(reason.Words),
			func(w string) bool { return strings.Contains(d.act.Words, w) })
		if named || d.act.Reason == reason.Code {
			d.step.Detail = strings.TrimSuffix(reason.Label+"。"+reason.Note, "。")
			return nil
		}
		lawful = append(lawful, reason.Label)
	}
	return fault.ErrInvalid.At("body.reason", "不予受理须有法定理由："+strings.Join(lawful, "、"))
}

// advanceLead records in complaint_handlers how far the case's lead department (主办) has got, such as signed for or
// answered.
func (d *runningStep) advanceLead(to model.HandlerState) error {
	return store.Exec(d.tx, "move the lead's part in case "+d.c.ID,
		"UPDATE complaint_handlers SET state = ?, at = ? WHERE complaint_id = ? AND lead_part = ?", to, d.at, d.c.ID, true)
}

// returnToStreet hands a case back from its department to the street (退单), and records the clause on departmental
// duties that justifies this.
func (d *runningStep) returnToStreet() error {
	c := d.c
	c.Returns++
	clause := d.act.Clause
	if clause == "" {
		clause = d.r.departments[c.DepartmentCode].Clause
	}
	d.step.Detail = fmt.Sprintf("第%d次退回", c.Returns)
	if clause != "" {
		d.step.Detail = store.Truncate(d.step.Detail+"，依据："+clause, 1000)
	}
	return d.deleteHandlers()
}

// readExtensionDays returns the requested length of an extension in working days, which must be from 1 to most. The
// default is most.
func (d *runningStep) readExtensionDays(most int) (int, error) {
	if d.act.Days == nil {
		return most, nil
	}
	if *d.act.Days < 1 || *d.act.Days > most {
		return 0, fault.ErrInvalid.At("body.working_days", "延期为1至"+strconv.Itoa(most)+"个工作日")
	}
	return *d.act.Days, nil
}

// mostExtension is the longest deadline extension, in working days, for a case whose category has been retired.
const mostExtension = 10

func (d *runningStep) askExtension() error {
	most := mostExtension
	if category, there := d.r.findCategory(d.c.CategoryCode); there {
		most = category.ExtensionDays
	}
	days, err := d.readExtensionDays(most)
	if err != nil {
		return err
	}
	d.c.Extended, d.c.AskedDays = true, days
	d.step.Detail = fmt.Sprintf("申请延期%d个工作日", days)
	if d.c.Overdue(d.at) {
		d.step.Detail += "；" + describeMissed(d.c)
	}
	return nil
}

const extensionRefused = "不同意延期"

func (d *runningStep) decideExtension() error {
	c := d.c
	if d.act.Granted != nil && !*d.act.Granted {
		d.step.Detail = extensionRefused
		return nil
	}
	days, err := d.readExtensionDays(c.AskedDays)
	if err != nil {
		return err
	}
	history, err := readHistory(d.tx, c.ID)
	if err != nil {
		return err
	}
	if isExtensionLate(c, history, d.at) {
		expected := d.cal.Deadline(d.at, days, term.OfficeHours{})
		d.step.Detail = "同意再办" + strconv.Itoa(days) + "个工作日，预计" + lastDay(expected.At, expected.Provisional) + "答复；" +
			describeMissed(c)
		d.isProlonged = true
		return nil
	}
	extendTerm(c, days, d.cal)
	c.Promise = describeTerm(c)
	d.step.Detail = fmt.Sprintf("同意延期%d个工作日，%s", days, c.Promise)
	return nil
}

func extendTerm(c *model.Complaint, days int, cal term.Calendar) {
	c.ExtensionDays, c.DangerDueAt = days, nil
	if c.MergedDueAt != nil {
		c.MergedDueAt = new(cal.Deadline(*c.MergedDueAt, days, term.OfficeHours{}).At.UTC())
	}
	setDeadlines(c, cal)
}

func (d *runningStep) callBack() error {
	switch d.act.Result {
	case model.NotCalledBack:
		d.c.CallBack = model.CalledSettled
	case model.CalledSettled, model.CalledUnresolved, model.CalledUnreached:
		d.c.CallBack = d.act.Result
	default:
		return fault.UnknownCode("body.result", "请选择回访结果：已解决、未解决或者未联系上",
			[]model.CallBackResult{model.CalledSettled, model.CalledUnresolved, model.CalledUnreached})
	}
	d.step.Detail = "回访：未联系上"
	if d.c.CallBack != model.CalledUnreached {
		d.c.UntoldSince = nil
		d.step.Detail = "回访：" + describeOutcome(d.c, d.c.CallBack == model.CalledSettled)
	}
	return nil
}

// isAnsweredLate reports whether a case's standing answer, or one that was reopened, came after its deadline.
func isAnsweredLate(c *model.Complaint) bool {
	isLastLate := c.AnsweredAt != nil && c.AnsweredAt.After(c.DueAt)
	return isLastLate || c.LateDepartment != ""
}

// findLateDepartment returns the first department that answered a case late, or "" if none has.
func findLateDepartment(c *model.Complaint) string {
	if !isAnsweredLate(c) {
		return ""
	}
	return cmp.Or(c.LateDepartment, c.DepartmentCode)
}

// reopenCase reopens a case (重办) and starts a new time limit. A late answer stays late in the statistics.
func (d *runningStep) reopenCase() error {
	c := d.c
	c.LateDepartment = findLateDepartment(c)
	c.Reopened++
	c.Round++
	c.Extended, c.AskedDays = false, 0
	c.CentreDueAt = nil // The 12345 hotline's deadline applied to the first answer only.
	restartTerm(c, d.at, d.cal)
	if isUrgent(c) {
		scheduleRobot(c, d.at)
	}
	c.ContactedAt = nil
	c.ReturnDueAt = nil
	c.ContactDueAt = nil
	c.Promise = describeTerm(c)
	d.step.Detail = fmt.Sprintf("第%d次重办，%s", c.Reopened, c.Promise)
	err := d.tx.Exec("UPDATE complaint_handlers SET state = 'assigned', round = ?, at = ? WHERE complaint_id = ?",
		c.Round, d.at, c.ID).Error
	if err != nil {
		return fmt.Errorf("take case %s up again: %w", c.ID, err)
	}
	if d.act.Stars > 0 || c.Stars >= satisfiedStars { // A resident who reopens a case is no longer satisfied.
		d.setRating(c.DepartmentCode)
	}
	if err := cancelCalls(d.tx, c); err != nil {
		return err
	}
	if err := d.awaitRatings(); err != nil {
		return err
	}
	return d.dropRetiredHandlers()
}

// restartTerm starts a new time limit for a case at the given time. It discards any extension, and any deadline that
// was missed or taken over in a merge. If the case is a danger (险情), the time limit for dangers starts again too.
func restartTerm(c *model.Complaint, from time.Time, cal term.Calendar) {
	c.DueFrom = from
	c.ExtensionDays = 0
	c.DangerAt = nil
	c.DangerDueAt = nil
	c.MergedDueAt = nil
	c.MissedDueAt = nil
	setDeadlines(c, cal)
}

// dropRetiredHandlers removes the departments that are no longer in use from the offices handling a case (诉求件). If the
// case's status is Reopened, a community office is removed from its handlers too. If this removes the lead handler
// (主办), the street office becomes the lead.
func (d *runningStep) dropRetiredHandlers() error {
	c := d.c
	var helpers []string
	if err := d.tx.Raw(helpersOf, c.ID, false).Scan(&helpers).Error; err != nil {
		return fmt.Errorf("read who helps with case %s: %w", c.ID, err)
	}
	isRetired := func(code string) bool {
		if model.IsCommunityHandler(code) {
			return c.Status == complaint.Reopened
		}
		return !d.r.directory.IsActive(code)
	}
	if isRetired(c.DepartmentCode) {
		street := d.r.departments[model.StreetDepartment]
		d.step.Detail = c.DepartmentName + "不再承办，改由" + street.Name + "办理。" + d.step.Detail
		setLead(c, street)
		d.step.DepartmentCode, d.step.DepartmentName = street.Code, street.Name
	} else if !slices.ContainsFunc(helpers, isRetired) {
		return nil
	}
	return d.insertHandlers(slices.DeleteFunc(helpers, isRetired))
}

// takeHelperStep validates and records that a co-handling department (协办) signs for (签收) or answers its share of a
// case. The case's status does not change.
func (d *runningStep) takeHelperStep() error {
	if err := d.checkHelperStep(); err != nil {
		return err
	}
	return d.saveHelperStep()
}

func (d *runningStep) saveHelperStep() error {
	if err := checkWords(d.act.Words); err != nil {
		return err
	}
	to, step := model.PartTaken, model.StepCoTake
	if d.act.Step == complaint.Answer {
		to, step = model.PartAnswered, model.StepCoAnswer
	}
	err := d.tx.Exec("UPDATE complaint_handlers SET state = ?, at = ? WHERE complaint_id = ? AND department_code = ?", to,
		d.at, d.c.ID, d.part.DepartmentCode).Error
	if err != nil {
		return fmt.Errorf("move a part in case %s: %w", d.c.ID, err)
	}
	r, err := routingOn(d.tx, d.c.AreaCode, quantity.DateOf(d.at))
	if err != nil {
		return err
	}
	name := r.directory.NameOf(d.c.AreaCode, d.part.DepartmentCode)
	d.act.Step, d.step = step, model.ComplaintStep{Step: step, DepartmentCode: d.part.DepartmentCode, DepartmentName: name}
	if err := d.saveStep(); err != nil || d.act.Danger == model.NoDanger {
		return err
	}
	return d.markDanger(d.act.Danger, "", "")
}

// checkHelperStep rejects an action that a co-handling department (协办) may not take now. It must first sign for (签收)
// the case and then answer, and the case must be open.
func (d *runningStep) checkHelperStep() error {
	allowed := map[model.HandlerState][]complaint.Step{model.PartAssigned: {complaint.Take},
		model.PartTaken: {complaint.Answer}}[d.part.State]
	if !d.c.Status.Open() {
		allowed = nil
	}
	return d.checkAllowed(append([]complaint.Step{}, allowed...))
}
