package complaints

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/document"
	"gongdi/service/support/county"
)

var errNotAssigned = fault.New(fault.Conflict, ErrStep.Code, "已派单、尚未答复的诉求才能打印交办单")

// PrintHandover writes the assignment form (交办单) of a case to w, and logs the printing. The form shows what a
// department's account would see, plus the reporter's phone number unless the case is anonymous.
//
// The form is addressed to the given department. By default it is addressed to the case's handling departments that
// have no account in Gongdi or, if there are none, to the lead department (主办).
func (s *Service) PrintHandover(ctx context.Context, caller model.Caller, c *model.Complaint, department string,
	w io.Writer) error {
	if !c.Status.IsAssigned() {
		return errNotAssigned
	}
	asDepartment := caller
	asDepartment.Role = model.RoleDepartment
	o, err := s.ReadCase(ctx, asDepartment, c)
	if err != nil {
		return err
	}
	h := newHandover(&o)
	if h.Recipients = chooseRecipients(&o, department); len(h.Recipients) == 0 {
		return fault.InvalidField("query.department", notAHandler)
	}
	if err := s.addIssuer(s.DB.Read(ctx), caller, &h); err != nil {
		return err
	}
	if h.CaseAssignmentReport, err = s.newHandoverReport(ctx, &o); err != nil {
		return err
	}
	for i := range o.Merged {
		report, err := s.newHandoverReport(ctx, &o.Merged[i])
		if err != nil {
			return err
		}
		h.Merged = append(h.Merged, report)
	}
	err = s.Audit.CommitOn(ctx, caller, model.ConductCases, c, "print", "")
	if err != nil {
		return err
	}
	return document.WriteCaseAssignment(w, h)
}

func chooseRecipients(o *CaseView, department string) (names []string) {
	if department == "" && len(o.WithoutAccount) > 0 {
		return slicex.Map(o.WithoutAccount, func(h PaperHandler) string { return h.Name })
	}
	for _, handler := range o.Handlers {
		if handler.DepartmentCode == cmp.Or(department, o.DepartmentCode) {
			names = append(names, handler.Name)
		}
	}
	return names
}

func newHandover(o *CaseView) document.CaseAssignment {
	h := document.CaseAssignment{Category: o.CategoryName, Due: formatDeadline(&o.Complaint),
		Danger: DangerWords[o.Danger],
		Clause: o.Clause}
	if o.Danger == model.NoDanger && o.SuspectedDanger != model.NoDanger {
		h.Danger = "疑似险情（" + DangerWords[o.SuspectedDanger] + "），诉求人称当时无人处于危险中"
	}
	if len(o.Handlers) > 0 {
		h.Lead = o.Handlers[0].Name
	}
	// A case that was reopened after a merge or a direct answer has no assignment among its steps.
	h.Instruction = "诉求人要求重办，请继续办理。"
	h.AssignedOn = quantity.DateOf(o.DueFrom)
	for _, step := range o.Steps {
		if step.Step == complaint.Assign {
			h.Instruction = step.Said
			h.AssignedOn = quantity.DateOf(step.At)
		}
	}
	return h
}

// newHandoverReport returns one reporter's text, photos and contact details for the assignment form (交办单).
func (s *Service) newHandoverReport(ctx context.Context, o *CaseView) (document.CaseAssignmentReport, error) {
	h := document.CaseAssignmentReport{Number: o.Number, Place: strings.TrimSpace(o.Street + o.Estate + " " + o.Where),
		Filed: quantity.InstantWords(o.FiledAt), Text: describeMatter(o.Said, o.SummarySaid)}
	for _, step := range o.Steps {
		switch step.Step {
		case model.StepMessage, complaint.Reopen, model.StepWithdrawAnswer:
			h.Additions = append(h.Additions,
				quantity.InstantWords(step.At)+" "+cmp.Or(step.ActorName, "诉求人")+StepWords[step.Step]+"："+step.Said)
		case model.StepSplit:
			if step.Said != "" {
				h.Additions = append(h.Additions, "已另案办理的事项："+step.Said)
			}
		default:
		}
	}
	if err := s.addContact(o, &h); err != nil {
		return h, err
	}
	err := s.addPhotos(ctx, o, &h)
	return h, err
}

func (s *Service) addIssuer(db *gorm.DB, caller model.Caller, h *document.CaseAssignment) (err error) {
	if h.Issuer, err = s.officeOf(db, caller); err != nil {
		return err
	}
	area, err := county.ReadArea(db, caller.AreaCode)
	if err != nil {
		return err
	}
	h.Telephone = area.Telephone
	return nil
}

func (s *Service) addContact(o *CaseView, h *document.CaseAssignmentReport) error {
	if o.Secret {
		h.Contact = "保密，请勿向被反映人出示本单；请通过交办单位联系"
		return nil
	}
	if o.Anonymous || o.ContactPhone == "" {
		h.Contact = "未向承办单位留电话，请通过交办单位联系"
		return nil
	}
	phone, err := s.Vault.Decrypt(contactPhone, o.ContactPhone)
	if err != nil {
		return fmt.Errorf("read the contact of case %s: %w", o.ID, err)
	}
	h.Contact = strings.TrimSpace(o.Contact + " 电话 " + phone)
	return nil
}

func (s *Service) addPhotos(ctx context.Context, o *CaseView, h *document.CaseAssignmentReport) error {
	all := []model.About{FilesOf(o.ID)}
	for _, step := range o.Steps {
		if step.Step == model.StepMessage || step.Step == complaint.Reopen || step.Step == complaint.Assign {
			all = append(all, FilesOfStep(step.ID))
		}
	}
	for _, about := range all {
		attached, err := files.List(s.DB.Read(ctx), about)
		if err != nil {
			return err
		}
		for _, f := range attached {
			if !strings.HasPrefix(f.MediaType, "image/") {
				h.OtherFiles++
				continue
			}
			_, photo, err := s.Files.Thumbnail(ctx, about, f.ID)
			if err != nil {
				return err
			}
			h.Photos = append(h.Photos, photo)
		}
	}
	return nil
}
