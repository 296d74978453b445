package complaints

import (
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/support/access"
	"gongdi/service/support/figurelog"
)

// responsibleDepartment is an SQL expression for the department under which the statistics count case c. A case that is
// not yet assigned counts for the street office, even though its category suggests a department. So does a case that a
// department has handed back (退单). A late answer counts for the department that gave it, whoever has the case now.
const responsibleDepartment = "CASE WHEN c.late_department <> '' THEN c.late_department " +
	"WHEN c.status IN ('submitted', 'accepted', 'refused', 'returned') THEN '" +
	model.StreetDepartment + "' ELSE c.department_code END"

// host is a case into which another is merged (并案), with its responsible department and deadline.
type host struct {
	ID, MergedInto, Department string
	Standing                   standing
	DueAt                      time.Time
	AnsweredAt                 *time.Time
}

const hostsByID = "SELECT c.id, c.merged_into, " + responsibleDepartment + " AS department, " + standingOf +
	" AS standing, c.due_at, c.answered_at FROM complaints c WHERE c.id IN ?"

// readHosts maps each case ID to the case that the office handles for it: the case itself, or the last case in its
// chain of merges. It ignores empty IDs.
func (s *Service) readHosts(db *gorm.DB, ids []string) (map[string]host, error) {
	ids = slicex.Filter(ids, func(id string) bool { return id != "" })
	hosts := map[string]host{}
	var further []string
	for some := range slices.Chunk(slices.Compact(slices.Sorted(slices.Values(ids))), 2000) {
		var rows []host
		if err := db.Raw(hostsByID, s.standingArguments(some)...).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("read the cases that others are merged into: %w", err)
		}
		for _, h := range rows {
			hosts[h.ID] = h
			if h.MergedInto != "" {
				further = append(further, h.MergedInto)
			}
		}
	}
	if len(further) == 0 {
		return hosts, nil
	}
	last, err := s.readHosts(db, further)
	for id, h := range hosts {
		if h.MergedInto != "" {
			hosts[id] = last[h.MergedInto]
		}
	}
	return hosts, err
}

// followHosts adjusts the case counts in groups for merged cases (并案). A merged case is counted under the deadline
// status of its host, the case that it was merged into. In statistics by department, it is also counted under the
// host's department. followHosts returns the hosts' earliest upcoming deadline, or the zero time.
func (s *Service) followHosts(db *gorm.DB, groups []caseGroup, by GroupBy) (nextDue time.Time, _ error) {
	hosts, err := s.readHosts(db, slicex.Map(groups, func(g caseGroup) string { return g.HostID }))
	for i := range groups {
		h, isMerged := hosts[groups[i].HostID]
		if !isMerged {
			continue
		}
		if groups[i].Standing == onceLate { // It was answered late and reopened before the merge.
			if h.Standing.isOpen() {
				groups[i].Standing = reopenedLate
			}
			continue
		}
		groups[i].Standing = h.Standing
		if by == ByDepartment {
			groups[i].Part = h.Department
		}
		isSooner := nextDue.IsZero() || h.DueAt.Before(nextDue)
		if h.Standing == notYetDue && isSooner {
			nextDue = h.DueAt
		}
	}
	return nextDue, err
}

// recordMergedChange invalidates the cached case statistics of other communities that have cases merged into c.
func recordMergedChange(tx *gorm.DB, c *model.Complaint) error {
	merged, err := listAllMerged(tx, c.ID)
	if err != nil {
		return err
	}
	var areas []string
	for i := range merged {
		if merged[i].AreaCode != c.AreaCode {
			areas = append(areas, merged[i].AreaCode)
		}
	}
	return figurelog.Record(tx, figurelog.Cases, areas...)
}

const answeredOrMerged = `SELECT estate_id, merged_into FROM complaints WHERE area_code BETWEEN ?
AND (status = 'merged' OR answered_at >= ?)`

// CountAnswered counts, by estate, the cases of an area that were answered since the given time. A merged case counts
// if the case it was merged into was answered.
func (s *Service) CountAnswered(db *gorm.DB, area string, since time.Time) (map[string]int64, error) {
	type counted struct{ EstateID, MergedInto string }
	cases, err := store.All[counted](db, "the answered cases of area "+area, answeredOrMerged, access.Area(area), since)
	if err != nil {
		return nil, err
	}
	hosts, err := s.readHosts(db, slicex.Map(cases, func(c counted) string { return c.MergedInto }))
	counts := map[string]int64{}
	for _, c := range cases {
		at := hosts[c.MergedInto].AnsweredAt
		isHostAnswered := at != nil && !at.Before(since)
		if c.MergedInto == "" || isHostAnswered {
			counts[c.EstateID]++
		}
	}
	return counts, err
}

// handlingStep is one event in a case's history: a department handed the case back (退单), answered it, or had it
// reopened. Department is the department that had the case at that event. Part is the department that is responsible
// for the case today, which differs if the case has been reassigned.
type handlingStep struct {
	CaseID, HostID, Part, Department string
	Step                             complaint.Step
}

const handlingSteps = `SELECT x.id AS case_id, x.merged_into AS host_id, x.part, t.department_code AS department, t.step
FROM (SELECT c.id, c.merged_into, ` + responsibleDepartment + ` AS part %s) x
CROSS JOIN complaint_steps t ON t.complaint_id = x.id
WHERE t.step IN ('return', 'answer', 'reopen') ORDER BY x.id, t.number`

// attributeReturnsAndReopenings corrects the statistics by department, because a case may have been reassigned after it
// was returned (退单) or reopened. It counts a returned case once for each department that returned it. It counts a
// reopened case for the department whose answer led to the first reopening.
func (s *Service) attributeReturnsAndReopenings(db *gorm.DB, q *caseQuery, parts caseParts) error {
	q = q.narrow("c.returns + c.reopened > 0")
	var steps []handlingStep
	if err := db.Raw(fmt.Sprintf(handlingSteps, s.fromCases(q)), q.args...).Scan(&steps).Error; err != nil {
		return fmt.Errorf("read who returned or answered cases: %w", err)
	}
	hosts, err := s.readHosts(db, slicex.Map(steps, func(t handlingStep) string { return t.HostID }))
	if err != nil {
		return err
	}
	for _, history := range slicex.GroupBy(steps, func(t handlingStep) string { return t.CaseID }) {
		code := history[0].Part
		if h, isMerged := hosts[history[0].HostID]; isMerged {
			code = h.Department
		}
		parts.moveReturns(parts.get(code), history)
		parts.moveReopening(parts.get(code), history)
	}
	return nil
}

func (parts caseParts) moveReturns(from *caseCounts, history []handlingStep) {
	var authors []string
	for _, t := range history {
		if t.Step == complaint.Return && !slices.Contains(authors, t.Department) {
			authors = append(authors, t.Department)
			parts.get(t.Department).Returned++
		}
	}
	if len(authors) > 0 {
		from.Returned--
	}
}

func (parts caseParts) moveReopening(from *caseCounts, history []handlingStep) {
	var author string
	for _, t := range history {
		if t.Step == complaint.Answer {
			author = t.Department
		}
		if t.Step == complaint.Reopen && author != "" {
			from.Reopened--
			from.FirstAnswers--
			parts.get(author).Reopened++
			parts.get(author).FirstAnswers++
			return
		}
	}
}
