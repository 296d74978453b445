package assessment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/assess"
	"gongdi/service/complaints"
	"gongdi/service/reporting"
	"gongdi/service/support/access"
	"gongdi/service/voting/count"
)

// fact holds the raw counts behind one assessment indicator (考核指标) for one community or department, such as cases
// answered on time out of cases due. It also lists the API routes that show the underlying data.
type fact struct {
	assess.Share
	shown []string
	note  string
}

func (f fact) routeText() string { return strings.Join(f.shown, "\n") }

// facts holds the counts of all assessed units, keyed by indicator and then by unit code. Area codes are digits and
// department codes are words, so they never collide.
type facts map[string]map[string]fact

func (f facts) addFact(code, unit string, num, den int64, route string) {
	if f[code] == nil {
		f[code] = map[string]fact{}
	}
	was := f[code][unit]
	was.Num, was.Den = was.Num+num, was.Den+den
	was.shown = slicex.AppendNew(was.shown, route)
	f[code][unit] = was
}

const staffRoutePrefix = "GET /api/v1/staff/"

// gatherFacts counts the assessment indicators (考核指标) of a period in an area. It uses a few aggregate queries for all
// communities and departments together.
func (s *Service) gatherFacts(ctx context.Context, db *gorm.DB, p assess.Period, area string) (facts, error) {
	f := facts{}
	err := errors.Join(s.countCases(ctx, f, p, area), s.countDeadlines(db, f, p, area), s.countVotes(db, f, p, area),
		s.countSatisfaction(ctx, db, f, p, area), s.countProgress(db, f, p, area), s.countPromises(db, f, p, area))
	return f, err
}

// countCases adds to f the statistics of the complaints filed in the period. Like the monthly bulletin (通报), it credits
// a case to its lead handler (主办), a department or a community. A rating counts for the handler that answered.
// Call-backs (回访) are credited to the community in which the case arose, because that community telephones the reporter
// no matter who handled the case.
func (s *Service) countCases(ctx context.Context, f facts, p assess.Period, area string) error {
	reader := model.Caller{Kind: model.StaffSession, Role: model.RoleCounty, AreaCode: area}
	for _, by := range []complaints.GroupBy{complaints.ByCommunity, complaints.ByDepartment} {
		rows, err := s.Complaints.Figures(ctx, reader, complaints.Filter{From: p.From, Until: p.Until}, by)
		if err != nil {
			return err
		}
		route := fmt.Sprintf("%scomplaint-statistics?by=%s&from=%s&until=%s", staffRoutePrefix, by, p.From, p.Until)
		for _, r := range rows[:len(rows)-1] {
			if by == complaints.ByCommunity {
				f.addFact(assess.CasesCalled, r.Part, r.CalledBack, r.Settled, route)
				continue
			}
			unit := strings.TrimPrefix(r.Part, model.CommunityPrefix)
			f.addFact(assess.CasesInTime, unit, r.InTime, r.CountDue(), route)
			f.addFact(assess.CasesSatisfied, unit, r.Satisfied, r.Rated, route)
			f.addFact(assess.CasesFirstTime, unit, r.FirstAnswers-r.Reopened, r.FirstAnswers, route)
		}
	}
	return nil
}

// periodBounds returns the named SQL parameters (dates, times and area) shared by the aggregate queries of a period.
func (s *Service) periodBounds(p assess.Period, area string) map[string]any {
	return map[string]any{
		"from": p.From.Start().UTC(), "until": p.Until.AddDays(1).Start().UTC(), "now": s.Now(),
		"first": p.From, "last": p.Until, "today": s.today(), "area": access.Area(area), "of": area,
	}
}

// sumRow is one result row of an aggregate query for an indicator.
type sumRow struct {
	Unit, ID, Party   string
	Num, Den, Reached int64
}

// keptCases counts, for each department, the cases assigned to it in a period (den) and those it did not return (退单) in
// that period (num).
const keptCases = `SELECT given.department_code AS unit, COUNT(*) AS den,
SUM(CASE WHEN EXISTS (SELECT 1 FROM complaint_steps r WHERE r.complaint_id = given.complaint_id AND r.step = 'return'
AND r.department_code = given.department_code AND r.at >= @from AND r.at < @until) THEN 0 ELSE 1 END) AS num
FROM (SELECT DISTINCT s.department_code, s.complaint_id FROM complaint_steps s
JOIN complaints c ON c.id = s.complaint_id
WHERE s.step = 'assign' AND s.at >= @from AND s.at < @until AND c.area_code BETWEEN @area) given
GROUP BY given.department_code`

func (s *Service) countDeadlines(db *gorm.DB, f facts, p assess.Period, area string) error {
	rows, err := store.All[sumRow](db, "the cases that were returned", keptCases, s.periodBounds(p, area))
	for _, r := range rows {
		f.addFact(assess.CasesKept, r.Unit, r.Num, r.Den, staffRoutePrefix+"complaints?department="+r.Unit)
	}
	return err
}

// turnoutOfMotions counts, for each motion whose voting ended in the period, the voters on the roll, those who took
// part, and those who were reached. A voter is reached by casting a ballot, by a door visit, or by a delivery other
// than by post or public announcement. The query skips cancelled motions and the trial estate. It reveals no voter's
// choice.
const turnoutOfMotions = `SELECT m.area_code AS unit, m.id AS id, COUNT(*) AS den,
SUM(CASE WHEN v.choice IN ('agree', 'oppose', 'abstain') THEN 1 ELSE 0 END) AS num,
SUM(CASE WHEN v.choice <> '' OR EXISTS (SELECT 1 FROM deliveries d
WHERE d.motion_id = v.motion_id AND d.voter_id = v.id AND ` + count.Received + `)
OR EXISTS (SELECT 1 FROM door_visits w WHERE w.motion_id = v.motion_id AND w.voter_id = v.id) THEN 1
ELSE 0 END) AS reached
FROM motions m JOIN roll_voters v ON v.motion_id = m.id
WHERE m.stage IN ('published', 'sealed') AND m.closes_at >= @from AND m.closes_at < @until AND m.closes_at <= @now
AND m.area_code BETWEEN @area AND NOT EXISTS (SELECT 1 FROM estates e WHERE e.id = m.estate_id AND e.name = '` +
	reporting.TrialEstate + `')
GROUP BY m.area_code, m.id ORDER BY m.id`

func (s *Service) countVotes(db *gorm.DB, f facts, p assess.Period, area string) error {
	rows, err := store.All[sumRow](db, "who took part", turnoutOfMotions, s.periodBounds(p, area))
	for _, r := range rows {
		f.addFact(assess.Participation, r.Unit, r.Num, r.Den, staffRoutePrefix+"motions/"+r.ID+"/tally")
		f.addFact(assess.DoorsReached, r.Unit, r.Reached, r.Den, staffRoutePrefix+"motions/"+r.ID+"/voters")
	}
	return err
}

// plannedMilestones counts each project's milestones that were planned in the period and are completed or overdue, and
// those completed on time. They count for the estate's community and for the executing department (代建单位). A milestone
// that was not yet overdue when its project was stopped is not counted as missed.
const plannedMilestones = `SELECT p.id, p.area_code AS unit, p.party, COUNT(*) AS den,
SUM(CASE WHEN d.actual <> '' AND d.actual <= d.planned THEN 1 ELSE 0 END) AS num
FROM project_dates d JOIN projects p ON p.id = d.project_id WHERE d.planned >= @first AND d.planned <= @last
AND (d.actual <> '' OR d.planned < @today AND (p.stopped_on = '' OR d.planned < p.stopped_on))
AND p.area_code BETWEEN @area GROUP BY p.id, p.area_code, p.party ORDER BY p.id`

func (s *Service) countProgress(db *gorm.DB, f facts, p assess.Period, area string) error {
	rows, err := store.All[sumRow](db, "the planned milestones of projects", plannedMilestones, s.periodBounds(p, area))
	for _, r := range rows {
		for _, unit := range []string{r.Unit, r.Party} {
			if unit != "" {
				f.addFact(assess.Progress, unit, r.Num, r.Den, staffRoutePrefix+"projects/"+r.ID)
			}
		}
	}
	return err
}

// Queries that count the tasks that each community or department had to finish in a period: decisions of joint meetings
// (联席会议), and faults found on supervision visits. Column den counts the tasks that are done or overdue, and num the
// tasks done on time. Tasks recorded by the county are included.
const (
	promisedByUnit = `SELECT x.unit_code AS unit, COUNT(*) AS den,
SUM(CASE WHEN x.done_on <> '' AND x.done_on <= x.due_on THEN 1 ELSE 0 END) AS num FROM `
	dueIn = ` x WHERE x.due_on >= @first AND x.due_on <= @last AND (x.done_on <> '' OR x.due_on < @today)
AND (x.area_code BETWEEN @area OR SUBSTR(@of, 1, LENGTH(x.area_code)) = x.area_code) GROUP BY x.unit_code`
	dueDecisions = promisedByUnit + "joint_decisions" + dueIn
	faultsToMend = promisedByUnit + "supervision_visits" + dueIn
)

func (s *Service) countPromises(db *gorm.DB, f facts, p assess.Period, area string) error {
	for _, of := range []struct{ code, query, path string }{{assess.DecisionsDone, dueDecisions, "joint-decisions"},
		{assess.FaultsMended, faultsToMend, "supervision-visits"}} {
		var rows []sumRow
		if err := db.Raw(of.query, s.periodBounds(p, area)).Scan(&rows).Error; err != nil {
			return fmt.Errorf("count %s: %w", of.code, err)
		}
		for _, r := range rows {
			f.addFact(of.code, r.Unit, r.Num, r.Den, fmt.Sprintf("%s%s?unit=%s&from=%s&until=%s", staffRoutePrefix, of.path,
				r.Unit,
				p.From, p.Until))
		}
	}
	return nil
}

// sortByRank sorts the rows by rank, with unranked rows last, and sets their positions.
func sortByRank(lines []Line) {
	last := func(place int) int {
		if place == 0 {
			return len(lines) + 1
		}
		return place
	}
	slices.SortStableFunc(lines, func(a, b Line) int {
		return cmp.Or(cmp.Compare(last(a.Place), last(b.Place)), cmp.Compare(a.UnitKind, b.UnitKind),
			cmp.Compare(a.UnitCode, b.UnitCode))
	})
	for i := range lines {
		lines[i].Position = i + 1
	}
}
