package projects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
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

// Statistics holds the totals of an area's project ledger for a monthly report.
type Statistics struct {
	Stopped, StoppedInMonth int64
	Invested                quantity.Fen // 完成投资: the paid part of the projects' total investment
	// Done holds the completed quantity (完成量) for each entry of WorksCategories, in hundredths of that category's unit.
	Done []int64
	// Unmeasured counts, for each entry of WorksCategories, the work items without a completed quantity (完成量): those of
	// finished projects, and in a past month those of projects that were entered later.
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
	linesIn = `SELECT p.id, e.name AS estate, p.street_code, p.zone, p.area_code, p.total, p.works_done, p.stopped_on,
CASE WHEN p.paid_given OR p.paid > 0 THEN p.paid END AS paid, b.actual AS started, f.actual AS finished,
a.actual AS accepted FROM projects p JOIN estates e ON e.id = p.estate_id
LEFT JOIN project_dates b ON b.project_id = p.id AND b.milestone = 'started'
LEFT JOIN project_dates f ON f.project_id = p.id AND f.milestone = 'finished'
LEFT JOIN project_dates a ON a.project_id = p.id AND a.milestone = 'accepted'
WHERE p.area_code BETWEEN @streets ORDER BY p.id`
	worksIn = `SELECT w.* FROM project_works w JOIN projects p ON p.id = w.project_id WHERE p.area_code BETWEEN @area`
	zonesIn = "SELECT * FROM zone_budgets WHERE street_code BETWEEN @streets"
)

// ledgerLine is what the statistics read of one project.
type ledgerLine struct {
	ID, Estate, StreetCode, Zone, AreaCode string
	Total                                  quantity.Fen
	WorksDone                              int
	Paid                                   *int
	Started, Finished, Accepted, StoppedOn quantity.Date
	Works                                  []model.WorkDone `gorm:"-"`

	// These two are set only for a past day.
	paidOn          quantity.Date // the day on which Paid last changed
	areWorksUnknown bool          // the quantities were first entered after that day
}

func (l *ledgerLine) finishedOn() quantity.Date { return quantity.Earliest(l.Finished, l.Accepted) }

func (l *ledgerLine) getPaid() int { return *cmp.Or(l.Paid, new(0)) }

func (l *ledgerLine) hasBegun() bool {
	return l.getPaid() > 0 || l.WorksDone > 0 || l.Started != "" || l.finishedOn() != ""
}

func (l *ledgerLine) lacksPaid() bool { return l.Paid == nil && l.hasBegun() }

// ledger holds the projects and zones of whole streets, because a zone may extend beyond a community.
type ledger struct {
	lines []*ledgerLine
	zones map[zoneKey]zone // without their members
}

func readLedgerLines(db *gorm.DB, values map[string]any) (*ledger, error) {
	l := &ledger{zones: map[zoneKey]zone{}}
	if err := db.Raw(linesIn, values).Scan(&l.lines).Error; err != nil {
		return nil, err
	}
	var works []model.ProjectWork
	if err := db.Raw(worksIn, values).Scan(&works).Error; err != nil {
		return nil, err
	}
	worksOf := slicex.GroupBy(works, func(w model.ProjectWork) string { return w.ProjectID })
	for _, line := range l.lines {
		line.Works = listWorksDone(worksOf[line.ID])
	}
	var budgets []model.ZoneBudget
	if err := db.Raw(zonesIn, values).Scan(&budgets).Error; err != nil {
		return nil, err
	}
	for _, b := range budgets {
		l.zones[zoneKey{b.StreetCode, b.Zone}] = newZone(b)
	}
	return l, nil
}

// listSharedZones lists the zones with a shared budget that have one of an area's projects.
func (l *ledger) listSharedZones(areaCode string) (listed []SharedZone) {
	members := map[zoneKey][]zoneMember{}
	var keys []zoneKey
	for _, p := range l.lines {
		key := zoneKey{p.StreetCode, p.Zone}
		if l.zones[key].shared.Total == 0 {
			continue
		}
		members[key] = append(members[key], zoneMember{ID: p.ID, Estate: p.Estate, AreaCode: p.AreaCode,
			StoppedOn: string(p.StoppedOn), Paid: p.getPaid(), LacksPaid: p.lacksPaid()})
		if model.IsWithinArea(p.AreaCode, areaCode) && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	slices.SortFunc(keys, func(a, b zoneKey) int {
		return cmp.Or(cmp.Compare(a.StreetCode, b.StreetCode), cmp.Compare(a.Zone, b.Zone))
	})
	for _, key := range keys {
		z := l.zones[key]
		z.members = members[key]
		slices.SortStableFunc(z.members, func(a, b zoneMember) int { return cmp.Compare(a.StoppedOn, b.StoppedOn) })
		listed = append(listed, z.summarize(key.Zone, areaCode))
	}
	return listed
}

// StatisticsOf returns an area's project statistics for the month between the dates first and last. A past month has
// the values of its last day.
func (s *Service) StatisticsOf(ctx context.Context, areaCode string, first, last quantity.Date) (Statistics, error) {
	out := Statistics{Done: make([]int64, len(WorksCategories)), Unmeasured: make([]int, len(WorksCategories))}
	db := s.DB.Read(ctx)
	values := map[string]any{"area": access.Area(areaCode), "first": first, "last": last,
		"streets": access.Area(cmp.Or(model.StreetOf(areaCode), areaCode))}
	if err := db.Raw(stopsIn, values).Row().Scan(&out.Stopped, &out.StoppedInMonth); err != nil {
		return out, fmt.Errorf("count the stopped projects of area %s: %w", areaCode, err)
	}
	l, err := readLedgerLines(db, values)
	if err != nil {
		return out, fmt.Errorf("read the project ledger of area %s: %w", areaCode, err)
	}
	if last < quantity.DateOf(s.Now()) {
		if err := l.rewind(db, values, last); err != nil {
			return out, fmt.Errorf("read the project ledger of area %s on %s: %w", areaCode, last, err)
		}
	}
	out.Zones = l.listSharedZones(areaCode)
	for _, z := range out.Zones {
		if z.IsWithin && z.Paid.Share != nil {
			out.Invested += z.Total * quantity.Fen(*z.Paid.Share) / project.AllDone
		}
	}
	own := slices.DeleteFunc(l.lines, func(p *ledgerLine) bool { return !model.IsWithinArea(p.AreaCode, areaCode) })
	for _, p := range own {
		hasOnlyZoneMoney := p.Total == 0 && l.zones[zoneKey{p.StreetCode, p.Zone}].shared.Total > 0
		if !hasOnlyZoneMoney {
			out.addInvested(p)
		}
	}
	out.addWorks(own)
	return out, nil
}

func (s *Statistics) addInvested(p *ledgerLine) {
	s.Invested += p.Total * quantity.Fen(p.getPaid()) / project.AllDone
	switch {
	case p.lacksPaid():
		s.Unpaid++
	case p.Total == 0 && p.getPaid() > 0:
		s.Unbudgeted++
	}
}

func (s *Statistics) addWorks(lines []*ledgerLine) {
	short := make([]int64, len(WorksCategories)) // metres, summed before they are converted to kilometres and rounded down
	for _, p := range lines {
		for _, w := range p.Works {
			i := headingOf(w.Item, w.Unit)
			switch {
			case i < 0:
			case p.areWorksUnknown, w.Done == 0 && p.finishedOn() != "":
				s.Unmeasured[i]++
			case w.Unit == metres:
				short[i] += w.Done
			default:
				s.Done[i] += w.Done
			}
		}
	}
	for i, done := range short {
		s.Done[i] += done / 1000
	}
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
