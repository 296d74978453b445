package lifts

import (
	"context"
	"fmt"
	"math/big"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
	"gongdi/service/document"
	"gongdi/service/support/identity"
)

// RecordSharesExport records the export of a plan's table of shares in the audit log, and returns the author and time
// to print on it.
func (s *Service) RecordSharesExport(ctx context.Context, caller model.Caller,
	p *model.LiftPlan) (model.Provenance, error) {
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return from, err
	}
	return from, s.Audit.CommitOn(ctx, caller, model.ReadLifts, p, "export", "")
}

// Paper returns the content of the plan version's printed documents, such as the cost agreement (费用分摊协议) and the
// table of shares (分摊表). It lists homes but no personal names. Call RecordSharesExport before writing that table.
func (s *State) Paper() document.LiftPaper {
	as, t := s.Plan.As, s.Plan.As.Terms
	p := document.LiftPaper{
		Unit: s.Plan.Plan.UnitLabel, Title: as.Title, Version: as.Version, Digest: as.Digest, WrittenAt: as.CreatedAt,
		Withdrawn: s.Plan.Plan.Stage == model.LiftWithdrawn,
		Cost:      t.Bill.Cost, Compensation: t.Bill.Compensation, Subsidy: as.Subsidy, Other: t.Bill.Other,
		ToShare:       as.ToShare,
		YearlyUnknown: !t.Running.IsKnown() && !as.SignedBlankAsZero,
		Sharing:       ModeWords[t.Sharing.Mode], FloorParts: describeFloorParts(s.Plan), Clauses: t.Clauses,
		Works: t.Works, Edition: as.Edition,
	}
	if as.Subsidy > 0 {
		p.AdvancedBy = t.AdvancedBy
	}
	if s.Verdict.HasEnded() || s.IsSuspended() {
		p.VoteEnded = s.Verdict.CaveatText()
	}
	if p.Joining = s.joiningText(); s.Rival != nil {
		p.VoteEnded = "本单元已有另一个方案生效"
	}
	p.Outside = s.describeOutside()
	if as.SignedTitle != "" && as.SignedTitle != as.Title {
		p.SignedTitle, p.CorrectedOn = as.SignedTitle, quantity.DateOf(*as.CorrectedAt)
	}
	p.Items = slicex.Map(as.Items(), func(item model.CostItem) document.LiftItem { return document.LiftItem(item) })
	whole := slicex.Sum(s.Homes, func(h HomeState) int64 { return h.Share.Weight })
	for i := range s.Homes {
		h := &s.Homes[i]
		home := document.LiftHome{
			Label: h.Share.Label, Floor: h.Share.Floor, Area: h.Share.Area, Joins: h.Share.Joins,
			Weight: weightWords(t.Sharing.Mode, h.Share.Weight, whole), Fen: h.Share.Fen, Yearly: h.Share.Yearly,
			Advance: h.Share.Advance, Compensation: h.Share.Compensation, Occupied: h.Share.Occupied,
			Organisation: h.Share.Tenure == model.TenureOrganisation, IsDenied: h.IsDenied,
		}
		if h.Signed() {
			home.SignedOn, home.OnPhone = h.Agreement.SignedOn, h.Agreement.Channel == model.LiftByPhone
		}
		if h.Signed() && h.Agreement.Version != as.Version {
			home.SignedVersion = h.Agreement.Version
		}
		p.Homes = append(p.Homes, home)
	}
	return p
}

// weightWords formats a home's weight for display, according to the sharing mode: for example as a coefficient, as
// square metres, or as a percentage of the whole.
func weightWords(mode share.Mode, weight, whole int64) string {
	switch mode {
	case share.CoefficientArea:
		return fmt.Sprintf("%d.%04d", weight/10_000, weight%10_000)
	case share.PercentByFloor, share.FloorThenArea:
		if whole == 0 {
			return "0.00%"
		}
		bp := new(big.Int).Mul(big.NewInt(weight), big.NewInt(10_000))
		return hundredthsText(bp.Quo(bp, big.NewInt(whole)).Int64()) + "%"
	case share.Fixed:
		return "约定"
	case share.Coefficient, share.Area, share.Equal:
	}
	return hundredthsText(weight)
}

// ModeWords maps each cost-sharing mode to the Chinese label that staff see.
var ModeWords = map[share.Mode]string{
	share.Coefficient: "按楼层系数", share.CoefficientArea: "按楼层系数乘以专有部分面积", share.PercentByFloor: "按各层比例，层内参加的各户均摊",
	share.Area: "按专有部分面积", share.Equal: "参加的各户均摊", share.Fixed: "按逐户约定的金额",
	share.FloorThenArea: "各层按楼层系数，层内按面积",
}
