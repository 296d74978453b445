package complaints

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// A neighbour who joined a case (我也遇到) reads only the fields and steps that this file names. Whatever is added to a
// case later is hidden from her until it is named here.

// newNeighbourCase returns what a neighbour may read of case c, with her own rating from j.
func newNeighbourCase(c *model.Complaint, j *model.ComplaintJoin) model.Complaint {
	return model.Complaint{
		ID: c.ID, Number: c.Number, Kind: c.Kind, CategoryCode: c.CategoryCode,
		AreaCode: c.AreaCode, EstateID: c.EstateID, Building: c.Building,
		DepartmentCode: c.DepartmentCode, DepartmentName: c.DepartmentName, Clause: c.Clause, Warranty: c.Warranty,
		Status: c.Status, Reopened: c.Reopened, MergedInto: c.MergedInto, Danger: c.Danger, DangerAt: c.DangerAt,
		FiledAt: c.FiledAt, DueAt: c.DueAt, Provisional: c.Provisional, Promise: c.Promise, AnsweredAt: c.AnsweredAt,
		Stars: j.Stars, Resolved: j.Resolved, RatedAt: j.RatedAt,
	}
}

// newNeighbourRow returns what a neighbour may read of a listed case. ownCaseID names her own case that was merged into
// it, if any.
func newNeighbourRow(l *ListedCase, j *model.ComplaintJoin, ownCaseID string) ListedCase {
	return ListedCase{
		Complaint: newNeighbourCase(&l.Complaint, j),
		Estate:    l.Estate, CategoryName: l.CategoryName, OverdueWords: l.OverdueWords, Joined: l.Joined,
		Gist: "我也遇到：" + l.CategoryName + " " + l.Building, Joins: true, OwnCaseID: ownCaseID,
	}
}

// newNeighbourView returns what a neighbour may read of a case's detail view.
func newNeighbourView(o *CaseView, j *model.ComplaintJoin) CaseView {
	view := CaseView{
		Complaint: newNeighbourCase(&o.Complaint, j),
		Estate:    o.Estate, Street: o.Street, CategoryName: o.CategoryName, Handlers: o.Handlers, Joined: o.Joined,
		Numbers: o.Numbers, Telephone: o.Telephone,
		Where: o.Estate + o.Building, Allowed: listNeighbourSteps(o.Status, j), Joins: true,
	}
	for _, step := range o.Steps {
		if slices.Contains(stepsForNeighbours, step.Step) {
			view.Steps = append(view.Steps, newNeighbourStep(step))
		}
	}
	return view
}

// stepsForNeighbours are the steps that a neighbour sees. She reads the text and files of textsForNeighbours only.
var (
	textsForNeighbours = []complaint.Step{complaint.Accept, complaint.Refuse, complaint.Extend,
		complaint.DecideExtension, complaint.Answer, complaint.Merge}
	stepsForNeighbours = slices.Concat(textsForNeighbours, []complaint.Step{model.StepFiled, complaint.Assign,
		complaint.Take, complaint.Contact, complaint.Lapse, complaint.Archive, complaint.Reopen, model.StepRecomputed,
		model.StepMarkDanger, model.StepClearDanger, model.StepTransfer, model.StepUnmerge, model.StepWithdrawAnswer})
)

// newNeighbourStep returns what a neighbour may read of a step.
func newNeighbourStep(s StepView) StepView {
	view := StepView{
		ComplaintStep: model.ComplaintStep{
			ID: s.ID, Step: s.Step, Status: s.Status, Detail: s.Detail, At: s.At, CorrectedAt: s.CorrectedAt,
			ActorKind: s.ActorKind, ActorName: s.ActorName, TypedOffice: s.TypedOffice, DepartmentName: s.DepartmentName,
		},
		Files: []string{},
	}
	if slices.Contains(textsForNeighbours, s.Step) {
		view.Said = s.Said
		view.Files = s.Files
		view.Voice = s.Voice
	}
	return view
}

// readAsNeighbour returns what the caller, who joined a case, may read of its detail view o.
func (s *Service) readAsNeighbour(db *gorm.DB, caller model.Caller, o *CaseView) (CaseView, error) {
	joined, err := joinOf(db, &o.Complaint, caller, s.Now())
	if err != nil {
		return CaseView{}, err
	}
	own, err := findOwnMerged(db, caller.ID)
	if err != nil {
		return CaseView{}, err
	}
	view := newNeighbourView(o, joined)
	view.OwnCaseID = own[o.ID]
	view.RatingSaid, err = s.Vault.Decrypt(ratingWords, joined.RatingWords)
	return view, err
}
