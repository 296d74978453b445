package reporting

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/model/rule/way"
	"gongdi/service/complaints"
	"gongdi/service/lifts"
	"gongdi/service/notices"
	"gongdi/service/voting"
)

// liftRecords holds the stored steps, publicity notices and pending requests of some lift plans.
type liftRecords struct {
	steps                  []model.LiftStep
	publicities            []model.Notice
	revisions, withdrawals []liftRequest
}

type liftRequest struct{ PlanID, StaffID string }

const (
	stepsOfLifts       = "SELECT plan_id, step, begun_on, done_on FROM lift_steps WHERE plan_id IN ?"
	publicitiesOfLifts = `SELECT id, about_id, about_version, stage, begins_on, ends_on FROM notices
WHERE about_type = 'lift_plan' AND about_id IN ? AND kind = 'publicity' AND stage <> 'withdrawn'
ORDER BY about_version, ends_on, created_at, id`
	revisionsOfLifts   = "SELECT plan_id, proposed_by AS staff_id FROM lift_revisions WHERE plan_id IN ?"
	withdrawalsOfLifts = `SELECT w.plan_id, w.requested_by AS staff_id FROM lift_withdrawals w
JOIN lift_plans p ON p.id = w.plan_id AND p.version = w.version WHERE w.plan_id IN ?`
)

// beginLiftFacts starts the lift.Facts from which a lift plan's progress is worked out, filling in what its vote and
// signatures show. Pass true for hasGoneAhead if construction work or a confirmed settlement (结算) is recorded for the
// plan.
func (s *Service) beginLiftFacts(db *gorm.DB, state lifts.VotedState, hasGoneAhead bool) (*lift.Facts, error) {
	f := newLiftFacts(state.State)
	f.Today = quantity.DateOf(s.Now())
	f.HasGoneAhead = hasGoneAhead
	s.setLiftVote(f, state, nil)
	if !hasGoneAhead || f.IsVoteOutside {
		return f, nil
	}
	agreed, err := s.Funds.Lifts.AgreedShares(db, state.State)
	f.IsEnteredLate = agreed == nil
	return f, err
}

func (s *Service) setLiftVote(f *lift.Facts, state lifts.VotedState, results []notices.ResultNotice) {
	if m := state.Vote.Motion; m != nil && !f.IsVoteOutside {
		f.Vote = voting.NewWayVote(m, state.Outcome(), results, s.Now())
	}
}

// completeLiftFacts adds money, notices, official procedures and owners' unanswered objections (有意见) to the facts from
// which each lift plan's stage and next step are derived.
func (s *Service) completeLiftFacts(db *gorm.DB, ways []LiftWay) error {
	var motionIDs []string
	states := make([]lifts.VotedState, len(ways))
	ids := make([]string, len(ways))
	byID := make(map[string]*LiftWay, len(ways))
	variants := map[string]int{}
	for i, w := range ways {
		states[i] = w.State
		ids[i] = w.PlanID
		byID[w.PlanID] = &ways[i]
		if m := w.State.Vote.Motion; m != nil {
			motionIDs = append(motionIDs, m.ID, m.VoteID())
		}
		if w.Facts.WithdrawnOn == "" {
			variants[w.UnitID]++
		}
	}
	money, err := s.Funds.SumLiftAccounts(db, states)
	if err != nil {
		return err
	}
	results, err := notices.ListResultNotices(db, motionIDs)
	if err != nil {
		return err
	}
	for _, w := range ways {
		w.Facts.Variants = variants[w.UnitID]
		w.Facts.Money = money[w.PlanID]
		s.setLiftVote(w.Facts, w.State, results)
	}
	if err := addConcerns(db, ids, byID); err != nil {
		return err
	}
	return s.addLiftRecords(db, ids, byID)
}

// addConcerns loads the owners' unanswered informal objections (有意见) to the lift plans in ids, and stores them in the
// map ways, which is keyed by plan ID. Each objection goes to the plan that it was raised against. It also goes to the
// plan that reports show for the stairwell (LeadingID), because the objection holds for any of a stairwell's rival
// plans.
func addConcerns(db *gorm.DB, ids []string, ways map[string]*LiftWay) error {
	concerns, err := complaints.ListConcerns(db, ids)
	for _, c := range concerns {
		if !c.IsUnanswered {
			continue
		}
		for _, id := range slices.Compact([]string{c.PlanID, ways[c.PlanID].LeadingID}) {
			w := ways[id]
			w.Concerns = append(w.Concerns, c)
			w.Facts.Concerns = append(w.Facts.Concerns,
				lift.Concern{CaseID: c.HandledAs, DueOn: quantity.DateOf(c.DueAt), IsForStreet: c.IsForStreet})
		}
	}
	return err
}

func newLiftFacts(state *lifts.State) *lift.Facts {
	p := state.Plan
	f := &lift.Facts{PlanID: p.Plan.ID, UnitID: p.Plan.UnitID, CreatedOn: quantity.DateOf(p.Plan.CreatedAt),
		Cost: p.As.Terms.Bill.Cost, Subsidy: p.As.Subsidy, Advanced: p.SumAdvances()}
	if p.Plan.Stage == model.LiftWithdrawn {
		f.WithdrawnOn = quantity.DateOf(p.Plan.UpdatedAt)
	}
	if state.Rival != nil {
		f.RivalID = state.Rival.Plan.ID
	}
	addOutsideFacts(f, state)
	a := &f.Agreement
	a.InForce = state.VersionInForce() != nil
	for i := range state.Homes {
		h := &state.Homes[i]
		if h.Lacks(model.LiftAgreement) || h.Lacks(model.LiftConsent) {
			a.Missing = append(a.Missing, roomOf(h.Share.Label))
		}
		if h.Refuses(model.LiftAgreement) || h.Refuses(model.LiftConsent) {
			a.Refused = append(a.Refused, roomOf(h.Share.Label))
		}
		if h.Paper != nil {
			f.Signatures = append(f.Signatures, h.Paper.EnteredBy)
		}
		if h.Signed() {
			a.FirstSignedOn = min(cmp.Or(a.FirstSignedOn, h.Agreement.SignedOn), h.Agreement.SignedOn)
			a.LastSignedOn = max(a.LastSignedOn, h.Agreement.SignedOn)
		}
	}
	for _, rule := range model.Steps {
		f.Steps = append(f.Steps, lift.OfficialStep{Code: string(rule.Code), Name: rule.Name, Department: rule.Department,
			NeedsPaper: slices.Contains(rule.Gates, model.GatePaper)})
	}
	return f
}

var statesOfRecords = map[voting.Verdict]way.VoteState{voting.VerdictPassed: way.Passed,
	voting.VerdictNotPassed: way.Failed, voting.VerdictAnnulled: way.Annulled, voting.VerdictReplaced: way.Replaced}

func addOutsideFacts(f *lift.Facts, state *lifts.State) {
	f.Records = state.Records.FindOpen()
	if r := state.RecordedPublicity(); r != nil {
		f.Publicity.BeginsOn = r.BeganOn
		f.Publicity.EndsOn = r.EndedOn
	}
	if r := state.Record; r != nil {
		f.IsVoteOutside = true
		f.AwaitsOldSheets = state.AwaitsPaperSignatures()
		f.Vote = way.Vote{Title: r.Cite(), State: statesOfRecords[state.Verdict], PublishedOn: r.BeganOn,
			SealedOn: r.EndedOn, ResultPosted: true}
	}
}

var beforeRoom = regexp.MustCompile(`^.*(单元|栋)`)

// roomOf shortens a home's label to its room number, for use in a sentence about its stairwell.
func roomOf(label string) string { return cmp.Or(beforeRoom.ReplaceAllString(label, ""), label) }

func (s *Service) addLiftRecords(db *gorm.DB, ids []string, ways map[string]*LiftWay) error {
	var r liftRecords
	for query, into := range map[string]any{stepsOfLifts: &r.steps, publicitiesOfLifts: &r.publicities,
		revisionsOfLifts: &r.revisions, withdrawalsOfLifts: &r.withdrawals} {
		if err := db.Raw(query, ids).Scan(into).Error; err != nil {
			return fmt.Errorf("read the records of some lifts: %w", err)
		}
	}
	for _, row := range r.steps {
		ways[row.PlanID].Facts.Record(string(row.Step), row.BegunOn, row.DoneOn)
	}
	for i := range r.publicities {
		n := &r.publicities[i]
		addPublicity(&ways[n.AboutID].Facts.Publicity, ways[n.AboutID].State.Plan, n)
	}
	for _, row := range r.revisions {
		ways[row.PlanID].Facts.Revision = lift.PendingCheck{row.StaffID}
	}
	for _, row := range r.withdrawals {
		ways[row.PlanID].Facts.Withdrawal = lift.PendingCheck{row.StaffID}
	}
	if s.Funds.Lifts.ObjectionsPass {
		return nil
	}
	objections, err := notices.ListOpenObjections(db, "lift_plan", ids)
	for _, o := range objections {
		p := &ways[o.AboutID].Facts.Publicity
		p.Objections = o.Count
		p.ObjectedNoticeID = o.NoticeID
	}
	return err
}

// addPublicity stores the notice n in p, the publicity (公示) data of a lift plan. A published notice sets the publicity
// period and a draft sets DraftID, replacing earlier values. A notice that does not apply to the plan's current version
// is ignored.
func addPublicity(p *lift.Publicity, plan *lifts.Plan, n *model.Notice) {
	switch {
	case !plan.Continues(n.AboutVersion):
	case n.Stage == model.NoticePublished && n.EndsOn != "":
		p.NoticeID = n.ID
		p.BeginsOn = n.BeginsOn
		p.EndsOn = n.EndsOn
	case n.Stage == model.NoticeDraft:
		p.DraftID = n.ID
	}
}
