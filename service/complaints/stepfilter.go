package complaints

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

// anyDepartment is the reader of what leaves the street on paper. It has no words of its own.
var anyDepartment = model.Caller{Kind: model.StaffSession, Role: model.RoleDepartment}

// stepFilter decrypts the texts of a case's steps as one reader may read them. A step may name the reporter of any case
// that is merged into it, and repeat what she wrote in a message.
type stepFilter struct {
	*Service
	caller model.Caller
	c      *model.Complaint
	office string    // the reader's office, whose own words are not filtered; empty if the reader has none
	hidden redaction // for the words of residents
	staff  staffRedaction
}

// newStepFilter returns the filter with which the caller reads the given steps of case c.
func (s *Service) newStepFilter(db *gorm.DB, caller model.Caller, c *model.Complaint,
	steps []model.ComplaintStep) (*stepFilter, error) {
	f := &stepFilter{Service: s, caller: caller, c: c}
	if caller.Role == model.RoleStreet {
		return f, nil
	}
	merged, err := listAllMerged(db, c.ID)
	if err != nil {
		return nil, err
	}
	cases := append(merged, *c)
	isDenied := func(one model.Complaint) bool { return audienceOf(caller, &one).isDenied(&one) }
	denied := slicex.Filter(cases, isDenied)
	isFiltered := len(denied) > 0 || audienceOf(caller, c) != insiders
	hasOffice := caller.Role == model.RoleCommunity || caller.Department != ""
	if isFiltered && hasOffice {
		if f.office, err = s.officeOf(db, caller); err != nil {
			return nil, err
		}
	}
	if len(denied) == 0 {
		return f, nil
	}
	if err := f.learnReporters(db, denied); err != nil {
		return nil, err
	}
	return f, f.learnRegister(db, denied, steps)
}

// learnReporters collects what identifies the reporters of some cases.
func (f *stepFilter) learnReporters(db *gorm.DB, denied []model.Complaint) error {
	redactions, err := f.readRedactions(db, denied, readerOf(f.caller))
	if err != nil {
		return err
	}
	later, err := f.readLaterTexts(db, denied)
	if err != nil {
		return err
	}
	for _, one := range denied {
		r := redactions[one.ID]
		r.learnFrom(strings.Join(later[one.ID], "。\n"))
		f.hidden.include(r)
	}
	f.staff = staffRedaction{redaction: f.hidden}
	return nil
}

// learnRegister looks up the listed owners that staff name in some steps, and the reporters' numbers if staff give any.
func (f *stepFilter) learnRegister(db *gorm.DB, denied []model.Complaint, steps []model.ComplaintStep) error {
	var written strings.Builder
	for i := range steps {
		if steps[i].ActorKind == string(model.ResidentSession) || f.isOwn(&steps[i]) {
			continue
		}
		text, err := f.decryptStep(&steps[i])
		if err != nil {
			return err
		}
		written.WriteString(narrowText(text) + "\n")
	}
	estates := slicex.Map(append(denied, *f.c), func(c model.Complaint) string { return c.EstateID })
	var err error
	if f.staff.owners, err = registry.FindOwnerNames(db, f.Vault, estates, written.String()); err != nil {
		return err
	}
	if !digitRun.MatchString(written.String()) {
		return nil
	}
	for i := range denied {
		numbers, err := f.readReporterNumbers(db, &denied[i])
		if err != nil {
			return err
		}
		f.staff.numbers = slices.Concat(f.staff.numbers, numbers)
	}
	return nil
}

// readReporterNumbers returns the telephone numbers that the case, the reporter's account and her homes have.
func (s *Service) readReporterNumbers(db *gorm.DB, c *model.Complaint) ([]string, error) {
	_, phone, err := s.decryptContact(c)
	if err != nil {
		return nil, err
	}
	numbers, err := registry.ReadKnownNumbers(db, s.Vault, c.ResidentID, c.VisitHomeID)
	if err != nil || c.ResidentID == "" {
		return append(numbers, phone), err
	}
	own, err := s.readAccountPhone(db, c.ResidentID)
	return append(numbers, phone, own), err
}

func (s *Service) readAccountPhone(db *gorm.DB, residentID string) (string, error) {
	resident, err := identity.FindResident(db, residentID)
	if err != nil {
		return "", err
	}
	phone, err := s.Vault.Decrypt(residentPhone, resident.Phone)
	if err != nil {
		return "", fmt.Errorf("read a resident's phone: %w", err)
	}
	return phone, nil
}

func (s *Service) decryptStep(step *model.ComplaintStep) (string, error) {
	text, err := s.Vault.Decrypt(stepWords, step.Words)
	if err != nil {
		return "", fmt.Errorf("read a step of case %s: %w", step.ComplaintID, err)
	}
	return text, nil
}

// isOwn reports whether the reader's office wrote a step. It reads that as it wrote it, or it could write some doors or
// names, and see which one is hidden.
func (f *stepFilter) isOwn(step *model.ComplaintStep) bool {
	return f.office != "" && f.office == cmp.Or(step.TypedOffice, step.ActorName)
}

// filters reports whether the reader gets less of a step's text than was written.
func (f *stepFilter) filters(step *model.ComplaintStep) bool {
	switch {
	case f.isOwn(step):
		return false
	case audienceOf(f.caller, f.c) != insiders:
		return true
	case f.caller.Kind == model.ResidentSession: // She is a neighbour to the reporters of merged cases.
		isToHer := slices.Contains(privateSteps, step.Step) || step.Step == complaint.Reopen
		return f.hidden.hidesPerson && !isToHer
	}
	return f.hidden.hidesPerson // A secret case is merged into this one.
}

// read returns the text of a step, as the reader may read it.
func (f *stepFilter) read(step *model.ComplaintStep) (string, error) {
	text, err := f.decryptStep(step)
	if err != nil || text == "" || !f.filters(step) {
		return text, err
	}
	isDenied := audienceOf(f.caller, f.c).isDenied(f.c)
	isSecretSplit := step.Step == model.StepSplit && f.c.Secret
	hasOutwardText := step.Step == model.StepSummarize || isSecretSplit // It is read as a case's report, if at all.
	switch {
	case isDenied && hasOutwardText:
		return "", nil
	case step.ActorKind != string(model.ResidentSession):
		return f.staff.apply(text), nil
	case step.Held:
		return heldText, nil
	case step.OutwardText != "" && isDenied:
		if text, err = f.Vault.Decrypt(stepOutward, step.OutwardText); err != nil {
			return "", fmt.Errorf("read an outward text of case %s: %w", step.ComplaintID, err)
		}
	}
	return redactReporter(text, f.hidden), nil
}
