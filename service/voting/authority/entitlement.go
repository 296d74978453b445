// Package authority says who may act for a voter. Begin with MayCast: an owner on the
// roll may, in a survey also a tenant or relative, and whoever holds an owner's grant. An
// owner who is ill grants it on the phone (grants.go) or on paper (papergrant.go). For one
// who cannot decide, and for a child, an organisation or an heir, the office approves a
// representation (service/registry/represent.go): who holds it is tied to the home as its
// owner, so that MayCast finds them, or signs a paper, which names it. Nobody on the list
// of barred.go is given a grant; scrutineers check papers and cast nothing. An agent may also
// sign a paper with a power of attorney attached (ballot.Proxy).
package authority

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/cache"
	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/voting/motion"
)

// Service answers who may act for a voter.
type Service struct {
	*motion.Base
	seen cache.Cache[visibilityKey, struct{}]
}

// New makes the service.
func New(base *motion.Base) *Service { return &Service{Base: base} }

// ErrNotYourBallot refuses whoever may not cast for a voter.
var ErrNotYourBallot = fault.New(fault.Forbidden, "not_your_ballot", "这不是您的票")

// ErrBoughtLater tells an owner why somebody else votes for their home.
var ErrBoughtLater = fault.New(fault.Forbidden, "not_your_ballot", boughtLater)

const boughtLater = "这次表决的名册在您成为产权人之前已经公布，本次仍由名册上的原产权人参加；以后的表决由您参加"

// Entitlement is why a resident may cast for a voter, and who else may.
type Entitlement struct {
	Relation model.Relation
	Proof    model.Proof
	Others   []string // the other residents bound as owners
	GrantID  string   // under which an agent casts
	// RepresentationID names the approved representation under which the caller votes; empty for none.
	RepresentationID string
}

// Channel is how somebody's ballot on the phone is counted.
func (e Entitlement) Channel() vote.Channel {
	if e.GrantID != "" {
		return vote.Proxy
	}
	return vote.Online
}

// voterBinding is a resident's link to a home of a voter: a present one, or that of an owner who has sold since.
type voterBinding struct {
	MotionID   string
	VoterID    string
	ResidentID string
	Relation   model.Relation
	Proof      model.Proof
	Kind       model.MotionKind

	RepresentationID string
	OwnerThen        bool // when the roll was published
	Former           bool // the home has other owners now
}

// A voter's id is of one roll only, so the index on it alone finds the homes;
// the motion is compared afterwards.
var (
	tiesOfVoter = "SELECT p.motion_id, t.resident_id, t.relation, t.proof, t.representation_id, t.former, " + ownerThen +
		" AS owner_then FROM roll_properties p JOIN " + registry.Ties(homesOfOne) +
		" t ON t.property_id = p.property_id WHERE p.voter_id = ?"

	// bindingsOfVoters gives the same for homes that have lost no owner, and marks the others as former.
	bindingsOfVoters = `SELECT p.motion_id, p.voter_id, IFNULL(b.resident_id, ''), IFNULL(b.relation, ''),
IFNULL(b.proof, ''), IFNULL(b.representation_id, ''), f.property_id IS NOT NULL,
IFNULL(` + ownerOfUnsold + `, 0)
FROM roll_properties p /*! FORCE INDEX (roll_properties_voter) */` +
		registry.JoinBindingsAndSales("p.property_id") + " WHERE "
)

// Bindings say who is tied to the homes of some voters.
type Bindings []*voterBinding

// QueryBindings reads the bindings of voters. Every ballot asks this, so it is the simple query.
func (s *Service) QueryBindings(into *Bindings, voterIDs ...string) store.Query {
	where, args := store.WhereIn("p.voter_id", voterIDs)
	return store.Query{
		SQL: bindingsOfVoters + where, Args: append([]any{s.Now()}, args...),
		NextRow: store.AppendTo((*[]*voterBinding)(into), func(t *voterBinding) []any {
			return []any{&t.MotionID, &t.VoterID, &t.ResidentID, &t.Relation, &t.Proof, &t.RepresentationID, &t.Former,
				&t.OwnerThen}
		}),
	}
}

// ofVoter gives a voter's ties. They are not complete when one of its homes has changed hands.
func (all Bindings) ofVoter(voterID string) (ties []voterBinding, complete bool) {
	for _, t := range all {
		switch {
		case t.VoterID != voterID:
		case t.Former:
			return nil, false
		case t.ResidentID != "":
			ties = append(ties, *t)
		}
	}
	return ties, true
}

// AsOwner is MayCast for the usual case, which needs no further query: an owner of homes
// that have not changed hands. For everybody else ok is false, and MayCast decides.
func (all Bindings) AsOwner(residentID, motionID, voterID string) (e Entitlement, ok bool) {
	ties, complete := all.ofVoter(voterID)
	e = entitlementByTies(ties, residentID, motionID)
	return e, complete && e.Relation == model.RelationOwner
}

// readTies finds who is tied to the homes of a voter.
func (s *Service) readTies(db *gorm.DB, voterID string) ([]voterBinding, error) {
	var bound Bindings
	if err := store.RunQueries(db, s.QueryBindings(&bound, voterID)); err != nil {
		return nil, err
	}
	ties, complete := bound.ofVoter(voterID)
	if complete {
		return ties, nil
	}
	err := db.Raw(tiesOfVoter, voterID, s.Now(), voterID, voterID).Scan(&ties).Error
	return ties, err
}

const homesOfOne = "b.property_id IN (SELECT property_id FROM roll_properties WHERE voter_id = ?)"

// ownerThen is the condition on a tie t under which somebody is an owner whom
// home p of a roll had when it was published, or their heir. An owner unknown then is today's;
// a binding without owner_id means whoever owned the home when it was made.
var ownerThen = "(t.relation = 'owner' AND (t.former = 0 AND (p.owner_ids = '' OR t.owner_id = '' AND NOT " +
	registry.SoldBefore("p.owner_ids") + `)
OR t.owner_id <> '' AND ` + registry.OwnerOrHeir("t", "p.owner_ids") + "))"

// ownerOfUnsold is ownerThen for a binding b to a home that has lost no owner.
const ownerOfUnsold = `(b.relation = 'owner'
AND (p.owner_ids = '' OR b.owner_id = '' OR INSTR(p.owner_ids, b.owner_id) > 0))`

// givesSay reports whether a tie gives a say: an owner's always, unless they
// bought after the roll was frozen; a tenant's or relative's only in a survey.
// Who sold since then keeps the say that the roll gives them.
func (t voterBinding) givesSay() bool {
	return t.OwnerThen || t.Relation != model.RelationOwner && t.Kind == model.Willingness
}

// MayCast finds why a resident may cast for a voter. It refuses with
// ErrNotYourBallot, and with not found when the motion or voter is not there.
func (s *Service) MayCast(ctx context.Context, caller model.Caller, motionID, voterID string) (Entitlement, error) {
	return s.MayCastIn(s.DB.Read(ctx), caller.ID, motionID, voterID)
}

// MayCastIn is MayCast within a transaction.
func (s *Service) MayCastIn(db *gorm.DB, residentID, motionID, voterID string) (Entitlement, error) {
	ties, err := s.readTies(db, voterID)
	if err != nil {
		return Entitlement{}, fmt.Errorf("find who may cast in motion %s: %w", motionID, err)
	}
	kind, err := kindOf(db, motionID)
	if err != nil {
		return Entitlement{}, err
	}
	for i := range ties {
		ties[i].Kind = kind
	}
	e := entitlementByTies(ties, residentID, motionID)
	if e.Relation != model.RelationOwner {
		agent, granted, err := s.asAgent(db, residentID, motionID, voterID, ties)
		if err != nil {
			return Entitlement{}, err
		}
		if granted {
			agent.Others = e.Others
			return agent, nil
		}
	}
	bought := func(t voterBinding) bool {
		return t.ResidentID == residentID && t.MotionID == motionID && t.Relation == model.RelationOwner && !t.Former
	}
	if e.Relation == "" && slices.ContainsFunc(ties, bought) {
		return e, ErrBoughtLater
	}
	if e.Relation == "" {
		// Somebody else's, if it is there at all.
		return e, cmp.Or(hasVoter(db, motionID, voterID), error(ErrNotYourBallot))
	}
	return e, nil
}

// entitlementByTies is what a resident's own ties give; its Relation is empty when they give no say.
func entitlementByTies(ties []voterBinding, residentID, motionID string) (e Entitlement) {
	for _, t := range ties {
		switch {
		case t.MotionID != motionID || !t.givesSay():
		case t.ResidentID == residentID:
			if e.Relation == "" || t.Relation == model.RelationOwner {
				e.Relation, e.Proof, e.RepresentationID = t.Relation, t.Proof, t.RepresentationID
			}
		case t.Relation == model.RelationOwner && !slices.Contains(e.Others, t.ResidentID):
			e.Others = append(e.Others, t.ResidentID)
		}
	}
	return e
}

const kindOfMotion = "SELECT kind FROM motions WHERE id = ? AND stage <> 'draft'"

// kindOf is the kind of a published motion.
func kindOf(db *gorm.DB, motionID string) (kind model.MotionKind, _ error) {
	err := db.Raw(kindOfMotion, motionID).Row().Scan(&kind)
	if errors.Is(err, sql.ErrNoRows) {
		if m, err := motion.Read(db, motionID); err != nil || m.Stage == model.StageDraft {
			return "", cmp.Or(err, error(fault.ErrNotFound))
		}
		return "", motion.ErrPartOfAssembly // it is published and has no row of its own
	}
	if err != nil {
		return "", fmt.Errorf("find the kind of motion %s: %w", motionID, err)
	}
	return kind, nil
}

const voterThere = "SELECT COUNT(*) FROM roll_voters WHERE motion_id = ? AND id = ?"

// hasVoter refuses a voter that is not on a motion's roll, with not found.
func hasVoter(db *gorm.DB, motionID, voterID string) error {
	var n int64
	if err := db.Raw(voterThere, motionID, voterID).Scan(&n).Error; err != nil {
		return fmt.Errorf("find a voter in motion %s: %w", motionID, err)
	}
	if n == 0 {
		return fault.ErrNotFound
	}
	return nil
}

const ofResident = "b.resident_id = ?"

var ownerOnRoll = "SELECT t.relation, t.former, " + ownerThen + " AS owner_then, m.kind FROM " +
	registry.Ties(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id JOIN motions m ON m.id = p.motion_id
WHERE p.motion_id = ? AND t.relation = 'owner'`

// OnRoll reports whether a resident is an owner on a motion's roll; it refuses
// others, and with not found whoever may not see the motion.
func (s *Service) OnRoll(ctx context.Context, caller model.Caller, motionID string) error {
	if _, err := s.FindForResident(ctx, caller, motionID); err != nil {
		return err
	}
	var ties []voterBinding
	if err := s.DB.Read(ctx).Raw(ownerOnRoll, caller.ID, s.Now(), caller.ID, motionID).Scan(&ties).Error; err != nil {
		return fmt.Errorf("find owners on the roll of motion %s: %w", motionID, err)
	}
	if !slices.ContainsFunc(ties, voterBinding.givesSay) {
		return fault.ErrForbidden
	}
	return nil
}

var residentsToNotify = `SELECT DISTINCT t.resident_id FROM roll_properties p JOIN roll_voters v
ON v.motion_id = p.motion_id
AND v.id = p.voter_id
JOIN ` + registry.Ties("b.property_id IN (SELECT property_id FROM roll_properties WHERE motion_id = ?)") +
	` t ON t.property_id = p.property_id
WHERE p.motion_id = ? AND (` + ownerThen +
	` OR t.relation <> 'owner' AND ? = 'willingness' OR t.relation = 'owner' AND t.former = 0 AND ? = 'result')
AND (? = 0 OR v.choice = '' AND (v.unconfirmed = 0 OR ` + motion.CameLate + `)) AND t.resident_id > ?
UNION SELECT g.agent_id FROM motions m CROSS JOIN grants g ON g.estate_id = m.estate_id
WHERE m.id = ? AND ? = 'result' AND g.agent_id > ? AND ` + helpedIn + " ORDER BY 1 LIMIT ?"

// ResidentsToNotify are the next residents to be told of a motion, after the last one that
// was: who votes, and of the end also who owns or lives there now or helped to vote; silent leaves out the
// homes that have taken part.
func (s *Service) ResidentsToNotify(tx *gorm.DB, m *model.Motion, kind model.ReminderKind, silent bool, last string,
	most int) ([]string, error) {
	var residents []string
	err := tx.Raw(residentsToNotify, m.ID, s.Now(), m.ID, m.ID, m.Kind, kind, silent, last,
		m.ID, kind, last, most).Scan(&residents).Error
	if err != nil {
		return nil, fmt.Errorf("find whom to tell of motion %s: %w", m.ID, err)
	}
	return residents, nil
}

var boundOwners = "SELECT DISTINCT t.resident_id FROM roll_properties p JOIN " + registry.Ties(homesOfOne) +
	` t ON t.property_id = p.property_id
WHERE p.motion_id = ? AND p.voter_id = ? AND ` + ownerThen

// OwnersBound are the residents bound as the owners that a voter's homes had when
// the roll was published.
func OwnersBound(tx *gorm.DB, motionID, voterID string, now time.Time) ([]string, error) {
	var ids []string
	if err := tx.Raw(boundOwners, voterID, now, voterID, motionID, voterID).Scan(&ids).Error; err != nil {
		return nil, fmt.Errorf("find the owners of voter %s: %w", voterID, err)
	}
	return ids, nil
}

// ExplainBoughtLater says to an owner who has no say in a motion because of when they
// bought; empty for everybody else.
func (s *Service) ExplainBoughtLater(ctx context.Context, caller model.Caller, motionID string) (string, error) {
	var ties []voterBinding
	if err := s.DB.Read(ctx).Raw(ownerOnRoll, caller.ID, s.Now(), caller.ID, motionID).Scan(&ties).Error; err != nil {
		return "", fmt.Errorf("find the homes of a resident in motion %s: %w", motionID, err)
	}
	if len(ties) == 0 || slices.ContainsFunc(ties, voterBinding.givesSay) {
		return "", nil
	}
	return boughtLater, nil
}
