// Package lifts manages adding a lift to a stairwell (加装电梯): the residents' opinions, alternative plans with exact cost
// shares, and the cost agreement of the paying homes.
package lifts

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/complaints"
	"gongdi/service/evidence"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/corrections"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

// Service manages lift plans, signatures and the official steps of lift projects.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	Key   *evidence.Key
	store.Clock
	Corrections *corrections.Service
	Complaints  *complaints.Service
	// ObjectionsPass lets a lift project proceed despite unresolved written objections. If it is false, objections block
	// the project until they are resolved.
	ObjectionsPass bool
	Hooks

	opened voting.OpenedResults
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	Pledges Pledges
	// TextOwners queues an SMS to say that staff have entered a home's paper signature on a lift plan. It goes to the
	// owners who have not linked an account to the home (绑定). It does nothing if SMS is disabled.
	TextOwners func(tx *gorm.DB, plan *model.LiftPlan, propertyID string) error
	// ListDeniedActs returns the ids of the acts in the given estates, such as paper signatures, that an owner denies
	// (否认) and that await the ruling.
	ListDeniedActs func(tx *gorm.DB, estateIDs []string) ([]string, error)
}

// Pledges is the interface through which lifts keeps the homes' pledges (认缴) and settlements in step with their
// signatures. Package funds implements it.
type Pledges interface {
	FollowSignature(tx *gorm.DB, p *Plan, signed *model.LiftSignature) error
	// ReceivedFor returns the amount received for a lift plan, less refunds.
	ReceivedFor(tx *gorm.DB, planID string) (quantity.Fen, error)
	// LockReceived locks the lift's ledger until the transaction ends, and returns the amount received, less refunds.
	LockReceived(tx *gorm.DB, planID string) (quantity.Fen, error)
	// SettledBurden returns the total that the homes pay for a lift according to its current final settlement (结算), or nil
	// if there is none.
	SettledBurden(tx *gorm.DB, planID string) (*Burden, error)
	// ReadPayouts returns how far the compensations of a lift plan have been paid out.
	ReadPayouts(tx *gorm.DB, planID string) (Payouts, error)
	// EverReceivedFor returns the amount received for a lift plan, without deducting refunds.
	EverReceivedFor(tx *gorm.DB, planID string) (quantity.Fen, error)
	// StoreLapses stores which pledges have lapsed (失效) in the plan's current state, and returns how many newly lapsed.
	// The last argument is stored on them as the cause: the id of a vote's annulment, or else of the lift plan.
	StoreLapses(tx *gorm.DB, state *State, by string) (int, error)
	// RestoreLapsed runs when e, the record of a vote's annulment (撤销), is reverted. It restores the pledges (认缴) that
	// lapsed because of that annulment, except those that have been refunded since. It returns the ids of the homes
	// that still have a lapsed pledge to the plan, not counting gifts.
	RestoreLapsed(tx *gorm.DB, p *Plan, e *model.Ending) ([]string, error)
	// ReviewIntentions marks a home's pledge (认缴) to a lift plan as lapsed (失效) if the owners who made it have all sold
	// the home or died. A gift does not lapse, nor does a pledge that is signed, paid in full or part of the lift's
	// final account (结算).
	ReviewIntentions(tx *gorm.DB, planID string) error
	// ReviewSettlement runs after a lift plan's state has changed, and stores whether the lift needs a final account (结算).
	// If the change makes the existing final account outdated, or valid again, it notifies the homes. The argument by is
	// the id of what caused the change: a lift plan, or the annulment of a vote.
	ReviewSettlement(tx *gorm.DB, state *State, by string) error
	// OutdateSettlement marks a lift's settlements as outdated, because a signature or top-up that they depend on was
	// ruled invalid or restored.
	OutdateSettlement(r *endings.Run, planID string) error
	// NotifyDebtors notifies the residents who owe money on a lift plan's pledges that are signed or have a due date.
	// It skips disputed pledges (待核实). The message includes the given text and the amount owed.
	NotifyDebtors(tx *gorm.DB, planID, why string) error
	// CarryOver moves the valid pledges of the given homes to the new plan version p.
	CarryOver(tx *gorm.DB, p *Plan, homes []string) error
	// FollowShares updates each home's valid pledge (认缴), except gifts, to the home's share of the cost in the lift
	// plan p. It reports whether any pledge changed.
	FollowShares(tx *gorm.DB, p *Plan) (bool, error)
}

// Errors for residents' and staff actions on lift plans.
var (
	ErrNotYourHome   = fault.New(fault.Forbidden, "not_your_home", "这不是您家的房子")
	ErrOwnersOnly    = fault.New(fault.Forbidden, "owners_only", "只有产权人可以办理")
	ErrNotJoined     = fault.New(fault.Conflict, "home_not_joined", "这一版方案中本户不参加，不需要签字或者答应出钱")
	ErrPlanWithdrawn = fault.New(fault.Conflict, "plan_withdrawn", "这个方案已经撤回")
)

// Unit is a stairwell (单元) with its estate, area code and full label.
type Unit struct{ ID, EstateID, AreaCode, Label string }

const unitByID = `SELECT u.id, u.estate_id, e.area_code, CONCAT(e.name, b.label, u.label) AS label
FROM units u JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = u.estate_id WHERE u.id = ?`

func readUnit(tx *gorm.DB, id string) (*Unit, error) {
	return store.One[Unit](tx, "unit "+id, unitByID, id)
}

// UnitOf returns a stairwell by id. It returns fault.ErrNotFound if the stairwell lies outside the caller's area.
func (s *Service) UnitOf(ctx context.Context, caller model.Caller, id string) (*Unit, error) {
	u, err := readUnit(s.DB.Read(ctx), id)
	if err == nil && !caller.Covers(u.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return u, err
}

// ListBindings returns the homes in a stairwell to which the calling resident is bound. It returns fault.ErrNotFound if
// there are none.
func (s *Service) ListBindings(ctx context.Context, caller model.Caller, unitID string) ([]registry.BoundHome, error) {
	homes, err := registry.HomesBoundTo(s.DB.Read(ctx), caller.ID, s.Now())
	homes = slices.DeleteFunc(homes, func(h registry.BoundHome) bool { return h.UnitID != unitID })
	if err == nil && len(homes) == 0 {
		return nil, fault.ErrNotFound
	}
	return homes, err
}

const homeInUnit = "SELECT COUNT(*) FROM properties WHERE id = ? AND unit_id = ?"

// FindBinding returns the calling resident's binding to one home of their stairwell, preferring a binding as owner. It
// returns ErrNotYourHome for a neighbour's home, and fault.ErrNotFound for a home outside the stairwell.
func (s *Service) FindBinding(ctx context.Context, caller model.Caller, unitID,
	propertyID string) (*registry.BoundHome, error) {
	ties, err := s.ListBindings(ctx, caller, unitID)
	if err != nil {
		return nil, err
	}
	var mine *registry.BoundHome
	for i := range ties {
		if ties[i].PropertyID == propertyID && (mine == nil || ties[i].Relation == model.RelationOwner) {
			mine = &ties[i]
		}
	}
	if mine != nil {
		return mine, nil
	}
	var n int
	if err := s.DB.Read(ctx).Raw(homeInUnit, propertyID, unitID).Scan(&n).Error; err != nil {
		return nil, fmt.Errorf("find a home of unit %s: %w", unitID, err)
	}
	if n == 0 {
		return nil, fault.ErrNotFound
	}
	return nil, ErrNotYourHome
}

// home is a home of a stairwell, with the fields needed to compute cost shares.
type home struct {
	ID, Building, Unit, Room, Label string
	Floor                           *int
	Area                            *quantity.Area
	Use                             model.Use `gorm:"column:property_use"`
	Tenure                          model.Tenure
}

const homesOfUnit = `SELECT p.id, b.label AS building, u.label AS unit, p.room, p.label, COALESCE(p.floor_physical,
p.floor) AS floor,
p.area, p.property_use, p.tenure
FROM properties p JOIN units u ON u.id = p.unit_id JOIN buildings b ON b.id = p.building_id WHERE p.unit_id = ?
AND ` + registry.NotRetired + ` ORDER BY p.sort_key, p.id`

func homesOf(tx *gorm.DB, unitID string) ([]home, error) {
	return store.All[home](tx, "the homes of unit "+unitID, homesOfUnit, unitID)
}
