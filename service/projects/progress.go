package projects

import (
	"cmp"
	"context"
	"regexp"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/capacity"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/surveys"
)

// EstateWay is an estate's renewal stage and next step (进展), together with the project and the vote results from which
// they were derived.
type EstateWay struct {
	project.Way
	Project  *View    // nil if the estate has no project; loaded without the estate's size and money received
	Consents Consents // loaded without the satisfaction rate
	Verdict  project.Verdict

	Poll             *RunningPoll // the running willingness poll; nil if none
	IsResultUnposted bool

	Survey *surveys.EstateSurvey // see surveys.FindLatestRound
}

// RunningPoll is a willingness poll of a whole estate that is published and not sealed.
type RunningPoll struct {
	*model.Motion
	Turnout way.Turnout
}

// FindWays returns the renewal stage and the next step (进展) of each estate, keyed by estate ID. It loads the estates
// together, not with a query for each.
func (s *Service) FindWays(ctx context.Context, estateIDs []string) (map[string]EstateWay, error) {
	ways := make(map[string]EstateWay, len(estateIDs))
	if len(estateIDs) == 0 {
		return ways, nil
	}
	records, views, err := s.readRecords(ctx, estateIDs)
	if err != nil {
		return nil, err
	}
	followed := map[string]*View{}
	for i := range views {
		v := &views[i]
		if other := followed[v.EstateID]; other == nil || compareToFollow(v, other) > 0 {
			followed[v.EstateID] = v
		}
	}
	for _, id := range estateIDs {
		progress, consents, err := records.newProgress(id, followed[id])
		if err != nil {
			return nil, err
		}
		ways[id] = EstateWay{Way: project.FindWay(progress), Project: followed[id], Consents: consents,
			Verdict: progress.Verdict, Poll: records.findPoll(id), IsResultUnposted: progress.HasUnpostedResult(),
			Survey: surveys.FindLatestRound(records.surveys[id])}
	}
	return ways, nil
}

func (r *records) findPoll(estateID string) *RunningPoll {
	for _, m := range r.votes[estateID].Motions {
		if m.Stage == model.StagePublished && isOnWillingness(m) {
			return &RunningPoll{Motion: m, Turnout: r.turnouts[m.ID]}
		}
	}
	return nil
}

// readRecords loads the data that determine the estates' renewal progress, and their projects. The votes are loaded
// concurrently with the rest, because both take about the same time.
func (s *Service) readRecords(ctx context.Context, estateIDs []string) (*records, []View, error) {
	r := &records{now: s.Now()}
	var views []View
	readVotes := func() error { return s.addConsents(s.DB.Read(ctx), r, estateIDs) }
	err := capacity.RunBoth(readVotes, func() (err error) {
		if views, err = s.readProjects(s.DB.Read(ctx), "p.estate_id IN ?", estateIDs); err != nil {
			return err
		}
		return s.addOfficeRecords(s.DB.Read(ctx), r, estateIDs, views)
	})
	if err != nil {
		return nil, nil, err
	}
	return r, views, s.addDependents(s.DB.Read(ctx), r, estateIDs)
}

// compareToFollow compares two projects of an estate, to choose the one whose progress is shown for the estate. A
// running project ranks above a finished or stopped one, and then a newer above an older.
func compareToFollow(a, b *View) int {
	rank := func(v *View) int {
		if v.StoppedOn == "" && !v.IsCompleted(project.Evaluation) {
			return 1
		}
		return 0
	}
	return cmp.Or(rank(a)-rank(b), a.BatchYear-b.BatchYear, a.CreatedAt.Compare(b.CreatedAt), cmp.Compare(a.ID, b.ID))
}

// readProgress loads the facts against which the conditions of a project's steps are checked.
func (s *Service) readProgress(tx *gorm.DB, v *View) (project.Progress, error) {
	estateIDs := []string{v.EstateID}
	records, err := s.readConsents(tx, estateIDs)
	if err != nil {
		return project.Progress{}, err
	}
	if err := s.addOfficeRecords(tx, records, estateIDs, []View{*v}); err != nil {
		return project.Progress{}, err
	}
	if err := s.addDependents(tx, records, estateIDs); err != nil {
		return project.Progress{}, err
	}
	progress, _, err := records.newProgress(v.EstateID, v)
	return progress, err
}

// entryMark is a query result row which says that at least one record exists for a renewal project. If Kind is set,
// that record is a project document of that kind. If not, it is a progress report, a problem to rectify or a day's work
// schedule (施工安排).
type entryMark struct {
	ProjectID string
	Kind      model.PaperKind
}

const entriesOfProjects = `SELECT project_id, kind FROM project_papers WHERE project_id IN @ids
UNION SELECT project_id, '' FROM project_reports WHERE project_id IN @ids
UNION SELECT project_id, '' FROM project_problems WHERE project_id IN @ids
UNION SELECT project_id, '' FROM project_days WHERE project_id IN @ids`

func readEntryMarks(tx *gorm.DB, views []View) (map[string][]entryMark, error) {
	if len(views) == 0 {
		return nil, nil
	}
	ids := slicex.Map(views, func(v View) string { return v.ID })
	marks, err := store.All[entryMark](tx, "what was entered on projects", entriesOfProjects, map[string]any{"ids": ids})
	return slicex.GroupBy(marks, func(m entryMark) string { return m.ProjectID }), err
}

// newLedgerProgress returns a renewal project's progress as far as its entry in the project ledger (项目台账) shows it,
// such as completed steps, dates and budget. marks tells which kinds of document, and whether any other records, exist
// for the project. Votes and surveys are not included.
func newLedgerProgress(v *View, marks []entryMark) project.Progress {
	hasPaper := func(kind model.PaperKind) bool { return slices.Contains(marks, entryMark{v.ID, kind}) }
	p := project.Progress{
		Facts: project.Facts{
			Done: map[project.Step]bool{}, Works: len(v.Works),
			Named: v.ResponsibleUnit != "" && v.ResponsiblePerson != "", Contractor: v.Contractor,
			OpenProblems: v.OpenProblems, WorksDone: v.WorksDone, Qualified: v.Result == model.Qualified,
			IsRejected: v.Result == model.ToRectify,
			TenderOn:   v.Dates[model.Tendered].Actual, StartOn: v.Dates[model.Started].Actual,
			DoneOn: v.Dates[model.Finished].Actual, AcceptedOn: v.Dates[model.Accepted].Actual,
			ReportedOn: v.ReportedOn, HandedOverOn: v.Dates[model.HandedOver].Actual,
			Reviewed: hasPaper(model.BudgetReview), Tendered: hasPaper(model.TenderPaper),
			AcceptanceReport: hasPaper(model.AcceptancePaper), HandoverRecord: hasPaper(model.HandoverPaper),
		},
		Project: project.Entry{
			ID: v.ID, OpenedOn: cmp.Or(v.Dates[model.SetUp].Actual, quantity.DateOf(v.CreatedAt)), StoppedOn: v.StoppedOn,
			DoneOn: map[project.Step]quantity.Date{}, LetPass: map[project.Step]bool{},
			SentBack: map[project.Step]string{}, IsImported: v.isImported(), IsWorkedOn: len(marks)+len(v.Steps) > 0,
			Departments: v.listActiveDepartments(),
		},
	}
	for _, d := range v.Steps {
		p.Done[d.Step] = true
		p.Project.DoneOn[d.Step] = quantity.DateOf(d.DoneAt)
		p.Project.LetPass[d.Step] = d.PassReason != ""
	}
	p.Untouched, p.Unplanned = v.listUndoneWorks()
	p.Total, p.BySource = v.sumBudget()
	return p
}

var givenNumber = regexp.MustCompile(`^\d{4}-\d{4}$`)

// isImported reports whether a project was imported from an existing project ledger (项目台账). If the project's origin is
// not stored, any of these signs makes it count as imported:
//   - its number is not in Gongdi's format, such as 2027-0001;
//   - its batch year is earlier than the year in which it was entered;
//   - it reached a milestone before the day on which it was entered.
func (v *View) isImported() bool {
	if v.Origin != "" {
		return v.Origin == model.ProjectImported
	}
	entered := quantity.DateOf(v.CreatedAt)
	for _, d := range v.Dates {
		if d.Actual != "" && d.Actual < entered {
			return true
		}
	}
	return !givenNumber.MatchString(v.Number) || v.BatchYear < v.CreatedAt.In(quantity.Shanghai).Year()
}

func dayOf(instant *time.Time) quantity.Date {
	if instant == nil {
		return ""
	}
	return quantity.DateOf(*instant)
}
