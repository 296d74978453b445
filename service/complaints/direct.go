package complaints

import (
	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

var (
	errStreetMustAnswer = fault.New(fault.Forbidden, "street_must_answer", "这件诉求社区不能直接答复")
	errHasHandler       = fault.New(fault.Conflict, ErrStep.Code, "这件诉求已经派单，请由承办单位答复")
)

// isFreeToAnswer reports whether a case's status and assignment let a street or community caller answer it directly:
// the case is open, and is not assigned to a department that must answer it instead. explainStreetOnly adds further
// limits for a community.
func isFreeToAnswer(caller model.Caller, c *model.Complaint) bool {
	if !c.Status.Open() || caller.Role != model.RoleStreet && caller.Role != model.RoleCommunity {
		return false
	}
	if !c.Status.IsAssigned() || model.IsCommunityHandler(c.DepartmentCode) || c.OutsideRecordID != "" {
		return true
	}
	return caller.Role == model.RoleStreet && c.DepartmentCode == model.StreetDepartment
}

// isOrdinary is the SQL condition that case c is an ordinary one, to which community staff may reply themselves (直接答复).
// It is false for cases that the street office must handle, such as dangers and 12345 hotline tickets (see
// explainStreetOnly). It is also false if, for example, a hotline ticket was merged directly into c. It does not follow
// longer chains of merges.
const isOrdinary = `c.danger = '' AND c.suspected_danger = '' AND c.came_by <> 'hotline_12345' AND c.reopened = 0
AND c.secret = 0 AND NOT EXISTS (SELECT 1 FROM complaints m WHERE m.merged_into = c.id
AND (m.suspected_danger <> '' OR m.came_by = 'hotline_12345' OR m.reopened > 0 OR m.secret = 1))`

// explainStreetOnly returns the message that explains why a community may not answer a case directly, or "" if it may.
// The answer would also close the cases merged into this one, so they are checked too.
func explainStreetOnly(db *gorm.DB, c *model.Complaint) (string, error) {
	const refusal = "，社区不能直接答复"
	if c.OutsideRecordID != "" { // answerObjection involves the street.
		return "", nil
	}
	if c.Danger != model.NoDanger {
		return "这是险情" + refusal, nil
	}
	merged, err := listAllMerged(db, c.ID)
	if err != nil {
		return "", err
	}
	for _, one := range append(merged, *c) {
		switch {
		case one.SuspectedDanger != model.NoDanger:
			return "这是疑似险情" + refusal, nil
		case one.Channel == model.ByHotline:
			return "涉及12345工单" + refusal, nil
		case one.Reopened > 0:
			return "居民要求过重办" + refusal, nil
		case one.Secret:
			return "涉及保密件" + refusal, nil
		}
	}
	return "", nil
}

// answerDirectly lets the street or community office answer a case itself, without assigning it first (直接答复). The
// caller's office is recorded as the one responsible for the case (主办).
func (d *runningStep) answerDirectly() error {
	c := d.c
	if !c.Status.Open() {
		return d.refuseState()
	}
	if !isFreeToAnswer(d.caller, c) {
		return errHasHandler
	}
	if err := d.prepareStep(d.act); err != nil {
		return err
	}
	office, err := d.findAnsweringOffice()
	if err != nil {
		return err
	}
	wasLead := c.Status.IsAssigned() && c.DepartmentCode == office.Code
	if d.caller.May(model.ConductCases) {
		if err := d.acceptCase(); err != nil {
			return err
		}
		d.step.Detail = "" // The resident would read the detail as part of the answer.
	}
	setLead(c, office)
	d.step.DepartmentCode = office.Code
	d.step.DepartmentName = office.Name
	if !wasLead {
		if err := d.insertHandlers(nil); err != nil {
			return err
		}
	}
	return d.finishStep(complaint.Answered)
}

func (d *runningStep) findAnsweringOffice() (model.Department, error) {
	if d.caller.Role == model.RoleStreet {
		return d.r.departments[model.StreetDepartment], nil
	}
	reason, err := explainStreetOnly(d.tx, d.c)
	if err != nil {
		return model.Department{}, err
	}
	if reason != "" {
		return model.Department{}, errStreetMustAnswer.WithDetail(reason)
	}
	return readCommunity(d.tx, d.c)
}

// releaseDirectAnswer removes a case's handlers and proposes the lead department from its category again. It is used
// when an answer that the street or community gave directly (直接答复) is withdrawn.
func (d *runningStep) releaseDirectAnswer() error {
	if err := d.deleteHandlers(); err != nil {
		return err
	}
	estate, err := d.findEstate()
	if err != nil {
		return err
	}
	d.r.resetLead(d.c, estate)
	return d.updateCase(d.tx, d.c)
}
