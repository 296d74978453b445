package settlement

import (
	"context"

	"gongdi/model"
	"gongdi/service/document"
	"gongdi/service/support/identity"
)

// SettlementPaper returns the printable form of a settlement as it was computed (结算表), with door numbers but no
// residents' names. The export is recorded in the audit log.
func (s *Service) SettlementPaper(ctx context.Context, caller model.Caller,
	row *model.LiftSettlement) (*document.Settlement, error) {
	db := s.DB.Read(ctx)
	a, err := s.ReadLiftAccount(db, row.PlanID)
	if err != nil {
		return nil, err
	}
	names, err := s.StaffNames(db)
	if err != nil {
		return nil, err
	}
	plan, lines := a.Plan(), a.BuildSettlement(*row)
	paper := &document.Settlement{
		Unit: plan.UnitLabel, Number: row.Number, Reason: row.Reason, Result: row.Result, Unpaid: row.Basis.Unpaid,
		Version: row.PlanVersion, ComputedAt: row.ComputedAt, ConfirmedAt: row.ConfirmedAt,
		ComputedBy: names[row.ComputedBy], ConfirmedBy: names[row.ConfirmedBy],
		InEffect: a.Current() != nil && a.Current().ID == row.ID, IsSuspended: a.IsSuspended(),
	}
	for i := range lines.Homes {
		h := &lines.Homes[i]
		paper.Homes = append(paper.Homes, document.SettledHome{Label: h.Label, Share: h.Share, Part: h.Part, Paid: h.Paid})
	}
	for i := range lines.Givers {
		paper.Returned -= lines.Givers[i].Balance()
	}
	if paper.Issuer, err = identity.OfficeOf(db, plan.AreaCode); err != nil {
		return nil, err
	}
	return paper, s.RecordExport(ctx, caller, model.ReadFunds, model.About{Type: "lift_plan", ID: plan.ID}, plan.AreaCode)
}
