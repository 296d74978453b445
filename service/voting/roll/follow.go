package roll

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/rollquestion"
	"gongdi/service/support/identity"
)

// The reasons why an automatic correction cannot be applied yet.
var (
	errAreaUnknown  = fault.New(fault.Conflict, "correction_not_ready", "有房屋面积不明，请先在房屋页面补上面积")
	errQuestionOpen = fault.New(fault.Conflict, "correction_not_ready", "这些房屋还有会改变表决人数的问题，请先确认")
	errNobodyLeft   = fault.New(fault.Conflict, "correction_not_ready", "更正后名册是空的，请取消这次表决，或者不更正")
)

// Follow keeps the automatic corrections of a published, locked motion up to date with the registry. It replaces those
// that are outdated, and proposes the differences that none has yet in the name of authorID. It returns that new
// proposal, or nil.
func (s *Service) Follow(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	authorID string) (*CorrectionView, error) {
	c, homes, err := s.renewProposals(tx, m)
	if err != nil {
		return nil, err
	}
	return s.proposeDifferences(ctx, tx, caller, c, homes, authorID)
}

// renewProposals compares a roll with the registry, and replaces the automatic proposals that no longer hold. It
// returns the homes whose differences no proposal has.
func (s *Service) renewProposals(tx *gorm.DB, m *model.Motion) (_ *comparison, unproposed []string, _ error) {
	all, err := readCorrections(tx, m.ID)
	if err != nil {
		return nil, nil, err
	}
	c, err := s.compareWithRegistry(tx, m, all)
	if err != nil {
		return nil, nil, err
	}
	var proposed []model.RollDifference
	for i := range all {
		proposal := &all[i]
		if proposal.Status == model.CorrectionProposed && proposal.IsAutomatic {
			if proposal, err = s.renewProposal(tx, c, proposal); err != nil {
				return nil, nil, err
			}
		}
		if proposal != nil && proposal.Status == model.CorrectionProposed {
			proposed = append(proposed, listDifferences(proposal)...)
		}
	}
	isProposed := slicex.Set(proposed)
	for _, id := range slices.Sorted(maps.Keys(c.differences)) {
		if slices.ContainsFunc(c.differences[id], func(d model.RollDifference) bool { return !isProposed[d] }) {
			unproposed = append(unproposed, id)
		}
	}
	return c, unproposed, nil
}

// renewProposal returns an automatic proposal if it still holds. Otherwise it replaces it with one for those of its
// homes that have not changed again, and returns that one, or nil.
func (s *Service) renewProposal(tx *gorm.DB, c *comparison, was *model.RollCorrection) (*model.RollCorrection, error) {
	homes, isCurrent := c.listUnchanged(was)
	renewed, err := s.draftProposal(tx, c, homes, was.ProposedBy)
	if err != nil || isCurrent && renewed != nil {
		return was, err
	}
	was.Status = model.CorrectionRefused
	was.DecidedAt = new(s.Now())
	if err := saveCorrection(tx, was); err != nil || renewed == nil {
		return nil, err
	}
	renewed.ProposedAt = was.ProposedAt
	return &renewed.RollCorrection, store.Create(tx, "renew correction "+was.ID, &renewed.RollCorrection)
}

// listUnchanged returns the homes of an automatic proposal that differ as it says, and whether all of them do.
func (c *comparison) listUnchanged(proposal *model.RollCorrection) (homes []string, areAll bool) {
	byHome := slicex.GroupBy(proposal.Differences, func(d model.RollDifference) string { return d.PropertyID })
	for _, id := range slices.Sorted(maps.Keys(byHome)) {
		if slices.Equal(byHome[id], c.differences[id]) {
			homes = append(homes, id)
		}
	}
	return homes, len(homes) == len(byHome)
}

// draftProposal returns an unsaved automatic proposal for the given homes, or nil if it would change nothing.
func (s *Service) draftProposal(tx *gorm.DB, c *comparison, homes []string, authorID string) (*CorrectionView, error) {
	if len(homes) == 0 {
		return nil, nil
	}
	view := &CorrectionView{RollCorrection: s.newProposal(c.motion, authorID)}
	view.IsAutomatic = true
	for _, id := range homes {
		view.Differences = append(view.Differences, c.differences[id]...)
	}
	view.Reason = c.describe(view.Differences)
	if _, err := c.review(tx, view); err != nil || len(view.Changes) == 0 {
		return nil, err
	}
	return view, nil
}

func (s *Service) proposeDifferences(ctx context.Context, tx *gorm.DB, caller model.Caller, c *comparison,
	homes []string, authorID string) (*CorrectionView, error) {
	view, err := s.draftProposal(tx, c, homes, authorID)
	if err != nil || view == nil {
		return nil, err
	}
	if err := store.Create(tx, "propose a correction of motion "+c.motion.ID, &view.RollCorrection); err != nil {
		return nil, err
	}
	return view, s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, c.motion, "propose_correction", view.Reason)
}

// review plans an automatic proposal anew, because which ballot it keeps depends on the ballots cast since. It fills in
// the view's changes, and what keeps it from being applied.
func (c *comparison) review(db *gorm.DB, view *CorrectionView) (*correctionPlan, error) {
	homes, isCurrent := c.listUnchanged(&view.RollCorrection)
	if !isCurrent {
		view.Obstacle = ErrCorrectionOutdated
		return nil, nil
	}
	plan, err := c.plan(db, homes)
	if err != nil {
		return nil, err
	}
	view.Changes = slices.Clone(plan.changes)
	view.Questions = c.listQuestions(plan)
	switch {
	case len(plan.standing) == 0:
		view.Obstacle = errNobodyLeft
	case len(view.Questions) > 0:
		view.Obstacle = errQuestionOpen
	case plan.findUnmeasured() != "":
		view.Obstacle = errAreaUnknown
	}
	view.LostBallots, err = plan.lostBallots(db)
	return plan, err
}

// listQuestions returns the open questions of the roll about the homes that a plan adds or gives other owners. A clerk
// can answer only for present owners, so questions about former ones are left out.
func (c *comparison) listQuestions(plan *correctionPlan) []rollquestion.RollQuestion {
	isConcerned := map[string]bool{}
	for _, change := range plan.changes {
		isConcerned[change.PropertyID] = slices.Contains(change.Kinds, model.ChangeAdd) ||
			slices.Contains(change.Kinds, model.ChangeOwners)
	}
	hasFormerOwners := func(id string) bool {
		_, isPast := c.past[id]
		return isPast
	}
	return slicex.Filter(c.due.Questions, func(q rollquestion.RollQuestion) bool {
		return slices.ContainsFunc(q.PropertyIDs, func(id string) bool { return isConcerned[id] }) &&
			!slices.ContainsFunc(q.PropertyIDs, hasFormerOwners)
	})
}

// planAutomatic returns the plan of an automatic proposal that is about to be applied, and updates its changes.
func (s *Service) planAutomatic(tx *gorm.DB, m *model.Motion, proposal *model.RollCorrection) (*correctionPlan, error) {
	all, err := readCorrections(tx, m.ID)
	if err != nil {
		return nil, err
	}
	c, err := s.compareWithRegistry(tx, m, all)
	if err != nil {
		return nil, err
	}
	view := CorrectionView{RollCorrection: *proposal}
	plan, err := c.review(tx, &view)
	if err != nil {
		return nil, err
	}
	if view.Obstacle != nil {
		return nil, view.Obstacle
	}
	proposal.Changes = view.Changes
	return plan, nil
}

// BackfillProposals proposes the corrections that running votes lack, because an earlier release stored the changes of
// the registry. The proposer for a home is whoever edited it last.
func (s *Service) BackfillProposals(ctx context.Context) error {
	ids, err := store.All[string](s.DB.Read(ctx), "the running votes", "SELECT id FROM motions WHERE stage = 'published'")
	if err != nil {
		return err
	}
	for _, id := range ids {
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return s.backfillProposals(ctx, tx, id) }); err != nil {
			return fmt.Errorf("compare the roll of motion %s with the registry: %w", id, err)
		}
	}
	return nil
}

func (s *Service) backfillProposals(ctx context.Context, tx *gorm.DB, motionID string) error {
	m, err := s.LockMotion(tx, motionID)
	if err != nil || m.Stage != model.StagePublished {
		return err
	}
	c, homes, err := s.renewProposals(tx, m)
	if err != nil || len(homes) == 0 {
		return err
	}
	edits, err := registry.ListEdits(tx, m.EstateID)
	if err != nil {
		return err
	}
	isMove := func(d model.RollDifference) bool { return d.Kind == model.ChangeMove }
	subjectOf := func(homeID string) string { // homes that are regrouped belong in one proposal
		if slices.ContainsFunc(c.differences[homeID], isMove) {
			return string(model.ChangeMove)
		}
		return homeID
	}
	authors := map[string]string{}
	for _, edit := range edits {
		authors[subjectOf(edit.PropertyID)] = edit.StaffID
	}
	byAuthor := slicex.GroupBy(homes, func(id string) string { return authors[subjectOf(id)] })
	firstEditOf := func(staffID string) int {
		return slices.IndexFunc(edits, func(e registry.HomeEdit) bool { return e.StaffID == staffID })
	}
	byFirstEdit := func(a, b string) int { return firstEditOf(a) - firstEditOf(b) }
	for _, authorID := range slices.SortedFunc(maps.Keys(byAuthor), byFirstEdit) {
		if _, err := s.proposeDifferences(ctx, tx, identity.Console, c, byAuthor[authorID], authorID); err != nil {
			return err
		}
	}
	return nil
}
