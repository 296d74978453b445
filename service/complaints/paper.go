package complaints

import (
	"cmp"
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/county"
	"gongdi/service/support/messages"
)

var (
	errHasAccount = fault.New(fault.Conflict, "department_has_account", "该部门有账号，请由部门自己答复")
	errReplied    = fault.New(fault.Conflict, ErrStep.Code, "该部门的答复已经登记，有误请更正")
)

const notAHandler = "这件诉求没有派给该部门"

// PaperHandler is an assigned department that has no account, and so works from a printed assignment form (交办单).
type PaperHandler struct {
	Code     string `json:"code"`
	Name     string `json:"name"`
	Lead     bool   `json:"lead"`
	Answered bool   `json:"answered"`
}

// readParts returns the handler rows of a case, one per department, with the lead department first.
func readParts(db *gorm.DB, id string) (parts []model.ComplaintHandler, _ error) {
	const query = "SELECT * FROM complaint_handlers WHERE complaint_id = ? ORDER BY lead_part DESC, department_code"
	return store.All[model.ComplaintHandler](db, "the parts of case "+id, query, id)
}

// listPaperHandlers returns the departments that handle a complaint case on paper, because they currently have no staff
// account. The lead department comes first. It returns nil unless the case is assigned.
func listPaperHandlers(db *gorm.DB, c *model.Complaint) (handlers []PaperHandler, _ error) {
	if !c.Status.IsAssigned() {
		return nil, nil
	}
	parts, err := readParts(db, c.ID)
	if err != nil {
		return nil, err
	}
	staffed, err := messages.ListStaffedDesks(db, c.AreaCode)
	if err != nil {
		return nil, err
	}
	directory, err := county.ReadDirectory(db)
	if err != nil {
		return nil, err
	}
	for _, p := range parts {
		if !slices.Contains(staffed, p.DepartmentCode) {
			handlers = append(handlers, PaperHandler{Code: p.DepartmentCode, Lead: p.LeadPart,
				Name: nameHandler(directory, c, p.DepartmentCode), Answered: p.State == model.PartAnswered})
		}
	}
	return handlers, nil
}

// leadsSteps are the actions on a case that the street enters on behalf of a lead department (主办) without an account.
// Contacting the resident is not among them: the street does that in its own name.
var leadsSteps = []complaint.Step{complaint.Take, complaint.Return, complaint.Extend, complaint.Answer}

// findAuthor decides in whose name the current action on a case is recorded. If the street office enters it on behalf
// of a lead department (主办) that has no account, d.author is set to that department.
func (d *runningStep) findAuthor() error {
	if d.caller.Role != model.RoleStreet || d.act.InOwnName || !slices.Contains(leadsSteps, d.act.Step) {
		return nil
	}
	handlers, err := listPaperHandlers(d.tx, d.c)
	if len(handlers) > 0 && handlers[0].Lead {
		d.author = handlers[0].Name
	}
	return err
}

// RecordReply lets the street enter the answer to a case on behalf of a department that has no account. If the argument
// department is empty, the lead department (主办) is meant. The answer is dated now.
func (s *Service) RecordReply(ctx context.Context, caller model.Caller, id, department, text string,
	fileIDs []string) (*model.Complaint, error) {
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		if !d.c.Status.IsAssigned() {
			return d.refuseState()
		}
		code := cmp.Or(department, d.c.DepartmentCode)
		part, err := findPart(d.tx, id, code)
		if err != nil {
			return err
		}
		handlers, err := listPaperHandlers(d.tx, d.c)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(handlers, func(h PaperHandler) bool { return h.Code == code })
		d.act = StepRequest{Step: complaint.Answer, Words: text, Files: fileIDs}
		switch {
		case part == nil:
			return fault.InvalidField("body.department", notAHandler)
		case i < 0:
			return errHasAccount
		case handlers[i].Answered:
			return errReplied
		case handlers[i].Lead:
			return d.takeLeadStep(complaint.Answered)
		}
		d.part = part
		d.author = handlers[i].Name
		return d.saveHelperStep()
	})
}
