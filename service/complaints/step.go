package complaints

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
	"gongdi/service/support/calendar"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
	"gongdi/service/support/messages"
)

// ErrStep refuses a step that the state does not allow; it carries the state,
// the steps that it allows, and in words who was there first.
var ErrStep = fault.New(fault.Conflict, "step_not_allowed", "这件事现在不能进行这一步")

// StepRequest is what somebody does with a case. Which fields a step reads, it says;
// all but the words may be left out.
type StepRequest struct {
	Step       complaint.Step
	Words      string
	Files      []string
	Category   string               // accept, assign: the right one
	Danger     model.Danger         // any step that leaves the case open: marks it
	Department string               // assign: the lead, else the category's
	Co         []string             // assign: who helps, else the category's
	Complex    bool                 // assign: the longer term of the category
	Reason     string               // refuse: code of a lawful one, else found from the words
	Clause     string               // return: whose duty it is, else the department's own duties are cited
	Days       *int                 // extend, decide-extension: working days, else the most there is
	Granted    *bool                // decide-extension: true unless said otherwise
	Result     model.CallBackResult // call-back: resolved unless said otherwise
	Into       string               // merge: the id or number of the other case
	InOwnName  bool                 // the street acts for itself, although the lead has no account
	Direct     bool                 // answer: the street or a community answers a case that no department has
	Told       bool                 // answer, refuse: the case's own reporter knows of it already
	Stars      int                  // rate, reopen
	Resolved   bool                 // rate
}

// runningStep is a step under way, in its transaction.
type runningStep struct {
	*Service
	ctx    context.Context
	tx     *gorm.DB
	caller model.Caller
	act    StepRequest
	c      *model.Complaint
	chain  mergeChain // c and the cases into which it is merged
	at     time.Time
	step   model.ComplaintStep
	cal    term.Calendar
	r      *routing
	part   *model.ComplaintHandler // the caller's own, when it helps
	joined *model.ComplaintJoin    // of a neighbour who has met the same
	author string                  // the department without an account whose step the street types
}

// rightOf says what a member of staff needs for a step.
var rightOf = map[complaint.Step]model.Right{
	complaint.Accept: model.ConductCases, complaint.Refuse: model.ConductCases, complaint.Assign: model.ConductCases,
	complaint.DecideExtension: model.ConductCases, complaint.Merge: model.ConductCases,
	complaint.Archive: model.ConductCases,
	complaint.Take:    model.HandleCases, complaint.Return: model.HandleCases, complaint.Contact: model.HandleCases,
	complaint.Extend: model.HandleCases, complaint.Answer: model.HandleCases, complaint.CallBack: model.CallBackCases,
	model.StepCoTake: model.HandleCases, model.StepCoAnswer: model.HandleCases,
	model.StepLiftDanger: model.ConductCases, model.StepTransfer: model.ConductCases,
	model.StepUnmerge: model.ConductCases, model.StepWithdrawAnswer: model.ConductCases,
	model.StepSplit: model.ConductCases, model.StepMessage: model.ReadComplaints,
	model.StepProposeAnswer: model.HandleCases, model.StepRuleOutDanger: model.MarkDangers,
	model.StepSummarize: model.HandleCases, model.StepTell: model.CallBackCases, model.StepUnreached: model.CallBackCases,
}

// RightOf says what a member of staff needs for a step. A community may merge and unmerge some cases too;
// the audit log has those steps under the street's right.
func RightOf(step complaint.Step) model.Right {
	if step == complaint.Merge || step == model.StepUnmerge {
		return model.FileComplaints
	}
	return rightOf[step]
}

// TakeStep takes a step with a case. The state is judged before anything that came
// with the step: what it does not allow is ErrStep.
func (s *Service) TakeStep(ctx context.Context, caller model.Caller, id string,
	act StepRequest) (*model.Complaint, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Complaint, error) {
		c, err := s.takeStep(ctx, tx, caller, id, act)
		if err == nil && caller.Kind == model.ResidentSession {
			err = messages.Answered(tx, caller.ID, "complaint", id)
		}
		return c, err
	})
}

func (s *Service) takeStep(ctx context.Context, tx *gorm.DB, caller model.Caller, id string,
	act StepRequest) (*model.Complaint, error) {
	d, err := s.beginStep(ctx, tx, caller, id)
	if err != nil {
		return nil, err
	}
	d.act = act
	if err := d.turnToOwnCase(s.lockCase); err != nil {
		return nil, err
	}
	c := d.c
	switch {
	case d.part != nil && !d.part.LeadPart:
		return c, d.takeHelperStep()
	case d.joined != nil:
		return c, d.rateForOneself()
	case d.isMergedReporter():
		return c, d.takeMergedStep()
	case c.OutsideRecordID != "" && act.Step == complaint.Answer:
		return c, d.answerObjection()
	case act.Direct && act.Step == complaint.Answer && caller.Role != model.RoleDepartment:
		return c, d.answerDirectly()
	}
	if err := d.checkCommunityStep(); err != nil {
		return nil, err
	}
	to, ok := c.Facts().Next(act.Step, d.at)
	if !ok {
		return nil, d.refuseState()
	}
	if act.Step == complaint.Merge {
		if err := d.checkMayMerge(c); err != nil {
			return nil, err
		}
	}
	return c, d.takeLeadStep(to)
}

// beginStep locks a case that is the caller's to touch.
func (s *Service) beginStep(ctx context.Context, tx *gorm.DB, caller model.Caller, id string) (*runningStep, error) {
	c, err := s.lockCase(tx, id)
	if err != nil {
		return nil, err
	}
	d := &runningStep{Service: s, ctx: ctx, tx: tx, caller: caller, c: c, at: s.Now()}
	if err := d.checkOwnCase(); err != nil {
		return nil, err
	}
	d.chain, err = loadChain(tx, c, s.lockCase)
	return d, err
}

// changeCase runs change on a case of the caller's under its lock, and returns the case that d.c then names.
func (s *Service) changeCase(ctx context.Context, caller model.Caller, id string,
	change func(d *runningStep) error) (*model.Complaint, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Complaint, error) {
		d, err := s.beginStep(ctx, tx, caller, id)
		if err != nil {
			return nil, err
		}
		err = change(d)
		return d.c, err
	})
}

// changeOpenCase is changeCase for a case that is still owed an answer.
func (s *Service) changeOpenCase(ctx context.Context, caller model.Caller, id string,
	change func(*runningStep) error) (*model.Complaint, error) {
	return s.changeCase(ctx, caller, id, func(d *runningStep) error {
		if !d.c.Status.Open() {
			return d.refuseState()
		}
		return change(d)
	})
}

func (d *runningStep) refuseState() error { return d.refuseStep(d.c.Facts().Allowed(d.at)) }

// prepareStep validates a step's text, and loads the calendar and the routing.
func (d *runningStep) prepareStep(act StepRequest) (err error) {
	if d.caller.Kind != "" && !needsNoWords(act.Step) {
		if err := checkWords(act.Words); err != nil {
			return err
		}
	}
	d.act = act
	d.step = model.ComplaintStep{Step: act.Step, DepartmentCode: d.c.DepartmentCode, DepartmentName: d.c.DepartmentName}
	d.c.UpdatedAt = d.at
	if d.cal, err = calendar.Load(d.tx, quantity.DateOf(d.c.DueFrom)); err != nil {
		return err
	}
	d.r, err = routingOn(d.tx, d.c.AreaCode, quantity.DateOf(d.at))
	return err
}

// takeLeadStep takes a step that moves the case itself to a state.
func (d *runningStep) takeLeadStep(to complaint.State) error {
	if err := d.prepareStep(d.act); err != nil {
		return err
	}
	if err := d.findAuthor(); err != nil {
		return err
	}
	return d.finishStep(to)
}

// finishStep applies and stores a lawful step, with the danger that came with it.
func (d *runningStep) finishStep(to complaint.State) error {
	isClosing := d.c.Status.Open() && !to.Open() && to != complaint.Merged
	d.c.Status = to
	d.c.DangerLowerable = false
	if isClosing {
		if err := d.endConversations(); err != nil {
			return err
		}
		if err := d.awaitCalls(); err != nil {
			return err
		}
	}
	marked, err := d.setDangerOfStep()
	if err != nil {
		return err
	}
	if err := d.applyStep(); err != nil {
		return err
	}
	if d.caller.Kind == model.StaffSession && d.act.Step != complaint.Return {
		cancelRobot(d.c)
	}
	scheduleNextCheck(d.c, d.cal)
	if err := d.saveStep(); err != nil {
		return err
	}
	switch {
	case marked:
		return d.saveDanger(d.c, "", "")
	case isClosing && d.isToldWithStep():
		return d.saveSideStep(model.StepTell, "")
	}
	return nil
}

// saveSideStep stores the case with a step of the caller's own that leaves its state as it is.
func (d *runningStep) saveSideStep(step complaint.Step, words string) error {
	d.c.UpdatedAt = d.at
	d.author = ""
	d.act = StepRequest{Step: step, Words: words}
	d.step = model.ComplaintStep{Step: step}
	return d.saveStep()
}

// CheckStep refuses a step that the state of a case does not allow, before anything
// that came with it is read. TakeStep judges again, under the lock.
func (s *Service) CheckStep(ctx context.Context, caller model.Caller, id string, step complaint.Step) error {
	db := s.DB.Read(ctx)
	c, err := readCase(db, id)
	if err != nil {
		return err
	}
	d := &runningStep{Service: s, ctx: ctx, tx: db, caller: caller, act: StepRequest{Step: step}, c: c, at: s.Now()}
	if err := d.checkOwnCase(); err != nil {
		return err
	}
	if d.chain, err = loadChain(db, c, readCase); err != nil {
		return err
	}
	if err := d.turnToOwnCase(readCase); err != nil {
		return err
	}
	switch {
	case d.part != nil && !d.part.LeadPart:
		return d.checkHelperStep()
	case d.joined != nil:
		return d.mayRate()
	case d.isMergedReporter():
		_, err := d.checkMergedStep()
		return err
	case step == complaint.Answer && isFreeToAnswer(caller, c):
		return nil // only the body says whether it is a direct answer
	case step != complaint.Answer: // who comes second with a direct answer is told who was first
		if err := d.checkCommunityStep(); err != nil {
			return err
		}
	}
	if _, ok := c.Facts().Next(step, d.at); !ok {
		return d.refuseState()
	}
	return nil
}

// needsNoWords are the steps that may be taken without a word.
func needsNoWords(step complaint.Step) bool {
	return step == complaint.Rate || step == complaint.Archive
}

// checkOwnCase refuses, with not found, a case that is not the caller's to touch, and
// finds the department's part in it.
//
// Choice: a case is a department's own from the moment that the duties lead it
// there, or it has a part in it, until it leads to another (docs/adr/0018).
// Staff who can open a case can open those that are merged into it.
func (d *runningStep) checkOwnCase() error {
	err := d.findOwnPart()
	if !errors.Is(err, fault.ErrNotFound) || d.caller.Kind != model.StaffSession || d.c.MergedInto == "" {
		return err
	}
	host, err := readCase(d.tx, d.c.MergedInto)
	if err != nil {
		return err
	}
	return (&runningStep{Service: d.Service, tx: d.tx, caller: d.caller, c: host}).checkOwnCase()
}

func (d *runningStep) findOwnPart() error {
	switch {
	case d.caller.Kind == "": // the clock
		return nil
	case d.caller.Kind == model.ResidentSession:
		if d.c.ResidentID == d.caller.ID {
			return nil
		}
		joined, err := joinOf(d.tx, d.c, d.caller, d.Now())
		d.joined = joined
		return err
	case !d.caller.Covers(d.c.AreaCode):
		return fault.ErrNotFound
	case d.caller.Role != model.RoleDepartment:
		return nil
	}
	var parts []model.ComplaintHandler
	if err := d.tx.Raw(partOf, d.c.ID, d.caller.Department).Scan(&parts).Error; err != nil {
		return fmt.Errorf("find a department's part in case %s: %w", d.c.ID, err)
	}
	switch {
	case len(parts) > 0:
		d.part = &parts[0]
	case d.c.DepartmentCode != d.caller.Department:
		return fault.ErrNotFound
	}
	return nil
}

const partOf = "SELECT * FROM complaint_handlers WHERE complaint_id = ? AND department_code = ?"

// refuseStep says what a case allows now, and who was there first.
func (d *runningStep) refuseStep(allowed []complaint.Step) error {
	e := *ErrStep
	subject := "这件诉求"
	if d.caller.Kind == model.ResidentSession {
		subject = "这件事"
	}
	e.Detail = subject + "现在是“" + StatusWords[d.c.Status] + "”"
	var last []model.ComplaintStep
	if err := d.tx.Raw(`SELECT * FROM complaint_steps WHERE complaint_id = ? AND status = ? AND step <> ?
ORDER BY number DESC LIMIT 1`, d.c.ID, d.c.Status, model.StepMessage).Scan(&last).Error; err != nil {
		return fmt.Errorf("read the last step of case %s: %w", d.c.ID, err)
	}
	if len(last) > 0 {
		e.Detail += "（" + strings.TrimSpace(messages.FormatInstant(last[0].At)+" "+last[0].ActorName) + "）"
	}
	if len(allowed) == 0 {
		e.Detail += "，没有可以进行的步骤"
		return e.Carrying("allowed", allowed).Carrying("state", d.c.Status)
	}
	names := make([]string, 0, len(allowed))
	for _, step := range allowed {
		names = append(names, StepWords[step])
	}
	e.Detail += "，可以进行的是：" + strings.Join(names, "、")
	return e.Carrying("allowed", allowed).Carrying("state", d.c.Status)
}

// saveStep writes the case and the step, and tells who is concerned.
func (d *runningStep) saveStep() error {
	c := d.c
	if err := d.updateCase(d.tx, c); err != nil {
		return err
	}
	d.step.ActorName = d.author
	d.step.OpenToResident = !slices.Contains(hiddenSteps, d.act.Step)
	if err := d.insertStep(d.tx, d.caller, c, &d.step, d.act.Words); err != nil {
		return err
	}
	if err := files.Attach(d.tx, d.caller, StepPapers(d.step.ID), d.act.Files, "body.file_ids"); err != nil {
		return err
	}
	if err := d.notifyResident(); err != nil {
		return err
	}
	if err := d.notifyDesks(); err != nil {
		return err
	}
	if d.caller.Kind != model.StaffSession {
		return nil
	}
	return d.Audit.RecordOn(d.ctx, d.tx, d.caller, rightOf[d.act.Step], c,
		strings.ReplaceAll(string(d.act.Step), "-", "_"), "")
}

func (s *Service) updateCase(tx *gorm.DB, c *model.Complaint) error {
	if err := tx.Select("*").Where("id = ?", c.ID).UpdateColumns(c).Error; err != nil {
		return fmt.Errorf("save case %s: %w", c.ID, err)
	}
	if err := recordMergedChange(tx, c); err != nil {
		return err
	}
	return recordChange(tx, c)
}

// recordChange marks the overview's figures as out of date; cases also decide
// whether an estate is to be renewed.
func recordChange(tx *gorm.DB, c *model.Complaint) error {
	if err := figurelog.Record(tx, figurelog.Cases, c.AreaCode); err != nil {
		return err
	}
	return figurelog.Record(tx, figurelog.Estate, c.EstateID)
}

// insertStep adds a step to a case's history, with who took it. A step that already names an office
// was typed for it by the caller.
func (s *Service) insertStep(tx *gorm.DB, caller model.Caller, c *model.Complaint, step *model.ComplaintStep,
	words string) error {
	step.ActorKind, step.ActorID = string(caller.Kind), caller.ID
	office, err := s.officeOf(tx, caller)
	if err != nil {
		return err
	}
	if step.ActorName == "" {
		step.ActorName = office
	} else {
		step.TypedOffice = office
	}
	step.Status = c.Status
	step.At = s.Now()
	return s.appendStep(tx, c, step, words)
}

// appendStep stores a step as the last of a case's history.
func (s *Service) appendStep(tx *gorm.DB, c *model.Complaint, step *model.ComplaintStep, words string) error {
	var last int
	if err := tx.Raw("SELECT COALESCE(MAX(number), 0) FROM complaint_steps WHERE complaint_id = ?",
		c.ID).Scan(&last).Error; err != nil {
		return fmt.Errorf("count the steps of case %s: %w", c.ID, err)
	}
	step.ID = store.NewID()
	step.ComplaintID = c.ID
	step.Number = last + 1
	step.Words = s.Vault.Seal(stepWords, words)
	if err := tx.Create(step).Error; err != nil {
		return fmt.Errorf("note a step of case %s: %w", c.ID, err)
	}
	return nil
}

const areaName = "SELECT name FROM areas WHERE code = ?"

// officeOf names the office that a member of staff acts for: their department,
// their community, else the street.
func (s *Service) officeOf(tx *gorm.DB, caller model.Caller) (name string, err error) {
	if caller.Kind != model.StaffSession {
		return "", nil
	}
	switch caller.Role {
	case model.RoleCommunity, model.RoleGrid:
		err = tx.Raw(areaName, caller.AreaCode).Scan(&name).Error
	case model.RoleDepartment, model.RoleStreet, model.RoleCounty, model.RoleAuditor, model.RoleAdmin:
		var d *county.Directory
		if d, err = county.ReadDirectory(tx); err == nil {
			name = d.NameOf(caller.AreaCode, cmp.Or(caller.Department, model.StreetDepartment))
		}
	}
	if err != nil {
		return "", fmt.Errorf("name the office that acts: %w", err)
	}
	return name, nil
}

const caseByID = "SELECT * FROM complaints WHERE id = ?"

// lockCase keeps others from a case until the transaction ends.
func (s *Service) lockCase(tx *gorm.DB, id string) (*model.Complaint, error) {
	return store.HoldOne[model.Complaint](s.DB, tx, "case", "complaints", id)
}

func readCase(tx *gorm.DB, id string) (*model.Complaint, error) {
	return store.One[model.Complaint](tx, "case "+id, caseByID, id)
}
