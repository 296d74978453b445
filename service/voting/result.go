package voting

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/voting/count"
	"gongdi/service/waiting/answercount"
)

// ErrResultBroken refuses to show a result whose stored text is not the one that was signed.
var ErrResultBroken = fault.New(fault.Conflict, "evidence_broken",
	"数据库中的记录与计票结束时签署的结果不符，不能显示。请联系街道，以已公告的结果和证据包为准")

// signedResult is a stored result whose signature was checked against the office's own key.
type signedResult struct {
	evidence.Sealed
	seal      evidence.Seal
	lots      []evidence.Lot
	witnesses map[string]string // of the lots, by motion; sealed
}

func (r *signedResult) signedTally() *count.Tally { return count.Signed(r.Sealed, r.lots...) }

const resultOfMotion = "SELECT sealed_text, signature FROM results WHERE motion_id = ?"

// readResult reads a sealed result. The tally and the key that are stored beside the text are never read.
func readResult(tx *gorm.DB, key *evidence.Key, motionID string) (*signedResult, error) {
	var row model.Result
	if err := tx.Raw(resultOfMotion, motionID).Scan(&row).Error; err != nil {
		return nil, fmt.Errorf("read the result of motion %s: %w", motionID, err)
	}
	return openResult(tx, key, motionID, row, (*evidence.PublicKey).OpenResult)
}

// openResult is the only way to a sealed result. It checks the row with open, which is OpenResult or its cache.
func openResult(tx *gorm.DB, key *evidence.Key, motionID string, row model.Result,
	open func(key *evidence.PublicKey, motionID, text, signature string) (evidence.Sealed, error)) (*signedResult, error) {
	sealed, err := open(key.Public(), motionID, row.SealedText, row.Signature)
	if errors.Is(err, evidence.ErrResultUnsigned) {
		slog.ErrorContext(tx.Statement.Context, "a stored result is not the signed one", "motion", motionID)
		return nil, ErrResultBroken
	}
	if err != nil {
		return nil, err
	}
	r := &signedResult{Sealed: sealed, seal: evidence.Seal{
		Text: row.SealedText, Signature: row.Signature, KeyName: key.Name, PublicKey: key.Public().PEM(),
	}}
	return r, r.readLots(tx, key)
}

// asSigned returns a copy of a motion with the facts that were signed in the place of the stored ones.
func (r *signedResult) asSigned(stored *model.Motion) *model.Motion {
	m, f := *stored, r.Motion
	m.Title, m.Question, m.Summary, m.ScopeLabel, m.Convener = f.Title, f.Question, f.Summary, f.ScopeLabel, f.Convener
	m.Kind, m.Subject, m.ClosedEarly = model.MotionKind(f.Kind), model.Subject(f.Subject), f.ClosedEarly
	m.PublishedAt, m.OpensAt, m.ClosesAt = &f.PublishedAt, f.OpensAt, f.ClosesAt
	m.CountUntil, m.SealedAt, m.CancelledAt, m.RollDigest = f.CountUntil, &f.SealedAt, nil, r.Roll.Digest
	m.AgreeBase = r.Rule.VoteRule().Base
	return &m
}

// SignedTally returns the signed totals and verdict of a sealed motion, without breakdowns. It refuses
// with ErrResultBroken.
func (s *Service) SignedTally(ctx context.Context, motionID string) (*count.Tally, error) {
	r, err := readResult(s.DB.Read(ctx), s.Key, motionID)
	if err != nil {
		return nil, err
	}
	return r.signedTally(), nil
}

// checkedResult is a signed result with what is recomputed from the stored ballots.
type checkedResult struct {
	*signedResult
	tally *count.Tally   // Altered, and without breakdowns, if the stored rows are not the signed ones
	tree  *evidence.Tree // nil if the stored ballots are not the signed ones
	doors []sealedDoor   // nil without a list of doors, or if Altered
}

// checkResult compares the stored roll and ballots with a signed result.
func (s *Service) checkResult(db *gorm.DB, m *model.Motion, signed *signedResult) (*checkedResult, error) {
	stored, err := readRecords(db, m.ID)
	if err != nil {
		return nil, err
	}
	r := &checkedResult{signedResult: signed, tally: signed.signedTally()}
	if r.tally.PhoneAnswers, err = answercount.CountInPoll(db, m, s.Now()); err != nil {
		return nil, err
	}
	if err := s.nameWitnesses(signed, r.tally); err != nil {
		return nil, err
	}
	if signed.Covers(stored.roll, stored.ballots) {
		r.tree = evidence.NewTree(signed.Motion, stored.roll, stored.ballots)
	}
	moved, err := s.differsFromAnnex(db, signed, stored)
	if err != nil {
		return nil, err
	}
	if r.tree == nil || !stored.allFollow() || moved {
		slog.ErrorContext(db.Statement.Context, "stored ballots differ from the signed result", "motion", m.ID)
		r.tally.Altered = true
		for _, q := range r.tally.Motions {
			q.Altered = true
		}
		return r, nil
	}
	r.tally.AddBreakdowns(stored.countedVoters())
	if r.doors, err = stored.readDoors(db, m); err != nil {
		return nil, err
	}
	if signed.Annex == nil { // before gongdi-result/3
		annex, err := count.ReadAnnex(db, signed.asSigned(m), nil)
		if err != nil {
			return nil, err
		}
		r.tally.AddAnnex(annex)
	}
	return r, nil
}

// resultToPrint checks a result anew, because the printed lists of homes, and the text, are read from the rows.
func (s *Service) resultToPrint(db *gorm.DB, m *model.Motion) (*checkedResult, error) {
	signed, err := readResult(db, s.Key, m.ID)
	if err != nil {
		return nil, err
	}
	if !signed.Motion.HasText(m.Text) || !signed.Motion.Asked(m) {
		return nil, ErrResultBroken
	}
	return s.checkResult(db, m, signed)
}

// resultCache holds checked results by their signature. A result never changes, and
// checking one reads all its ballots, while a whole estate's phones ask for it.
type resultCache struct {
	mu      sync.Mutex
	entries map[string]func() (*checkedResult, error)
	voters  int64
}

// maxCachedVoters bounds the cache to some tens of megabytes; beyond it the cache starts empty.
const maxCachedVoters = 100_000

// cachedResult checks the signature of a sealed motion's result on every call, and its ballots once.
func (s *Service) cachedResult(ctx context.Context, m *model.Motion) (*checkedResult, error) {
	signed, err := readResult(s.DB.Read(ctx), s.Key, m.ID)
	if err != nil {
		return nil, err
	}
	c, key := &s.results, fmt.Sprint(signed.seal.Signature, len(signed.lots))
	c.mu.Lock()
	check, ok := c.entries[key]
	if !ok {
		if c.voters += signed.Roll.Heads; c.entries == nil || c.voters > maxCachedVoters {
			c.entries, c.voters = map[string]func() (*checkedResult, error){}, signed.Roll.Heads
		}
		db := s.DB.Read(context.WithoutCancel(ctx)) // other requests wait for it too
		check = sync.OnceValues(func() (*checkedResult, error) { return s.checkResult(db, m, signed) })
		c.entries[key] = check
	}
	c.mu.Unlock()
	r, err := check()
	if err != nil || r.tally.Altered { // the rows may be repaired
		c.mu.Lock()
		delete(c.entries, key)
		c.mu.Unlock()
	}
	return r, err
}
