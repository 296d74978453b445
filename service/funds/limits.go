package funds

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/voting"
)

// Errors for uses of money that the law or local policy forbids.
var (
	ErrOwnersOnly     = fault.New(fault.Forbidden, "owners_only", "只有产权人可以用住房公积金、维修资金出资")
	ErrAboveShare     = fault.New(fault.Conflict, "above_own_share", "住房公积金出资不能超过本户扣除补贴后的分摊额")
	ErrAboveSubsidy   = fault.New(fault.Conflict, "above_subsidy", "财政资金不能超过这一版方案列入的补贴和其他资金；追加的补贴以实际费用为限")
	ErrAboveCost      = fault.New(fault.Conflict, "above_lift_cost", "答应出的钱不能超过整部电梯的总价")
	ErrAboveBalance   = fault.New(fault.Conflict, "above_maintenance_balance", "维修资金出资不能超过本户账面余额")
	ErrNoFundMotion   = fault.New(fault.Conflict, "fund_motion_needed", "使用维修资金须先经有关业主表决通过（一般事项：使用维修资金）")
	ErrFiscalGround   = fault.New(fault.Conflict, "fiscal_ground_needed", "财政资金须写明政策依据：公共基础设施、无产权单位管理、无力承担、无维修资金")
	ErrWrongContrib   = fault.New(fault.Conflict, "source_not_contributors", "这类资金不属于这个出资人")
	errNoBalance      = errors.New("no balance is recorded")
	householdsSources = map[model.Source]bool{
		model.Cash: true, model.HousingFund: true, model.MaintenanceFund: true, model.Donation: true, model.InKind: true,
	}
)

// checkSourceLimits returns an error if a pledge uses a source of money that its contributor may not use or exceeds
// that source's limit, or if it is more than the lift costs.
//
// Law: 金府办〔2021〕140号 二(四); 《住宅专项维修资金管理办法》. A home can draw only on its own maintenance fund (维修资金) account. Only owners
// may use the housing fund (住房公积金), and for a lift only up to their home's share.
func (s *Service) checkSourceLimits(tx *gorm.DB, p *PledgeView, state *planState, relation model.Relation) error {
	for i, part := range p.Parts {
		at := fmt.Sprintf("body.sources[%d].source", i)
		switch owned := part.Source == model.HousingFund || part.Source == model.MaintenanceFund; {
		case p.Contributor == model.Household && !householdsSources[part.Source],
			p.Contributor != model.Household && owned,
			(part.Source == model.Fiscal) != (p.Contributor == model.Treasury),
			(part.Source == model.CommonIncome) != (p.Contributor == model.AllOwners):
			return ErrWrongContrib.At(at, "请核对资金来源")
		case owned && relation != model.RelationOwner:
			return ErrOwnersOnly
		}
		switch part.Source {
		case model.HousingFund:
			if err := checkWithinShare(tx, p, part, state); err != nil {
				return err
			}
		case model.MaintenanceFund:
			if err := s.withinBalance(tx, p, part); err != nil {
				return err
			}
		case model.Fiscal:
			if err := s.withinSubsidy(tx, part, state); err != nil {
				return err
			}
		default:
		}
	}
	return s.checkWithinCost(tx, p, state)
}

// checkWithinCost returns ErrAboveCost if the total of a pledge to a lift is more than the lift costs.
//
// Choice: the limit is the largest of the planned cost, the actual cost so far, and the home's share. A share can
// exceed the planned cost because it may include compensation for the lower floors.
func (s *Service) checkWithinCost(tx *gorm.DB, p *PledgeView, state *planState) error {
	if state == nil {
		return nil
	}
	most := max(state.Plan.As.Terms.Bill.Cost, state.shareOf(p.PropertyID).Bill())
	if sumParts(p.Parts) <= most {
		return nil
	}
	a, err := s.readAccountIn(tx, state)
	if err != nil {
		return err
	}
	most = max(most, sumFen(a.spent)+a.unpaidBills())
	if sumParts(p.Parts) > most {
		return ErrAboveCost.WithExtra("at_most_fen", int64(most))
	}
	return nil
}

// checkWithinShare returns ErrAboveShare if a home pledges more housing fund (公积金) money than its share in a lift. An
// estate renewal has no such share and is not checked.
func checkWithinShare(tx *gorm.DB, p *PledgeView, part model.PledgePart, state *planState) error {
	if p.PurposeType != model.ForLift {
		return nil
	}
	others, err := pledgedFrom(tx, part.Source, p, "p.purpose_id = ? AND p.plan_version = ?", p.PurposeID, p.PlanVersion)
	if err != nil {
		return err
	}
	if share := state.shareOf(p.PropertyID).Fen; others+part.Amount > share {
		return ErrAboveShare.WithExtra("at_most_fen", int64(max(share-others, 0)))
	}
	return nil
}

const pledgedBySource = `SELECT COALESCE(SUM(t.amount), 0) FROM pledge_parts t JOIN pledges p ON p.id = t.pledge_id
WHERE p.property_id = ? AND t.source = ? AND p.stage <> 'withdrawn' AND p.id <> ? AND `

// pledgedFrom returns how much the home of the pledge p has promised from one funding source, such as the housing fund
// (公积金), in its other pledges (认缴). Only the pledges that match the SQL condition where are summed.
func pledgedFrom(tx *gorm.DB, source model.Source, p *PledgeView, where string, args ...any) (quantity.Fen, error) {
	return store.Value[quantity.Fen](tx, "the sum of what home "+p.PropertyID+" has pledged", pledgedBySource+where,
		append([]any{p.PropertyID, source, p.ID}, args...)...)
}

// withinSubsidy returns ErrAboveSubsidy if a new pledge of government money would take a lift's total subsidy above its
// limit. The limit is the larger of two amounts: the subsidy plus other funds in the lift plan, and the lift's cost so
// far. The cost counts because a subsidy may be granted after the homes have paid for the lift. The homes are then
// refunded out of that subsidy.
func (s *Service) withinSubsidy(tx *gorm.DB, part model.PledgePart, state *planState) error {
	if state == nil {
		return nil
	}
	a, err := s.readAccountIn(tx, state)
	if err != nil {
		return err
	}
	promised, _ := a.sumPromised()
	planned := state.Plan.As.Subsidy + state.Plan.As.Terms.Bill.Other
	left := max(planned, sumFen(a.spent)+a.unpaidBills()) - promised[model.Fiscal].Pledged
	if part.Amount > left {
		return ErrAboveSubsidy.WithExtra("at_most_fen", int64(max(left, 0)))
	}
	return nil
}

func (s *Service) withinBalance(tx *gorm.DB, p *PledgeView, part model.PledgePart) error {
	balance, err := s.fundBalance(tx, p.PropertyID)
	if errors.Is(err, errNoBalance) {
		return ErrAboveBalance.WithExtra("at_most_fen", int64(0)).
			WithDetail("本户的维修资金余额尚未登记，须先由社区登记余额，才能用维修资金出资")
	}
	if err != nil {
		return err
	}
	// The balance is debited when a receipt is booked, so it still includes the unpaid amounts of other pledges.
	others, err := s.sumOpenFundDraws(tx, p)
	if err != nil {
		return err
	}
	if others+part.Amount > balance {
		return ErrAboveBalance.WithExtra("at_most_fen", int64(max(balance-others, 0)))
	}
	return nil
}

// sumOpenFundDraws returns how much a home has pledged from its maintenance fund (维修资金) and not yet paid. It sums the
// home's valid pledges other than p.
func (s *Service) sumOpenFundDraws(tx *gorm.DB, p *PledgeView) (quantity.Fen, error) {
	var rows []model.Pledge
	err := tx.Raw(`SELECT p.* FROM pledges p JOIN pledge_parts t ON t.pledge_id = p.id
WHERE p.property_id = ? AND t.source = 'maintenance_fund'
AND p.stage <> 'withdrawn' AND p.id <> ?`, p.PropertyID, p.ID).Scan(&rows).Error
	if err != nil {
		return 0, fmt.Errorf("find what home %s draws on: %w", p.PropertyID, err)
	}
	all, err := s.ReadStandings(tx, rows)
	open := quantity.Fen(0)
	for _, other := range all {
		for _, part := range other.Parts {
			if part.Source == model.MaintenanceFund && !other.Standing.isOver() {
				open += max(part.Amount-other.Standing.BySource[part.Source], 0)
			}
		}
	}
	return open, err
}

func (s *Service) fundBalance(tx *gorm.DB, propertyID string) (quantity.Fen, error) {
	if err := s.DB.LockRows(tx, "maintenance_balances", "property_id = ?", propertyID); err != nil {
		return 0, err
	}
	b, err := readBalance(tx, propertyID)
	if b == nil {
		return 0, cmp.Or(err, errNoBalance)
	}
	return b.Balance, nil
}

// RecordBalance stores the balance of a home's maintenance fund (维修资金) account.
func (s *Service) RecordBalance(ctx context.Context, caller model.Caller, propertyID, areaCode string,
	b model.MaintenanceBalance) error {
	if err := s.checkPastDay("body.as_of", b.AsOf); err != nil {
		return err
	}
	b.PropertyID, b.UpdatedBy, b.UpdatedAt = propertyID, caller.ID, s.Now()
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		if err := registry.CheckNotRetired(s.DB, tx, propertyID); err != nil {
			return err
		}
		if err := store.Upsert(tx, "record the maintenance fund of home "+propertyID, &b); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds,
			model.Object{Type: "property", ID: propertyID, AreaCode: areaCode}, "record_balance", "")
	})
}

// BalanceOf returns the recorded balance of a home's maintenance fund (维修资金) account, or nil if none is recorded.
func (s *Service) BalanceOf(ctx context.Context, propertyID string) (*model.MaintenanceBalance, error) {
	return readBalance(s.DB.Read(ctx), propertyID)
}

func readBalance(db *gorm.DB, propertyID string) (*model.MaintenanceBalance, error) {
	return store.First[model.MaintenanceBalance](db, "the maintenance fund of home "+propertyID,
		"SELECT * FROM maintenance_balances WHERE property_id = ?", propertyID)
}

// HomeBalance is a home with its recorded maintenance fund; Balance is nil when none is recorded.
type HomeBalance struct {
	PropertyID string        `json:"property_id"`
	Label      string        `json:"label"`
	Balance    *quantity.Fen `json:"balance_fen" nullable:"true" doc:"the home's maintenance fund balance; null if no balance is recorded"`
	AsOf       quantity.Date `json:"as_of,omitempty" format:"date"`

	ETag string `json:"etag" gorm:"-" doc:"the balance's version, for If-Match"`
}

// BalancesFor returns one page of the homes of a lift's stairwell or of an estate, with their maintenance fund
// balances, and the total number of homes.
func (s *Service) BalancesFor(ctx context.Context, p *Purpose, offset, limit int) ([]HomeBalance, int64, error) {
	where, id := "p.estate_id = ?", p.EstateID
	if p.Type == model.ForLift {
		where, id = "p.unit_id = ?", p.UnitID
	}
	return store.Page[HomeBalance](s.DB.Read(ctx), store.List{
		Of: "maintenance funds", Columns: "p.id AS property_id, p.label, b.balance, b.as_of",
		From: "FROM properties p LEFT JOIN maintenance_balances b ON b.property_id = p.id WHERE " + where +
			" AND " + registry.NotRetired,
		Order: "p.sort_key, p.id", Args: []any{id},
	}, offset, limit)
}

// HomeArea returns the area code of a home. It returns fault.ErrNotFound if the home does not exist or lies outside the
// caller's area.
func (s *Service) HomeArea(ctx context.Context, caller model.Caller, propertyID string) (string, error) {
	area, err := store.First[string](s.DB.Read(ctx), "home "+propertyID,
		"SELECT e.area_code FROM properties p JOIN estates e ON e.id = p.estate_id WHERE p.id = ?", propertyID)
	if area == nil || !caller.Covers(*area) {
		return "", cmp.Or[error](err, fault.ErrNotFound)
	}
	return *area, nil
}

// fundMotion returns the id of the passed owners' vote that allows the voucher to use the home's maintenance fund
// (维修资金). It returns ErrNoFundMotion if there is none.
//
// Law: Civil Code art. 278 para. 1 (5), by the ordinary majority.
func (s *Service) fundMotion(tx *gorm.DB, v *model.Voucher) (string, error) {
	return s.passedMotion(tx, v.PropertyID, model.Ordinary, "fund_use", func(d voting.Decided) bool {
		// An adopted option that names a lift plan or a scheme allows the money for that purpose only.
		switch won := d.Adopted(); {
		case won != nil && won.Ref != nil && won.Ref.Type == model.RefLiftPlan:
			return v.PurposeType == model.ForLift && v.PurposeID == won.Ref.ID
		case won != nil && won.Ref != nil && won.Ref.Type == model.RefScheme:
			return v.PurposeType != model.ForLift
		}
		return true
	}, ErrNoFundMotion)
}

func (s *Service) passedMotion(tx *gorm.DB, propertyID string, kind model.MotionKind, subject model.Subject,
	accepts func(voting.Decided) bool, refusal error) (string, error) {
	id, err := voting.PassedFor(tx, s.Lifts.Key, propertyID, kind, subject, accepts)
	if err == nil && id == "" {
		return "", refusal
	}
	return id, err
}
