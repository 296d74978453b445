package lifts

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/share"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting"
)

// Errors for confirming or discarding a revision of a lift plan.
var (
	ErrNoRevision    = fault.New(fault.Conflict, "no_revision", "没有等待复核的方案修改")
	ErrOtherRevision = fault.New(fault.Conflict, "revision_changed", "您看过之后，这项修改又改动了，请刷新后重新核对")
	ErrOwnRevision   = fault.New(fault.Forbidden, "own_revision", "不能复核自己提出的方案修改")
)

// Revise edits a lift plan. If only the title or the names of cost items change, that is stored as a correction, and
// the version keeps its signed content. A change to the shares or the works creates a new version. The new version
// waits for a second person's confirmation if it would affect a signature, a payment, or a vote that is running or has
// passed.
func (s *Service) Revise(ctx context.Context, caller model.Caller, id string, d Draft) (*Plan, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Plan, error) {
		held, err := s.lockPlan(tx, id)
		if err != nil {
			return nil, err
		}
		next := d // Copy the draft, because the transaction may be retried.
		if next.Terms.DrawingIDs, err = reviseDrawings(tx, caller, held, d.Terms.DrawingIDs); err != nil {
			return nil, err
		}
		return s.revise(ctx, tx, caller, held, next)
	})
}

func (s *Service) revise(ctx context.Context, tx *gorm.DB, caller model.Caller, held *model.LiftPlan,
	d Draft) (*Plan, error) {
	present, err := readVersion(tx, held, held.Version)
	if err != nil {
		return nil, err
	}
	compared := d.Terms
	if present.As.SignedBlankAsZero {
		compared.Running.Free = false // This version's documents already print 0, so stating that it is free changes nothing.
	}
	same := substanceOf(compared) == substanceOf(present.As.Terms)
	if same && (d.Title != present.As.Title || !slices.Equal(namesOf(d.Terms.Items), namesOf(present.As.Items()))) {
		return present, s.correctWording(ctx, tx, caller, present, d)
	}
	next, err := s.composeNext(tx, caller, held, d)
	if err != nil {
		return nil, err
	}
	if d.OnlyJoining && !next.IsJoining() {
		return nil, ErrNotJoining
	}
	d.OnlyJoining = next.IsJoining()
	if same && slices.EqualFunc(next.Shares, present.Shares, sameShare) {
		return present, nil
	}
	on, err := s.computeImpact(tx, present)
	if err != nil {
		return nil, err
	}
	if on.Any() || present.NeedsConsent() {
		return present, s.proposeVersion(ctx, tx, caller, held, d)
	}
	return s.replaceVersion(ctx, tx, caller, held, next)
}

// substanceOf returns a normalised form of a plan's terms on money and works, without the names of cost items, for
// comparing two versions.
func substanceOf(t model.LiftTerms) string {
	t.Items = slices.Clone(t.Items)
	for i := range t.Items {
		t.Items[i].Name = ""
	}
	t.Households = slices.SortedFunc(slices.Values(t.Households),
		func(a, b model.LiftHousehold) int { return cmp.Compare(a.PropertyID, b.PropertyID) })
	subsidy := &t.Bill.Subsidy
	if subsidy.Grant != share.FixedGrant {
		subsidy.Amount = 0
	}
	if subsidy.Grant != share.PercentGrant {
		subsidy.Percent = 0
	}
	if t.Running.Yearly == 0 || t.Running.Sharing.Mode == "" {
		t.Running.Sharing = t.Sharing
	}
	for _, words := range []*string{&t.Works.Place, &t.Works.Size, &t.Works.Drawings, &t.Works.Supplier} {
		*words = strings.Join(strings.Fields(*words), "")
	}
	text, err := json.Marshal(t)
	if err != nil {
		panic(err) // The terms hold only numbers and strings, so this cannot fail.
	}
	return string(text)
}

func sameShare(a, b model.LiftShare) bool {
	return a.PropertyID == b.PropertyID && a.Joins == b.Joins && a.Weight == b.Weight && a.Fen == b.Fen &&
		a.Advance == b.Advance && a.Yearly == b.Yearly &&
		a.Compensation == b.Compensation && a.Occupied == b.Occupied
}

func namesOf(items []model.CostItem) []string {
	return slicex.Map(items, func(item model.CostItem) string { return item.Name })
}

// correctWording stores a corrected title and cost item names alongside a plan version. The version's signed terms and
// digest stay unchanged.
func (s *Service) correctWording(ctx context.Context, tx *gorm.DB, caller model.Caller, p *Plan, d Draft) error {
	now := s.Now()
	v := &p.As
	v.SignedTitle, v.Title, v.CorrectedAt = cmp.Or(v.SignedTitle, v.Title), d.Title, &now
	v.ItemNames = namesOf(d.Terms.Items)
	if err := tx.Select("title", "signed_title", "item_names", "corrected_at").Updates(v).Error; err != nil {
		return fmt.Errorf("correct lift plan %s: %w", p.Plan.ID, err)
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, &p.Plan, "correct", d.Reason)
}

// replaceVersion stores p as the next version of a lift plan. Signatures on earlier versions no longer count, unless
// the new version only adds homes that join the lift later (后加入), or cancels such a joining.
func (s *Service) replaceVersion(ctx context.Context, tx *gorm.DB, caller model.Caller, held *model.LiftPlan,
	p *Plan) (*Plan, error) {
	before, err := s.readState(tx, held, 0)
	if err != nil {
		return nil, err
	}
	if _, err := s.Pledges.StoreLapses(tx, before, held.ID); err != nil {
		return nil, err
	}
	held.Version, held.UpdatedAt = held.Version+1, p.Plan.UpdatedAt
	p.Plan, p.As.Version = *held, held.Version
	if err := tx.Exec("UPDATE lift_plans SET version = ?, updated_at = ? WHERE id = ?", held.Version, held.UpdatedAt,
		held.ID).Error; err != nil {
		return nil, fmt.Errorf("revise lift plan %s: %w", held.ID, err)
	}
	if err := figurelog.RecordPurpose(tx, model.Purpose{Type: model.ForLift, ID: held.ID}); err != nil {
		return nil, err
	}
	if err := s.saveVersion(tx, p); err != nil {
		return nil, err
	}
	if err := s.dropRevision(tx, held.ID); err != nil {
		return nil, err
	}
	if err := s.followVersion(tx, before, p); err != nil {
		return nil, err
	}
	return p, s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, held, "revise", p.As.Reason)
}

// Impact summarises the signatures, vote and payments on a lift plan's current version that a new version would affect.
type Impact struct {
	Signatures int // the number of homes that have signed, plus paper signatures awaiting their check
	MotionID   string
	Verdict    voting.Verdict
	Received   quantity.Fen // the amount received, less refunds
	Joining    *Plan        // the new version, if it only adds later joiners
	Outdated   bool         // the revision was proposed as a later joining, but no longer qualifies as one
}

// Any reports whether revising a lift plan would affect any signature, vote or payment on its current version.
func (t Impact) Any() bool {
	return t.Signatures > 0 || t.MotionID != "" || t.Verdict == voting.VerdictPassed || t.Received > 0
}

func (s *Service) computeImpact(tx *gorm.DB, p *Plan) (t Impact, err error) {
	state, err := s.readState(tx, &p.Plan, p.As.Version)
	if err != nil {
		return t, err
	}
	hasSigned := func(h HomeState) bool { return h.Signed() || h.Consent != nil && h.Consent.Accept }
	t.Signatures = state.Waiting + slicex.Count(state.Homes, hasSigned)
	t.Verdict = state.Verdict
	if p.As.MotionID != "" {
		stage, _, err := voting.OutcomeOf(tx, s.Key, p.As.MotionID, nil)
		if err != nil {
			return t, err
		}
		if stage != model.StageDraft && !state.End().IsByVote() {
			t.MotionID = p.As.MotionID
		}
	}
	t.Received, err = s.Pledges.ReceivedFor(tx, p.Plan.ID)
	return t, err
}

func (s *Service) proposeVersion(ctx context.Context, tx *gorm.DB, caller model.Caller, held *model.LiftPlan,
	d Draft) error {
	row := model.LiftRevision{
		PlanID: held.ID, AreaCode: held.AreaCode, Title: d.Title, Terms: d.Terms, Reason: d.Reason, ProposedBy: caller.ID,
		ProposedAt: s.Now(), Judgment: d.Judgment, OnlyJoining: d.OnlyJoining,
	}
	if err := store.Upsert(tx, "propose a new version of lift plan "+held.ID, &row); err != nil {
		return err
	}
	if err := releaseDrawings(tx, held.ID, d.Terms.DrawingIDs); err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, held, "propose_revision", d.Reason)
}

func readRevision(tx *gorm.DB, planID string) (*model.LiftRevision, error) {
	const query = "SELECT * FROM lift_revisions WHERE plan_id = ?"
	row, err := store.First[model.LiftRevision](tx, "what is proposed for lift plan "+planID, query, planID)
	if err == nil && row == nil {
		return nil, ErrNoRevision
	}
	return row, err
}

func (s *Service) dropRevision(tx *gorm.DB, planID string) error {
	if err := tx.Exec("DELETE FROM lift_revisions WHERE plan_id = ?", planID).Error; err != nil {
		return fmt.Errorf("drop what is proposed for lift plan %s: %w", planID, err)
	}
	return releaseDrawings(tx, planID, nil)
}

// RevisionOf returns the proposed revision of a lift plan that awaits a second person's confirmation, or nil if there
// is none. It also returns the impact that confirming the revision would have on the plan's current version.
func (s *Service) RevisionOf(ctx context.Context, caller model.Caller,
	p *model.LiftPlan) (*model.LiftRevision, Impact, error) {
	db := s.DB.Read(ctx)
	row, err := readRevision(db, p.ID)
	if errors.Is(err, ErrNoRevision) {
		return nil, Impact{}, nil
	}
	if err != nil {
		return nil, Impact{}, err
	}
	present, err := readVersion(db, p, 0)
	if err != nil {
		return nil, Impact{}, err
	}
	touches, err := s.computeImpact(db, present)
	if err != nil {
		return nil, Impact{}, err
	}
	next, err := s.composeProposed(db, caller, p, row)
	if _, refused := errors.AsType[*fault.Error](err); refused { // Confirming the revision will report the reason.
		touches.Outdated = row.OnlyJoining
		return row, touches, nil
	}
	if err == nil && next.IsJoining() {
		touches, err = impactOfJoining(db, present, next, touches.Verdict)
	}
	return row, touches, err
}

// impactOfJoining returns the consequences of the lift plan version next, which lets more homes join later (后加入). It
// counts the homes that signed the present version and would have to sign again.
func impactOfJoining(tx *gorm.DB, present, next *Plan, verdict voting.Verdict) (Impact, error) {
	t := Impact{Verdict: verdict, Joining: next}
	before, err := readSignatures(tx, present)
	if err != nil {
		return t, err
	}
	next.Plan = present.Plan
	after, err := readSignatures(tx, next)
	if err != nil {
		return t, err
	}
	t.Signatures = slicex.Count(after.Homes, func(h HomeState) bool {
		return h.Lacks(model.LiftAgreement) && before.Owes(h.Share.PropertyID)
	})
	return t, nil
}

func (s *Service) composeProposed(tx *gorm.DB, caller model.Caller, p *model.LiftPlan,
	row *model.LiftRevision) (*Plan, error) {
	next, err := s.composeNext(tx, caller, p, Draft{Title: row.Title, Terms: row.Terms, Reason: row.Reason,
		Judgment: row.Judgment})
	if err == nil && row.OnlyJoining && !next.IsJoining() {
		return nil, ErrNotJoining
	}
	return next, err
}

// ConfirmRevision confirms a revision of a lift plan that another person proposed, and stores it as the plan's next
// version. The last argument is the proposal time of the revision that the caller reviewed. If it is not zero and
// differs from the stored one, ConfirmRevision returns ErrOtherRevision.
func (s *Service) ConfirmRevision(ctx context.Context, caller model.Caller, id string, seen time.Time) (*Plan, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Plan, error) {
		held, err := s.lockPlan(tx, id)
		if err != nil {
			return nil, err
		}
		row, err := revisionByAnother(tx, caller, id)
		if err != nil {
			return nil, err
		}
		if !seen.IsZero() && !seen.Equal(row.ProposedAt) {
			return nil, ErrOtherRevision
		}
		next, err := s.composeProposed(tx, caller, held, row)
		if err != nil {
			return nil, err
		}
		next.As.CreatedBy = row.ProposedBy
		return s.replaceVersion(ctx, tx, caller, held, next)
	})
}

// DropRevision discards a lift plan's pending revision; the current version stays.
func (s *Service) DropRevision(ctx context.Context, caller model.Caller, id string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		held, err := s.lockPlan(tx, id)
		if err != nil {
			return err
		}
		if _, err := readRevision(tx, id); err != nil {
			return err
		}
		if err := s.dropRevision(tx, id); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, held, "drop_revision", "")
	})
}
