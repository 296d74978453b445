package lifts

import (
	"cmp"
	"context"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// RequestStatus says what the community has to do about a stairwell's wish for a lift.
type RequestStatus string

// The statuses of a stairwell's wish for a lift. Only RequestWaiting is a task.
const (
	RequestWishing   RequestStatus = "wishing"   // too few homes want a lift, and nobody has asked for a plan
	RequestWaiting   RequestStatus = "waiting"   // the community is to draft a plan, or to defer the stairwell
	RequestDeferred  RequestStatus = "deferred"  // 暂不办理
	RequestPlanned   RequestStatus = "planned"   // the stairwell has an open plan
	RequestWithdrawn RequestStatus = "withdrawn" // its plans were withdrawn, and nobody has asked again
)

// Campaign is a stairwell's wish for a lift as staff see it, with its counts of homes, answers and plans.
type Campaign struct {
	ID        string        `json:"id" doc:"the id of the owner's request to the neighbours, or of the stairwell if there is none"`
	UnitID    string        `json:"unit_id"`
	Unit      string        `json:"unit"`
	Status    RequestStatus `json:"status" enum:"@lift_request" doc:"waiting: drafting a plan is a task; deferred: 暂不办理; planned: there is an open plan; withdrawn: nobody has asked since the plans were withdrawn; wishing: none of these"`
	StartedAt time.Time     `json:"started_at,omitzero" doc:"when an owner last asked the neighbours; otherwise the time of the earliest wish, request or deferral"`
	Homes     int           `json:"homes"`
	Answers   int           `json:"answers"`
	Want      int           `json:"want"`
	Plans     int           `json:"plans" doc:"the number of open plans"`

	UpperHomes int `json:"upper_homes" doc:"the number of homes above the ground floor, and of those whose floor is not known"`
	UpperWant  int `json:"upper_want" doc:"the number of upper_homes that want a lift"`

	RequestedAt    *time.Time `json:"requested_at,omitempty" doc:"when an owner asked for a plan, until a plan or a deferral answers"`
	DeferredAt     *time.Time `json:"deferred_at,omitempty" doc:"the time of the latest deferral (暂不办理)"`
	DeferralReason string     `json:"deferral_reason,omitempty" doc:"the reason of the latest deferral, until there is a plan"`

	DeferredBy string `json:"-"`
	EstateID   string `json:"-"`
	Estate     string `json:"-"`
	Building   string `json:"-"`
	Stairwell  string `json:"-"` // the label without the estate

	AskedAt  *time.Time `json:"-"` // when an owner last asked the neighbours
	AllPlans int        `json:"-"` // including the withdrawn ones
}

// decideStatus returns the stairwell's status. Wishes alone make a task only once: after a plan or a deferral, an
// owner has to ask again.
func (c *Campaign) decideStatus() RequestStatus {
	isWantedByHalf := c.UpperWant > 0 && 2*c.UpperWant >= c.UpperHomes
	switch {
	case c.Plans > 0:
		return RequestPlanned
	case c.RequestedAt != nil:
		return RequestWaiting
	case c.DeferralReason != "":
		return RequestDeferred
	case c.AllPlans > 0:
		return RequestWithdrawn
	case isWantedByHalf:
		return RequestWaiting
	}
	return RequestWishing
}

const (
	campaignsWhere = `SELECT COALESCE(c.id, u.id) AS id, u.id AS unit_id, CONCAT(e.name, b.label, u.label) AS unit,
e.id AS estate_id, e.name AS estate, b.label AS building, CONCAT(b.label, u.label) AS stairwell,
c.started_at AS asked_at, r.requested_at, r.deferred_at, COALESCE(r.deferred_by, '') AS deferred_by,
COALESCE(r.deferral_reason, '') AS deferral_reason,
(SELECT COUNT(*) FROM lift_plans l WHERE l.unit_id = u.id AND l.stage = 'open') AS plans,
(SELECT COUNT(*) FROM lift_plans l WHERE l.unit_id = u.id) AS all_plans
FROM estates e JOIN units u ON u.estate_id = e.id JOIN buildings b ON b.id = u.building_id
LEFT JOIN lift_campaigns c ON c.unit_id = u.id LEFT JOIN lift_requests r ON r.unit_id = u.id WHERE `
	// wishesInArea is the SQL condition that a stairwell lies in an area, and that somebody in it has wanted a lift.
	wishesInArea = `e.area_code BETWEEN ? AND e.retired_at IS NULL AND (c.id IS NOT NULL OR r.requested_at IS NOT NULL
OR r.deferred_at IS NOT NULL OR EXISTS (SELECT 1 FROM ` + livingIntents + ` WHERE i.unit_id = u.id
AND ` + isOwnersIntent + " AND i.stance = 'want'))"
	hasNoOpenPlan = "NOT EXISTS (SELECT 1 FROM lift_plans l WHERE l.unit_id = u.id AND l.stage = 'open')"

	wishesOfUnits = `SELECT p.id, p.unit_id, p.room, COALESCE(p.floor_physical, p.floor) AS floor,
COALESCE(i.stance, '') AS stance, i.at FROM properties p
LEFT JOIN lift_intents i ON i.unit_id = p.unit_id AND i.property_id = p.id AND ` + isOwnersIntent + `
WHERE p.unit_id IN ? AND ` + registry.NotAccessory + " AND " + registry.NotRetired
)

// homeWish is a home with its owners' answer on a lift. Stance is empty and At is nil if there is none.
type homeWish struct {
	ID, UnitID, Room string
	Floor            *int
	Stance           model.Stance
	At               *time.Time
}

// readCampaigns returns the stairwells that match an SQL condition, in the order of their estates and buildings.
func readCampaigns(db *gorm.DB, where string, args ...any) ([]Campaign, error) {
	all, err := store.All[Campaign](db, "the stairwells that want a lift",
		campaignsWhere+where+" ORDER BY e.name, e.id, b.sort_key, u.label", args...)
	if err != nil || len(all) == 0 {
		return nil, err
	}
	unitIDs := slicex.Map(all, func(c Campaign) string { return c.UnitID })
	wishes, err := store.AllByIDs[homeWish](db, "the homes' wishes for a lift", wishesOfUnits, unitIDs)
	if err != nil {
		return nil, err
	}
	wishesOf := slicex.GroupBy(wishes, func(w homeWish) string { return w.UnitID })
	for i := range all {
		c := &all[i]
		c.countWishes(wishesOf[c.UnitID])
		c.StartedAt = c.findStart(wishesOf[c.UnitID])
		c.Status = c.decideStatus()
	}
	return all, nil
}

// countWishes fills in the counts. A home without a floor in the registry has the one that its door suggests.
func (c *Campaign) countWishes(wishes []homeWish) {
	homes := slicex.Map(wishes, func(w homeWish) home { return home{ID: w.ID, Room: w.Room, Floor: w.Floor} })
	proposed := slicex.KeyBy(proposeFloors(homes), func(m MissingFloor) string { return m.PropertyID })
	isUpper := func(w homeWish) bool {
		floor := cmp.Or(w.Floor, proposed[w.ID].Proposed)
		return floor == nil || *floor > 1
	}
	wanting := slicex.Filter(wishes, func(w homeWish) bool { return w.Stance == model.StanceWant })
	c.Homes = len(wishes)
	c.Answers = slicex.Count(wishes, func(w homeWish) bool { return w.Stance != "" })
	c.Want = len(wanting)
	c.UpperHomes = slicex.Count(wishes, isUpper)
	c.UpperWant = slicex.Count(wanting, isUpper)
}

func (c *Campaign) findStart(wishes []homeWish) (start time.Time) {
	if c.AskedAt != nil {
		return *c.AskedAt
	}
	times := append(slicex.Map(wishes, func(w homeWish) *time.Time { return w.At }), c.RequestedAt, c.DeferredAt)
	for _, at := range times {
		if at == nil {
			continue
		}
		if start.IsZero() || at.Before(start) {
			start = *at
		}
	}
	return start
}

// Campaigns returns one page of the stairwells in the caller's area in which a home wants a lift or an owner has asked
// for one, newest first, and their total number.
func (s *Service) Campaigns(ctx context.Context, caller model.Caller, offset, limit int) ([]Campaign, int64, error) {
	all, err := readCampaigns(s.DB.Read(ctx), wishesInArea, access.Area(caller.AreaCode))
	slices.SortStableFunc(all, func(a, b Campaign) int { return b.StartedAt.Compare(a.StartedAt) })
	page := all[min(offset, len(all)):]
	return page[:min(limit, len(page))], int64(len(all)), err
}

// ListUnplanned returns the stairwells of an area that have wanted a lift and have no open plan. A non-empty estateID
// limits the list to that estate.
func (s *Service) ListUnplanned(ctx context.Context, area, estateID string) ([]Campaign, error) {
	return readCampaigns(s.DB.Read(ctx), wishesInArea+" AND ? IN ('', e.id) AND "+hasNoOpenPlan, access.Area(area),
		estateID)
}

// CampaignOf returns the state of a stairwell's wish for a lift, also if nobody has answered yet.
func (s *Service) CampaignOf(ctx context.Context, unitID string) (*Campaign, error) {
	all, err := readCampaigns(s.DB.Read(ctx), "u.id = ?", unitID)
	if len(all) == 0 {
		return nil, cmp.Or[error](err, fault.ErrNotFound)
	}
	return &all[0], nil
}
