package lifts

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
	"gongdi/service/support/messages"
)

// ErrOwnerHasAnswered means that a tenant or relative tried to replace the owner's answer.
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
	var before model.LiftIntent
	err := tx.Raw(s.DB.Locked("SELECT * FROM lift_intents WHERE unit_id = ? AND property_id = ?"), t.UnitID,
		t.PropertyID).Take(&before).Error
	if err != nil && !errors.Is(err, gorm.ErrRecordNotFound) {
		return fmt.Errorf("read the intent of home %s: %w", t.PropertyID, err)
	}
	declined := map[string]int{}
	if before.Relation == model.RelationOwner && before.EndingID == "" {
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
	return messages.MarkAnswered(tx, caller.ID, "unit", t.UnitID)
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
	// Campaign is the stairwell's request for a lift (发起), or nil if none has been started.
	Campaign *model.LiftCampaign
	Said     []HomeIntent // the answer of each home whose owner answered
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
	in.Campaign, err = readCampaign(db, unitID)
	return in, err
}

// Shown reports whether residents may see the counts of their stairwell's opinions on a lift (意愿摸底). They may once the
// owners of at least MinAnswersShown homes have given an opinion.
func (in *Intents) Shown() bool { return in.Answers >= MinAnswersShown }

const campaignOfUnit = "SELECT * FROM lift_campaigns WHERE unit_id = ?"

func readCampaign(tx *gorm.DB, unitID string) (*model.LiftCampaign, error) {
	return store.First[model.LiftCampaign](tx, "the campaign of unit "+unitID, campaignOfUnit, unitID)
}

// Start starts a stairwell's campaign for a lift (发起): its owners are asked for their opinions, and it appears in the
// community's list. If a campaign already exists, Start returns it. Only an owner may call it.
func (s *Service) Start(ctx context.Context, caller model.Caller, unitID string) (*model.LiftCampaign, error) {
	ties, err := s.ListBindings(ctx, caller, unitID)
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(ties, func(t registry.BoundHome) bool { return t.Relation == model.RelationOwner })
	if i < 0 {
		return nil, ErrOwnersOnly
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.LiftCampaign, error) {
		u, err := readUnit(tx, unitID)
		if err != nil {
			return nil, err
		}
		c := model.LiftCampaign{
			ID: store.NewID(), UnitID: u.ID, EstateID: u.EstateID, AreaCode: u.AreaCode, ResidentID: caller.ID,
			PropertyID: ties[i].PropertyID, StartedAt: s.Now(),
		}
		if err := store.CreateIfMissing(tx, "start a campaign in unit "+unitID, &c); err != nil {
			return nil, err
		}
		if running, err := readCampaign(tx, unitID); err != nil || running.ID != c.ID {
			return running, err
		}
		notification := messages.Notification{Kind: "lift", AboutType: "unit", AboutID: u.ID, Text: "邻居想装电梯，请说说您愿不愿意\n" +
			u.Label +
			"。只是先问一问，以后还可以改。", Asks: true, PushText: "邻居想装电梯，请说说您愿不愿意"}
		return &c, s.notifyNeighbours(tx, ownersOfUnit, u.ID, notification)
	})
}

// Campaign is a stairwell's request for a lift (发起) as listed for staff, with its counts of homes, answers and plans.
type Campaign struct {
	ID        string    `json:"id"`
	UnitID    string    `json:"unit_id"`
	Unit      string    `json:"unit"`
	StartedAt time.Time `json:"started_at"`
	Homes     int64     `json:"homes"`
	Answers   int64     `json:"answers"`
	Want      int64     `json:"want"`
	Plans     int64     `json:"plans"`
}

const campaignColumns = `c.id, c.unit_id, c.started_at, CONCAT(e.name, b.label, u.label) AS unit,
(SELECT COUNT(*) FROM properties p WHERE p.unit_id = c.unit_id AND ` + registry.NotAccessory + `
AND ` + registry.NotRetired + `) AS homes,
(SELECT COUNT(*) FROM ` + livingIntents + ` WHERE i.unit_id = c.unit_id AND ` + isOwnersIntent + `) AS answers,
(SELECT COUNT(*) FROM ` + livingIntents + ` WHERE i.unit_id = c.unit_id AND ` + isOwnersIntent + `
AND i.stance = 'want') AS want,
(SELECT COUNT(*) FROM lift_plans l WHERE l.unit_id = c.unit_id AND l.stage = 'open') AS plans`

const campaignsOfArea = `FROM lift_campaigns c JOIN units u ON u.id = c.unit_id
JOIN buildings b ON b.id = u.building_id JOIN estates e ON e.id = c.estate_id
WHERE e.retired_at IS NULL AND c.area_code BETWEEN ?`

// Campaigns returns one page of the requests for a lift that owners have started for their stairwells (发起) in the
// caller's area, newest first, and their total number.
func (s *Service) Campaigns(ctx context.Context, caller model.Caller, offset, limit int) ([]Campaign, int64, error) {
	return store.Page[Campaign](s.DB.Read(ctx), store.List{
		Of: "campaigns", Columns: campaignColumns, From: campaignsOfArea, Order: "c.started_at DESC, c.id DESC",
		Args: []any{access.Area(caller.AreaCode)},
	}, offset, limit)
}
