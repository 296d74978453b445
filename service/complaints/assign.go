package complaints

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
)

// assignCase assigns the case to its lead department (主办) and co-handlers (协办). It copies the promised time limit into
// the case, so that later changes to the category do not affect it.
func (d *runningStep) assignCase() error {
	c := d.c
	dueBefore := c.DueAt
	if err := d.passOnReport(); err != nil {
		return err
	}
	if d.act.Category != "" && d.act.Category != c.CategoryCode {
		if err := d.changeCategory(); err != nil {
			return err
		}
	}
	category, there := d.r.findCategory(c.CategoryCode)
	if !there { // The category has since been retired.
		category = model.Category{Code: c.CategoryCode, ContactDays: 2, ComplexDays: c.ResolveDays}
	}
	helpers, err := d.chooseLead(category)
	if err != nil {
		return err
	}
	if d.act.Complex && c.Danger == model.NoDanger {
		if err := d.applyComplexTerm(category, dueBefore); err != nil {
			return err
		}
	}
	receipt := term.OfficeHours{Closes: c.Closes}
	contact, back := d.cal.Deadline(d.at, category.ContactDays, receipt).At.UTC(),
		d.cal.Deadline(d.at, 1, receipt).At.UTC()
	c.AssignedAt, c.ContactDueAt, c.ReturnDueAt = &d.at, &contact, &back
	c.Final = c.Returns >= complaint.MostReturned
	c.Promise = describeTerm(c)
	d.step.Detail += "由" + c.DepartmentName + "办理，" + c.Promise
	d.step.DepartmentCode, d.step.DepartmentName = c.DepartmentCode, c.DepartmentName
	return d.insertHandlers(helpers)
}

// applyComplexTerm gives the case its category's time limit for complex cases (复杂事项期限). It refuses once the deadline
// dueBefore has passed, or a late case would be in time again.
func (d *runningStep) applyComplexTerm(category model.Category, dueBefore time.Time) error {
	c := d.c
	if d.at.After(dueBefore) {
		return fault.InvalidField("body.complex", "这件诉求已经超期，不能再改按复杂事项期限办理")
	}
	c.ResolveDays = max(c.ResolveDays, category.ComplexDays)
	renewTerm(c, d.at, d.cal)
	d.isProlonged = c.DueAt.After(dueBefore)
	if d.isProlonged {
		d.step.Detail += "属复杂事项，"
	}
	return nil
}

// findComplexDays returns the time limit for complex cases in working days, or 0 if assigning the case now could not
// move its deadline: it is overdue, has that limit already, or has a deadline that does not come from its category.
func findComplexDays(c *model.Complaint, category model.Category, now time.Time) int {
	_, mayAssign := c.Facts().Next(complaint.Assign, now)
	hasOtherDeadline := c.Danger != model.NoDanger || c.CentreDueAt != nil || c.HasConcernTerm || c.MergedDueAt != nil
	if !mayAssign || hasOtherDeadline || c.Overdue(now) || category.ComplexDays <= c.ResolveDays {
		return 0
	}
	return category.ComplexDays
}

// chooseLead sets the lead department (主办) of an assignment and returns the codes of the co-handlers (协办).
func (d *runningStep) chooseLead(category model.Category) ([]string, error) {
	c := d.c
	code := cmp.Or(d.act.Department, c.DepartmentCode)
	named, there := d.r.departments[code]
	toCommunity := code == model.CommunityHandler(c.AreaCode) || code == ownCommunity && !there
	switch {
	case toCommunity:
		if err := d.giveToCommunity(); err != nil {
			return nil, err
		}
	case code == c.DepartmentCode:
	case there:
		setLead(c, named)
	default:
		return nil, d.r.refuseDepartment("body.department")
	}
	helpers := d.act.Co
	if helpers == nil && !toCommunity {
		helpers = slicex.Map(d.r.helpersOf(category), func(h model.Department) string { return h.Code })
		if c.Warranty && category.DepartmentCode != model.StreetDepartment {
			helpers = append(helpers, category.DepartmentCode)
		}
	}
	for i, code := range helpers {
		if _, there := d.r.departments[code]; !there {
			return nil, d.r.refuseDepartment(fmt.Sprintf("body.co[%d]", i))
		}
	}
	return helpers, nil
}

// insertHandlers replaces the case's handler rows with one for the lead department and one for each co-handler.
func (d *runningStep) insertHandlers(helpers []string) error {
	c := d.c
	if err := d.deleteHandlers(); err != nil {
		return err
	}
	parts := []model.ComplaintHandler{{ComplaintID: c.ID, DepartmentCode: c.DepartmentCode, Round: c.Round, LeadPart: true,
		State: model.PartAssigned, At: d.at}}
	for _, code := range helpers {
		if !slices.ContainsFunc(parts, func(p model.ComplaintHandler) bool { return p.DepartmentCode == code }) {
			parts = append(parts, model.ComplaintHandler{ComplaintID: c.ID, DepartmentCode: code, Round: c.Round,
				State: model.PartAssigned, At: d.at})
		}
	}
	return store.Create(d.tx, "assign case "+c.ID, &parts)
}

// clearAssignment removes the dates of a case's assignment, before it is assigned anew.
func clearAssignment(c *model.Complaint) {
	c.AssignedAt = nil
	c.ContactDueAt = nil
	c.ReturnDueAt = nil
	c.Extended = c.ExtensionDays > 0 // A pending extension request lapses.
}

func (d *runningStep) deleteHandlers() error {
	return store.Exec(d.tx, "end the parts of case "+d.c.ID, "DELETE FROM complaint_handlers WHERE complaint_id = ?",
		d.c.ID)
}
