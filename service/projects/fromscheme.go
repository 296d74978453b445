package projects

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/scheme"
	"gongdi/service/schemes"
)

// classOf maps the class of a work in a renewal scheme's catalogue (基础类, 完善类, 提升类) to the class of a project's work
// item. A class added by a province is not listed, and counts as 完善类.
var classOf = map[string]model.WorkClass{"basic": model.ClassBasic, "improving": model.ClassComplete,
	"enhancing": model.ClassUpgrade}

// plannedSources maps a renewal scheme's group of funding sources to the source under which the project ledger (项目台账)
// lists it.
//
// Choice: government money is listed as county money, because the county applies for it. Staff can later enter which
// level of government actually pays.
var plannedSources = map[model.MoneyGroup]model.InvestedSource{
	model.FromTreasury: model.OfCounty, model.FromResidents: model.OfResidents, model.FromUnit: model.OfUnit,
	model.FromPipes: model.OfPipelines, model.FromSociety: model.OfSociety,
}

// Errors from filling a project's ledger entry from the approved schemes.
var (
	ErrLedgerFilled = fault.New(fault.Conflict, "ledger_filled", "台账已有改造内容或资金，请在“修改台账”中调整")
	ErrNoApproved   = fault.New(fault.Conflict, "no_approved_scheme", "这个小区还没有业主表决通过的改造方案")
)

// FillLedger copies works, money and planned dates from the estate's approved renewal schemes (改造方案) into a project's
// ledger entry (项目台账). It succeeds too if another act has already copied them. It returns ErrLedgerFilled if staff have
// entered both works and money, and ErrNoApproved if there is nothing to copy.
func (s *Service) FillLedger(ctx context.Context, caller model.Caller, p *model.Project) (*View, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		held, err := s.lockView(tx, p.ID)
		if err != nil {
			return nil, err
		}
		if !held.hasWorksOrMoney() {
			e := copyEntry(&held.Entry)
			e.CopiedSchemes = nil // The entry is filled also if staff have emptied it, or its works are over.
			if _, err := s.storeCopy(ctx, tx, caller, held, &e); err != nil {
				return nil, err
			}
		}
		v, err := s.advanceAndRead(ctx, tx, caller, p.ID)
		if err != nil {
			return nil, err
		}
		approved, err := schemes.ApprovedIn(ctx, tx, s.Key, v.EstateID)
		if err != nil {
			return nil, err
		}
		plan := sumSchemes(approved)
		hasItsWorks := len(v.Works) > 0 && haveSameWorks(v.Works, plan.works)
		hasItsMoney := !plan.budget.isEmpty() && v.ownBudget().hasMoneyOf(plan.budget)
		switch {
		case hasItsWorks || hasItsMoney:
			return v, nil
		case v.hasWorksOrMoney():
			return nil, ErrLedgerFilled
		}
		return nil, ErrNoApproved
	})
}

func (e *Entry) hasWorksOrMoney() bool { return len(e.Works) > 0 || !e.ownBudget().isEmpty() }

// ownBudget returns the project's money without what it shares with its zone.
func (e *Entry) ownBudget() Budget { return Budget{Total: e.Total, Money: e.Money} }

// hasMoneyOf reports whether two budgets have the same total and sources.
func (b Budget) hasMoneyOf(other Budget) bool {
	return b.Total == other.Total && maps.Equal(b.clone().Money, other.clone().Money)
}

func haveSameWorks(a, b []model.ProjectWork) bool {
	return slices.EqualFunc(a, b, func(x, y model.ProjectWork) bool {
		x.ProjectID = y.ProjectID
		x.Position = y.Position
		return x == y
	})
}

// schemePlan is what some scheme versions plan together, in the terms of the project ledger.
type schemePlan struct {
	works  []model.ProjectWork
	budget Budget
	dates  map[model.Milestone]quantity.Date
}

func sumSchemes(versions []schemes.Version) schemePlan {
	plan := schemePlan{budget: Budget{}.clone(), dates: map[model.Milestone]quantity.Date{}}
	at := map[string]int{}
	for _, v := range versions {
		for _, l := range v.Lines {
			if l.State != scheme.Planned {
				continue
			}
			if _, there := at[l.Code]; !there {
				at[l.Code] = len(plan.works)
				class := cmp.Or(classOf[l.ClassCode], model.ClassComplete)
				plan.works = append(plan.works, model.ProjectWork{Class: class, Item: l.Name, Unit: l.Unit})
			}
			plan.works[at[l.Code]].Quantity += l.Quantity
		}
		plan.budget.Total += v.As.Estimate
		for _, f := range v.Funds {
			plan.budget.Money[plannedSources[model.MoneyGroupOf(f.Source)]] += f.Amount
		}
		plan.dates[model.Started] = quantity.Earliest(plan.dates[model.Started], v.As.StartsOn)
		plan.dates[model.Finished] = max(plan.dates[model.Finished], v.As.EndsOn)
	}
	return plan
}

// copyInto replaces the works, the money and each planned date of e, where they are empty or still as the former plan
// had them. What staff have typed stays, and a milestone that is reached gets no plan.
func (plan schemePlan) copyInto(e *Entry, former schemePlan, isShared bool) {
	if len(e.Works) == 0 || haveSameWorks(e.Works, former.works) {
		e.Works = plan.works
	}
	isMoneyFree := e.ownBudget().isEmpty() || e.ownBudget().hasMoneyOf(former.budget)
	if isMoneyFree && !isShared {
		e.Total = plan.budget.Total
		e.Money = plan.budget.Money
	}
	dates := map[model.Milestone]model.ProjectDate{}
	maps.Copy(dates, e.Dates)
	for m, day := range plan.dates {
		d := dates[m]
		isFree := d.Planned == "" || d.Planned == former.dates[m]
		if isFree && d.Actual == "" {
			d.Planned = day
			dates[m] = d
		}
	}
	e.Dates = dates
}

// copySchemes copies the approved schemes (改造方案) of the estate, its buildings and its stairwells into a project entry,
// and reports whether it has changed the entry. Each version is copied once, and only to the project that it is for. No
// money is copied if the project shares the budget of a zone (片区).
func (s *Service) copySchemes(ctx context.Context, tx *gorm.DB, e *Entry) (bool, error) {
	approved, err := schemes.ApprovedIn(ctx, tx, s.Key, e.EstateID)
	if err != nil || len(approved) == 0 {
		return false, err
	}
	if approved, err = s.dropOthersSchemes(tx, e, approved); err != nil {
		return false, err
	}
	refs := slicex.Map(approved, func(v schemes.Version) model.OptionRef {
		return model.OptionRef{Type: model.RefScheme, ID: v.Scheme.ID, Version: v.As.Version}
	})
	hasNew := slices.ContainsFunc(refs, func(ref model.OptionRef) bool { return !slices.Contains(e.CopiedSchemes, ref) })
	if !hasNew {
		return false, nil
	}
	former, err := schemes.ReadVersions(tx, e.CopiedSchemes)
	if err != nil {
		return false, err
	}
	isShared, err := sharesMoney(tx, e)
	if err != nil {
		return false, err
	}
	sumSchemes(approved).copyInto(e, sumSchemes(former), isShared)
	e.CopiedSchemes = refs
	return true, nil
}

// dropOthersSchemes removes the versions that belong to another of the estate's projects that is not stopped: one that
// has copied them, or whose works ended after they were written.
func (s *Service) dropOthersSchemes(tx *gorm.DB, e *Entry, approved []schemes.Version) ([]schemes.Version, error) {
	others, err := s.readProjects(tx, "p.estate_id = ? AND p.id <> ? AND p.stopped_on = ''", e.EstateID, e.ID)
	return slices.DeleteFunc(approved, func(v schemes.Version) bool {
		return slices.ContainsFunc(others, func(other View) bool {
			course := other.FindCourse()
			endedOn := quantity.Earliest(course.Finished, course.Accepted)
			hasCopied := slices.ContainsFunc(other.CopiedSchemes, func(ref model.OptionRef) bool {
				return ref.ID == v.Scheme.ID && ref.Version == v.As.Version
			})
			return hasCopied || endedOn > quantity.DateOf(v.As.CreatedAt)
		})
	}), err
}

// followSchemes stores what copySchemes changes in a locked project, and returns the project afterwards. Works that
// are over take nothing from a later scheme.
func (s *Service) followSchemes(ctx context.Context, tx *gorm.DB, caller model.Caller, held *View) (*View, error) {
	course := held.FindCourse()
	isOver := course.Finished != "" || course.Accepted != ""
	isSettled := held.isImported() || held.IsCompleted(project.Design)
	if isOver && isSettled {
		return held, nil
	}
	return s.storeCopy(ctx, tx, caller, held, new(copyEntry(&held.Entry)))
}

// storeCopy copies the schemes into e, a copy of the locked project held, and stores it if that has changed it.
func (s *Service) storeCopy(ctx context.Context, tx *gorm.DB, caller model.Caller, held *View,
	e *Entry) (*View, error) {
	if isChanged, err := s.copySchemes(ctx, tx, e); err != nil || !isChanged {
		return held, err
	}
	if sameEntry(e, &held.Entry) {
		return held, updateColumns(tx, &e.Project, "copied_schemes")
	}
	e.UpdatedAt = s.Now()
	if err := updateColumns(tx, &e.Project, "copied_schemes", "total", "updated_at"); err != nil {
		return nil, err
	}
	if err := saveParts(tx, e); err != nil {
		return nil, err
	}
	if err := s.recordChange(tx, held, &e.Project, e.Works); err != nil {
		return nil, err
	}
	if err := s.updateEstate(tx, &e.Project); err != nil {
		return nil, err
	}
	if err := s.Audit.RecordOn(ctx, tx, caller, model.EditProjects, &e.Project, "copy_scheme", ""); err != nil {
		return nil, err
	}
	return s.recordOverwrite(tx, caller, held, "按业主通过的方案更新")
}

// sharesMoney reports whether a project belongs to a renewal zone (片区) whose projects share one budget. The amounts in
// its estate's renewal schemes (改造方案) must then not be copied into the project, or the same money would count twice.
func sharesMoney(tx *gorm.DB, e *Entry) (bool, error) {
	if e.Shared != nil || e.Zone == "" {
		return e.Shared != nil && !e.Shared.isEmpty(), nil
	}
	var area string
	if err := tx.Raw("SELECT area_code FROM estates WHERE id = ?", e.EstateID).Scan(&area).Error; err != nil {
		return false, fmt.Errorf("read the area of estate %s: %w", e.EstateID, err)
	}
	zones, err := readZones(tx, []string{e.Zone})
	return !zones[zoneKey{model.StreetOf(area), e.Zone}].shared.isEmpty(), err
}
