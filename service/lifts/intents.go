package lifts

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// ErrOwnerHasAnswered means that a tenant, a relative or a clerk tried to replace the owner's answer.
var ErrOwnerHasAnswered = fault.New(fault.Conflict, "owner_has_answered", "产权人已经作答，不能再由其他人更改")

// MinAnswersShown is the minimum number of households that must have answered before neighbours see the counts. With
// fewer, individual answers could be inferred.
const MinAnswersShown = 5

// RecordIntent stores a household's non-binding opinion on a lift (意愿摸底), replacing its earlier one. It returns
// ErrOwnerHasAnswered if a tenant or relative tries to replace an owner's answer.
func (s *Service) RecordIntent(ctx context.Context, caller model.Caller, t *registry.BoundHome,
	in model.LiftIntent) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.StoreIntent(tx, caller, t, in) })
}

// StoreIntent stores a household's non-binding opinion on a lift (意愿摸底) in the transaction tx. If the input names a
// plan whose share the home refuses to pay (Declined), it keeps the owner's earlier answers on whether they want a lift
// and what worries them. An owner who refuses to pay must name a plan.
func (s *Service) StoreIntent(tx *gorm.DB, caller model.Caller, t *registry.BoundHome, in model.LiftIntent) error {
	if len(in.Declined) == 0 && in.WillPay == model.WouldNotPay && t.Relation == model.RelationOwner {
		return fault.InvalidField("body.plan_id", "不愿意出钱的，请写明是哪个方案")
	}
	in.UnitID, in.PropertyID, in.ResidentID, in.Relation, in.At = t.UnitID, t.PropertyID, caller.ID, t.Relation, s.Now()
	before, err := s.lockOwnersIntent(tx, t.UnitID, t.PropertyID)
	if err != nil {
		return err
	}
	declined := map[string]int{}
	if before != nil {
		if t.Relation != model.RelationOwner && before.ResidentID != caller.ID {
			return ErrOwnerHasAnswered
		}
		maps.Copy(declined, before.Declined)
		if len(in.Declined) > 0 {
			in.Stance = before.Stance
			in.Concerns = before.Concerns
		}
	}
	maps.Copy(declined, in.Declined)
	in.Declined = declined
	in.Concerns = distinctConcerns(in.Concerns)
	if err := store.Upsert(tx, "keep the intent of home "+t.PropertyID, &in); err != nil {
		return err
	}
	if t.Relation != model.RelationOwner {
		return nil
	}
	return s.stopAskingOwners(tx, t.UnitID, t.PropertyID)
}

// lockOwnersIntent locks a home's opinion on a lift. It returns the opinion if it counts as that of the present owners,
// and otherwise nil.
func (s *Service) lockOwnersIntent(tx *gorm.DB, unitID, propertyID string) (*model.LiftIntent, error) {
	intent, err := store.First[model.LiftIntent](tx, "the intent of home "+propertyID,
		s.DB.Locked("SELECT * FROM lift_intents WHERE unit_id = ? AND property_id = ?"), unitID, propertyID)
	if intent == nil || intent.Relation != model.RelationOwner || intent.EndingID != "" {
		return nil, err
	}
	return intent, nil
}

// stopAskingOwners marks the messages that asked a home's owners for its wish as answered.
func (s *Service) stopAskingOwners(tx *gorm.DB, unitID, propertyID string) error {
	owners, err := registry.OwnersOf(tx, []string{propertyID}, s.Now())
	if err != nil {
		return err
	}
	for _, owner := range owners {
		if err := messages.MarkAnswered(tx, owner.ResidentID, "unit", unitID); err != nil {
			return err
		}
	}
	return nil
}

// ListDecliners returns the ids of the homes whose owner has declined to pay their share in a lift plan version. A
// later pledge (认缴) overrides such a refusal, but this function does not look at pledges and still lists the home.
func ListDecliners(db *gorm.DB, p *Plan) (homes []string, _ error) {
	rows, err := store.All[model.LiftIntent](db, "who declined lift plan "+p.Plan.ID,
		"SELECT * FROM lift_intents i WHERE i.unit_id = ? AND "+isOwnersIntent, p.Plan.UnitID)
	for _, row := range rows {
		if row.Declined[p.Plan.ID] == p.As.Version {
			homes = append(homes, row.PropertyID)
		}
	}
	return homes, err
}

// distinctConcerns returns the concerns without duplicates. The result is never nil, because a nil list would be stored
// as NULL.
func distinctConcerns(said []model.Concern) []model.Concern {
	out := []model.Concern{}
	for _, c := range model.Concerns {
		if slices.Contains(said, c) {
			out = append(out, c)
		}
	}
	return out
}

// Intents summarises the opinions of a stairwell's households on a lift (意愿摸底).
type Intents struct {
	Homes    int
	Answers  int
	Stances  map[model.Stance]int
	WillPay  map[model.WillPay]int
	Concerns map[model.Concern]int
	Said     []HomeIntent // the answer of each home whose owner answered, in person or through a clerk
	Others   []HomeIntent // the answers of tenants and relatives, which are not counted
}

// HomeIntent is one home's opinion on a lift (意愿摸底), with the home's label and floor.
type HomeIntent struct {
	model.LiftIntent
	Label       string
	Floor       *int
	AuthorBound bool // the author is still bound to the home; if not, the current household must not see the answer
}

const (
	dwellingsOfUnit = `SELECT COUNT(*) FROM properties p WHERE unit_id = ?
AND ` + registry.NotAccessory + " AND " + registry.NotRetired
	// livingIntents is the SQL join of households' opinions on a lift (意愿摸底, alias i) with their homes (alias p). It
	// leaves out homes that were deregistered (注销) or moved to another stairwell.
	livingIntents = "lift_intents i JOIN properties p ON p.id = i.property_id AND p.unit_id = i.unit_id AND " +
		registry.NotRetired
	isOwnersIntent = "i.ending_id = '' AND i.relation = 'owner'"
	intentsOfUnit  = `SELECT i.*, p.label, COALESCE(p.floor_physical, p.floor) AS floor,
EXISTS (SELECT 1 FROM ` + registry.ActiveBindings + ` b WHERE b.property_id = i.property_id
AND b.resident_id = i.resident_id) AS author_bound FROM ` + livingIntents + `
WHERE i.unit_id = ? AND i.ending_id = '' ORDER BY p.sort_key, p.id`
)

// IntentsOf returns the opinions of a stairwell's households on a lift, with counts of the owners' answers.
func (s *Service) IntentsOf(ctx context.Context, unitID string) (*Intents, error) {
	db := s.DB.Read(ctx)
	in := &Intents{Stances: map[model.Stance]int{}, WillPay: map[model.WillPay]int{}, Concerns: map[model.Concern]int{}}
	var all []HomeIntent
	err := errors.Join(db.Raw(dwellingsOfUnit, unitID).Scan(&in.Homes).Error,
		db.Raw(intentsOfUnit, s.Now(), unitID).Scan(&all).Error)
	if err != nil {
		return nil, fmt.Errorf("read the intents of unit %s: %w", unitID, err)
	}
	for _, said := range all {
		if said.Relation != model.RelationOwner {
			in.Others = append(in.Others, said)
			continue
		}
		in.Said = append(in.Said, said)
		in.Answers++
		in.Stances[said.Stance]++
		in.WillPay[said.WillPay]++
		for _, c := range said.Concerns {
			in.Concerns[c]++
		}
	}
	return in, nil
}

// Shown reports whether residents may see the counts of their stairwell's opinions on a lift (意愿摸底). They may once the
// owners of at least MinAnswersShown homes have given an opinion.
func (in *Intents) Shown() bool { return in.Answers >= MinAnswersShown }

// HomeWish says what a resident's home screen shows of a lift that has no plan.
type HomeWish struct {
	PropertyID string
	IsGiven    bool // an owner has said whether the home wants a lift, or a clerk has noted it
	IsDeferred bool // the community has deferred the stairwell (暂不办理)
}

const wishesOfHomes = `SELECT p.id AS property_id,
EXISTS (SELECT 1 FROM lift_intents i WHERE i.unit_id = p.unit_id AND i.property_id = p.id
AND ` + isOwnersIntent + `) AS is_given,
EXISTS (SELECT 1 FROM lift_requests r WHERE r.unit_id = p.unit_id AND r.requested_at IS NULL
AND r.deferral_reason <> '') AS is_deferred FROM properties p WHERE p.id IN ?`

// ListHomeWishes returns, for each of some homes, whether it has given its wish and whether its stairwell is deferred.
func (s *Service) ListHomeWishes(ctx context.Context, propertyIDs []string) ([]HomeWish, error) {
	return store.All[HomeWish](s.DB.Read(ctx), "the wishes of some homes", wishesOfHomes, propertyIDs)
}
