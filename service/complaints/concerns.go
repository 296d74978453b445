package complaints

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/model/rule/term"
	"gongdi/service/registry"
)

// FileLiftObjection files, as a case, an owner's objection (有意见) to the lift plan f.LiftPlanID. It is meant for
// objections raised outside the plan's publicity period, but does not check this.
func (s *Service) FileLiftObjection(ctx context.Context, caller model.Caller, home *registry.BoundHome,
	f Filing) (Filed, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (Filed, error) { return s.fileObjection(ctx, tx, caller, home, f) })
}

func findConcernDeadline(c *model.Complaint, cal term.Calendar) term.Deadline {
	due := cal.ConcernDeadline(c.DueFrom, c.VoteClosesAt, term.OfficeHours{Closes: c.Closes})
	if c.ExtensionDays == 0 {
		return due
	}
	return cal.Deadline(due.At, c.ExtensionDays, term.OfficeHours{})
}

// ListConcerns returns the cases in which owners object to the given lift plans (有意见), ordered by deadline. A merged
// case takes its status from the case it was merged into, which costs one more SQL query per merge.
func ListConcerns(db *gorm.DB, planIDs []string) ([]model.LiftConcern, error) {
	var rows []model.Complaint
	err := db.Raw("SELECT * FROM complaints WHERE lift_plan_id IN ? ORDER BY filed_at, id", planIDs).Scan(&rows).Error
	if err != nil {
		return nil, fmt.Errorf("list the concerns about some lifts: %w", err)
	}
	concerns := make([]model.LiftConcern, len(rows))
	for i := range rows {
		chain, err := loadChain(db, &rows[i], readCase)
		if err != nil {
			return nil, err
		}
		concerns[i] = newConcern(&rows[i], chain.handled())
	}
	slices.SortStableFunc(concerns, func(a, b model.LiftConcern) int { return a.DueAt.Compare(b.DueAt) })
	return concerns, nil
}

func newConcern(c, handled *model.Complaint) model.LiftConcern {
	hasAnswer := handled.AnsweredAt != nil && !handled.AnsweredAt.Before(c.FiledAt)
	isWithDepartment := handled.Status.IsAssigned() && !model.IsCommunityHandler(handled.DepartmentCode)
	isKept := handled.Secret && !isLedByCommunity(handled)
	hasDanger := handled.Danger != model.NoDanger || handled.SuspectedDanger != model.NoDanger
	return model.LiftConcern{
		CaseID: c.ID, PlanID: c.LiftPlanID, ResidentID: c.ResidentID, HandledAs: handled.ID, DueAt: handled.DueAt,
		FiledAt:      c.FiledAt,
		IsUnanswered: handled.Status.Open() && !hasAnswer,
		IsRefused:    handled.Status == complaint.Refused,
		IsForStreet:  isWithDepartment || hasDanger || isKept,
	}
}

// RevealConcern returns an owner's objection to a lift plan (有意见) as the caller may read it: the text, with phone and
// ID numbers masked, and the label of the owner's home. Both are empty if the case is kept from the caller.
func (s *Service) RevealConcern(ctx context.Context, caller model.Caller,
	concern model.LiftConcern) (text, home string, _ error) {
	db := s.DB.Read(ctx)
	c, err := readCase(db, concern.CaseID)
	if err != nil {
		return "", "", err
	}
	if isKept, err := isKeptFrom(db, caller, c); err != nil || isKept {
		return "", "", err
	}
	m, err := s.readMatter(db, c, audienceOf(caller, c))
	return redactReporter(m.words, redaction{}), m.place, err
}
