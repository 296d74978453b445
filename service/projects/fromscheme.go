package projects

import (
	"cmp"
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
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
// ledger entry (项目台账). It returns ErrLedgerFilled if the entry already has works or money, and ErrNoApproved if there
// is nothing to copy.
func (s *Service) FillLedger(ctx context.Context, caller model.Caller, p *model.Project) (*View, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*View, error) {
		held, err := s.lockView(tx, p.ID)
		if err != nil {
			return nil, err
		}
		e := copyEntry(&held.Entry)
		if e.hasWorksOrMoney() {
			return nil, ErrLedgerFilled
		}
		if err := s.fillFromSchemes(ctx, tx, &e); err != nil {
			return nil, err
		}
		if !e.hasWorksOrMoney() {
			return nil, ErrNoApproved
		}
		if err := s.replaceProject(ctx, tx, caller, p, &e, "change"); err != nil {
			return nil, err
		}
		return s.readView(tx, p.ID)
	})
}

func (e *Entry) hasWorksOrMoney() bool { return len(e.Works) > 0 || len(e.Money) > 0 || e.Total > 0 }

// fillFromSchemes copies works, money and planned dates into a project entry from the approved renewal schemes (改造方案)
// of the estate, its buildings and its stairwells. It does nothing if the entry already has works or money. It copies
// no money if the project shares the budget of a renewal zone (片区).
func (s *Service) fillFromSchemes(ctx context.Context, tx *gorm.DB, e *Entry) error {
	if e.hasWorksOrMoney() {
		return nil
	}
	approved, err := schemes.ApprovedIn(ctx, tx, s.Key, e.EstateID)
	if err != nil {
		return err
	}
	isShared, err := sharesMoney(tx, e)
	if err != nil {
		return err
	}
	at := map[string]int{}
	for _, v := range approved {
		for _, l := range v.Lines {
			if l.State != scheme.Planned {
				continue
			}
			if _, there := at[l.Code]; !there {
				at[l.Code] = len(e.Works)
				class := cmp.Or(classOf[l.ClassCode], model.ClassComplete)
				e.Works = append(e.Works, model.ProjectWork{Class: class, Item: l.Name, Unit: l.Unit})
			}
			e.Works[at[l.Code]].Quantity += l.Quantity
		}
		if !isShared {
			e.Total += v.As.Estimate
			for _, f := range v.Funds {
				e.Money[plannedSources[model.MoneyGroupOf(f.Source)]] += f.Amount
			}
		}
		begins, ends := e.Dates[model.Started], e.Dates[model.Finished]
		if v.As.StartsOn != "" && (begins.Planned == "" || v.As.StartsOn < begins.Planned) {
			begins.Planned = v.As.StartsOn
		}
		ends.Planned = max(ends.Planned, v.As.EndsOn)
		e.Dates[model.Started], e.Dates[model.Finished] = begins, ends
	}
	return nil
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
