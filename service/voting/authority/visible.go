package authority

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
)

// helpedIn is the condition that grant g, which nobody has revoked, ran during motion m for a home on its roll.
// A grant usually expires with the vote; its agent still learns the result.
const helpedIn = `(g.status = 'active' AND g.motion_id IN ('', m.id) AND g.from_at <= m.closes_at
AND g.until_at > m.opens_at AND EXISTS (SELECT 1 FROM grant_properties gp
CROSS JOIN roll_properties rp ON rp.property_id = gp.property_id WHERE gp.grant_id = g.id AND rp.motion_id = m.id))`

// The motions of where somebody is at home, or may cast for somebody who is, or was an owner
// on the roll. As three conditions with OR, MariaDB would try them on every motion.
var (
	ownMotions = `id IN (SELECT id FROM (SELECT m.id FROM ` + registry.ActiveBindings + ` b
CROSS JOIN motions m ON m.estate_id = b.estate_id WHERE b.resident_id = ?
UNION SELECT m.id FROM grants g CROSS JOIN motions m ON m.estate_id = g.estate_id
WHERE g.agent_id = ? AND g.status = 'active'
AND (g.until_at > ? OR (m.closes_at <= ? OR m.stage <> 'published') AND ` + helpedIn + `)
UNION SELECT p.motion_id FROM ` + registry.Ties(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id WHERE t.former = 1 AND ` + ownerThen + `) own)`
	motionSeen = "SELECT * FROM motions WHERE id = ? AND stage <> 'draft' AND " + ownMotions
)

// motionAtHome is the first part of ownMotions for one motion. It suffices for most residents, and is much
// cheaper to plan.
const motionAtHome = " FROM " + registry.ActiveBindingsOfOne + ` b CROSS JOIN motions m ON m.estate_id = b.estate_id
WHERE m.id = ? AND m.stage <> 'draft' LIMIT 1`

// valuesOfOwnMotions are what ownMotions takes.
func (s *Service) valuesOfOwnMotions(residentID string) []any {
	now := s.Now()
	return []any{now, residentID, residentID, now, now, residentID, now, residentID}
}

// FindForResident is a published motion of one of the resident's own estates, or of one
// where they hold a grant.
func (s *Service) FindForResident(ctx context.Context, caller model.Caller, motionID string) (*model.Motion, error) {
	db := s.DB.Read(ctx)
	return motion.OrQuestion(db, motionID, func(id string) (*model.Motion, error) {
		m, err := store.One[model.Motion](db, "motion "+id, "SELECT m.*"+motionAtHome, s.Now(), caller.ID, id)
		if !errors.Is(err, fault.ErrNotFound) {
			return m, err
		}
		return store.One[model.Motion](db, "motion "+id, motionSeen, append([]any{id}, s.valuesOfOwnMotions(caller.ID)...)...)
	})
}

var motionsOfResident = "FROM motions WHERE stage <> 'draft' AND " + ownMotions

// ForResident lists the motions of one's own estates, newest first.
func (s *Service) ForResident(ctx context.Context, caller model.Caller, p motion.Page) ([]model.Motion, int64, error) {
	filter, args := motion.StatusFilter(p.Status, s.Now())
	return s.ListMotions(ctx, motionsOfResident+filter, append(s.valuesOfOwnMotions(caller.ID), args...), p)
}

// CROSS JOIN has SQLite begin with the resident's few homes, not with the motion's whole roll.
var votersOfResident = "SELECT v.*, t.relation, t.former, " + ownerThen + " AS owner_then FROM " +
	registry.Ties(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id
CROSS JOIN roll_voters v ON v.motion_id = p.motion_id AND v.id = p.voter_id
WHERE p.motion_id IN ?
ORDER BY v.position`

// votersOfBindings is votersOfResident where no home has changed hands. It marks its rows where one has, and
// where the resident holds a grant.
var votersOfBindings = "SELECT v.*, b.relation, " + ownerOfUnsold + " AS owner_then, " +
	registry.HasFormerOwner("b.property_id") + " OR " + registry.IsFormerOwner + `
OR EXISTS (SELECT 1 FROM grants g WHERE g.agent_id = ? AND g.status = 'active' AND g.until_at > ?) AS is_unusual
FROM ` + registry.ActiveBindingsOfOne + ` b CROSS JOIN roll_properties p ON p.property_id = b.property_id
CROSS JOIN roll_voters v /*! FORCE INDEX (PRIMARY) */ ON v.motion_id = p.motion_id AND v.id = p.voter_id
WHERE p.motion_id IN ?`

// tiedVoter is a voter with one of a resident's ties to its homes.
type tiedVoter struct {
	model.RollVoter
	Relation          model.Relation
	OwnerThen, Former bool
	IsUnusual         bool
}

// readTiedVoters returns a resident's voters in the order of the roll, and whether the resident may hold a grant.
func (s *Service) readTiedVoters(db *gorm.DB, residentID string, motionIDs []string) ([]tiedVoter, bool, error) {
	now := s.Now()
	var bound, all []tiedVoter
	err := db.Raw(votersOfBindings, residentID, residentID, now, now, residentID, motionIDs).Scan(&bound).Error
	if err != nil {
		return nil, false, err
	}
	if len(bound) > 0 && !slices.ContainsFunc(bound, func(v tiedVoter) bool { return v.IsUnusual }) {
		// ORDER BY would cost MariaDB a temporary table.
		slices.SortStableFunc(bound, func(a, b tiedVoter) int { return a.Position - b.Position })
		return bound, false, nil
	}
	err = db.Raw(votersOfResident, residentID, now, residentID, motionIDs).Scan(&all).Error
	return all, true, err
}

// RepresentedVoter is a voter that a resident may cast for, and as what.
type RepresentedVoter struct {
	Voter    model.RollVoter
	Relation model.Relation
}

// VotersFor finds, for each of some motions, the voters that a resident may cast for.
func (s *Service) VotersFor(ctx context.Context, caller model.Caller,
	motions []model.Motion) (map[string][]RepresentedVoter, error) {
	kinds, ids := map[string]model.MotionKind{}, make([]string, 0, len(motions))
	for _, m := range motions {
		kinds[m.ID], ids = m.Kind, append(ids, m.ID)
	}
	if len(ids) == 0 {
		return nil, nil
	}
	rows, mayHoldGrant, err := s.readTiedVoters(s.DB.Read(ctx), caller.ID, ids)
	if err != nil {
		return nil, fmt.Errorf("find a resident's voters: %w", err)
	}
	mine, at := map[string][]RepresentedVoter{}, map[string]int{}
	for _, r := range rows {
		t := voterBinding{Relation: r.Relation, OwnerThen: r.OwnerThen, Former: r.Former, Kind: kinds[r.MotionID]}
		if !t.givesSay() {
			continue
		}
		if i, seen := at[r.ID]; seen { // several homes, or two ties to one
			if r.Relation == model.RelationOwner {
				mine[r.MotionID][i].Relation = r.Relation
			}
			continue
		}
		at[r.ID] = len(mine[r.MotionID])
		mine[r.MotionID] = append(mine[r.MotionID], RepresentedVoter{Voter: r.RollVoter, Relation: r.Relation})
	}
	if !mayHoldGrant {
		return mine, nil
	}
	return mine, s.addGranted(ctx, caller, ids, mine)
}

const votersGranted = `SELECT DISTINCT v.* FROM grants g CROSS JOIN grant_properties gp ON gp.grant_id = g.id
CROSS JOIN roll_properties p ON p.property_id = gp.property_id CROSS JOIN roll_voters v ON v.motion_id = p.motion_id
AND v.id = p.voter_id
WHERE g.agent_id = ? AND g.status = 'active' AND g.until_at > ? AND g.motion_id IN ('', p.motion_id)
AND p.motion_id IN ? ORDER BY v.position`

// addGranted adds the voters that somebody may cast for under a grant.
func (s *Service) addGranted(ctx context.Context, caller model.Caller, motionIDs []string,
	mine map[string][]RepresentedVoter) error {
	var rows []model.RollVoter
	if err := s.DB.Read(ctx).Raw(votersGranted, caller.ID, s.Now(), motionIDs).Scan(&rows).Error; err != nil {
		return fmt.Errorf("find an agent's voters: %w", err)
	}
	for _, v := range rows {
		e, err := s.MayCast(ctx, caller, v.MotionID, v.ID)
		if errors.Is(err, ErrNotYourBallot) {
			continue
		}
		if err != nil {
			return err
		}
		if e.GrantID == "" {
			continue // one's own, listed already
		}
		// A relative who holds a grant casts as the agent.
		mine[v.MotionID] = slices.DeleteFunc(mine[v.MotionID], func(m RepresentedVoter) bool { return m.Voter.ID == v.ID })
		mine[v.MotionID] = append(mine[v.MotionID], RepresentedVoter{Voter: v, Relation: e.Relation})
	}
	return nil
}

// visibilityKey says that a resident may see a motion. It is cached because a phone
// that watches a tally asks again and again.
type visibilityKey struct{ resident, motion string }

// MaySee refuses, with not found, a motion that Sees would not find. Its
// answer may be a second old.
func (s *Service) MaySee(ctx context.Context, caller model.Caller, motionID string) error {
	key := visibilityKey{caller.ID, motionID}
	_, ticket, ok := s.seen.Get(key, s.Now())
	if ok {
		return nil
	}
	var isAtHome bool
	err := s.DB.Read(ctx).Raw("SELECT 1"+motionAtHome, s.Now(), caller.ID, motionID).Scan(&isAtHome).Error
	if err != nil {
		return fmt.Errorf("find motion %s in a resident's estates: %w", motionID, err)
	}
	if !isAtHome {
		if _, err := s.FindForResident(ctx, caller, motionID); err != nil {
			return err
		}
	}
	s.seen.Put(key, struct{}{}, ticket)
	return nil
}
