package complaints

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// FindForStaff returns a case that the caller may see, or else fault.ErrNotFound. Staff see the cases in their own
// area, but a department sees only those that it has been given, and its dangers. The same holds for a community and
// secret cases. Staff who may see a case may also see the cases merged into it, except secret ones that are kept from
// the community.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Complaint, error) {
	db := s.DB.Read(ctx)
	c, err := readCase(db, id)
	if err != nil {
		return nil, err
	}
	d := &runningStep{Service: s, ctx: ctx, tx: db, caller: caller, c: c}
	return c, d.checkOwnCase()
}

// FindOwn returns a case that the resident filed, or a neighbour's case that the resident joined.
func (s *Service) FindOwn(ctx context.Context, caller model.Caller, id string) (*model.Complaint, error) {
	return s.FindForStaff(ctx, caller, id)
}

// CaseView is the detail view of a case: decrypted, and limited to what its reader may see.
type CaseView struct {
	model.Complaint
	Said, Where  string
	Contact      string // the reporter's name, masked for staff
	Phone        string // the reporter's phone number, masked
	RatingSaid   string
	Estate       string
	CategoryName string
	Files        []model.File
	Steps        []StepView
	Handlers     []HandlerView
	Numbers      []model.EmergencyNumber
	Joined       int64
	Joins        bool // this is a neighbour's case that the reader joined
	Allowed      []complaint.Step

	IsCommunityFirst bool // the case is new, and its community will look at it first

	Street         string
	Actions        []string // actions open to the reader, besides the status transitions in Allowed
	Related        []RelatedCase
	WithoutAccount []PaperHandler

	Question   *DangerQuestion   // for the reporter: the pending follow-up question about a danger
	Host       *model.Complaint  // for a merged case: the case that the office works on instead
	OwnCaseID  string            // for a neighbour's case: ID of the reader's own case that was merged into it
	Merged     []CaseView        // for staff: the cases that were merged into this one
	Community  *model.Department // for the street: the community to which the case can be assigned
	StreetOnly string            // for a community: the reason why it may not answer the case directly

	Telephone *OfficeTelephone // for a resident: the office number to call while the case is overdue

	Wordless    bool   // the report has only a recording or photos
	SummarySaid string // a clerk's one-line summary of a report without text
	Gist        string // the list excerpt of a report without text
	Subject     string // for the reporter: the few words by which she is asked whether the case is done

	// Untold lists the people who reported the case and must still be told its outcome. Untold, Contractors and
	// ContractorText are set only for staff of the street office or the community.
	Untold         []UntoldReporter
	Contractors    []Contractor
	ContractorText string

	Outward       *Outward // for the street: what others read of an anonymous case
	ReporterHomes []string // for the street: the doors of the reporter of an open danger

	ComplexDays int // for the street: the time limit for a complex case, if assigning the case can apply it
}

// AwaitsCheck reports whether a clerk must still listen to a recording or look at photos that came without text
// (待听、待看), to decide if they show a danger (险情). For a merged case, the check is made on the case it was merged into.
func (o *CaseView) AwaitsCheck() bool {
	return o.Unchecked.Count > 0 && cmp.Or(o.Host, &o.Complaint).AwaitsCheck()
}

// StepView is a step in a case's history, with its text decrypted.
type StepView struct {
	model.ComplaintStep
	Said    string
	Files   []string
	Voice   string // ID of the voice note among Files
	TypedBy string // ID of the staff member who entered the step on a department's behalf; shown to staff only
}

// addFiles adds to the step those files in all that are attached to it.
func (step *StepView) addFiles(all []model.File) {
	for _, f := range all {
		if f.AboutID != step.ID {
			continue
		}
		step.Files = append(step.Files, f.ID)
		if isRecording(f) {
			step.Voice = f.ID
		}
	}
}

// HandlerView is a department that handles a case, as its lead (主办) or a co-handler (协办), with the department's name.
type HandlerView struct {
	model.ComplaintHandler
	Name string
}

// ReadCase returns the detail view of a case for the caller. The reporter sees the public steps, a neighbour who joined
// sees less, and a department sees the outward text.
func (s *Service) ReadCase(ctx context.Context, caller model.Caller, c *model.Complaint) (CaseView, error) {
	db := s.DB.Read(ctx)
	o, err := s.readReport(db, caller, c)
	if err != nil {
		return o, err
	}
	o.Allowed = c.Facts().Allowed(s.Now())
	danger := findDangerToCall(&o)
	r, err := routingOn(db, c.AreaCode, quantity.DateOf(s.Now()))
	if err != nil {
		return o, err
	}
	if category, there := r.findCategory(c.CategoryCode); there {
		o.CategoryName = category.Label
		o.ComplexDays = findComplexDays(c, category, s.Now())
	}
	parts, err := readParts(db, c.ID)
	if err != nil {
		return o, err
	}
	if o.Joined, err = countJoins(db, c.ID); err != nil {
		return o, err
	}
	for _, p := range parts {
		o.Handlers = append(o.Handlers, HandlerView{ComplaintHandler: p,
			Name: nameHandler(r.directory, c, p.DepartmentCode)})
	}
	street, _ := r.directory.FindStreet(c.AreaCode)
	o.Street = street.Name
	if o.IsCommunityFirst, err = isCommunityFirst(db, c); err != nil {
		return CaseView{}, err
	}
	isNeighbour := caller.Kind == model.ResidentSession && c.ResidentID != caller.ID
	if !isNeighbour {
		if err := s.addActions(db, caller, &o, r.directory.HasSeveral()); err != nil {
			return CaseView{}, err
		}
	}
	if o.Numbers, err = listNumbersToCall(db, c.AreaCode, danger, o.AwaitsCheck() && !isNeighbour); err != nil {
		return CaseView{}, err
	}
	if handled := cmp.Or(o.Host, c); caller.Kind == model.ResidentSession && handled.Overdue(s.Now()) {
		if o.Telephone, err = findOfficeTelephone(db, r.directory.Division, handled.AreaCode); err != nil {
			return CaseView{}, err
		}
		if c.Secret && !isNeighbour && o.Telephone != nil && o.Telephone.Office != "street" {
			o.Telephone = nil // The community would learn who she is.
		}
	}
	if isNeighbour {
		return s.readAsNeighbour(db, caller, &o)
	}
	return o, nil
}

// readReport returns a case with its text, files and steps, masked for the reader.
func (s *Service) readReport(db *gorm.DB, caller model.Caller, c *model.Complaint) (o CaseView, err error) {
	o.Complaint = *c
	if err := s.decryptCase(db, caller, &o); err != nil {
		return o, fmt.Errorf("read case %s: %w", c.ID, err)
	}
	if o.Files, err = files.List(db, FilesOf(c.ID)); err != nil {
		return o, err
	}
	if err := db.Raw("SELECT COALESCE((SELECT name FROM estates WHERE id = ?), '')", c.EstateID).
		Scan(&o.Estate).Error; err != nil {
		return o, fmt.Errorf("name the estate of case %s: %w", c.ID, err)
	}
	if o.Steps, err = s.readSteps(db, caller, c); err != nil {
		return o, err
	}
	if audienceOf(caller, c) != insiders { // Her rating's words are read like any other that she added.
		o.RatingSaid = findRatingText(o.Steps, c)
	}
	return o, nil
}

// findRatingText returns the text that came with the reporter's standing rating.
func findRatingText(steps []StepView, c *model.Complaint) string {
	for _, step := range slices.Backward(steps) {
		isRating := step.Step == complaint.Rate || step.Step == complaint.Reopen
		if isRating && step.ActorID == c.ResidentID && c.RatingWords != "" {
			return step.Said
		}
	}
	return ""
}

// readSteps returns the steps of a case as the caller may read them.
func (s *Service) readSteps(db *gorm.DB, caller model.Caller, c *model.Complaint) ([]StepView, error) {
	rows, err := readHistory(db, c.ID)
	if err != nil {
		return nil, err
	}
	filter, err := s.newStepFilter(db, caller, c, rows)
	if err != nil {
		return nil, err
	}
	ids := slicex.Map(rows, func(c model.ComplaintStep) string { return c.ID })
	papers, err := files.ListOf(db, FilesOfStep("").Type, ids)
	if err != nil {
		return nil, err
	}
	out := make([]StepView, 0, len(rows))
	for _, row := range rows {
		if caller.Kind == model.ResidentSession && !row.OpenToResident {
			continue
		}
		step := StepView{ComplaintStep: row, Files: []string{}}
		if caller.Kind != model.ResidentSession || !slices.Contains(stepsWithoutText, row.Step) {
			if step.Said, err = filter.read(&row); err != nil {
				return nil, err
			}
			step.addFiles(papers)
		}
		if caller.Kind == model.StaffSession && row.TypedOffice != "" {
			step.TypedBy = row.ActorID
		}
		out = append(out, step)
	}
	return out, nil
}

// FileAbout returns the record in which to look for the attachment fileID of a case (诉求件). That record is the history
// step that has the file, if the caller may see the step's files, and otherwise the case itself. A neighbour who only
// joined the case (我也遇到) may not see the case's own files, and gets fault.ErrNotFound instead.
func (s *Service) FileAbout(ctx context.Context, caller model.Caller, c *model.Complaint,
	fileID string) (model.About, error) {
	neighbour := caller.Kind == model.ResidentSession && c.ResidentID != caller.ID
	steps, err := s.readSteps(s.DB.Read(ctx), caller, c)
	if err != nil {
		return model.About{}, err
	}
	if caller.Kind == model.ResidentSession && !neighbour {
		chain, err := loadChain(s.DB.Read(ctx), c, readCase)
		if err != nil {
			return model.About{}, err
		}
		ofHost, err := s.readHostSteps(s.DB.Read(ctx), caller, chain)
		if err != nil {
			return model.About{}, err
		}
		steps = append(steps, ofHost...)
	}
	for _, step := range steps {
		if neighbour {
			step = newNeighbourStep(step)
		}
		if slices.Contains(step.Files, fileID) {
			return FilesOfStep(step.ID), nil
		}
	}
	if neighbour {
		return model.About{}, fault.ErrNotFound
	}
	return FilesOf(c.ID), nil
}
