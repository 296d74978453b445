package complaints

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/document"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
)

// Figures holds the statistics of one group of cases. The day counts are calendar days from filing to the answer, over
// the answered cases only.
type Figures struct {
	Part          string `json:"code"`
	Label         string `json:"label"`
	Received      int64  `json:"received"`
	InTime        int64  `json:"in_time" doc:"the number of cases answered by the deadline; in_time + late + open + unanswered = received"`
	Late          int64  `json:"late" doc:"the number of cases answered after the deadline, even if reopened since, or overdue and still awaiting an answer"`
	Open          int64  `json:"open" doc:"the number of cases that await an answer and are not yet overdue"`
	Unanswered    int64  `json:"unanswered" doc:"the number of refused cases"`
	Merged        int64  `json:"merged" doc:"the number of received cases that were merged into another case; each counts as in_time, late, open or unanswered according to that case"`
	Returned      int64  `json:"returned" doc:"the number of returned cases (退单); when grouped by department, a case counts for each department that returned it"`
	Reopened      int64  `json:"reopened" doc:"the number of reopened cases; when grouped by department, a case counts for the department whose answer led to the first reopening"`
	Satisfied     int64  `json:"satisfied" doc:"the number of cases rated four stars or more"`
	Rated         int64  `json:"satisfaction_base" doc:"the number of cases rated with stars; unrated cases count neither here nor in satisfied"`
	Answered      int64  `json:"answered"`
	CalledBack    int64  `json:"called_back"`
	Settled       int64  `json:"to_call_back" doc:"the number of answered cases that are not open again, whether their call-back (回访) is done or still to be made"`
	MedianDays    int64  `json:"median_days"`
	NinetiethDays int64  `json:"p90_days"`

	InTimeRate *quantity.BasisPoints `json:"in_time_bp" nullable:"true" doc:"the on-time completion rate (按期办结率) in basis points: in_time ÷ (in_time + late); null if both are 0"`

	Unfinished   int64     `json:"-"` // the cases that await an answer, overdue or not
	FirstAnswers int64     `json:"-"` // the denominator for Reopened
	HostDueAt    time.Time `json:"-"` // total row only: the next deadline of a case into which counted cases were merged
}

// CountDue returns the denominator of the on-time completion rate (按期办结率). It excludes refused cases and open cases
// that are not yet due.
func (f *Figures) CountDue() int64 { return f.InTime + f.Late }

// ToDocument converts the figures to the form in which package document writes them.
func (f *Figures) ToDocument() document.CaseFigures {
	return document.CaseFigures{
		Label: f.Label, Received: f.Received, InTime: f.InTime, Late: f.Late, Open: f.Open, Unanswered: f.Unanswered,
		Merged: f.Merged, Due: f.CountDue(), Returned: f.Returned, Reopened: f.Reopened,
		CalledBack: f.CalledBack, Settled: f.Settled, Satisfied: f.Satisfied, Rated: f.Rated, Median: f.MedianDays,
		Ninetieth: f.NinetiethDays, Answered: f.Answered,
	}
}

// GroupBy is the dimension by which case statistics are grouped.
type GroupBy string

// The dimensions by which case statistics can be grouped.
const (
	ByCategory   GroupBy = "category"
	ByDepartment GroupBy = "department"
	ByEstate     GroupBy = "estate"
	ByMonth      GroupBy = "month"
	ByCommunity  GroupBy = "community"
)

const estateLabels = "SELECT id, name AS text FROM estates WHERE id IN ?"

// groupings holds, for each GroupBy, the SQL column to group by, the query for the groups' labels, and the dimension's
// Chinese name.
var groupings = map[GroupBy]struct{ column, labels, word string }{
	ByCategory: {"c.category_code",
		"SELECT code AS id, label AS text FROM complaint_categories WHERE code IN ? ORDER BY valid_from", "分类"},
	ByDepartment: {responsibleDepartment, "", "主办部门"},
	ByEstate:     {"c.estate_id", estateLabels, "小区"},
	ByCommunity:  {"c.area_code", "SELECT code AS id, name AS text FROM areas WHERE code IN ?", "社区"},
	ByMonth:      {"c.filed_month", "", "月份"},
}

// caseGroup counts the cases that have the same values in the fields from Part to DaysTaken.
type caseGroup struct {
	Part, RatedPart                                  string
	HostID                                           string // for merged cases, the case they were merged into
	Standing                                         standing
	IsAnswered                                       bool
	DaysTaken                                        int64
	Cases                                            int64
	Returned, Reopened, CalledBack, Rated, Satisfied int64
}

// standing is the status of a case relative to its deadline: answered in time or late, not yet due, or overdue.
type standing string

const (
	inTime       standing = "in_time"
	answeredLate standing = "late"
	notYetDue    standing = "open"
	overdue      standing = "overdue"
	reopenedLate standing = "reopened_late" // answered late, open again and not yet due
	onceLate     standing = "once_late"     // answered late, reopened, and no longer open
)

// isOpen reports whether the case awaits an answer.
func (s standing) isOpen() bool { return s == notYetDue || s == overdue || s == reopenedLate }

// standingOf is an SQL expression for the standing of case c. It is empty for a case that was refused or merged without
// ever being answered. Its parameters come from standingArguments.
const standingOf = `CASE WHEN c.status IN ? THEN CASE WHEN c.due_at < ? THEN 'overdue'
WHEN c.late_department <> '' THEN 'reopened_late' ELSE 'open' END
WHEN c.late_department <> '' THEN 'once_late' WHEN c.answered_at > c.due_at THEN 'late'
WHEN c.answered_at IS NOT NULL THEN 'in_time' ELSE '' END`

func (s *Service) standingArguments(more ...any) []any {
	return append([]any{openStates(), s.Now()}, more...)
}

const caseGroups = `SELECT %s AS part, %s AS rated_part, %s AS host_id, ` + standingOf + ` AS standing,
c.answered_at IS NOT NULL AS is_answered, c.days_taken,
COUNT(*) AS cases, SUM(c.returns > 0) AS returned, SUM(c.reopened > 0) AS reopened,
SUM(c.call_back <> '') AS called_back, SUM(c.stars > 0) AS rated, SUM(c.stars > 3) AS satisfied
%s GROUP BY 1, 2, 3, 4, 5, 6`

// readGroups returns the case counts for the statistics. It queries merged cases separately, because the covering index
// lacks merged_into.
func (s *Service) readGroups(db *gorm.DB, q *caseQuery, by GroupBy) (groups []caseGroup, _ error) {
	ratedPart := "''"
	if by == ByDepartment { // A rating counts for the department that answered, even if the case is later reassigned.
		ratedPart = "c.rated_department"
	}
	for host, of := range map[string]*caseQuery{
		"''": q.narrow("c.status <> ?", complaint.Merged), "c.merged_into": q.narrow("c.status = ?", complaint.Merged),
	} {
		var some []caseGroup
		query := fmt.Sprintf(caseGroups, groupings[by].column, ratedPart, host, s.fromCases(of))
		if err := db.Raw(query, s.standingArguments(of.args...)...).Scan(&some).Error; err != nil {
			return nil, fmt.Errorf("add up cases: %w", err)
		}
		groups = append(groups, some...)
	}
	return groups, nil
}

// caseParts accumulates case statistics by group code.
type caseParts map[string]*caseCounts

func (parts caseParts) get(code string) *caseCounts {
	if parts[code] == nil {
		parts[code] = &caseCounts{Figures: Figures{Part: code}}
	}
	return parts[code]
}

// Figures returns the statistics of the filtered cases, one row per group. The last row is the total.
func (s *Service) Figures(ctx context.Context, caller model.Caller, f Filter, by GroupBy) ([]Figures, error) {
	db := s.DB.Read(ctx)
	q := s.newQuery(caller, f, statisticsIndex)
	if f.Query != "" { // A count would tell what a case says.
		q.matchReadable(caller)
	}
	if err := s.matchWords(db, caller, q, f.Query); err != nil {
		return nil, err
	}
	groups, err := s.readGroups(db, q, by)
	if err != nil {
		return nil, err
	}
	whole := &caseCounts{Figures: Figures{Label: "合计"}}
	if whole.HostDueAt, err = s.followHosts(db, groups, by); err != nil {
		return nil, err
	}
	parts := caseParts{}
	for _, g := range groups {
		parts.get(g.Part).addGroup(g)
		parts.get(cmp.Or(g.RatedPart, g.Part)).addRatings(g)
		whole.addGroup(g)
		whole.addRatings(g)
	}
	if by == ByCommunity || caller.Role == model.RoleCommunity {
		if err := s.dropSecretCalls(db, q, by, parts, whole); err != nil {
			return nil, err
		}
	}
	if by == ByDepartment && whole.Returned+whole.Reopened > 0 {
		if err := s.attributeReturnsAndReopenings(db, q, parts); err != nil {
			return nil, err
		}
	}
	labels, err := readLabels(db, caller.AreaCode, by, slices.Collect(maps.Keys(parts)))
	if err != nil {
		return nil, fmt.Errorf("name the parts of cases: %w", err)
	}
	var rows []Figures
	for code, part := range parts {
		part.Label = cmp.Or(labels[code], code, "未填写")
		rows = append(rows, part.finish())
	}
	slices.SortFunc(rows, func(a, b Figures) int {
		return cmp.Or(cmp.Compare(b.Received, a.Received), cmp.Compare(a.Part, b.Part))
	})
	return append(rows, whole.finish()), nil
}

// readLabels returns the display names of the given statistics groups in an area, by group code.
func readLabels(db *gorm.DB, area string, by GroupBy, parts []string) (map[string]string, error) {
	if query := groupings[by].labels; query != "" {
		return readTexts(db, query, parts)
	}
	labels := map[string]string{}
	if by != ByDepartment {
		return labels, nil
	}
	d, err := county.ReadDirectory(db)
	if err != nil {
		return nil, err
	}
	var communities []string
	for _, code := range parts {
		labels[code] = d.NameOf(area, code)
		if community, is := strings.CutPrefix(code, model.CommunityPrefix); is {
			communities = append(communities, community)
		}
	}
	names, err := readLabels(db, area, ByCommunity, communities)
	for community, name := range names {
		labels[model.CommunityHandler(community)] = name
	}
	return labels, err
}

// readTexts runs a query that selects id and text, in chunks of ids, and returns the texts by ID. If an ID has several
// rows, the last one wins.
func readTexts(db *gorm.DB, query string, ids []string) (map[string]string, error) {
	texts := make(map[string]string, len(ids))
	for some := range slices.Chunk(ids, 500) {
		found, err := store.ReadNames(db, query, some)
		if err != nil {
			return nil, err
		}
		maps.Copy(texts, found)
	}
	return texts, nil
}

// caseCounts accumulates the statistics of one group of cases.
type caseCounts struct {
	Figures
	days []int64 // calendar days from filing to answer, one entry per answered case
}

func (f *caseCounts) addGroup(g caseGroup) {
	f.Received += g.Cases
	switch g.Standing {
	case answeredLate, overdue, reopenedLate, onceLate:
		f.Late += g.Cases
	case notYetDue:
		f.Open += g.Cases
	case inTime:
		f.InTime += g.Cases
	default:
		f.Unanswered += g.Cases
	}
	if g.Standing.isOpen() {
		f.Unfinished += g.Cases
	}
	if g.HostID != "" {
		f.Merged += g.Cases
	}
	f.Returned += g.Returned
	f.Reopened += g.Reopened
	if !g.IsAnswered {
		return
	}
	f.FirstAnswers += g.Cases
	f.days = append(f.days, slices.Repeat([]int64{g.DaysTaken}, int(g.Cases))...)
	if !g.Standing.isOpen() {
		f.Settled += g.Cases
		f.CalledBack += g.CalledBack
	}
}

func (f *caseCounts) addRatings(g caseGroup) {
	f.Rated += g.Rated
	f.Satisfied += g.Satisfied
}

// finish returns the figures with the on-time rate, and the median and 90th percentile of the days taken. A percentile
// is the first day by which at least that share of the answers was given.
func (f *caseCounts) finish() Figures {
	f.InTimeRate = quantity.FindShare(f.InTime, f.CountDue())
	if n := len(f.days); n > 0 {
		slices.Sort(f.days)
		dayOf := func(percent int) int64 { return f.days[(n*percent+99)/100-1] }
		f.Answered, f.MedianDays, f.NinetiethDays = int64(n), dayOf(50), dayOf(90)
	}
	return f.Figures
}

// WriteStatistics writes the case statistics to w as a spreadsheet, with the same figures as on the screen.
func (s *Service) WriteStatistics(ctx context.Context, caller model.Caller, f Filter, by GroupBy, w io.Writer) error {
	rows, err := s.Figures(ctx, caller, f, by)
	if err != nil {
		return err
	}
	lines := slicex.Map(rows, func(r Figures) document.CaseFigures { return r.ToDocument() })
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return err
	}
	counted, err := s.CountProposals(ctx, caller, f)
	if err != nil {
		return err
	}
	proposals := document.CategorySuggestions{Proposed: counted.Proposed, Close: counted.Close, Changed: counted.Changed}
	for _, c := range counted.Changes {
		proposals.Changes = append(proposals.Changes,
			document.CategoryChange{From: c.FromLabel, To: c.ToLabel, Count: c.Count})
	}
	return document.CaseStatistics(w, groupings[by].word, lines, proposals, from)
}

// SupportingCases is an SQL column expression that counts the cases of estate e that show a need for renewal (群众反映强烈):
// complaints and requests for help, except refused or merged ones. Its parameter is the earliest filing time.
const SupportingCases = "(SELECT COUNT(*) FROM complaints c WHERE c.estate_id = e.id AND " + supportsSince + ")"

const supportsSince = "c.filed_at >= ? AND c.kind IN ('complaint', 'help') AND c.status NOT IN ('refused', 'merged')"

// FindSupportingCase returns the filing time of an estate's nth newest complaint or request for help since the given
// time, ignoring refused and merged cases. It returns the zero time if there are fewer. Such cases show a need for
// renewal (群众反映强烈).
func FindSupportingCase(db *gorm.DB, estateID string, since time.Time, nth int) (filed time.Time, _ error) {
	const query = "SELECT c.filed_at FROM complaints c WHERE c.estate_id = ? AND " + supportsSince +
		" ORDER BY c.filed_at DESC LIMIT 1 OFFSET ?"
	return store.Value[time.Time](db, "the cases of estate "+estateID, query, estateID, since, nth-1)
}

const casesByCategory = `SELECT category_code AS code, COUNT(*) AS n FROM complaints
WHERE estate_id = ? AND filed_at >= ? AND status NOT IN ('refused', 'merged') GROUP BY category_code`

// CountByCategory counts, by category code, the cases of an estate that were filed since the given time. Refused and
// merged cases are left out.
func CountByCategory(db *gorm.DB, estateID string, since time.Time) (map[string]int64, error) {
	type counted struct {
		Code string
		N    int64
	}
	rows, err := store.All[counted](db, "the count of the cases of estate "+estateID, casesByCategory, estateID, since)
	return slicex.ToMap(rows, func(r counted) (string, int64) { return r.Code, r.N }), err
}
