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
	"gongdi/service/voting/roll"
)

// helpedIn is the SQL condition that proxy authorisation (委托) g covered a home on the voter roll of motion m during
// voting, and was not revoked. It may have expired since: an authorisation usually ends with the vote, but its agent
// may still see the result.
const helpedIn = `(g.status = 'active' AND g.motion_id IN ('', m.id) AND g.from_at <= m.closes_at
AND g.until_at > m.opens_at AND EXISTS (SELECT 1 FROM grant_properties gp
CROSS JOIN roll_properties rp ON rp.property_id = gp.property_id WHERE gp.grant_id = g.id AND rp.motion_id = m.id))`

// ownMotions is the SQL condition for the motions that a resident may see: those of estates where the resident is bound
// to a home or holds a proxy grant, closed votes that an expired grant covered, and those with the resident on the
// voter roll as a former owner. It is a UNION, because MariaDB would test three ORed conditions on every motion.
var (
	ownMotions = `id IN (SELECT id FROM (SELECT m.id FROM ` + registry.ActiveBindings + ` b
CROSS JOIN motions m ON m.estate_id = b.estate_id WHERE b.resident_id = ?
UNION SELECT m.id FROM grants g CROSS JOIN motions m ON m.estate_id = g.estate_id
WHERE g.agent_id = ? AND g.status = 'active'
AND (g.until_at > ? OR (m.closes_at <= ? OR m.stage <> 'published') AND ` + helpedIn + `)
UNION SELECT p.motion_id FROM ` + registry.ResidentLinks(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id WHERE t.former = 1 AND ` + roll.IsOwner + `) own)`
	motionSeen = "SELECT * FROM motions WHERE id = ? AND stage <> 'draft' AND " + ownMotions
)

// motionAtHome is an SQL fragment that finds a motion by ID, if it is not a draft and the resident's account is linked
// to a home (绑定) in its estate. Most residents may see a motion for that reason, so this quick check runs before the
// slower, complete one in ownMotions.
const motionAtHome = " FROM " + registry.ActiveBindingsOfOne + ` b CROSS JOIN motions m ON m.estate_id = b.estate_id
WHERE m.id = ? AND m.stage <> 'draft' LIMIT 1`

// valuesOfOwnMotions returns the arguments for ownMotions, the SQL condition for the motions that a resident may see.
func (s *Service) valuesOfOwnMotions(residentID string) []any {
	now := s.Now()
	return []any{now, residentID, residentID, now, now, residentID, now, residentID}
}

// FindForResident returns a published motion if the calling resident may see it. The caller must be linked to a home in
// the motion's estate (绑定), hold a voting proxy (委托) there, or be entitled to vote in the motion as a former owner. An
// expired proxy also suffices for a closed vote that it covered.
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

// ForResident returns a page of the motions that the resident may see, such as those of the resident's estates, newest
// first. Drafts are left out.
func (s *Service) ForResident(ctx context.Context, caller model.Caller, p motion.Page) ([]model.Motion, int64, error) {
	filter, args := motion.StatusFilter(p.Status, s.Now())
	return s.ListMotions(ctx, motionsOfResident+filter, append(s.valuesOfOwnMotions(caller.ID), args...), p)
}

// votersOfResident selects the voters whose homes a resident is bound to or formerly owned. CROSS JOIN makes SQLite
// start from the resident's few homes, not from the motion's whole voter roll.
var votersOfResident = "SELECT v.*, t.relation, t.former, " + roll.IsOwner + " AS owner_then FROM " +
	registry.ResidentLinks(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id
CROSS JOIN roll_voters v ON v.motion_id = p.motion_id AND v.id = p.voter_id
WHERE p.motion_id IN ?
ORDER BY v.position`

// votersOfBindings selects the voters whose homes a resident is bound to. It is a cheaper form of votersOfResident for
// the usual case: the homes have no recorded former owner, and the resident is not a recorded former owner of any home
// and holds no proxy grant (委托). In any other case it sets the column is_unusual.
var votersOfBindings = "SELECT v.*, b.relation, " + ownerOfUnsold + " AS owner_then, " +
	registry.HasFormerOwner("b.property_id") + " OR " + hasUnlistedOwner + " OR " + registry.IsFormerOwner + `
OR EXISTS (SELECT 1 FROM grants g WHERE g.agent_id = ? AND g.status = 'active' AND g.until_at > ?) AS is_unusual
FROM ` + registry.ActiveBindingsOfOne + ` b CROSS JOIN roll_properties p ON p.property_id = b.property_id
CROSS JOIN roll_voters v /*! FORCE INDEX (PRIMARY) */ ON v.motion_id = p.motion_id AND v.id = p.voter_id
WHERE p.motion_id IN ?`

// tiedVoter is a voter on a voter roll, with the details of a resident's link to one of that voter's homes: a binding
// (绑定) or former ownership.
type tiedVoter struct {
	model.RollVoter
	Relation          model.Relation
	OwnerThen, Former bool
	IsUnusual         bool
}

// readTiedVoters returns the motions' voter roll entries for the homes that a resident's account is linked to (绑定), or
// that the resident used to own, in roll order. The bool is false if the resident is known not to be anybody's voting
// agent (代理人), so that the caller need not look for proxy grants.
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

// RepresentedVoter is a voter that a resident may vote for, with the resident's role, such as owner or agent.
type RepresentedVoter struct {
	Voter    model.RollVoter
	Relation model.Relation
}

// VotersFor returns, by motion id, the entries of the voter roll (业主户) for which the caller may vote in each of the
// motions.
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
		if !t.mayVote() {
			continue
		}
		if i, seen := at[r.ID]; seen { // The voter has several homes, or the resident has two bindings to one home.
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

// addGranted adds the voters for whom the caller may vote as an agent (委托) to the map mine, which is keyed by motion
// id.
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
			continue // The caller's own voter, which is already listed.
		}
		// A relative who holds a grant casts as the agent.
		mine[v.MotionID] = slices.DeleteFunc(mine[v.MotionID], func(m RepresentedVoter) bool { return m.Voter.ID == v.ID })
		mine[v.MotionID] = append(mine[v.MotionID], RepresentedVoter{Voter: v, Relation: e.Relation})
	}
	return nil
}

// visibilityKey is the cache key for "this resident may see this motion". The check is cached because a phone that
// shows a tally polls it repeatedly.
type visibilityKey struct{ resident, motion string }

// MaySee returns fault.ErrNotFound unless the caller may see the motion (see FindForResident). A positive answer is
// cached for up to a second.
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
