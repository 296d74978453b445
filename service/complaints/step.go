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
	"gongdi/internal/slicex"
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

// ErrStep rejects a step that the case's status does not allow. The error usually carries the status and the allowed
// steps, and names in its message the office that last acted.
var ErrStep = fault.New(fault.Conflict, "step_not_allowed", "这件事现在不能进行这一步")

// StepRequest is the input for one workflow step on a case, such as assigning, answering or rating it. Most fields
// apply only to the steps that their descriptions name. Staff send it as JSON, without the fields of residents' steps.
type StepRequest struct {
	Step     complaint.Step `json:"-"`
	Stars    int            `json:"-"` // for rate and reopen: the star rating
	Resolved bool           `json:"-"` // for rate: whether the problem is resolved

	Words      string               `json:"text,omitempty" doc:"the explanation of the step, at most 2,000 characters; required except for archive"`
	Files      []string             `json:"file_ids,omitempty"`
	Category   string               `json:"category,omitempty" doc:"for accept, assign and the street's direct answer: the code of the correct category"`
	Danger     model.Danger         `json:"danger,omitempty" doc:"marks the case as this kind of danger, with the same codes as mark-danger; for any step that leaves the case open"`
	Department string               `json:"department,omitempty" doc:"for assign: the lead department's code, or community for the case's own community; if omitted, the current lead or, if the request changes the category, the lead that follows from it"`
	Co         []string             `json:"co,omitempty" doc:"for assign: the codes of the co-handlers (协办); if omitted, normally the category's co-handlers, and none if the lead is a community"`
	Complex    bool                 `json:"complex,omitempty" doc:"for assign: applies the category's longer time limit for complex cases; a special deadline, such as that of a danger, takes precedence. Refused for an overdue case"`
	Reason     string               `json:"reason,omitempty" doc:"for refuse: the reason, one of litigation, arbitration, reconsideration, petition, secret, out_of_scope, repeated; derived from text if omitted"`
	Clause     string               `json:"clause,omitempty" doc:"for return: the clause that says who is responsible for the case; the department's own duties are cited if omitted"`
	Days       *int                 `json:"working_days,omitempty" doc:"for extend and decide-extension: the extension in working days; if omitted, the maximum for extend and the days requested for decide-extension"`
	Granted    *bool                `json:"granted,omitempty" doc:"for decide-extension: true grants the extension and false refuses it; true if omitted"`
	Result     model.CallBackResult `json:"result,omitempty" doc:"for call-back: the result, one of resolved (the default), unresolved, unreached"`
	Into       string               `json:"into,omitempty" doc:"for merge: the id or number of the case to merge this case into"`
	InOwnName  bool                 `json:"in_own_name,omitempty" doc:"for take, return, extend and answer: records the step in the street's own name, not on behalf of a lead department that has no account"`
	Direct     bool                 `json:"direct,omitempty" doc:"for answer: lets the street or a community directly answer a case that is not assigned to a department"`
	Told       bool                 `json:"told,omitempty" doc:"for answer and refuse: records that the street or a community has already told the reporter the outcome"`

	OutwardText  *string `json:"outward_text,omitempty" doc:"for assign and merge: the text that departments read, at most 2,000 characters; if omitted, the case's outward_text. A hidden reporter's names and numbers are hidden in it too"`
	OutwardPlace *string `json:"outward_place,omitempty" doc:"for assign and merge: the place that departments read, at most 200 characters; if omitted, the case's outward_place"`
}

// runningStep holds the state of one step on a case while its transaction runs.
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
	part   *model.ComplaintHandler // the caller's department's handler row, if it has one
	joined *model.ComplaintJoin    // the caller's join record, if the caller is a neighbour who joined the case
	author string                  // name of the department without an account for which the street enters the step

	isProlonged  bool // the step has put off the answer: the case is complex, or late and given more days
	goesOnAtOnce bool // the reporter's words are about a danger, so they are not held for the street
	isForMerged  bool // the step follows from the words of a case that is merged into c
}

// rightOf maps case steps that staff take to the permission under which the audit log records them. RightOf gives the
// permission that is needed to request a step.
var rightOf = map[complaint.Step]model.Right{
	complaint.Accept: model.ConductCases, complaint.Refuse: model.ConductCases, complaint.Assign: model.ConductCases,
	complaint.DecideExtension: model.ConductCases, complaint.Merge: model.ConductCases,
	complaint.Archive: model.ConductCases,
	complaint.Take:    model.HandleCases, complaint.Return: model.HandleCases, complaint.Contact: model.HandleCases,
	complaint.Extend: model.HandleCases, complaint.Answer: model.HandleCases, complaint.CallBack: model.CallBackCases,
	model.StepCoTake: model.HandleCases, model.StepCoAnswer: model.HandleCases,
	model.StepClearDanger: model.ConductCases, model.StepTransfer: model.ConductCases,
	model.StepUnmerge: model.ConductCases, model.StepWithdrawAnswer: model.ConductCases,
	model.StepSplit: model.ConductCases, model.StepMessage: model.ReadComplaints,
	model.StepProposeAnswer: model.HandleCases, model.StepRuleOutDanger: model.MarkDangers,
	model.StepSummarize: model.HandleCases, model.StepTell: model.CallBackCases, model.StepUnreached: model.CallBackCases,
	model.StepMarkSecret: model.ConductCases, model.StepPassOn: model.ConductCases,
}

// RightOf returns the right that a member of staff needs to request a step on a case. Merging cases (并案) and undoing a
// merge need only model.FileComplaints, because community staff may merge some cases too. The audit log nevertheless
// records these two steps under model.ConductCases.
func RightOf(step complaint.Step) model.Right {
	if step == complaint.Merge || step == model.StepUnmerge {
		return model.FileComplaints
	}
	return rightOf[step]
}

// TakeStep performs a workflow step on a case. It checks the case's status before validating the rest of the request,
// and returns ErrStep if the status does not allow the step.
func (s *Service) TakeStep(ctx context.Context, caller model.Caller, id string,
	act StepRequest) (*model.Complaint, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Complaint, error) {
		c, err := s.takeStep(ctx, tx, caller, id, act)
		if err == nil && caller.Kind == model.ResidentSession {
			err = messages.MarkAnswered(tx, caller.ID, "complaint", id)
		}
		return c, err
	})
}

func (s *Service) takeStep(ctx context.Context, tx *gorm.DB, caller model.Caller, id string,
	act StepRequest) (*model.Complaint, error) {
	d, err := s.beginStep(ctx, tx, caller, id, s.lockCase)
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
		return c, d.rateAsNeighbour()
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

// beginStep loads a case and the cases it is merged into, checks that the caller may access it, and returns the state
// for a step.
func (s *Service) beginStep(ctx context.Context, tx *gorm.DB, caller model.Caller, id string,
	load caseLoader) (*runningStep, error) {
	c, err := load(tx, id)
	if err != nil {
		return nil, err
	}
	d := &runningStep{Service: s, ctx: ctx, tx: tx, caller: caller, c: c, at: s.Now()}
	if err := d.checkOwnCase(); err != nil {
		return nil, err
	}
	d.chain, err = loadChain(tx, c, load)
	return d, err
}

// changeCase locks a case that the caller may access, runs the function change on it in a transaction, and returns the
// changed case.
func (s *Service) changeCase(ctx context.Context, caller model.Caller, id string,
	change func(d *runningStep) error) (*model.Complaint, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Complaint, error) {
		d, err := s.beginStep(ctx, tx, caller, id, s.lockCase)
		if err != nil {
			return nil, err
		}
		err = change(d)
		return d.c, err
	})
}

// changeOpenCase locks a case that the caller may access and runs the function change on it in a transaction. It
// returns ErrStep if the case no longer awaits an answer.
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

// prepareStep prepares a workflow step on a case. It validates the step's text, and loads the holiday calendar and the
// rules that assign cases to departments.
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

// takeLeadStep performs and stores a workflow step that moves a case to a new status. It is not used for the steps of
// an assisting department (协办), which leave the status unchanged.
func (d *runningStep) takeLeadStep(to complaint.State) error {
	if err := d.prepareStep(d.act); err != nil {
		return err
	}
	if err := d.findAuthor(); err != nil {
		return err
	}
	return d.finishStep(to)
}

// finishStep applies and stores a handling step on a case (诉求), once the step has been found to be allowed, and gives
// the case its new status. A step that leaves the case open may also mark it as a danger (险情).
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

// saveSideStep stores the case and adds a step to its history without changing its status. The step is attributed to
// the caller's own office, even if the preceding step was entered on behalf of a department.
func (d *runningStep) saveSideStep(step complaint.Step, words string) error {
	d.c.UpdatedAt = d.at
	d.author = ""
	d.act = StepRequest{Step: step, Words: words}
	d.step = model.ComplaintStep{Step: step}
	return d.saveStep()
}

// CheckStep rejects a workflow step that the case's status does not allow, so that this can be reported before the
// request body is read. TakeStep checks again under the row lock.
func (s *Service) CheckStep(ctx context.Context, caller model.Caller, id string, step complaint.Step) error {
	d, err := s.beginStep(ctx, s.DB.Read(ctx), caller, id, readCase)
	if err != nil {
		return err
	}
	c := d.c
	d.act.Step = step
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
		return nil // Only the request body says whether it is a direct answer.
	case step != complaint.Answer: // A direct answer that comes second must get the error that names who answered first.
		if err := d.checkCommunityStep(); err != nil {
			return err
		}
	}
	if _, ok := c.Facts().Next(step, d.at); !ok {
		return d.refuseState()
	}
	return nil
}

// needsNoWords reports whether a step on a case (诉求) needs no explanatory text. Rating and archiving need none.
func needsNoWords(step complaint.Step) bool {
	return step == complaint.Rate || step == complaint.Archive
}

// checkOwnCase returns fault.ErrNotFound unless the caller may access the case. It also loads the caller's row in
// complaint_handlers or complaint_joins, if any. Staff who can open a case can open those that are merged into it.
//
// Choice: a department may access a case while it is the case's lead (主办) or a co-handler (协办). Before the street
// office assigns the case, a proposed lead has access only if the case is a danger (docs/adr/0018).
func (d *runningStep) checkOwnCase() error {
	if err := checkNotKept(d.tx, d.caller, d.c); err != nil {
		return err
	}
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
	case d.caller.Kind == "": // a timed action of the system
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
	part, err := findPart(d.tx, d.c.ID, d.caller.Department)
	if err != nil {
		return err
	}
	d.part = part
	isLead := d.c.DepartmentCode == d.caller.Department && !isOnlyProposed(d.c)
	if part == nil && !isLead {
		return fault.ErrNotFound
	}
	return nil
}

// proposalStates are the states in which a case's lead department may be a mere proposal.
var proposalStates = []complaint.State{complaint.Submitted, complaint.Accepted, complaint.Refused, complaint.Merged}

// isOnlyProposed reports whether the lead department of a case may not read it, unless it has a part in it.
func isOnlyProposed(c *model.Complaint) bool {
	return c.Danger == model.NoDanger && slices.Contains(proposalStates, c.Status)
}

// findPart returns the handler row of a department in a case, or nil if it has none.
func findPart(db *gorm.DB, id, department string) (*model.ComplaintHandler, error) {
	const query = "SELECT * FROM complaint_handlers WHERE complaint_id = ? AND department_code = ?"
	return store.First[model.ComplaintHandler](db, "a department's part in case "+id, query, id, department)
}

// checkAllowed returns an ErrStep unless the requested step is among allowed.
func (d *runningStep) checkAllowed(allowed []complaint.Step) error {
	if slices.Contains(allowed, d.act.Step) {
		return nil
	}
	return d.refuseStep(allowed)
}

// refuseStep returns an ErrStep that names the case's status, the steps allowed now and, usually, the office that last
// acted.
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
		e.Detail += "（" + strings.TrimSpace(quantity.InstantWords(last[0].At)+" "+last[0].ActorName) + "）"
	}
	if len(allowed) == 0 {
		e.Detail += "，没有可以进行的步骤"
		return e.WithExtra("allowed", allowed).WithExtra("state", d.c.Status)
	}
	names := slicex.Map(allowed, func(step complaint.Step) string { return StepWords[step] })
	e.Detail += "，可以进行的是：" + strings.Join(names, "、")
	return e.WithExtra("allowed", allowed).WithExtra("state", d.c.Status)
}

// saveStep stores a case (诉求) and the handling step being performed on it, and notifies the residents and staff
// concerned.
func (d *runningStep) saveStep() error {
	c := d.c
	if isReportersText(c, d.act.Step, d.caller.ID) {
		if err := d.followLaterWish(); err != nil {
			return err
		}
	}
	d.holdWords()
	if err := d.updateCase(d.tx, c); err != nil {
		return err
	}
	d.step.ActorName = d.author
	d.step.OpenToResident = !slices.Contains(hiddenSteps, d.act.Step)
	if err := d.insertStep(d.tx, d.caller, c, &d.step, d.act.Words); err != nil {
		return err
	}
	if err := files.Attach(d.tx, d.caller, FilesOfStep(d.step.ID), d.act.Files, "body.file_ids"); err != nil {
		return err
	}
	if err := d.notifyResident(); err != nil {
		return err
	}
	if d.step.Held && d.act.Step != complaint.Rate {
		if err := d.notifyOfHeld(d.tx, c); err != nil {
			return err
		}
	}
	if err := d.notifyOffice(d.tx, c, d.act.Step, d.step.Detail, d.at); err != nil {
		return err
	}
	if d.caller.Kind != model.StaffSession {
		return nil
	}
	return d.Audit.RecordOn(d.ctx, d.tx, d.caller, rightOf[d.act.Step], c,
		strings.ReplaceAll(string(d.act.Step), "-", "_"), "")
}

func (s *Service) updateCase(tx *gorm.DB, c *model.Complaint) error {
	if err := store.Update(tx, "save case "+c.ID, c.ID, c); err != nil {
		return err
	}
	if err := recordMergedChange(tx, c); err != nil {
		return err
	}
	return recordChange(tx, c)
}

// recordChange marks the overview's figures for the case's area and estate as out of date. The estate is included
// because cases help to decide whether it needs renewal.
func recordChange(tx *gorm.DB, c *model.Complaint) error {
	if err := figurelog.Record(tx, figurelog.Cases, c.AreaCode); err != nil {
		return err
	}
	return figurelog.Record(tx, figurelog.Estate, c.EstateID)
}

// insertStep adds a step to the history of a case (诉求件), with the caller as its actor. Normally the step is shown under
// the name of the caller's office. If step.ActorName already names an office, the caller's office is recorded as having
// entered the step on that office's behalf.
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
	step.Words = s.Vault.Encrypt(stepWords, words)
	return store.Create(tx, "note a step of case "+c.ID, step)
}

const areaName = "SELECT name FROM areas WHERE code = ?"

// officeOf returns the name of the office that a member of staff acts for: their department, their community, or else
// the street.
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

// lockCase reads a case and locks its row until the transaction ends.
func (s *Service) lockCase(tx *gorm.DB, id string) (*model.Complaint, error) {
	return store.LockOne[model.Complaint](s.DB, tx, "case", "complaints", id)
}

func readCase(tx *gorm.DB, id string) (*model.Complaint, error) {
	return store.One[model.Complaint](tx, "case "+id, caseByID, id)
}
