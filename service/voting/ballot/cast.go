// Package ballot stores ballots (表决票). Phone ballots go through Cast and paper ballots through EnterPaper. Both lock
// the motion and the voter's row, apply the voting rule and write a new version; earlier versions are kept. Only
// vote.Ledger in model/rule/vote decides which version counts, for phone and paper ballots, second checks, conflicts
// and disputes.
package ballot

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/evidence"
	"gongdi/service/support/messages"
	"gongdi/service/surveys"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/roll"
)

// Service stores the ballots of motions.
type Service struct {
	*motion.Base
	Authority *authority.Service
	Hooks
	casts *store.BatchWriter[castRequest, savedCast]
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// AcceptedChanged is a hook for ballots that a clerk created by accepting an unverified resident's phone answer
	// (核对计入). It is called when such a ballot stops counting or counts again, for example after staff retract or replace
	// it. It is not called when a phone ballot replaces it.
	AcceptedChanged func(tx *gorm.DB, ballotID string, counts bool) error
}

// New returns a Service. It uses the given authority service to decide which accounts may vote for a voter.
func New(base *motion.Base, who *authority.Service) *Service {
	s := &Service{Base: base, Authority: who}
	s.casts = store.NewBatchWriter(base.DB, s.castBatch, s.castOne)
	return s
}

// ErrOwnerHasAnswered is returned when a tenant or relative tries to replace a valid ballot cast by an owner or an
// agent (代理人), even one that is still pending. It is also returned when an agent votes by phone although the owner has
// cast a valid ballot.
var ErrOwnerHasAnswered = fault.New(fault.Conflict, "owner_has_answered", "产权人已经作答，不能再由其他人更改")

// Vote is a ballot as a resident submits it on the phone.
type Vote struct {
	MotionID, VoterID string
	Choice            vote.Choice
	Items             []string
	Options           []string    // The chosen option codes, for a motion with options.
	Marks             []vote.Mark // For an assembly, the answer to each question; used instead of Choice.
	Comment           string
	Form              surveys.FilledForm // The answers to the motion's questionnaire.
}

// Cast is one version of a voter's ballot, usually the currently counted one, with its signed receipt (回执).
type Cast struct {
	VoterID string
	Choice  vote.Choice
	Marks   []vote.Mark
	CastAt  time.Time
	Receipt evidence.Receipt

	ResidentID string         // The resident who cast the ballot on a phone; empty for a paper ballot.
	Relation   model.Relation // That resident's relation to the home.
	IsAccepted bool           // True if the ballot is an unverified phone answer that a clerk accepted.
}

// Cast stores a vote from a resident's phone as a new version of the voter's ballot, and returns it with its receipt.
// Earlier versions are kept and the latest counts; a resident who repeats their own vote normally creates no new
// version. It checks the caller's right to vote and returns the errors of authority.MayCast. Its other errors include
// ErrNotOpen outside the voting period, and ErrOwnerHasAnswered if a tenant, relative or agent tries to replace an
// owner's valid ballot.
func (s *Service) Cast(ctx context.Context, caller model.Caller, v Vote) (Cast, error) {
	if max(len(v.MotionID), len(v.VoterID)) > store.IDLength { // The ids go into queries shared with other requests.
		return Cast{}, fault.ErrNotFound
	}
	saved, err := s.casts.Do(ctx, castRequest{Vote: v, residentID: caller.ID})
	if err != nil {
		return Cast{}, err
	}
	s.Tallies.Drop(v.MotionID)
	if saved.sign != nil {
		return saved.sign()
	}
	b, err := readBallot(s.DB.Read(ctx), v.MotionID, v.VoterID, saved.Receipt.Version)
	if err != nil {
		return Cast{}, err
	}
	return s.castOf(b, saved.Receipt.Ref)
}

// savedCast identifies the stored ballot version that results from a request to vote. It is all that is saved under the
// request's idempotency key. A repeated request can be answered from it, because a ballot version never changes, and
// signing its receipt (回执) again gives the same result.
type savedCast struct {
	Receipt struct {
		Ref     string `json:"ref"`
		Version int    `json:"version"`
	}
	// sign signs the ballot's receipt (回执) once, outside any transaction. It is nil for a request that is replayed by its
	// idempotency key.
	sign func() (Cast, error)
}

func (s *Service) newSavedCast(b *model.Ballot, row *model.RollVoter) savedCast {
	saved := savedCast{sign: sync.OnceValues(func() (Cast, error) { return s.castOf(b, row.Ref) })}
	saved.Receipt.Ref, saved.Receipt.Version = row.Ref, b.Version
	return saved
}

// castRequest is a vote together with the resident who casts it.
type castRequest struct {
	Vote
	residentID  string
	entitlement authority.Entitlement // The resident's right to vote; determined inside the transaction.
	waitedSince time.Time             // When the vote was given, if it is a waiting answer; otherwise zero.
}

func (s *Service) castOne(tx *gorm.DB, r castRequest) (none savedCast, err error) {
	if r.entitlement, err = s.Authority.MayCastIn(tx, r.residentID, r.MotionID, r.VoterID); err != nil {
		return none, err
	}
	m, row, err := s.lockVoterIfOpen(tx, r.MotionID, r.VoterID)
	if err != nil {
		return none, err
	}
	standing, ledger, err := readCurrentBallot(tx, row)
	if err != nil {
		return none, err
	}
	if err := s.Authority.LockActiveGrant(tx, r.residentID, r.entitlement.GrantID, m.now); err != nil {
		return none, err
	}
	if err := m.checkVote(&r.Vote); err != nil {
		return none, err
	}
	if err := m.checkPhoneBallot(r, row, ledger); err != nil {
		return none, err
	}
	if r.yieldsToStanding(standing, ledger) {
		return none, ErrOwnerHasAnswered
	}
	r.Form.AuthorID = r.residentID
	formID, err := s.saveAnswers(tx, row, r.Choice, r.Form)
	if err != nil {
		return none, err
	}
	if r.repeatsBallot(standing, row, formID) {
		return s.newSavedCast(standing, row), nil
	}
	b := r.newBallot(row, m.now)
	b.FormID = formID
	applyVersion(ledger, nil, b, row)
	if err := s.saveVersion(tx, b, row); err != nil {
		return none, err
	}
	if err := messages.Send(tx, r.entitlement.Others, newCastNotification(r.MotionID), m.now); err != nil {
		return none, err
	}
	return s.newSavedCast(b, row), nil
}

// readCurrentBallot returns a voter's currently counted ballot version (nil if there is none) and ballot history.
// Earlier versions can be very numerous, so they are read only if the history cannot be derived from the voter's row.
func readCurrentBallot(tx *gorm.DB, row *model.RollVoter) (standing *model.Ballot, _ vote.Ledger, err error) {
	ledger, known := ledgerFromRow(row)
	if !known {
		_, ledger, err = ledgerOf(tx, row)
	}
	if err == nil && row.CurrentVersion > 0 {
		standing, err = readBallot(tx, row.MotionID, row.ID, row.CurrentVersion)
	}
	return standing, ledger, err
}

// checkPhoneBallot returns an error if a ballot cast by phone may not replace the voter's currently counted one. A
// tenant or relative cannot replace the valid ballot of an owner or a proxy (代理人), and a proxy cannot replace the
// owner's.
func (m *lockedMotion) checkPhoneBallot(r castRequest, row *model.RollVoter, ledger vote.Ledger) error {
	if err := cmp.Or(m.checkItems(r.Items), mayReplace(ledger)); err != nil {
		return err
	}
	lacksProof := m.DemandProof != "" && r.entitlement.Proof.Rank() < m.DemandProof.Rank()
	switch {
	case lacksProof && r.entitlement.HasSold:
		return ErrSellerOnPaper
	case lacksProof:
		return ErrProofTooWeak
	case isOutranked(row, ledger, r.entitlement.Relation):
		return ErrOwnerHasAnswered
	}
	return nil
}

// mayReplace returns an error if the voter's ballot is under dispute between co-owners, or they have settled such a
// dispute. No ordinary phone or paper ballot may then replace it.
func mayReplace(ledger vote.Ledger) error {
	switch {
	case ledger.OpenDispute().Version > 0:
		return ErrBallotDisputed
	case ledger.Settled():
		return ErrBallotSettled
	}
	return nil
}

func newCastNotification(motionID string) messages.Notification {
	return messages.Notification{
		Kind: "ballot_cast", AboutType: "motion", AboutID: motionID,
		Text:     "您家的票刚投了或者改了，请看是不是家里人投的\n不是的话，请联系社区。",
		PushText: "您家的票刚投了或者改了",
	}
}

// lockedMotion is a motion locked by a transaction, with the time at which the lock was acquired.
type lockedMotion struct {
	model.Motion
	now  time.Time
	form []vote.Question // The ballot's questions; nil for a simple yes/no motion.
}

func (m *lockedMotion) isOpen() bool { return m.StatusAt(m.now) == model.StatusOpen }

const motionsToLock = `SELECT id, kind, stage, items, paper_check, demand_proof, published_at, opens_at, closes_at,
count_until, paused_until, hold_reason, area_code, method FROM motions /*! FORCE INDEX (PRIMARY) */ WHERE `

// queryMotions returns the query that reads and locks motions. The caller must set each motion's now field.
func queryMotions(into *[]*lockedMotion, lock func(query string) string, motionIDs ...string) store.Query {
	where, args := store.WhereIn("id", motionIDs)
	return store.Query{SQL: lock(motionsToLock + where), Args: args,
		NextRow: store.AppendTo(into, func(m *lockedMotion) []any {
			return []any{&m.ID, &m.Kind, &m.Stage, store.JSONColumn(&m.Items), &m.PaperCheck, &m.DemandProof, &m.PublishedAt,
				&m.OpensAt, &m.ClosesAt, &m.CountUntil, &m.PausedUntil, &m.HoldReason, &m.AreaCode, &m.Method}
		})}
}

// lockVoterIfOpen locks the motion (shared, so that closing it waits) and then the voter's row (exclusive); keep this
// order to avoid deadlocks. It returns an error unless voting is open. The time is read after both locks, so a request
// that waited past the close is too late.
func (s *Service) lockVoterIfOpen(tx *gorm.DB, motionID, voterID string) (*lockedMotion, *model.RollVoter, error) {
	m, row, err := s.lockVoter(tx, motionID, voterID)
	if err != nil {
		return nil, nil, err
	}
	if !m.isOpen() {
		return nil, nil, motion.NotOpenError(&m.Motion)
	}
	return m, row, nil
}

func (s *Service) lockVoter(tx *gorm.DB, motionID, voterID string) (*lockedMotion, *model.RollVoter, error) {
	var found []*lockedMotion
	if err := store.RunQueries(tx, queryMotions(&found, s.DB.Shared, motionID)); err != nil {
		return nil, nil, fmt.Errorf("hold motion %s: %w", motionID, err)
	}
	if len(found) == 0 {
		return nil, nil, fault.ErrNotFound
	}
	row, err := roll.LockVoter(s.DB, tx, motionID, voterID)
	if err != nil {
		return nil, nil, err
	}
	found[0].now = s.Now()
	return found[0], row, s.loadForm(tx, found[0])
}

func (m *lockedMotion) checkItems(items []string) error {
	for i, code := range items {
		known := slices.ContainsFunc(m.Items, func(item model.Item) bool { return item.Code == code })
		if !known {
			return fault.UnknownCode(fmt.Sprintf("body.items[%d]", i), "没有这一项",
				slicex.Map(m.Items, func(item model.Item) string { return item.Code }))
		}
		if slices.Contains(items[:i], code) {
			return fault.InvalidField(fmt.Sprintf("body.items[%d]", i), "重复选择")
		}
	}
	return nil
}

// repeatsBallot reports whether r only repeats standing, the voter's currently counted ballot: it comes from the
// resident who cast that ballot and has the same content. A repeated tap must not create a second version. It returns
// false while a paper ballot conflicts with the counted one.
func (r castRequest) repeatsBallot(standing *model.Ballot, row *model.RollVoter, formID string) bool {
	if standing == nil || row.Choice != r.Choice || row.Channel != r.entitlement.Channel() || row.OpenConflict > 0 {
		return false
	}
	return standing.ResidentID == r.residentID && slices.Equal(standing.Items, r.Items) && standing.FormID == formID &&
		standing.CommentDigest == evidence.CommentDigest(r.Comment, standing.Salt) && sameMarks(standing.Marks, r.Marks)
}

func (r castRequest) newBallot(row *model.RollVoter, now time.Time) *model.Ballot {
	e := r.entitlement
	return &model.Ballot{
		MotionID: r.MotionID, VoterID: r.VoterID, Version: row.Version + 1, ID: store.NewID(),
		Channel: e.Channel(), Choice: r.Choice, Items: r.Items, Comment: r.Comment, GrantID: e.GrantID,
		RepresentationID: e.RepresentationID, CastAt: now, ResidentID: r.residentID, Relation: e.Relation,
		Proof: e.Proof, Area: row.Area, Marks: r.Marks,
	}
}
