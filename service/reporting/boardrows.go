package reporting

import (
	"cmp"
	"context"
	"slices"

	"gongdi/internal/capacity"
	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/complaints"
	"gongdi/service/funds/dues"
	"gongdi/service/lifts"
	"gongdi/service/projects"
	"gongdi/service/registry"
)

// waysAtOnce is the number of estates whose progress is loaded in one batch. It keeps a large county's queries within
// SQLite's limit on arguments.
const waysAtOnce = 2000

// ReadEstateBoard returns the progress board (进展表) of an area's estates: one page of rows, and the summary totals. It
// loads the estates in bulk, not one by one.
func (s *Service) ReadEstateBoard(ctx context.Context, caller model.Caller, f BoardFilter) (*Board, error) {
	board, rows, err := s.beginBoard(ctx, caller, f.Area.Code)
	if err != nil {
		return nil, err
	}
	if len(f.EstateIDs) > 0 {
		rows = slices.DeleteFunc(rows, func(row *BoardRow) bool { return !slices.Contains(f.EstateIDs, row.EstateID) })
	}
	err = capacity.RunBoth(func() error { return s.addStages(ctx, caller, rows) },
		func() error { return s.addLiftMoney(ctx, f.Area.Code, rows) })
	if err != nil {
		return nil, err
	}
	rows = board.selectZone(rows, f.Zone)
	err = capacity.RunBoth(func() error { return s.addConsents(ctx, rows) },
		func() error { return s.addOpenCases(ctx, caller, rows) })
	if err != nil {
		return nil, err
	}
	if err := s.addOverdueCollections(ctx, f.Area.Code, rows); err != nil {
		return nil, err
	}
	board.countGroups(rows, f)
	selected := board.selectPage(slices.Clone(rows), f) // the fields loaded below do not affect the order
	err = capacity.RunBoth(func() error { return s.addPageDetails(ctx, caller, f.Area.Code, board.Rows) },
		func() error { return s.addCollected(ctx, rows) })
	if err != nil {
		return nil, err
	}
	return board, capacity.RunBoth(func() error { return s.addRates(ctx, board.Rows) },
		func() error { return s.addSummaries(ctx, board, rows, selected) })
}

// addStages adds each estate's stage, next step and doubted vote.
func (s *Service) addStages(ctx context.Context, caller model.Caller, rows []*BoardRow) error {
	for some := range slices.Chunk(rows, waysAtOnce) {
		if err := s.addEstateWays(ctx, caller, some); err != nil {
			return err
		}
		if err := s.addDoubted(ctx, some); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) addPageDetails(ctx context.Context, caller model.Caller, area string, page []*BoardRow) error {
	if err := s.addWaitingOffers(ctx, area, page); err != nil {
		return err
	}
	return s.addChecklistSteps(ctx, caller, page)
}

func indexByEstate(rows []*BoardRow) map[string]*BoardRow {
	return slicex.KeyBy(rows, func(row *BoardRow) string { return row.EstateID })
}

func listEstateIDs(rows []*BoardRow) []string {
	return slicex.Map(rows, func(row *BoardRow) string { return row.EstateID })
}

func (s *Service) addEstateWays(ctx context.Context, caller model.Caller, rows []*BoardRow) error {
	ways, err := s.Projects.FindWays(ctx, listEstateIDs(rows))
	if err != nil {
		return err
	}
	for _, row := range rows {
		w := ways[row.EstateID]
		row.setStage(string(w.Stage), project.StageNames[w.Stage], w.Since)
		row.step = w.Next
		row.Next = s.newBoardStep(w.Next, caller)
		row.vote = cmp.Or(w.Consents.SchemeVote, w.Consents.WillingVote)
		row.shown = w.Consents.Shown()
		row.asking = w.Consents.ShownAsking()
		row.sealed = w.Consents.Sealed
		row.running = w.Consents.Running
		row.Poll = s.newBoardPoll(caller, w.Poll)
		row.Survey = s.newBoardSurvey(caller, w.Survey)
		row.IsResultUnposted = w.IsResultUnposted
		if w.Project == nil || w.Stage == project.StageStopped {
			continue
		}
		row.project = w.Project
		row.ProjectID = w.Project.ID
		row.Zone = w.Project.Zone
		row.LateProblems = int64(w.Project.LateProblems)
		if w.Stage == project.StageWorks {
			row.WorksDone = new(quantity.BasisPoints(w.Project.WorksDone))
		}
	}
	return nil
}

// addDoubted flags the rows of the progress board (进展表) whose vote result is in doubt, by setting DoubtedID. A result
// is in doubt if ballots that staff replaced, or that owners denied casting, could have changed the outcome. Estates
// whose renewal has ended are skipped.
func (s *Service) addDoubted(ctx context.Context, rows []*BoardRow) error {
	var sealed []*model.Motion
	for _, row := range rows {
		if !slices.Contains(endedStages, row.Stage) {
			sealed = append(sealed, row.sealed...)
		}
	}
	turned, err := s.Voting.ListChangedByStaffEntries(s.DB.Read(ctx), sealed)
	for _, row := range rows {
		for _, m := range row.sealed {
			if slices.Contains(turned, m.ID) {
				row.DoubtedID = m.VoteID()
			}
		}
	}
	return err
}

func (s *Service) addOpenCases(ctx context.Context, caller model.Caller, rows []*BoardRow) error {
	overdue, err := s.countCasesByEstate(ctx, caller, complaints.WorkOverdue)
	if err != nil {
		return err
	}
	dangers, err := s.countCasesByEstate(ctx, caller, complaints.WorkDanger)
	if err != nil {
		return err
	}
	for _, row := range rows {
		row.OverdueCases = new(overdue[row.EstateID])
		row.DangerCases = dangers[row.EstateID]
	}
	return nil
}

func (s *Service) countCasesByEstate(ctx context.Context, caller model.Caller,
	work complaints.Work) (map[string]int64, error) {
	places, err := s.Complaints.CountWork(ctx, caller, work)
	sums := map[string]int64{}
	for _, p := range places[work] {
		sums[p.EstateID] += p.Count
	}
	return sums, err
}

func (s *Service) addHomes(ctx context.Context, rows []*BoardRow) error {
	homes, err := registry.SumHomes(s.DB.Read(ctx), listEstateIDs(rows))
	for _, row := range rows {
		row.Homes = homes[row.EstateID].Homes
		row.Incomplete = homes[row.EstateID].Incomplete
	}
	return err
}

// addRates adds the satisfaction rate of each estate that has one.
func (s *Service) addRates(ctx context.Context, rows []*BoardRow) error {
	rates, err := s.Projects.ReadRates(ctx, listEstateIDs(rows), s.Now())
	for _, row := range rows {
		row.Rate = rates[row.EstateID]
	}
	return err
}

func (s *Service) addOverdueCollections(ctx context.Context, area string, rows []*BoardRow) error {
	overdue, err := dues.ListOverdue(s.DB.Read(ctx), area, quantity.DateOf(s.Now()))
	for _, row := range rows {
		row.OverdueCollections = overdue[row.EstateID]
	}
	return err
}

// ReadLiftBoard returns the progress board (进展表) of an area's lifts, with one row for each stairwell that has a lift
// plan. A stairwell with rival plans is represented by one of them.
func (s *Service) ReadLiftBoard(ctx context.Context, caller model.Caller, f BoardFilter) (*Board, error) {
	board, estates, err := s.beginBoard(ctx, caller, f.Area.Code)
	if err != nil {
		return nil, err
	}
	ways, err := s.ListLiftWays(ctx, LiftFilter{Area: f.Area.Code})
	if err != nil {
		return nil, err
	}
	byID := indexByEstate(estates)
	var rows []*BoardRow
	for i := range ways {
		if w := &ways[i]; w.PlanID == w.LeadingID && byID[w.EstateID] != nil {
			rows = append(rows, s.newLiftRow(caller, byID[w.EstateID], w))
		}
	}
	if err := s.addConsents(ctx, rows); err != nil {
		return nil, err
	}
	board.selectPage(rows, f)
	return board, s.addChecklistSteps(ctx, caller, board.Rows)
}

func (s *Service) newLiftRow(caller model.Caller, estate *BoardRow, w *LiftWay) *BoardRow {
	row := &BoardRow{EstateID: w.EstateID, UnitID: w.UnitID, LiftPlanID: w.PlanID, Name: w.Unit, Street: estate.Street,
		Community: estate.Community, Homes: int64(len(w.State.Homes)), Next: s.newBoardStep(w.Next, caller),
		PaidWithoutWorks: w.PaidWithoutWorks, vote: w.State.VoteState(), step: w.Next}
	row.setStage(string(w.Stage), w.StageName, w.Since)
	row.setLiftConsent(w.State)
	if w.Check.IsOnlyBy(caller.ID) {
		row.Next.Link = ""
	}
	row.LiftMoney = newLiftMoney(w.State, w.Facts.Money)
	row.setShare(row.LiftMoney)
	return row
}

func (r *BoardRow) setLiftConsent(state lifts.VotedState) {
	switch {
	case state.Record != nil:
		r.shown = project.Consent{Source: project.FromOutside, Result: projects.NewRecordResult(state.Record)}
		if state.IsOutranked(state.Record) {
			r.shown.Outcome = project.Replaced
		}
	case r.vote.Stage == model.StagePublished || r.vote.Stage == model.StageSealed:
		r.shown = project.Consent{Source: project.FromVote, Result: projects.NewVoteResult(r.vote)}
	}
	r.shown.Matter = project.OnLift
	if r.vote.Stage == model.StagePublished {
		r.running = []*model.Motion{r.vote.Motion}
	}
}
