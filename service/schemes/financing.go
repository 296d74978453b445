package schemes

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/scheme"
	"gongdi/service/evidence"
	"gongdi/service/registry"
)

// ErrNothingToCollect means that staff cannot set or clear a renewal scheme's mark "no collection for now" (暂不筹资).
// Either the owners have not approved the scheme, or the approved version asks residents for no money.
var ErrNothingToCollect = fault.New(fault.Conflict, "scheme_nothing_to_collect", "这个方案尚未表决通过，或者不需要居民出资")

// residentsSources lists the sources of money that each home pays itself, and that a collection (筹资) asks for.
//
// Choice: the maintenance fund and common income are left out. They belong to the owners too, but are already paid in.
// Gifts are left out because they are voluntary.
var residentsSources = []model.Source{model.Cash, model.HousingFund}

// SourceSum is the money that is planned from one source.
type SourceSum struct {
	Source model.Source
	Amount quantity.Fen
}

// IsResidents reports whether the source is one that residents pay themselves: direct payment (直接出资) or their housing
// provident fund (住房公积金).
func (s SourceSum) IsResidents() bool { return slices.Contains(residentsSources, s.Source) }

// Financing is the planned funding of renewal works. It does not say whether any of the money has been received.
type Financing struct {
	Sources   []SourceSum  // one entry for each source, largest first
	Residents quantity.Fen // the part of Sources that the homes pay themselves
	Homes     int          // the number of homes that share Residents; 0 if the registry has none
}

// Financing adds up a version's money by source.
func (v *Version) Financing() Financing {
	f := Financing{Homes: v.Homes}
	for _, fund := range v.Funds {
		f.add(fund.Source, fund.Amount)
	}
	return f
}

func (f *Financing) add(source model.Source, amount quantity.Fen) {
	at := slices.IndexFunc(f.Sources, func(s SourceSum) bool { return s.Source == source })
	if at < 0 {
		at = len(f.Sources)
		f.Sources = append(f.Sources, SourceSum{Source: source})
	}
	f.Sources[at].Amount += amount
	slices.SortStableFunc(f.Sources, func(a, b SourceSum) int { return cmp.Compare(b.Amount, a.Amount) })
	if slices.Contains(residentsSources, source) {
		f.Residents += amount
	}
}

// PerHome returns what an average home pays: f.Residents divided by f.Homes, rounded half up to a fen. exact is true if
// no rounding was needed. It returns 0 and false if there are no homes.
func (f Financing) PerHome() (amount quantity.Fen, exact bool) {
	homes := quantity.Fen(f.Homes)
	if homes == 0 {
		return 0, false
	}
	return (f.Residents + homes/2) / homes, f.Residents%homes == 0
}

// DescribePerHome returns the average amount per home as Chinese text, such as 平均每户约 592.59 元. It returns "" if the
// homes pay nothing or their number is unknown.
func (f Financing) DescribePerHome() string {
	amount, exact := f.PerHome()
	switch {
	case f.Residents == 0 || f.Homes == 0:
		return ""
	case exact:
		return fmt.Sprintf("平均每户 %s 元", amount)
	}
	return fmt.Sprintf("平均每户约 %s 元", amount)
}

// DescribeResidents returns the residents' part as Chinese text, such as 平均每户 500.00 元（96 户，共 48,000.00 元）. It returns
// "" if the residents pay nothing.
func (f Financing) DescribeResidents() string {
	switch {
	case f.Residents == 0:
		return ""
	case f.Homes == 0:
		return fmt.Sprintf("共 %s 元", f.Residents)
	}
	return fmt.Sprintf("%s（%d 户，共 %s 元）", f.DescribePerHome(), f.Homes, f.Residents)
}

// DescribeFinancing returns Chinese text with one line each for the amount per home, the total cost and the sources of
// money. If no source is planned yet, it returns a single line. Notices, votes and ballots all use this text.
func (v *Version) DescribeFinancing() string {
	f := v.Financing()
	if len(f.Sources) == 0 {
		return v.describeEstimate() + "，资金来源尚未确定。"
	}
	own := "本方案没有安排居民直接出资。"
	if perHome, _ := f.PerHome(); perHome > 0 {
		own = fmt.Sprintf("平均每户约%s，由居民出资（按%d户算）。", perHome.Words(), f.Homes)
	} else if f.Residents > 0 {
		own = "居民需要出资，每户多少还没有算出。"
	}
	sums := slicex.Map(f.Sources, func(sum SourceSum) string { return sourceWords(sum.Source) + sum.Amount.Words() })
	if gap := v.As.Estimate - v.As.Funds; gap > 0 {
		sums = append(sums, "另有"+gap.Words()+"尚无来源")
	} else if gap == 0 && len(sums) == 1 {
		sums[0] = "全部是" + sourceWords(f.Sources[0].Source)
	}
	return own + "\n" + v.describeEstimate() + "。\n计划资金来源：" + strings.Join(sums, "；") + "。"
}

// describeEstimate returns the estimated total cost as Chinese text, with a note if some planned works have no
// estimate.
func (v *Version) describeEstimate() string {
	if v.As.Estimate == 0 {
		return "费用还没有估算"
	}
	words := "总共预计花" + v.As.Estimate.Words()
	if slices.ContainsFunc(v.Lines, isUnestimated) {
		return words + "（不含还没有估算的内容）"
	}
	return words
}

func isUnestimated(l model.SchemeLine) bool { return l.State == scheme.Planned && l.Estimate == 0 }

// sourceWords returns the label of a source of money for residents. It prefixes 直接出资 with 居民, because residents may not
// know that it means their own money.
func sourceWords(source model.Source) string {
	if source == model.Cash {
		return "居民" + model.Sources[source]
	}
	return model.Sources[source]
}

const homesInScope = `SELECT COUNT(*) FROM properties p WHERE p.estate_id = ?
AND ? IN (p.unit_id, p.building_id, p.estate_id) AND ` + registry.NotRetired + " AND " + registry.NotAccessory

// countHomes counts the homes in a renewal scheme's scope. It leaves out retired homes, parking spaces, storerooms and
// common rooms.
func countHomes(tx *gorm.DB, row *model.Scheme) (int, error) {
	return store.Value[int](tx, "the count of the homes of scheme "+row.ID, homesInScope, row.EstateID, row.ScopeID)
}

// ReadEstateFinancing sums the funding of an estate's published renewal schemes. For each scheme it takes the version
// that the owners approved, or else the latest published version. If there are schemes for the whole estate, only those
// count; otherwise the buildings' schemes count, or failing that the stairwells'. The result's Homes counts only the
// homes of schemes that ask residents to contribute.
func ReadEstateFinancing(tx *gorm.DB, key *evidence.Key, estateID string) (Financing, error) {
	var rows []model.Scheme
	if err := tx.Raw(standingOfEstate, estateID).Scan(&rows).Error; err != nil {
		return Financing{}, fmt.Errorf("find the schemes of estate %s: %w", estateID, err)
	}
	for _, widest := range []model.ScopeType{model.ScopeEstate, model.ScopeBuilding} {
		if slices.ContainsFunc(rows, func(row model.Scheme) bool { return row.ScopeType == widest }) {
			rows = slices.DeleteFunc(rows, func(row model.Scheme) bool { return row.ScopeType != widest })
		}
	}
	var total Financing
	for i := range rows {
		v, err := approvedVersion(tx, key, &rows[i])
		if err == nil && v == nil {
			v, err = readVersion(tx, &rows[i], rows[i].Published)
		}
		if err != nil {
			return Financing{}, err
		}
		own := v.Financing()
		for _, sum := range own.Sources {
			total.add(sum.Source, sum.Amount)
		}
		if own.Residents > 0 {
			total.Homes += own.Homes
		}
	}
	return total, nil
}

// SkipCollection sets or clears the mark "no collection for now" (暂不筹资) on the version of a renewal scheme that the
// owners passed. The mark means that staff will not yet collect the residents' part of the cost. If the owners later
// pass another version, that version starts without the mark.
func (s *Service) SkipCollection(ctx context.Context, caller model.Caller, id string, passedOver bool) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		row, err := s.lockScheme(tx, id)
		if err != nil {
			return err
		}
		v, err := approvedVersion(tx, s.Voting.Key, row)
		if err != nil {
			return err
		}
		if v == nil || v.Financing().Residents == 0 {
			return ErrNothingToCollect
		}
		if v.As.CollectionPassedOver == passedOver {
			return nil
		}
		err = tx.Exec("UPDATE scheme_versions SET collection_passed_over = ? WHERE scheme_id = ? AND version = ?",
			passedOver, id, v.As.Version).Error
		if err != nil {
			return fmt.Errorf("pass over the collection of scheme %s: %w", id, err)
		}
		if passedOver {
			return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, row, "skip_collection", "")
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, row, "unskip_collection", "")
	})
}
