package lifts

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/lift"
	"gongdi/model/rule/way"
	"gongdi/service/notices"
	"gongdi/service/voting"
)

// NewFacts returns the facts that a plan's vote and signatures give. Its stage, next step and official steps are
// derived from them, once AddRecords has completed them.
func (s VotedState) NewFacts(now time.Time) *lift.Facts {
	p := s.Plan
	f := &lift.Facts{PlanID: p.Plan.ID, UnitID: p.Plan.UnitID, CreatedOn: quantity.DateOf(p.Plan.CreatedAt),
		Today: quantity.DateOf(now), Cost: p.As.Terms.Bill.Cost, Subsidy: p.As.Subsidy, Advanced: p.SumAdvances()}
	if p.Plan.Stage == model.LiftWithdrawn {
		f.WithdrawnOn = quantity.DateOf(p.Plan.UpdatedAt)
	}
	if s.Rival != nil {
		f.RivalID = s.Rival.Plan.ID
	}
	s.addOutsideFacts(f)
	s.addSignatures(f)
	s.SetVote(f, nil, now)
	for _, rule := range model.Steps {
		f.Steps = append(f.Steps, lift.OfficialStep{Code: string(rule.Code), Name: rule.Name, Department: rule.Department,
			After:      slicex.Map(rule.After, func(step model.Step) string { return string(step) }),
			NeedsPaper: slices.Contains(rule.Gates, model.GatePaper)})
	}
	return f
}

// SetVote stores the plan's vote in its facts, unless the plan relies on an offline record. results are the notices
// that may announce the vote's result.
func (s VotedState) SetVote(f *lift.Facts, results []notices.ResultNotice, now time.Time) {
	if m := s.Vote.Motion; m != nil && !f.IsVoteOutside {
		f.Vote = voting.NewWayVote(m, s.Outcome(), results, now)
	}
}

func (s *State) addSignatures(f *lift.Facts) {
	a := &f.Agreement
	a.InForce = s.VersionInForce() != nil
	for i := range s.Homes {
		h := &s.Homes[i]
		if h.Lacks(model.LiftAgreement) || h.Lacks(model.LiftConsent) {
			a.Missing = append(a.Missing, shortenToRoom(h.Share.Label))
		}
		if h.Refuses(model.LiftAgreement) || h.Refuses(model.LiftConsent) {
			a.Refused = append(a.Refused, shortenToRoom(h.Share.Label))
		}
		if h.Paper != nil {
			f.Signatures = append(f.Signatures, h.Paper.EnteredBy)
		}
	}
	signed := s.SignedVersion()
	for _, h := range signed.Homes {
		if h.Signed() && !signed.Plan.hasJoiner(h.Share.PropertyID) { // A later joining does not redate the agreement.
			a.FirstSignedOn = quantity.Earliest(a.FirstSignedOn, h.Agreement.SignedOn)
			a.LastSignedOn = max(a.LastSignedOn, h.Agreement.SignedOn)
		}
	}
}

// SignedVersion returns the state of the version in force, or s if none is.
func (s *State) SignedVersion() *State { return cmp.Or(s.VersionInForce(), s) }

var statesOfRecords = map[voting.Verdict]way.VoteState{voting.VerdictPassed: way.Passed,
	voting.VerdictNotPassed: way.Failed, voting.VerdictAnnulled: way.Annulled, voting.VerdictReplaced: way.Replaced}

func (s *State) addOutsideFacts(f *lift.Facts) {
	f.Records = s.Records.FindOpen()
	if r := s.RecordedPublicity(); r != nil {
		f.Publicity.BeginsOn = r.BeganOn
		f.Publicity.EndsOn = r.EndedOn
		f.Publicity.IsRecordObjected = r.IsObjected()
	}
	if r := s.Record; r != nil {
		f.IsVoteOutside = true
		f.IsRecordObjected = r.IsObjected()
		f.AwaitsOldSheets = s.AwaitsPaperSignatures()
		f.Vote = way.Vote{Title: r.Cite(), State: statesOfRecords[s.Verdict], PublishedOn: r.BeganOn,
			SealedOn: r.EndedOn, ResultPosted: true}
	}
}

var beforeRoom = regexp.MustCompile(`^.*(单元|栋)`)

// shortenToRoom shortens a home's label to its room number, for use in a sentence about its stairwell.
func shortenToRoom(label string) string { return cmp.Or(beforeRoom.ReplaceAllString(label, ""), label) }

// plansFacts holds the states and facts of some lift plans, by plan id.
type plansFacts struct {
	ids    []string
	states map[string]*State
	facts  map[string]*lift.Facts
}

// AddRecords completes the facts of some plans with their recorded steps, pending requests, publicity notices,
// objections and disputed signatures. facts[i] belongs to states[i]. The number of SQL statements does not grow with
// the number of plans.
func (s *Service) AddRecords(db *gorm.DB, states []VotedState, facts []*lift.Facts) error {
	all := plansFacts{states: map[string]*State{}, facts: map[string]*lift.Facts{}}
	for i, f := range facts {
		all.ids = append(all.ids, f.PlanID)
		all.states[f.PlanID] = states[i].State
		all.facts[f.PlanID] = f
	}
	if err := all.addStepsAndRequests(db); err != nil {
		return err
	}
	if err := all.addPublicities(db); err != nil {
		return err
	}
	if err := s.addDenials(db, all); err != nil {
		return err
	}
	if s.ObjectionsPass {
		return nil
	}
	objections, err := notices.ListOpenObjections(db, "lift_plan", all.ids)
	for _, o := range objections {
		p := &all.facts[o.AboutID].Publicity
		p.Objections = o.Count
		p.ObjectedNoticeID = o.NoticeID
	}
	return err
}

const (
	stepsOfPlans       = "SELECT plan_id, step, begun_on, done_on FROM lift_steps WHERE plan_id IN ?"
	revisionsOfPlans   = "SELECT plan_id, proposed_by AS staff_id FROM lift_revisions WHERE plan_id IN ?"
	withdrawalsOfPlans = `SELECT w.plan_id, w.requested_by AS staff_id FROM lift_withdrawals w
JOIN lift_plans p ON p.id = w.plan_id AND p.version = w.version WHERE w.plan_id IN ?`
	struckOfPlans = "SELECT * FROM lift_signatures WHERE plan_id IN ? AND ending_id <> ''"
)

func (all plansFacts) addStepsAndRequests(db *gorm.DB) error {
	var steps []model.LiftStep
	var revisions, withdrawals []struct{ PlanID, StaffID string }
	for query, into := range map[string]any{stepsOfPlans: &steps, revisionsOfPlans: &revisions,
		withdrawalsOfPlans: &withdrawals} {
		if err := db.Raw(query, all.ids).Scan(into).Error; err != nil {
			return fmt.Errorf("read the records of some lifts: %w", err)
		}
	}
	for _, row := range revisions {
		all.facts[row.PlanID].Revision = lift.PendingCheck{row.StaffID}
	}
	for _, row := range withdrawals {
		all.facts[row.PlanID].Withdrawal = lift.PendingCheck{row.StaffID}
	}
	var unsigned []string
	for _, row := range steps {
		f := all.facts[row.PlanID]
		f.Record(string(row.Step), row.BegunOn, row.DoneOn)
		if row.Step == "agreement" && row.DoneOn != "" && !f.Agreement.InForce {
			unsigned = append(unsigned, row.PlanID)
		}
	}
	return all.addStruck(db, unsigned)
}

// addStruck marks those of the given plans that lack a signature because it was struck (作废).
func (all plansFacts) addStruck(db *gorm.DB, planIDs []string) error {
	if len(planIDs) == 0 {
		return nil
	}
	struck, err := store.All[model.LiftSignature](db, "the struck signatures of some lifts", struckOfPlans, planIDs)
	for _, row := range struck {
		if h := all.states[row.PlanID].Home(row.PropertyID); h != nil && row.Accept && h.Lacks(row.Kind) {
			all.facts[row.PlanID].Agreement.LacksStruck = true
		}
	}
	return err
}

// addPublicities stores in each plan's facts the latest published notice and the latest draft that apply to its current
// version. A published notice replaces an offline record.
func (all plansFacts) addPublicities(db *gorm.DB) error {
	publicities, err := notices.ListPublicities(db, "lift_plan", all.ids)
	for _, n := range publicities {
		p := &all.facts[n.AboutID].Publicity
		if n.LastHandledAt != nil {
			p.LastHandledOn = max(p.LastHandledOn, quantity.DateOf(*n.LastHandledAt))
		}
		switch {
		case !all.states[n.AboutID].Plan.Continues(n.AboutVersion):
		case n.Stage == model.NoticePublished && n.EndsOn != "":
			p.NoticeID = n.ID
			p.BeginsOn = n.BeginsOn
			p.EndsOn = n.EndsOn
			p.IsRecordObjected = false
		case n.Stage == model.NoticeDraft:
			p.DraftID = n.ID
		}
	}
	return err
}

// addDenials stores in each plan's facts the rooms whose signature is denied. Only a paper can be denied, so plans
// without one cost no statement.
func (s *Service) addDenials(db *gorm.DB, all plansFacts) error {
	var estateIDs []string
	for _, state := range all.states {
		if slices.ContainsFunc(state.SignedVersion().Homes, func(h HomeState) bool { return h.HasSignedPaper() }) {
			estateIDs = append(estateIDs, state.Plan.Plan.EstateID)
		}
	}
	if len(estateIDs) == 0 {
		return nil
	}
	denied, err := s.ListDeniedActs(db, slicex.SortUnique(estateIDs))
	isDenied := func(id string) bool { return slices.Contains(denied, id) }
	for id, state := range all.states {
		a := &all.facts[id].Agreement
		homes := state.SignedVersion().Homes
		for i := range homes {
			homes[i].IsDenied = slices.ContainsFunc(homes[i].listSignedPapers(), isDenied)
			if homes[i].IsDenied {
				a.Denied = append(a.Denied, shortenToRoom(homes[i].Share.Label))
			}
		}
	}
	return err
}

// HasSignedPaper reports whether the home's valid signature or consent was given on paper.
func (h *HomeState) HasSignedPaper() bool { return len(h.listSignedPapers()) > 0 }

// listSignedPapers returns the ids of the home's valid signature and consent that staff entered from paper.
func (h *HomeState) listSignedPapers() (ids []string) {
	for _, row := range []*model.LiftSignature{h.Agreement, h.Consent} {
		if row != nil && row.Accept && row.Channel == model.LiftByPaper {
			ids = append(ids, row.ID)
		}
	}
	return ids
}
