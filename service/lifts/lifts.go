// Package lifts leads a stairwell to its lift: who wants one, variants with
// exact cost shares side by side, and the agreement of those who pay.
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
	"gongdi/service/evidence"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/corrections"
	"gongdi/service/support/endings"
	"gongdi/service/voting"
)

// Service holds what lifts depend on.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	Key   *evidence.Key
	store.Clock
	Corrections *corrections.Service
	// ObjectionsPass lets a lift go on while written objections stand; unless
	// set they hold it up until they are settled.
	ObjectionsPass bool
	Pledges        Pledges
	// TextOwners queues the SMS about a paper for a home's owners who have not bound, if SMS is on.
	TextOwners func(tx *gorm.DB, plan *model.LiftPlan, propertyID string) error

	opened voting.OpenedResults
}

// Pledges follow what homes sign; the funds keep them.
type Pledges interface {
	FollowSignature(tx *gorm.DB, p *Plan, signed *model.LiftSignature) error
	// ReceivedFor is what came in for a variant, less what went back.
	ReceivedFor(tx *gorm.DB, planID string) (quantity.Fen, error)
	// LockReceived is ReceivedFor, and keeps others from booking until the transaction ends.
	LockReceived(tx *gorm.DB, planID string) (quantity.Fen, error)
	// SettledBurden is what the homes bear by the settlement in effect; nil without one.
	SettledBurden(tx *gorm.DB, planID string) (*quantity.Fen, error)
	// EverReceivedFor is ReceivedFor before refunds.
	EverReceivedFor(tx *gorm.DB, planID string) (quantity.Fen, error)
	// StoreLapses makes the lapses that follow from a state final, and counts the new ones.
	StoreLapses(tx *gorm.DB, state *State, by string) (int, error)
	// RestoreLapsed undoes an ending's lapses, except after a refund. It returns the homes that stay lapsed.
	RestoreLapsed(tx *gorm.DB, p *Plan, e *model.Ending) ([]string, error)
	// ReviewIntentions lapses the unsigned pledges of owners who have sold or died.
	ReviewIntentions(tx *gorm.DB, planID string) error
	// ReviewSettlement follows a change of state: it stores whether settling is a task, and tells the homes if their
	// settlement has become outdated or stands again. by is as for StoreLapses.
	ReviewSettlement(tx *gorm.DB, state *State, by string) error
	// OutdateSettlement marks a lift's settlements, because something that they rested on was struck or restored.
	OutdateSettlement(r *endings.Run, planID string) error
	// NotifyDebtors tells those who owe money for a variant why their debt has changed, and how much it is.
	NotifyDebtors(tx *gorm.DB, planID, why string) error
	// CarryOver moves the standing pledges of some homes to a new version.
	CarryOver(tx *gorm.DB, p *Plan, homes []string) error
	// FollowShares sets the homes' standing pledges to their shares, and reports whether one changed.
	FollowShares(tx *gorm.DB, p *Plan) (bool, error)
}

// What is refused of lifts.
var (
	ErrNotYourHome   = fault.New(fault.Forbidden, "not_your_home", "这不是您家的房子")
	ErrOwnersOnly    = fault.New(fault.Forbidden, "owners_only", "只有产权人可以办理")
	ErrNotJoined     = fault.New(fault.Conflict, "home_not_joined", "这一版方案中本户不参加，不需要签字或者答应出钱")
	ErrPlanWithdrawn = fault.New(fault.Conflict, "plan_withdrawn", "这个方案已经撤回")
)

// Unit is a stairwell, as lifts look at it.
type Unit struct{ ID, EstateID, AreaCode, Label string }

const unitByID = `SELECT u.id, u.estate_id, e.area_code, CONCAT(e.name, b.label, u.label) AS label
FROM units u JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = u.estate_id WHERE u.id = ?`

func readUnit(tx *gorm.DB, id string) (*Unit, error) {
	return store.One[Unit](tx, "unit "+id, unitByID, id)
}

// UnitOf is a stairwell in the area of a member of staff.
func (s *Service) UnitOf(ctx context.Context, caller model.Caller, id string) (*Unit, error) {
	u, err := readUnit(s.DB.Read(ctx), id)
	if err == nil && !caller.Covers(u.AreaCode) {
		return nil, fault.ErrNotFound
	}
	return u, err
}

// TiesTo are the homes of a resident in a stairwell; whoever has none there
// does not see it.
func (s *Service) TiesTo(ctx context.Context, caller model.Caller, unitID string) ([]registry.BoundHome, error) {
	homes, err := registry.HomesBoundTo(s.DB.Read(ctx), caller.ID, s.Now())
	homes = slices.DeleteFunc(homes, func(h registry.BoundHome) bool { return h.UnitID != unitID })
	if err == nil && len(homes) == 0 {
		return nil, fault.ErrNotFound
	}
	return homes, err
}

const homeInUnit = "SELECT COUNT(*) FROM properties WHERE id = ? AND unit_id = ?"

// TieTo is a resident's tie to one home of a stairwell that they see: of
// several the owner's. A neighbour's home is not theirs; one elsewhere is not
// there.
func (s *Service) TieTo(ctx context.Context, caller model.Caller, unitID,
	propertyID string) (*registry.BoundHome, error) {
	ties, err := s.TiesTo(ctx, caller, unitID)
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

// home is a home of a stairwell as the division needs it.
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
AND ` + registry.Living + ` ORDER BY p.sort_key, p.id`

func homesOf(tx *gorm.DB, unitID string) ([]home, error) {
	var rows []home
	if err := tx.Raw(homesOfUnit, unitID).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the homes of unit %s: %w", unitID, err)
	}
	return rows, nil
}
