package complaints

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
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

// groupings give the column to group by, the query for its labels, and the office's word.
var groupings = map[GroupBy]struct{ column, labels, word string }{
	ByCategory:   {"c.category_code", "SELECT code, label FROM complaint_categories ORDER BY valid_from", "分类"},
	ByDepartment: {"c.department_code", "SELECT code, name AS label FROM departments ORDER BY valid_from", "主办部门"},
	ByEstate:     {"c.estate_id", "SELECT id AS code, name AS label FROM estates", "小区"},
	ByCommunity:  {"c.area_code", "SELECT code, name AS label FROM areas", "社区"},
	ByMonth:      {"c.filed_month", "SELECT DISTINCT filed_month AS code, filed_month AS label FROM complaints", "月份"},
}

const sums = `COUNT(*) AS received,
SUM(CASE WHEN c.status IN ? AND c.due_at >= ? THEN 1 ELSE 0 END) AS open,
SUM(CASE WHEN c.status NOT IN ? AND c.answered_at IS NOT NULL AND c.answered_at <= c.due_at THEN 1
ELSE 0 END) AS in_time,
SUM(CASE WHEN c.status NOT IN ? AND c.answered_at > c.due_at OR c.status IN ? AND c.due_at < ? THEN 1
ELSE 0 END) AS late,
SUM(CASE WHEN c.returns > 0 THEN 1 ELSE 0 END) AS returned,
SUM(CASE WHEN c.reopened > 0 THEN 1 ELSE 0 END) AS reopened,
SUM(CASE WHEN c.status NOT IN ? AND c.answered_at IS NOT NULL THEN 1 ELSE 0 END) AS settled,
SUM(CASE WHEN c.status NOT IN ? AND c.answered_at IS NOT NULL AND c.call_back <> '' THEN 1 ELSE 0 END) AS called_back,
SUM(CASE WHEN c.stars > 0 THEN 1 ELSE 0 END) AS rated,
SUM(CASE WHEN c.stars > 3 THEN 1 ELSE 0 END) AS satisfied `

// Figures adds up the cases of a list, by the list's own query, part by part;
// the last is the whole.
func (s *Service) Figures(ctx context.Context, caller model.Caller, f Filter, by GroupBy) ([]Figures, error) {
	var err error
	if f.words, err = s.matchWords(s.DB.Read(ctx), caller, f.Query); err != nil {
		return nil, err
	}
	selected := s.selectCases(casesInArea(caller), caller, f)
	from, args := selected.from, selected.args
	db, open, now, grouping := s.DB.Read(ctx), openStates(), s.Now(), groupings[by]
	values := append([]any{open, now, open, open, open, now, open, open}, args...)
	var rows []Figures
	var days []answeredWithin
	var labels []struct{ Code, Label string }
	err = errors.Join(
		db.Raw("SELECT "+grouping.column+" AS part, "+sums+from+" GROUP BY "+grouping.column, values...).Scan(&rows).Error,
		db.Raw("SELECT "+grouping.column+" AS part, c.days_taken AS days, COUNT(*) AS cases "+from+
			" AND c.answered_at IS NOT NULL GROUP BY "+grouping.column+", c.days_taken", args...).Scan(&days).Error,
		db.Raw(grouping.labels).Scan(&labels).Error,
	)
	if err != nil {
		return nil, fmt.Errorf("add up cases: %w", err)
	}
	whole := Figures{Label: "合计"}
	for i := range rows {
		r := &rows[i]
		r.Label = cmp.Or(r.Part, "未填写")
		r.Unanswered = r.Received - r.InTime - r.Late - r.Open
		for _, l := range labels {
			if l.Code == r.Part && l.Label != "" {
				r.Label = l.Label
			}
		}
		r.computePercentiles(slices.DeleteFunc(slices.Clone(days), func(t answeredWithin) bool { return t.Part != r.Part }))
		whole.addFigures(*r)
	}
	whole.computePercentiles(days)
	slices.SortFunc(rows, func(a, b Figures) int {
		return cmp.Or(cmp.Compare(b.Received, a.Received), cmp.Compare(a.Part, b.Part))
	})
	return append(rows, whole), nil
}

// answeredWithin is how many cases were answered within so many days.
type answeredWithin struct {
	Part        string
	Days, Cases int64
}

// computePercentiles finds the median and the ninetieth percentile: the first day by
// which at least that share was answered.
func (f *Figures) computePercentiles(days []answeredWithin) {
	slices.SortStableFunc(days, func(a, b answeredWithin) int { return cmp.Compare(a.Days, b.Days) })
	f.Answered = 0
	for _, t := range days {
		f.Answered += t.Cases
	}
	f.MedianDays, f.NinetiethDays = percentileDay(days, f.Answered, 50), percentileDay(days, f.Answered, 90)
}

func percentileDay(days []answeredWithin, all, share int64) int64 {
	var so int64
	for _, t := range days {
		if so += t.Cases; so*100 >= all*share {
			return t.Days
		}
	}
	return 0
}

func (f *Figures) addFigures(o Figures) {
	f.Received, f.InTime, f.Late, f.Open = f.Received+o.Received, f.InTime+o.InTime, f.Late+o.Late, f.Open+o.Open
	f.Returned, f.Reopened, f.Rated, f.Satisfied = f.Returned+o.Returned, f.Reopened+o.Reopened, f.Rated+o.Rated,
		f.Satisfied+o.Satisfied
	f.CalledBack, f.Settled, f.Unanswered = f.CalledBack+o.CalledBack, f.Settled+o.Settled, f.Unanswered+o.Unanswered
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
			Ninetieth: r.NinetiethDays,
		})
	}
	from, err := identity.Maker(s.DB.Read(ctx), s.Vault, caller.ID, s.Now())
	if err != nil {
		return err
	}
	return document.CaseStatistics(w, groupings[by].word, lines, from)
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
