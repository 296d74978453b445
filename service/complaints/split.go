package complaints

import (
	"context"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
)

// SplitCase splits a second problem off a case (拆分) and returns the new case. The new case has the same reporter, place
// and photos. Unless it is a danger (险情), its time limit runs from the same moment.
func (s *Service) SplitCase(ctx context.Context, caller model.Caller,
	id, text, category string) (*model.Complaint, error) {
	owner, copies, err := s.copyReportedFiles(ctx, caller, id)
	if err != nil {
		return nil, err
	}
	return s.changeOpenCase(ctx, caller, id, func(d *runningStep) error {
		if err := d.prepareStep(StepRequest{Step: model.StepSplit, Words: text}); err != nil {
			return err
		}
		second, err := d.newSecondCase(category)
		if err != nil {
			return err
		}
		if err := d.insertCase(d.tx, second); err != nil {
			return err
		}
		if err := files.Attach(d.tx, owner, FilesOf(second.ID), copies, "body.file_ids"); err != nil {
			return err
		}
		d.step.Detail = "另一件事拆为编号 " + second.Number
		if err := d.saveStep(); err != nil {
			return err
		}
		first := d.c
		d.c = second
		step := &model.ComplaintStep{Step: model.StepSplit, OpenToResident: true,
			Detail: "从编号 " + first.Number + " 拆出，期限的起算时间不变"}
		if err := d.insertStep(d.tx, caller, second, step, ""); err != nil {
			return err
		}
		return d.markSplitDanger(first)
	})
}

// copyReportedFiles duplicates the files attached to a case and to its reporter's messages, for a new case that is
// split off from it. It returns the account that owns the copies, and their IDs. The two cases cannot share files,
// because each case's data is erased at a different time.
func (s *Service) copyReportedFiles(ctx context.Context, caller model.Caller,
	id string) (owner model.Caller, copies []string, _ error) {
	c, err := s.FindForStaff(ctx, caller, id)
	if err != nil || !c.Status.Open() {
		return owner, nil, err
	}
	history, err := readHistory(s.DB.Read(ctx), id)
	if err != nil {
		return owner, nil, err
	}
	owner = caller
	if c.ResidentID != "" {
		owner = model.Caller{Kind: model.ResidentSession, ID: c.ResidentID}
	}
	for _, about := range listReportedFiles(c, history) {
		ids, err := s.Files.Duplicate(ctx, owner, about)
		if err != nil {
			return owner, nil, err
		}
		copies = append(copies, ids...)
	}
	return owner, copies, nil
}

// newSplitCase returns a new case with the reporter, secrecy and place of the case first, and the start of its time
// limit.
func newSplitCase(first *model.Complaint) *model.Complaint {
	return &model.Complaint{
		ID: store.NewID(), SplitFrom: first.ID, Status: complaint.Submitted, Kind: first.Kind, Channel: first.Channel,
		AreaCode: first.AreaCode, EstateID: first.EstateID, Building: first.Building,
		Place: first.Place, OutwardPlace: first.OutwardPlace,
		ResidentID: first.ResidentID, FiledBy: first.FiledBy, VisitHomeID: first.VisitHomeID,
		ContactName: first.ContactName, ContactPhone: first.ContactPhone,
		Anonymous: first.Anonymous, Secret: first.Secret, AboutCommunity: first.AboutCommunity,
		FiledAt: first.FiledAt, FiledMonth: first.FiledMonth, DueFrom: first.DueFrom, CentreDueAt: first.CentreDueAt,
	}
}

func (d *runningStep) newSecondCase(categoryCode string) (*model.Complaint, error) {
	estate, err := d.findEstate()
	if err != nil {
		return nil, err
	}
	c := newSplitCase(d.c)
	c.Words = d.Vault.Encrypt(caseWords, d.act.Words)
	c.CategoryCode = categoryCode
	c.UpdatedAt = d.at
	if err := d.r.followCategory(c, estate); err != nil {
		return nil, err
	}
	setDeadlines(c, d.cal)
	if d.c.Overdue(d.at) {
		holdMissedTerm(c, d.c, d.at, d.cal)
	}
	c.FirstDueAt = c.DueAt
	return c, nil
}

// markSplitDanger marks a case that was just split off (拆分) as a danger (险情), if its text describes a danger. The
// argument first is the original case. If the original is already urgent, the new case's deadline is no later than the
// original's. If the original records this kind of danger as only suspected (疑似险情), the new case records it as only
// suspected too.
func (d *runningStep) markSplitDanger(first *model.Complaint) error {
	c := d.c
	kind := readDanger(d.act.Words, d.at)
	if kind == model.NoDanger {
		return nil
	}
	if first.Danger == model.NoDanger && kind == first.SuspectedDanger {
		c.SuspectedDanger = kind
		return d.updateCase(d.tx, c)
	}
	if isUrgent(first) {
		c.DueAt = first.DueAt // setDanger preserves an earlier deadline.
	}
	return d.markDanger(kind, "拆出的事项提到：", "")
}
