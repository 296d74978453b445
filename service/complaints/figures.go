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

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/document"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
)

// Figures are the statistics of one part of the cases. Days are natural ones until the
// answer, of those answered.
type Figures struct {
	Part          string `json:"code"`
	Label         string `json:"label"`
	Received      int64  `json:"received"`
	InTime        int64  `json:"in_time" doc:"answered within the term; with late, open and unanswered it makes received"`
	Late          int64  `json:"late" doc:"answered after the term, or still owed an answer then"`
	Open          int64  `json:"open" doc:"owed an answer, within the term"`
	Unanswered    int64  `json:"unanswered" doc:"refused"`
	Merged        int64  `json:"merged" doc:"of those received; each is in time, late or open as the case that it joined"`
	Returned      int64  `json:"returned" doc:"by department, those that it returned"`
	Reopened      int64  `json:"reopened" doc:"by department, after its answer"`
	Satisfied     int64  `json:"satisfied" doc:"four stars or more"`
	Rated         int64  `json:"satisfaction_base" doc:"silence is in neither"`
	Answered      int64  `json:"answered"`
	CalledBack    int64  `json:"called_back"`
	Settled       int64  `json:"to_call_back" doc:"answered, and not taken up again: called back or to be"`
	MedianDays    int64  `json:"median_days"`
	NinetiethDays int64  `json:"p90_days"`

	InTimeRate *quantity.BasisPoints `json:"in_time_bp" nullable:"true" doc:"按期办结率: in_time of in_time and late; null without either"`

	FirstAnswers int64     `json:"-"` // the base of Reopened
	HostDueAt    time.Time `json:"-"` // of the whole: the next deadline of a case that merged ones follow
}

// CountDue returns the base of 按期办结率. A case that is refused, or open and not yet due, is in no rate.
func (f *Figures) CountDue() int64 { return f.InTime + f.Late }

// ToDocument returns the figures as every paper prints them.
func (f *Figures) ToDocument() document.CaseFigures {
	return document.CaseFigures{
		Label: f.Label, Received: f.Received, InTime: f.InTime, Late: f.Late, Open: f.Open, Unanswered: f.Unanswered,
		Merged: f.Merged, Due: f.CountDue(), Returned: f.Returned, Reopened: f.Reopened,
		CalledBack: f.CalledBack, Settled: f.Settled, Satisfied: f.Satisfied, Rated: f.Rated, Median: f.MedianDays,
		Ninetieth: f.NinetiethDays, Answered: f.Answered,
	}
}

// GroupBy is what statistics are parted by.
type GroupBy string

// The ways to part cases.
const (
	ByCategory   GroupBy = "category"
	ByDepartment GroupBy = "department"
	ByEstate     GroupBy = "estate"
	ByMonth      GroupBy = "month"
	ByCommunity  GroupBy = "community"
)

const estateLabels = "SELECT id, name AS text FROM estates WHERE id IN ?"

// groupings give the column that parts the cases, the query for the parts' labels, and the office's word.
var groupings = map[GroupBy]struct{ column, labels, word string }{
	ByCategory: {"c.category_code",
		"SELECT code AS id, label AS text FROM complaint_categories WHERE code IN ? ORDER BY valid_from", "分类"},
	ByDepartment: {answerable, "", "主办部门"},
	ByEstate:     {"c.estate_id", estateLabels, "小区"},
	ByCommunity:  {"c.area_code", "SELECT code AS id, name AS text FROM areas WHERE code IN ?", "社区"},
	ByMonth:      {"c.filed_month", "", "月份"},
}

// caseGroup counts the cases that are alike in everything the statistics ask.
type caseGroup struct {
	Part, RatedPart                                  string
	HostID                                           string // of merged cases
	Standing                                         standing
	IsAnswered                                       bool
	DaysTaken                                        int64
	Cases                                            int64
	Returned, Reopened, CalledBack, Rated, Satisfied int64
}

// standing is how a case stands towards its deadline.
type standing string

const (
	inTime       standing = "in_time"
	answeredLate standing = "late"
	notYetDue    standing = "open"
	overdue      standing = "overdue"
)

// standingOf is the standing of a case c, and empty for a refused or merged one. It takes standingArguments.
const standingOf = `CASE WHEN c.status IN ? THEN CASE WHEN c.due_at < ? THEN 'overdue' ELSE 'open' END
WHEN c.answered_at > c.due_at THEN 'late' WHEN c.answered_at IS NOT NULL THEN 'in_time' ELSE '' END`

func (s *Service) standingArguments(more ...any) []any {
	return append([]any{openStates(), s.Now()}, more...)
}

const caseGroups = `SELECT %s AS part, %s AS rated_part, %s AS host_id, ` + standingOf + ` AS standing,
c.answered_at IS NOT NULL AS is_answered, c.days_taken,
COUNT(*) AS cases, SUM(c.returns > 0) AS returned, SUM(c.reopened > 0) AS reopened,
SUM(c.call_back <> '') AS called_back, SUM(c.stars > 0) AS rated, SUM(c.stars > 3) AS satisfied
%s GROUP BY 1, 2, 3, 4, 5, 6`

// readGroups reads the merged cases apart, because the covering index lacks their hosts.
func (s *Service) readGroups(db *gorm.DB, q *caseQuery, by GroupBy) (groups []caseGroup, _ error) {
	ratedPart := "''"
	if by == ByDepartment { // a rating stays with whoever gave the answer, also when the case moves on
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

// caseParts are figures by the code of their part, while they are added up.
type caseParts map[string]*caseCounts

func (parts caseParts) get(code string) *caseCounts {
	if parts[code] == nil {
		parts[code] = &caseCounts{Figures: Figures{Part: code}}
	}
	return parts[code]
}

// Figures adds up the cases of a list part by part; the last is the whole.
func (s *Service) Figures(ctx context.Context, caller model.Caller, f Filter, by GroupBy) ([]Figures, error) {
	db := s.DB.Read(ctx)
	q := s.newQuery(caller, f, statisticsIndex)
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
	if by == ByDepartment && whole.Returned+whole.Reopened > 0 {
		if err := s.moveToAuthors(db, q, parts); err != nil {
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

// readLabels returns what an area calls some parts of its cases.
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

// readTexts runs a query of id and text for any number of ids. Of several texts for one id the last counts.
func readTexts(db *gorm.DB, query string, ids []string) (map[string]string, error) {
	texts := make(map[string]string, len(ids))
	for some := range slices.Chunk(ids, 500) {
		var rows []struct{ ID, Text string }
		if err := db.Raw(query, some).Scan(&rows).Error; err != nil {
			return nil, err
		}
		for _, row := range rows {
			texts[row.ID] = row.Text
		}
	}
	return texts, nil
}

// caseCounts are figures while they are added up.
type caseCounts struct {
	Figures
	days []int64 // that each answer took
}

func (f *caseCounts) addGroup(g caseGroup) {
	f.Received += g.Cases
	switch g.Standing {
	case answeredLate, overdue:
		f.Late += g.Cases
	case notYetDue:
		f.Open += g.Cases
	case inTime:
		f.InTime += g.Cases
	default:
		f.Unanswered += g.Cases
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
	if g.Standing != notYetDue && g.Standing != overdue {
		f.Settled += g.Cases
		f.CalledBack += g.CalledBack
	}
}

func (f *caseCounts) addRatings(g caseGroup) {
	f.Rated += g.Rated
	f.Satisfied += g.Satisfied
}

// finish adds the rate, the median and the ninetieth percentile: the first day by
// which at least that share was answered.
func (f *caseCounts) finish() Figures {
	f.InTimeRate = quantity.FindShare(f.InTime, f.CountDue())
	if n := len(f.days); n > 0 {
		slices.Sort(f.days)
		dayOf := func(percent int) int64 { return f.days[(n*percent+99)/100-1] }
		f.Answered, f.MedianDays, f.NinetiethDays = int64(n), dayOf(50), dayOf(90)
	}
	return f.Figures
}

// FiguresSheet writes the statistics as they are on the screen.
func (s *Service) FiguresSheet(ctx context.Context, caller model.Caller, f Filter, by GroupBy, w io.Writer) error {
	rows, err := s.Figures(ctx, caller, f, by)
	if err != nil {
		return err
	}
	lines := make([]document.CaseFigures, 0, len(rows))
	for _, r := range rows {
		lines = append(lines, r.ToDocument())
	}
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return err
	}
	counted, err := s.CountProposals(ctx, caller, f)
	if err != nil {
		return err
	}
	proposals := document.CaseProposals{Proposed: counted.Proposed, Close: counted.Close, Changed: counted.Changed}
	for _, c := range counted.Changes {
		proposals.Changes = append(proposals.Changes,
			document.CategoryChange{From: c.FromLabel, To: c.ToLabel, Count: c.Count})
	}
	return document.CaseStatistics(w, groupings[by].word, lines, proposals, from)
}

// SupportingCases counts, as a column, the cases of an estate e that speak for its
// renewal (群众反映强烈): all but those refused or merged. It takes the instant
// from which they are counted.
const SupportingCases = "(SELECT COUNT(*) FROM complaints c WHERE c.estate_id = e.id AND " + supportsSince + ")"

const supportsSince = "c.filed_at >= ? AND c.kind IN ('complaint', 'help') AND c.status NOT IN ('refused', 'merged')"

// FindSupportingCase gives when the nth newest of an estate's SupportingCases was filed; zero if it has fewer.
func FindSupportingCase(db *gorm.DB, estateID string, since time.Time, nth int) (filed time.Time, _ error) {
	const query = "SELECT c.filed_at FROM complaints c WHERE c.estate_id = ? AND " + supportsSince +
		" ORDER BY c.filed_at DESC LIMIT 1 OFFSET ?"
	if err := db.Raw(query, estateID, since, nth-1).Scan(&filed).Error; err != nil {
		return filed, fmt.Errorf("find the cases of estate %s: %w", estateID, err)
	}
	return filed, nil
}

const casesByCategory = `SELECT category_code AS code, COUNT(*) AS n FROM complaints
WHERE estate_id = ? AND filed_at >= ? AND status NOT IN ('refused', 'merged') GROUP BY category_code`

// CountByCategory counts the cases of an estate since an instant, by category.
func CountByCategory(db *gorm.DB, estateID string, since time.Time) (map[string]int64, error) {
	var rows []struct {
		Code string
		N    int64
	}
	if err := db.Raw(casesByCategory, estateID, since).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count the cases of estate %s: %w", estateID, err)
	}
	cases := map[string]int64{}
	for _, r := range rows {
		cases[r.Code] = r.N
	}
	return cases, nil
}
