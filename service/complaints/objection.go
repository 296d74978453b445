package complaints

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/outside"
	"gongdi/service/registry"
	"gongdi/service/support/identity"
)

var errObjectedBefore = fault.New(fault.Conflict, "objected_before", "您已经提过意见，可以在“我反映的”里看答复、补充")

// FileRecordObjection files a case in which an owner objects to an outside record (线下登记): the record of a vote, survey
// or publicity period held without Gongdi. f.OutsideRecordID names the record. A second objection to the same record is
// refused; the owner can instead add a message to the first case, or reopen it.
func (s *Service) FileRecordObjection(ctx context.Context, caller model.Caller, f Filing) (Filed, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (Filed, error) {
		if err := outside.LockRecord(s.DB, tx, f.OutsideRecordID); err != nil {
			return Filed{}, err
		}
		record, err := outside.ReadForResident(tx, caller.ID, f.OutsideRecordID, s.Now())
		switch {
		case errors.Is(err, fault.ErrNotFound):
			return Filed{}, fault.InvalidField("body.outside_record_id", "您家的小区没有这项登记")
		case err != nil:
			return Filed{}, err
		case record.CaseID != "":
			return Filed{}, errObjectedBefore
		}
		if err := record.CheckObjector(); err != nil {
			return Filed{}, err
		}
		return s.fileObjection(ctx, tx, caller, record.Home, f)
	})
}

// fileObjection files an owner's objection as a dispute case that carries the owner's name and home, so that the office
// can contact the owner.
func (s *Service) fileObjection(ctx context.Context, tx *gorm.DB, caller model.Caller, home *registry.BoundHome,
	f Filing) (_ Filed, err error) {
	if f.Name, err = registry.ReadBoundName(tx, s.Vault, home.Name, home.OwnerID); err != nil {
		return Filed{}, fmt.Errorf("read the name of an objecting owner: %w", err)
	}
	f.Category = model.DisputeCategory
	f.EstateID = home.EstateID
	f.Place = home.Label
	return s.fileCase(ctx, tx, caller, f)
}

var errOwnAnswer = fault.New(fault.Conflict, "second_person_needed", "您的答复已记下，须由另一名工作人员答复后才发给居民")

// answerObjection answers an owner's objection to the record of a vote or survey held outside Gongdi (线下登记). A street
// office clerk who neither entered nor confirmed the record can answer alone. In other cases two people must answer,
// and at least one must be from the street office. The first person's answer is then stored as a draft.
func (d *runningStep) answerObjection() error {
	if !isFreeToAnswer(d.caller, d.c) {
		return d.refuseState()
	}
	isIndependent, err := d.isIndependent()
	if err != nil {
		return err
	}
	if isIndependent {
		return d.answerDirectly()
	}
	history, err := readHistory(d.tx, d.c.ID)
	if err != nil {
		return err
	}
	first := findProposedAnswer(history)
	if first == nil {
		d.act.Step = model.StepProposeAnswer
		if err := d.prepareStep(d.act); err != nil {
			return err
		}
		return d.saveStep()
	}
	if err := identity.CheckDifferentPerson(d.caller, first.ActorID, errOwnAnswer); err != nil {
		return err
	}
	if err := outside.CheckOneOfStreet(d.tx, d.caller, first.ActorID); err != nil {
		return err
	}
	return d.answerDirectly()
}

// isIndependent reports whether the caller is street staff and neither entered nor confirmed the offline record (线下登记)
// to which the case objects.
func (d *runningStep) isIndependent() (bool, error) {
	record, err := outside.Read(d.tx, d.c.OutsideRecordID)
	if err != nil {
		return false, err
	}
	if d.caller.IsAccount(record.ProposedBy) || d.caller.IsAccount(record.ConfirmedBy) {
		return false, nil
	}
	return d.caller.Role == model.RoleStreet, nil
}

// findProposedAnswer returns the draft answer (拟答复) that awaits a second staff member, or nil.
func findProposedAnswer(history []model.ComplaintStep) *model.ComplaintStep {
	for _, step := range slices.Backward(history) {
		if step.Step == complaint.Answer {
			break
		}
		if step.Step == model.StepProposeAnswer {
			return &step
		}
	}
	return nil
}

// isPrivate reports whether a case must be hidden from neighbours: a dispute, or an owner's objection in any category.
func isPrivate(c *model.Complaint) bool {
	return c.CategoryCode == model.DisputeCategory || c.LiftPlanID != "" || c.OutsideRecordID != "" || c.SurveyID != ""
}
