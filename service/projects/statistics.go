package projects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/service/support/access"
)

// WorksCategory is one category of works in the national statistics (住建月报), such as pipes or lifts.
type WorksCategory struct {
	Label, Unit string
	words       []string // a work item matches if its name contains any of these
	units       []string // the units that a matching work item may have
}

// WorksCategories lists the categories of works in the order of the national statistics. Pipes may be entered in
// metres, but are counted in kilometres.
var WorksCategories = []WorksCategory{
	{"改造管线", "公里", []string{"管线", "管网", "管道", "线路", "架空线"}, []string{"公里", "千米", "km", metres}},
	{"加装电梯", "部", []string{"电梯"}, []string{"部", "台"}},
	{"新增停车位", "个", []string{"停车", "车位"}, []string{"个"}},
	{"新增充电桩", "个", []string{"充电"}, []string{"个", "台"}},
	{"新增服务设施", "处", []string{"服务", "养老", "托育", "托幼", "助餐", "卫生"}, []string{"处", "个"}},
	{"节能改造面积", "㎡", []string{"节能", "保温"}, []string{"㎡", "m²", "平方米"}},
}

const metres = "米"

// Statistics holds the totals of an area's project ledger for a monthly report. Stopped projects and
// progress reports count up to the month's end; the other figures are current.
type Statistics struct {
	Stopped, StoppedInMonth int64
	Invested                quantity.Fen // 完成投资: the paid part of the projects' total investment
	// Done holds the completed quantity (完成量) for each entry of WorksCategories, in hundredths of that category's unit. It
	// is taken from the project ledger as it is now.
	Done []int64
	// Unmeasured counts the work items of finished projects for which nobody has entered the completed quantity (完成量). It
	// has one count for each entry of WorksCategories.
	Unmeasured []int
	// Zones lists the renewal zones (片区) whose projects share one budget. A zone is left out of the sum Invested if its
	// payment progress (支付进度) is unknown, or if it extends beyond the area that the statistics cover.
	Zones []SharedZone
	// Unbudgeted and Unpaid count the started projects that are missing from the sum Invested. Unbudgeted counts those
	// that have a payment progress (支付进度) above zero but no total budget. Unpaid counts those whose payment progress
	// has not been entered.
	Unbudgeted, Unpaid int
}

// SQL conditions on a project aliased p. hasBegun means that it has a payment, some progress, or an actual date of
// start, completion or acceptance. lacksPaid means that it has begun but nobody has entered how much is paid; it
// matches View.lacksPaid.
const (
	hasBegun = `(p.paid > 0 OR p.works_done > 0 OR EXISTS (SELECT 1 FROM project_dates b WHERE b.project_id = p.id
AND b.actual <> '' AND b.milestone IN ('started', 'finished', 'accepted')))`
	lacksPaid = "(p.paid = 0 AND NOT p.paid_given AND " + hasBegun + ")"
)

// lacksPaid reports whether a project has started but nobody has entered its payment progress (支付进度).
func (v *View) lacksPaid() bool {
	day := cmp.Or(v.Dates[model.Started].Actual, v.Dates[model.Finished].Actual, v.Dates[model.Accepted].Actual)
	isBegun := v.WorksDone > 0 || day != ""
	return isBegun && v.FindPaid() == nil
}

const (
	stopsIn = `SELECT COUNT(*), COALESCE(SUM(CASE WHEN stopped_on >= @first THEN 1 ELSE 0 END), 0) FROM projects
WHERE area_code BETWEEN @area AND stopped_on <> '' AND stopped_on <= @last`
	paidIn = `SELECT p.id, p.total, p.paid, ` + lacksPaid + ` AS lacks_paid FROM projects p
WHERE p.area_code BETWEEN @area AND ` + hasBegun + ` AND NOT EXISTS (SELECT 1 FROM project_dates s
WHERE s.project_id = p.id AND s.milestone = 'started' AND s.actual > @last) AND (p.total > 0
OR NOT EXISTS (SELECT 1 FROM zone_budgets z WHERE z.zone = p.zone AND z.street_code = p.street_code AND z.total > 0))`
	// reportsAround lists the progress reports of the projects that have one after the month.
	reportsAround = `SELECT r.project_id, r.on_date, r.paid, r.paid_given, r.paid_before FROM project_reports r
JOIN projects p ON p.id = r.project_id WHERE p.area_code BETWEEN @area
AND EXISTS (SELECT 1 FROM project_reports l WHERE l.project_id = p.id AND l.on_date > @last)
ORDER BY r.on_date, r.made_at, r.id`
	worksIn = `SELECT w.item, w.unit, SUM(w.done) AS done,
SUM(w.done = 0 AND EXISTS (SELECT 1 FROM project_dates d WHERE d.project_id = p.id AND d.actual <> ''
AND d.milestone IN ('finished', 'accepted'))) AS unmeasured
FROM project_works w JOIN projects p ON p.id = w.project_id WHERE p.area_code BETWEEN @area GROUP BY w.item, w.unit`
)

// StatisticsOf returns an area's project statistics for the month between the dates first and last. Stopped
// projects are counted both up to the month's end and within the month. The investment paid leaves out later
// starts and progress reports. The works completed are the current totals.
func (s *Service) StatisticsOf(ctx context.Context, areaCode string, first, last quantity.Date) (Statistics, error) {
	out := Statistics{Done: make([]int64, len(WorksCategories)), Unmeasured: make([]int, len(WorksCategories))}
	db := s.DB.Read(ctx)
	values := map[string]any{"area": access.Area(areaCode), "first": first, "last": last}
	if err := db.Raw(stopsIn, values).Row().Scan(&out.Stopped, &out.StoppedInMonth); err != nil {
		return out, fmt.Errorf("count the stopped projects of area %s: %w", areaCode, err)
	}
	if err := out.addInvested(db, values, last); err != nil {
		return out, fmt.Errorf("add up what is paid for the projects of area %s: %w", areaCode, err)
	}
	if err := out.addWorks(db, values); err != nil {
		return out, fmt.Errorf("add up the works of area %s: %w", areaCode, err)
	}
	var err error
	out.Zones, err = s.ListSharedZones(ctx, areaCode)
	for _, z := range out.Zones {
		if z.IsWithin && z.Paid.Share != nil {
			out.Invested += z.Total * quantity.Fen(*z.Paid.Share) / project.AllDone
		}
	}
	return out, err
}

// readEarlierPaid returns the payment progress on the day last of each project that has a later progress report: that
// of its last report until then, or else what the ledger had before its first. Nil means that none was entered.
func readEarlierPaid(db *gorm.DB, values map[string]any, last quantity.Date) (map[string]*int, error) {
	var reports []model.ProjectReport
	if err := db.Raw(reportsAround, values).Scan(&reports).Error; err != nil {
		return nil, err
	}
	earlier := map[string]*int{}
	for _, r := range reports {
		if _, isKnown := earlier[r.ProjectID]; !isKnown {
			earlier[r.ProjectID] = r.PaidBefore
		}
		hasPaid := r.PaidGiven || r.Paid > 0
		if r.OnDate <= last && hasPaid {
			earlier[r.ProjectID] = &r.Paid
		}
	}
	return earlier, nil
}

func (s *Statistics) addInvested(db *gorm.DB, values map[string]any, last quantity.Date) error {
	earlier, err := readEarlierPaid(db, values, last)
	if err != nil {
		return err
	}
	var paid []struct {
		ID        string
		Total     quantity.Fen
		Paid      int64 // hundredths of a percent
		LacksPaid bool
	}
	if err := db.Raw(paidIn, values).Scan(&paid).Error; err != nil {
		return err
	}
	for _, p := range paid {
		if then, hasChanged := earlier[p.ID]; hasChanged {
			p.LacksPaid = then == nil
			p.Paid = int64(*cmp.Or(then, new(0)))
		}
		s.Invested += p.Total * quantity.Fen(p.Paid) / project.AllDone
		switch {
		case p.LacksPaid:
			s.Unpaid++
		case p.Total == 0 && p.Paid > 0:
			s.Unbudgeted++
		}
	}
	return nil
}

func (s *Statistics) addWorks(db *gorm.DB, values map[string]any) error {
	var works []struct {
		Item, Unit string
		Done       int64
		Unmeasured int
	}
	if err := db.Raw(worksIn, values).Scan(&works).Error; err != nil {
		return err
	}
	short := make([]int64, len(WorksCategories)) // metres, summed before they are converted to kilometres and rounded down
	for _, w := range works {
		i := headingOf(w.Item, w.Unit)
		if i < 0 {
			continue
		}
		s.Unmeasured[i] += w.Unmeasured
		if w.Unit == metres {
			short[i] += w.Done
		} else {
			s.Done[i] += w.Done
		}
	}
	for i, done := range short {
		s.Done[i] += done / 1000
	}
	return nil
}

// headingOf returns the index of the first entry of WorksCategories that a work item matches, or -1 if there is none.
func headingOf(item, unit string) int {
	if strings.Contains(item, "座椅电梯") { // A stairlift does not count as a lift in the statistics.
		return -1
	}
	for i, h := range WorksCategories {
		if slices.ContainsFunc(h.words, func(word string) bool { return strings.Contains(item, word) }) &&
			slices.ContainsFunc(h.units, func(u string) bool { return strings.EqualFold(u, unit) }) {
			return i
		}
	}
	return -1
}
