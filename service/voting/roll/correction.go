package roll

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/registry/rollquestion"
	"gongdi/service/support/identity"
	"gongdi/service/voting/motion"
)

// Errors for correcting a published voter roll (名册更正).
var (
	ErrCorrectionEmpty    = fault.New(fault.Conflict, "correction_empty", "名册与房屋登记一致，没有可更正的内容；请先更正房屋登记")
	ErrCorrectionOutdated = fault.New(fault.Conflict, "correction_outdated", "提出之后房屋登记或名册又有变动，请刷新后查看；手工提出的须重新提出")
	ErrCorrectionDecided  = fault.New(fault.Conflict, "correction_decided", "这项更正已经处理过")
	ErrOwnCorrection      = fault.New(fault.Forbidden, "own_correction", "不能确认自己提出的更正，请由另一名工作人员确认")
	errOwnChange          = fault.New(fault.Forbidden, "own_correction", "这项更正来自您对房屋登记的改动，须由另一名工作人员处理；改错了的，请把登记改回去")
)

// CorrectionView is a voter roll correction (名册更正) with the details shown to staff.
type CorrectionView struct {
	model.RollCorrection
	Files []string
	// LostBallots is the number of voters who have already voted and whom the correction removes from the roll.
	// CorrectionsOf sets it, and the next two fields, only for an automatic proposal.
	LostBallots int
	Obstacle    *fault.Error // why the proposal cannot be applied yet
	Questions   []rollquestion.RollQuestion
}

// IsBlocked reports whether something keeps the correction from being applied.
func (c *CorrectionView) IsBlocked() bool { return c.Obstacle != nil }

// ProposeCorrection proposes to update homes on a published voter roll from the current registry (名册更正). Nothing
// changes until another staff member applies the proposal. If the server has proposed the same in the caller's name,
// that proposal gets the reason and the papers instead.
func (s *Service) ProposeCorrection(ctx context.Context, caller model.Caller, motionID string, homes []string,
	reason string, papers []string) (CorrectionView, error) {
	var out CorrectionView
	_, err := s.ChangeMotion(ctx, motionID, func(tx *gorm.DB, m *model.Motion) (err error) {
		out, err = s.ProposeIn(ctx, tx, caller, m, homes, reason, papers)
		return err
	})
	return out, err
}

// ProposeIn is ProposeCorrection for a motion that the caller has locked.
func (s *Service) ProposeIn(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion, homes []string,
	reason string, papers []string) (CorrectionView, error) {
	var out CorrectionView
	if err := motion.CheckRunning(m, s.Now()); err != nil {
		return out, err
	}
	plan, err := s.planCorrection(tx, m, homes)
	if err == nil && len(plan.changes) < len(homes) { // Plan again without the homes that are already correct.
		plan, err = s.planCorrection(tx, m, homesIn(plan.changes))
	}
	if err != nil {
		return out, err
	}
	if out.LostBallots, err = plan.lostBallots(tx); err != nil {
		return out, err
	}
	twin, err := findTwin(tx, m, caller, plan)
	if err != nil {
		return out, err
	}
	out.RollCorrection = s.newProposal(m, caller.ID)
	out.Changes = plan.changes
	if twin != nil {
		out.RollCorrection = *twin
	}
	out.Reason = reason
	out.Files = append([]string{}, papers...)
	if err := files.Attach(tx, caller, PapersOfCorrection(out.ID), papers, "body.file_ids"); err != nil {
		return out, err
	}
	if twin != nil {
		err = saveCorrection(tx, &out.RollCorrection)
	} else {
		err = store.Create(tx, "propose a correction of motion "+m.ID, &out.RollCorrection)
	}
	if err != nil {
		return out, err
	}
	return out, s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "propose_correction", reason)
}

func (s *Service) newProposal(m *model.Motion, proposerID string) model.RollCorrection {
	return model.RollCorrection{
		ID: store.NewID(), MotionID: m.ID, Status: model.CorrectionProposed, LinesBefore: "[]", LinesAfter: "[]",
		ProposedBy: proposerID, ProposedAt: s.Now(),
	}
}

// findTwin returns the caller's automatic proposal that makes the same changes as a plan, or nil.
func findTwin(tx *gorm.DB, m *model.Motion, caller model.Caller, plan *correctionPlan) (*model.RollCorrection, error) {
	all, err := readCorrections(tx, m.ID)
	if err != nil {
		return nil, err
	}
	effectOf := func(changes []model.HomeChange) map[model.RollDifference]bool {
		return slicex.Set(listDifferences(&model.RollCorrection{Changes: changes}))
	}
	for _, c := range all {
		isOwnProposal := c.IsAutomatic && c.Status == model.CorrectionProposed && c.ProposedBy == caller.ID
		if isOwnProposal && maps.Equal(effectOf(c.Changes), effectOf(plan.changes)) {
			return &c, nil
		}
	}
	return nil, nil
}

// PapersOfCorrection returns the key under which the supporting documents of a voter roll correction (名册更正) are
// attached.
func PapersOfCorrection(id string) model.About { return model.About{Type: "roll_correction", ID: id} }

// ApplyCorrection applies a voter roll correction that another staff member proposed. The roll's digest is recomputed,
// and the changed lines before and after are stored as evidence.
func (s *Service) ApplyCorrection(ctx context.Context, caller model.Caller, motionID, id string) error {
	_, err := s.ChangeMotion(ctx, motionID, func(tx *gorm.DB, m *model.Motion) error {
		c, err := readProposal(tx, m.ID, id)
		if err != nil {
			return err
		}
		if err := identity.CheckDifferentPerson(caller, c.ProposedBy, ErrOwnCorrection); err != nil {
			return err
		}
		if err := motion.CheckRunning(m, s.Now()); err != nil {
			return err
		}
		return s.applyCorrection(ctx, tx, caller, m, c)
	})
	return err
}

// ApplyAgreed applies a newly proposed voter roll correction (名册更正) at once, because two staff members have already
// agreed on it: proposerID proposed the underlying change, and the caller confirmed it. The caller must have locked the
// motion and checked that these are different people.
func (s *Service) ApplyAgreed(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	c *model.RollCorrection, proposerID string) error {
	c.ProposedBy = proposerID
	return motion.KeepAuthentic(tx, s.Vault, m, func() error { return s.applyCorrection(ctx, tx, caller, m, c) })
}

func (s *Service) applyCorrection(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	c *model.RollCorrection) error {
	replan := s.sameAsProposed
	if c.IsAutomatic {
		replan = s.planAutomatic
	}
	plan, err := replan(tx, m, c)
	if err != nil {
		return err
	}
	before, err := Lines(tx, m.ID)
	if err != nil {
		return err
	}
	say, err := readFormerSay(tx, plan, s.Now())
	if err != nil {
		return err
	}
	if err := s.releasePapers(tx, plan, caller.ID); err != nil {
		return err
	}
	if err := s.applyPlan(tx, plan, c.ID); err != nil {
		return err
	}
	after, err := Lines(tx, m.ID)
	if err != nil {
		return err
	}
	if err := errors.Join(s.saveCorrection(tx, caller, m, c, before, after), s.UpdateQuestionnaire(tx, m)); err != nil {
		return err
	}
	if err := followCorrection(tx, plan, say, *c.DecidedAt); err != nil {
		return err
	}
	event := model.MotionEvent{Kind: model.EventCorrected, Reason: c.Reason, Detail: c.DigestAfter}
	if err := s.RecordEvent(ctx, tx, caller, m, event); err != nil {
		return err
	}
	_, err = s.Follow(ctx, tx, caller, m, c.ProposedBy)
	return err
}

// RefuseCorrection rejects a proposed voter roll correction. Its differences are not proposed again, and the result
// prints the answer. The proposer may use it to withdraw a proposal that she made by hand, but not an automatic one.
func (s *Service) RefuseCorrection(ctx context.Context, caller model.Caller, motionID, id, answer string) error {
	_, err := s.ChangeMotion(ctx, motionID, func(tx *gorm.DB, m *model.Motion) error {
		c, err := readProposal(tx, m.ID, id)
		if err != nil {
			return err
		}
		if c.IsAutomatic && caller.IsAccount(c.ProposedBy) {
			return errOwnChange
		}
		if m.Stage != model.StagePublished {
			return motion.ClosedError(m)
		}
		now := s.Now()
		c.Status, c.DecidedBy, c.DecidedAt, c.Answer = model.CorrectionRefused, caller.ID, &now, answer
		if c.IsRefusedByOther() {
			c.Differences = listDifferences(c)
		}
		if err := saveCorrection(tx, c); err != nil {
			return err
		}
		if err := s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, "refuse_correction", answer); err != nil {
			return err
		}
		_, err = s.Follow(ctx, tx, caller, m, c.ProposedBy)
		return err
	})
	return err
}

// readProposal returns a correction that is not yet decided, or else ErrCorrectionOutdated or ErrCorrectionDecided.
func readProposal(tx *gorm.DB, motionID, id string) (*model.RollCorrection, error) {
	c, err := readCorrection(tx, motionID, id)
	switch {
	case err != nil:
		return nil, err
	case c.IsReplaced():
		return nil, ErrCorrectionOutdated
	case c.Status != model.CorrectionProposed:
		return nil, ErrCorrectionDecided
	}
	return c, nil
}

func saveCorrection(tx *gorm.DB, c *model.RollCorrection) error {
	return store.Update(tx, "save correction "+c.ID, c.ID, c)
}

func readCorrection(tx *gorm.DB, motionID, id string) (*model.RollCorrection, error) {
	return store.One[model.RollCorrection](tx, "correction "+id,
		"SELECT * FROM roll_corrections WHERE id = ? AND motion_id = ?", id, motionID)
}

// HasCorrection returns fault.ErrNotFound unless the voter roll correction belongs to the motion.
func (s *Service) HasCorrection(ctx context.Context, motionID, id string) error {
	_, err := readCorrection(s.DB.Read(ctx), motionID, id)
	return err
}

// readCorrections returns a motion's corrections, the oldest first, without the proposals that the server replaced.
func readCorrections(db *gorm.DB, motionID string) ([]model.RollCorrection, error) {
	all, err := store.All[model.RollCorrection](db, "the corrections of motion "+motionID,
		"SELECT * FROM roll_corrections WHERE motion_id = ? ORDER BY proposed_at, id", motionID)
	return slices.DeleteFunc(all, func(c model.RollCorrection) bool { return c.IsReplaced() }), err
}

// CorrectionsOf lists the corrections of a roll, proposed, applied and refused.
func (s *Service) CorrectionsOf(ctx context.Context, motionID string) ([]CorrectionView, error) {
	db := s.DB.Read(ctx)
	rows, err := readCorrections(db, motionID)
	if err != nil {
		return nil, err
	}
	out := make([]CorrectionView, 0, len(rows))
	for _, row := range rows {
		papers, err := files.ListIDs(db, PapersOfCorrection(row.ID))
		if err != nil {
			return nil, err
		}
		out = append(out, CorrectionView{RollCorrection: row, Files: papers})
	}
	return out, s.reviewProposals(db, motionID, rows, out)
}

// reviewProposals completes the views of a motion's automatic proposals. rows and views are the same corrections.
func (s *Service) reviewProposals(db *gorm.DB, motionID string, rows []model.RollCorrection,
	views []CorrectionView) error {
	isWaiting := func(c model.RollCorrection) bool { return c.IsAutomatic && c.Status == model.CorrectionProposed }
	if !slices.ContainsFunc(rows, isWaiting) {
		return nil
	}
	m, err := motion.Read(db, motionID)
	if err != nil {
		return err
	}
	c, err := s.compareWithRegistry(db, m, rows)
	if err != nil {
		return err
	}
	for i := range views {
		if !isWaiting(rows[i]) {
			continue
		}
		if _, err := c.review(db, &views[i]); err != nil {
			return err
		}
	}
	return nil
}

// RefusedIn returns the refused corrections that a motion's result prints. Earlier releases promised no such thing, so
// their refusals are left out.
func RefusedIn(db *gorm.DB, motionID string) ([]model.RollCorrection, error) {
	all, err := readCorrections(db, motionID)
	isPrinted := func(c model.RollCorrection) bool { return c.IsRefusedByOther() && c.Differences != nil }
	return slicex.Filter(all, isPrinted), err
}

const appliedOfMotion = "SELECT * FROM roll_corrections WHERE motion_id = ? AND status = 'applied' ORDER BY number"

// AppliedTo returns the applied corrections of a motion's voter roll, in the order in which they were applied.
func AppliedTo(tx *gorm.DB, motionID string) ([]model.RollCorrection, error) {
	return store.All[model.RollCorrection](tx, "the corrections of motion "+motionID, appliedOfMotion, motionID)
}

// CorrectionLines returns the applied voter roll corrections in their form in the signed evidence.
func CorrectionLines(tx *gorm.DB, motionID string) ([]evidence.Correction, error) {
	rows, err := AppliedTo(tx, motionID)
	if err != nil {
		return nil, err
	}
	out := make([]evidence.Correction, 0, len(rows))
	for _, c := range rows {
		line := evidence.Correction{
			Number: c.Number, At: *c.DecidedAt, Reason: c.Reason, DigestBefore: c.DigestBefore, DigestAfter: c.DigestAfter,
		}
		err := errors.Join(json.Unmarshal([]byte(c.LinesBefore), &line.Before),
			json.Unmarshal([]byte(c.LinesAfter), &line.After))
		if err != nil {
			return nil, fmt.Errorf("read the lines of correction %s: %w", c.ID, err)
		}
		out = append(out, line)
	}
	return out, nil
}
