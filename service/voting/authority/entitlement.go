// Package authority decides who may act for a voter. Start with MayCast. An owner on the voter roll may vote; in a
// willingness poll, so may a tenant or relative.
//
// An owner can appoint an agent with a proxy grant (委托), in the mini-program (grants.go) or on paper (papergrant.go).
// People on the barred list (barred.go) cannot receive a grant. An agent may also sign a paper ballot with a power of
// attorney attached (ballot.Proxy).
//
// The office can approve a representative (代表资格, service/registry/representation), such as a guardian, an heir or a
// person who acts for an organisation. The representative's account is then linked to the home like an owner's, so that
// MayCast accepts it. A representative can also sign a paper ballot.
//
// Scrutineers (监票人) check paper ballots; that role gives no right to vote.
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
	"gongdi/service/voting/roll"
)

// Service decides who may act for a voter.
type Service struct {
	*motion.Base
	seen cache.Cache[visibilityKey, struct{}]
}

// New returns a Service that uses base.
func New(base *motion.Base) *Service { return &Service{Base: base} }

// ErrNotYourBallot is returned when the caller may not vote for a voter.
var ErrNotYourBallot = fault.New(fault.Forbidden, "not_your_ballot", "这不是您的票")

// ErrBoughtLater is returned to an owner who bought the home after the voter roll was published, so that the former
// owner votes.
var ErrBoughtLater = fault.New(fault.Forbidden, "not_your_ballot", boughtLater)

// ErrGrantOffRoll is returned to an agent whose principal is not an owner on the voter roll, such as a later buyer.
var ErrGrantOffRoll = fault.New(fault.Forbidden, "not_your_ballot",
	"这户的产权人有变动，委托您的人不在这次表决的名册上，本次不能代投")

const boughtLater = "这次表决的名册在您成为产权人之前已经公布，本次仍由名册上的原产权人参加；以后的表决由您参加"

// Entitlement describes the basis on which a resident may vote for a voter, and lists the voter's other owners.
type Entitlement struct {
	Relation model.Relation
	Proof    model.Proof
	Others   []string // The other residents who may vote as owners of the voter's homes.
	GrantID  string   // The proxy grant (委托) under which an agent votes.
	// RepresentationID is set if the caller votes as an owner's approved representative (代表资格). It is the ID of that
	// approval's record.
	RepresentationID string
	HasSold          bool // The caller is on the roll, and no longer owns the home.
}

// Channel returns the channel under which a phone ballot cast with this entitlement is counted: proxy for an agent,
// otherwise online.
func (e Entitlement) Channel() vote.Channel {
	if e.GrantID != "" {
		return vote.Proxy
	}
	return vote.Online
}

// voterBinding is a resident's binding (绑定) to one of a voter's homes: a current binding, or that of a former owner.
type voterBinding struct {
	MotionID   string
	VoterID    string
	ResidentID string
	Relation   model.Relation
	Proof      model.Proof
	Kind       model.MotionKind

	RepresentationID string
	OwnerThen        bool // The resident was an owner when the voter roll was published.
	Former           bool // The home has other owners now.
}

// Queries for the resident accounts that are linked (绑定) to a voter's homes. They filter by voter id alone, because a
// voter id belongs to only one motion's voter roll. The caller must check that the returned motion id is the expected
// one.
var (
	tiesOfVoter = "SELECT p.motion_id, t.resident_id, t.relation, t.proof, t.representation_id, t.former, " +
		roll.IsOwner + " AS owner_then FROM roll_properties p JOIN " + registry.ResidentLinks(homesOfOne) +
		" t ON t.property_id = p.property_id WHERE p.voter_id = ?"

	// bindingsOfVoters is an SQL query for the accounts linked (绑定) to voters' homes. It is cheaper than tiesOfVoter,
	// but its result is complete only for homes without a recorded former owner (see registry.HasFormerOwner). It flags
	// the rows of the other homes by setting Former.
	bindingsOfVoters = `SELECT p.motion_id, p.voter_id, IFNULL(b.resident_id, ''), IFNULL(b.relation, ''),
IFNULL(b.proof, ''), IFNULL(b.representation_id, ''), f.property_id IS NOT NULL OR IFNULL(` + hasUnlistedOwner + `, 0),
IFNULL(` + ownerOfUnsold + `, 0)
FROM roll_properties p /*! FORCE INDEX (roll_properties_voter) */` +
		registry.JoinBindingsAndSales("p.property_id") + " WHERE "
)

// Bindings lists the residents bound to the homes of some voters.
type Bindings []*voterBinding

// QueryBindings returns a query that reads the current links between resident accounts and the voters' homes (绑定), and
// appends them to *into.
//
// The query runs for every phone ballot, so it is kept simple and does not read the accounts of former owners. Instead
// it sets Former on the rows of a home that has a recorded former owner. A seller may still have the right to vote, so
// such a home needs a second query (see readTies).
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

// ofVoter returns the links between resident accounts and one voter's homes (绑定), chosen from the current links in the
// receiver. It returns nil and false if one of those homes has a recorded former owner. The seller may still have the
// right to vote but has no current link, so the caller must then query the former owners' accounts too.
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

// AsOwner returns a resident's entitlement to vote as an owner, from bindings that are already loaded. It is the fast
// path of MayCast for homes without a recorded former owner. In any other case ok is false, and MayCast must decide.
func (all Bindings) AsOwner(residentID, motionID, voterID string) (e Entitlement, ok bool) {
	ties, complete := all.ofVoter(voterID)
	e = entitlementByTies(ties, residentID, motionID)
	return e, complete && e.Relation == model.RelationOwner
}

// readTies returns the residents' bindings to a voter's homes, including those of former owners.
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

// ownerOfUnsold and hasUnlistedOwner let the queries behind every phone ballot skip roll.IsOwner, which is costly to
// plan. They are SQL conditions on an account link (绑定) b and its home p on the roll. For a home without a former
// owner, ownerOfUnsold gives the same result unless hasUnlistedOwner holds.
const (
	ownerOfUnsold    = "(b.relation = 'owner' AND (b.owner_id = '' OR INSTR(p.owner_ids, b.owner_id) > 0))"
	hasUnlistedOwner = "(p.owner_ids = '' AND b.owner_id <> '')"
)

// mayVote reports whether an account's link to a home (绑定) gives the right to vote. A person who owned the home when
// the voter roll was frozen may vote, even after selling; a later buyer normally may not (see roll.IsOwner). A tenant
// or relative may vote only in a willingness poll (意愿征询).
func (t voterBinding) mayVote() bool {
	return t.OwnerThen || t.Relation != model.RelationOwner && t.Kind == model.Willingness
}

// MayCast returns the caller's entitlement to vote for a voter. It returns ErrBoughtLater to an owner who bought the
// home after publication, and ErrNotYourBallot to anybody else without an entitlement. It returns fault.ErrNotFound if
// the motion or voter does not exist, and motion.ErrPartOfAssembly for a single question of an owners' assembly (业主大会).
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
	if e.Relation == model.RelationOwner {
		return e, nil
	}
	agent, holdsGrant, err := s.asAgent(db, residentID, motionID, voterID, ties)
	if err != nil {
		return Entitlement{}, err
	}
	bought := func(t voterBinding) bool {
		return t.ResidentID == residentID && t.MotionID == motionID && t.Relation == model.RelationOwner && !t.Former
	}
	switch {
	case agent.GrantID != "":
		agent.Others = e.Others
		return agent, nil
	case e.Relation != "":
		return e, nil
	case slices.ContainsFunc(ties, bought):
		return e, ErrBoughtLater
	case holdsGrant:
		return e, ErrGrantOffRoll
	}
	// The voter is somebody else's, or does not exist.
	_, err = roll.FindVoter(db, motionID, voterID)
	return e, cmp.Or(err, error(ErrNotYourBallot))
}

// entitlementByTies returns a resident's right to vote in a motion, as given by the links between their own account and
// homes (绑定). The result's Relation is empty if those links give no right to vote.
func entitlementByTies(ties []voterBinding, residentID, motionID string) (e Entitlement) {
	for _, t := range ties {
		switch {
		case t.MotionID != motionID || !t.mayVote():
		case t.ResidentID == residentID:
			if e.Relation == "" || t.Relation == model.RelationOwner {
				e.Relation, e.Proof, e.RepresentationID = t.Relation, t.Proof, t.RepresentationID
				e.HasSold = t.Former
			}
		case t.Relation == model.RelationOwner && !slices.Contains(e.Others, t.ResidentID):
			e.Others = append(e.Others, t.ResidentID)
		}
	}
	return e
}

const kindOfMotion = "SELECT kind FROM motions WHERE id = ? AND stage <> 'draft'"

// kindOf returns the kind of a published motion.
func kindOf(db *gorm.DB, motionID string) (kind model.MotionKind, _ error) {
	err := db.Raw(kindOfMotion, motionID).Row().Scan(&kind)
	if errors.Is(err, sql.ErrNoRows) {
		if m, err := motion.Read(db, motionID); err != nil || m.Stage == model.StageDraft {
			return "", cmp.Or(err, error(fault.ErrNotFound))
		}
		return "", motion.ErrPartOfAssembly // A published motion with no row in motions is an assembly question.
	}
	if err != nil {
		return "", fmt.Errorf("find the kind of motion %s: %w", motionID, err)
	}
	return kind, nil
}

const ofResident = "b.resident_id = ?"

var ownerOnRoll = "SELECT t.relation, t.former, " + roll.IsOwner + " AS owner_then, m.kind FROM " +
	registry.ResidentLinks(ofResident) + ` t
CROSS JOIN roll_properties p ON p.property_id = t.property_id JOIN motions m ON m.id = p.motion_id
WHERE p.motion_id = ? AND t.relation = 'owner'`

// RequireOwnerOnRoll checks that the caller is an owner on a motion's voter roll. It returns fault.ErrNotFound if the
// caller may not see the motion, and fault.ErrForbidden if the caller is no such owner.
func (s *Service) RequireOwnerOnRoll(ctx context.Context, caller model.Caller, motionID string) error {
	if _, err := s.FindForResident(ctx, caller, motionID); err != nil {
		return err
	}
	var ties []voterBinding
	if err := s.DB.Read(ctx).Raw(ownerOnRoll, caller.ID, s.Now(), caller.ID, motionID).Scan(&ties).Error; err != nil {
		return fmt.Errorf("find owners on the roll of motion %s: %w", motionID, err)
	}
	if !slices.ContainsFunc(ties, voterBinding.mayVote) {
		return fault.ErrForbidden
	}
	return nil
}

var residentsToNotify = `SELECT DISTINCT t.resident_id FROM roll_properties p JOIN roll_voters v
ON v.motion_id = p.motion_id
AND v.id = p.voter_id
JOIN ` + registry.ResidentLinks("b.property_id IN (SELECT property_id FROM roll_properties WHERE motion_id = ?)") +
	` t ON t.property_id = p.property_id
WHERE p.motion_id = ? AND (` + roll.IsOwner +
	` OR t.relation <> 'owner' AND ? = 'willingness' OR t.relation = 'owner' AND t.former = 0 AND ? = 'result')
AND (? = 0 OR v.choice = '' AND (v.unconfirmed = 0 OR ` + motion.CameLate + `)) AND t.resident_id > ?
UNION SELECT g.agent_id FROM motions m CROSS JOIN grants g ON g.estate_id = m.estate_id
WHERE m.id = ? AND ? = 'result' AND g.agent_id > ? AND ` + helpedIn + " ORDER BY 1 LIMIT ?"

// ResidentsToNotify returns one page of the ids of the residents who should get a message of the given kind about a
// motion. These are the residents who may vote for a home linked to their account (绑定). A message about the result also
// goes to current owners and to voting agents (委托).
//
// If silent is true, only homes that have not taken part are included; a paper ballot that came in time and is still
// pending counts as taking part. The argument last is the final id of the previous page, and most is the page size.
func (s *Service) ResidentsToNotify(tx *gorm.DB, m *model.Motion, kind model.ReminderKind, silent bool, last string,
	most int) ([]string, error) {
	return store.All[string](tx, "whom to tell of motion "+m.ID, residentsToNotify, m.ID, s.Now(), m.ID, m.ID, m.Kind,
		kind, silent, last, m.ID, kind, last, most)
}

var boundOwners = "SELECT DISTINCT t.resident_id FROM roll_properties p JOIN " + registry.ResidentLinks(homesOfOne) +
	` t ON t.property_id = p.property_id
WHERE p.motion_id = ? AND p.voter_id = ? AND ` + roll.IsOwner

// OwnersBound returns the ids of the resident accounts of a voter's owners. These are normally the people who owned the
// homes when the voter roll was published, or their heirs.
func OwnersBound(tx *gorm.DB, motionID, voterID string, now time.Time) ([]string, error) {
	return store.All[string](tx, "the owners of voter "+voterID, boundOwners, voterID, now, voterID, motionID, voterID)
}

// ExplainBoughtLater returns a Chinese explanation that the caller may not vote in a motion because they became an
// owner after its voter roll was published. It does so if the caller owns, or once owned, a home on the roll, but has
// no vote as an owner. Otherwise it returns "".
func (s *Service) ExplainBoughtLater(ctx context.Context, caller model.Caller, motionID string) (string, error) {
	var ties []voterBinding
	if err := s.DB.Read(ctx).Raw(ownerOnRoll, caller.ID, s.Now(), caller.ID, motionID).Scan(&ties).Error; err != nil {
		return "", fmt.Errorf("find the homes of a resident in motion %s: %w", motionID, err)
	}
	if len(ties) == 0 || slices.ContainsFunc(ties, voterBinding.mayVote) {
		return "", nil
	}
	return boughtLater, nil
}
