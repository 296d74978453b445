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
	"gongdi/service/county"
	"gongdi/service/document"
	"gongdi/service/identity"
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
	Unanswered    int64  `json:"unanswered" doc:"refused, or merged into another"`
	Returned      int64  `json:"returned"`
	Reopened      int64  `json:"reopened"`
	Satisfied     int64  `json:"satisfied" doc:"four stars or more"`
	Rated         int64  `json:"satisfaction_base" doc:"silence is in neither"`
	Answered      int64  `json:"answered"`
	CalledBack    int64  `json:"called_back"`
	Settled       int64  `json:"to_call_back" doc:"answered, and not taken up again: called back or to be"`
	MedianDays    int64  `json:"median_days"`
	NinetiethDays int64  `json:"p90_days"`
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
	ByDepartment: {"c.department_code", "", "主办部门"},
	ByEstate:     {"c.estate_id", estateLabels, "小区"},
	ByCommunity:  {"c.area_code", "SELECT code AS id, name AS text FROM areas WHERE code IN ?", "社区"},
	ByMonth:      {"c.filed_month", "", "月份"},
}

// caseGroup counts the cases that are alike in everything the statistics ask.
type caseGroup struct {
	Part, RatedPart                                  string
	IsOpen, IsAnswered, IsLate                       bool
	DaysTaken                                        int64
	Cases                                            int64
	Returned, Reopened, CalledBack, Rated, Satisfied int64
}

// caseGroups takes the open states twice, then the present instant.
const caseGroups = `SELECT %s AS part, %s AS rated_part,
c.status IN ? AS is_open, c.answered_at IS NOT NULL AS is_answered,
CASE WHEN c.status IN ? THEN c.due_at < ? ELSE COALESCE(c.answered_at > c.due_at, 0) END AS is_late, c.days_taken,
COUNT(*) AS cases, SUM(c.returns > 0) AS returned, SUM(c.reopened > 0) AS reopened,
SUM(c.call_back <> '') AS called_back, SUM(c.stars > 0) AS rated, SUM(c.stars > 3) AS satisfied
%s GROUP BY 1, 2, 3, 4, 5, 6`

// Figures adds up the cases of a list part by part; the last is the whole.
func (s *Service) Figures(ctx context.Context, caller model.Caller, f Filter, by GroupBy) ([]Figures, error) {
	db, grouping, q := s.DB.Read(ctx), groupings[by], s.newQuery(caller, f, statisticsIndex)
	if err := s.matchWords(db, caller, q, f.Query); err != nil {
		return nil, err
	}
	ratedPart := "''"
	if by == ByDepartment { // a rating stays with whoever gave the answer, also when the case moves on
		ratedPart = "c.rated_department"
	}
	var groups []caseGroup
	err := db.Raw(fmt.Sprintf(caseGroups, grouping.column, ratedPart, s.fromCases(q)),
		append([]any{openStates(), openStates(), s.Now()}, q.args...)...).Scan(&groups).Error
	if err != nil {
		return nil, fmt.Errorf("add up cases: %w", err)
	}
	parts, whole := map[string]*caseCounts{}, &caseCounts{Figures: Figures{Label: "合计"}}
	for _, g := range groups {
		rated := cmp.Or(g.RatedPart, g.Part)
		for _, code := range []string{g.Part, rated} {
			if parts[code] == nil {
				parts[code] = &caseCounts{Figures: Figures{Part: code}}
			}
		}
		parts[g.Part].addGroup(g)
		parts[rated].addRatings(g)
		whole.addGroup(g)
		whole.addRatings(g)
	}
	labels, err := readLabels(db, caller.AreaCode, by, slices.Collect(maps.Keys(parts)))
	if err != nil {
		return nil, fmt.Errorf("name the parts of cases: %w", err)
	}
	var rows []Figures
	for code, part := range parts {
		part.Label = cmp.Or(labels[code], code, "未填写")
		rows = append(rows, part.withPercentiles())
	}
	slices.SortFunc(rows, func(a, b Figures) int {
		return cmp.Or(cmp.Compare(b.Received, a.Received), cmp.Compare(a.Part, b.Part))
	})
	return append(rows, whole.withPercentiles()), nil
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
	switch {
	case g.IsLate:
		f.Late += g.Cases
	case g.IsOpen:
		f.Open += g.Cases
	case g.IsAnswered:
		f.InTime += g.Cases
	default:
		f.Unanswered += g.Cases
	}
	f.Returned, f.Reopened = f.Returned+g.Returned, f.Reopened+g.Reopened
	if g.IsAnswered {
		f.days = append(f.days, slices.Repeat([]int64{g.DaysTaken}, int(g.Cases))...)
	}
	if g.IsAnswered && !g.IsOpen {
		f.Settled, f.CalledBack = f.Settled+g.Cases, f.CalledBack+g.CalledBack
	}
}

func (f *caseCounts) addRatings(g caseGroup) {
	f.Rated += g.Rated
	f.Satisfied += g.Satisfied
}

// withPercentiles adds the median and the ninetieth percentile: the first day by
// which at least that share was answered.
func (f *caseCounts) withPercentiles() Figures {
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
		lines = append(lines, document.CaseFigures{
			Label: r.Label, Received: r.Received, InTime: r.InTime, Late: r.Late, Open: r.Open, Unanswered: r.Unanswered,
			Returned: r.Returned, Reopened: r.Reopened,
			CalledBack: r.CalledBack, Settled: r.Settled, Satisfied: r.Satisfied, Rated: r.Rated, Median: r.MedianDays,
			Ninetieth: r.NinetiethDays, Answered: r.Answered,
		})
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
