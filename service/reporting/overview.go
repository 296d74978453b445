package reporting

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/support/access"
	"gongdi/service/support/county"
)

// Overview holds the figures of an area's overview page (总览). They name no person, and reveal no voter's choice before
// the result is sealed.
type Overview struct {
	Area model.Area
	AsOf time.Time
	Sums
	Streets      []Street // for a county, its streets in code order
	Funnels      []Funnel // open motions, closing soonest first, then sealed ones, latest first
	Estates      []Funnel // motions that estates have not passed yet: those open now, or else the latest failed result
	Turnout      []Day
	Satisfaction []Satisfaction
}

// Street is one street (街道) in a county's overview (总览), with its statistics.
type Street struct {
	Area model.Area
	Sums
}

// Sums holds the totals of an area's overview (总览): votes, cases, money and renewal progress. They are also stored in
// the daily snapshot.
type Sums struct {
	Open   StageTotals // motions that have opened for voting and are not sealed yet
	Sealed StageTotals
	Cases  []Cases // by department, with the total last
	Money  []Money // by source, with the total last
	Done   Progress
}

// StageTotals holds the overview's totals of either the running motions or the sealed ones (封存).
type StageTotals struct {
	Motions             int64
	Roll, Reached, Part vote.Count
	Agree               *vote.Count // nil for motions that are not sealed
	Passed              int64
}

// Funnel holds one motion's figures (漏斗): the voters on its roll, and how many were reached, took part and agreed.
type Funnel struct {
	MotionID, Title, EstateID, Estate, ScopeLabel string
	Kind                                          model.MotionKind
	Status                                        model.Status
	ClosesAt                                      time.Time
	Roll, Reached, Part                           vote.Count
	Agree                                         *vote.Count
	Ended                                         model.Ended  `json:",omitempty"`
	Caveat                                        model.Caveat `json:",omitempty"`
	Outcome                                       string
	Quorum                                        vote.Count  // shortfall to the quorum
	ToPass                                        *vote.Count // shortfall to passing; nil unless sealed and yes-or-no
}

// Day is the number and area of the voters who took part on one day.
type Day struct {
	Day quantity.Date
	vote.Count
}

// Cases holds one department's case statistics (诉求件), as computed by the complaints service.
type Cases struct {
	Department, Label                                                     string
	Received, InTime, Late, Pending, Returned, Reopened, Rated, Satisfied int64
}

// Money holds the totals for one source of money.
type Money struct {
	Source                    model.Source
	Pledged, Paid             quantity.Fen // the total of valid pledges, and the part of it that is paid
	Received, Refunded, Spent quantity.Fen
}

func (m *Money) addMoney(o Money) {
	m.Pledged, m.Paid = m.Pledged+o.Pledged, m.Paid+o.Paid
	m.Received, m.Refunded, m.Spent = m.Received+o.Received, m.Refunded+o.Refunded, m.Spent+o.Spent
}

// Progress holds the figures for the cumulative completion rate (应改造户数累计完成率): the estates and households that are due
// for renewal, and those renewed, as defined by Renewal in rule/project.
type Progress struct {
	Estates, DoneEstates       int64
	Households, DoneHouseholds int64
}

// Area returns the administrative area with the given code, or the caller's own if code is empty. It returns
// fault.ErrNotFound if the area is outside the caller's.
func (s *Service) Area(ctx context.Context, caller model.Caller, code string) (model.Area, error) {
	code = cmp.Or(code, caller.AreaCode)
	area, err := store.One[model.Area](s.DB.Read(ctx), "an area", "SELECT * FROM areas WHERE code = ?", code)
	if err != nil {
		return model.Area{}, err
	}
	if !caller.Covers(code) {
		return model.Area{}, fault.ErrNotFound
	}
	return *area, nil
}

// Overview returns the figures of an area's overview page (总览). They are current or, for a very large area, normally a
// few seconds old (see AsOf). It does not write to the database.
func (s *Service) Overview(ctx context.Context, area model.Area) (*Overview, error) {
	streets, asOf, err := s.readRecentStreets(ctx, area.Code)
	if err != nil {
		return nil, err
	}
	now := s.Now()
	all := streets.summaryAt(now)
	o := &Overview{
		Area: area, AsOf: asOf, Sums: all.sums.withTotals(), Turnout: sortDays(all.turnout),
		Funnels: funnelsAt(slices.Concat(all.open, all.sealed), now), Estates: funnelsAt(all.notPassed, now),
	}
	if o.Streets, err = s.sumStreets(ctx, area, streets, now); err != nil {
		return nil, err
	}
	for i, c := range o.Cases {
		if c.Department == model.StreetDepartment && len(o.Streets) > 1 {
			o.Cases[i].Label = county.AllOffices
		}
	}
	o.Satisfaction, err = s.listSatisfaction(ctx, area.Code)
	return o, err
}

// sumStreets returns the streets of a county with their totals, or nil for any other kind of area.
func (s *Service) sumStreets(ctx context.Context, area model.Area, all figuresByStreet,
	now time.Time) ([]Street, error) {
	if area.Type != model.County {
		return nil, nil
	}
	const query = "SELECT * FROM areas WHERE type = 'street' AND code BETWEEN ? ORDER BY code"
	var areas []model.Area
	if err := s.DB.Read(ctx).Raw(query, access.Area(area.Code)).Scan(&areas).Error; err != nil {
		return nil, fmt.Errorf("list the streets of %s: %w", area.Code, err)
	}
	streets := make([]Street, 0, len(areas))
	for _, a := range areas {
		street := cmp.Or(all[a.Code], &streetFigures{})
		streets = append(streets, Street{a, street.summaryAt(now).sums.withTotals()})
	}
	return streets, nil
}

// summary holds the totals and the lists of motions that the overview (总览) shows for one area. The streets' summaries
// add up to the county's.
type summary struct {
	from, until             time.Time // the period of validity, which ends at midnight or when a motion opens
	sums                    Sums      // without the total rows
	open, sealed, notPassed []*motionFigures
	turnout                 map[quantity.Date]vote.Count
}

func summarizeFigures(all []*figures, now time.Time) *summary {
	today := quantity.DateOf(now)
	s := &summary{from: now, until: today.AddDays(1).Start(), turnout: sumTurnout(all, today)}
	for _, f := range all {
		switch m := f.Motion; {
		case m == nil:
		case m.OpensAt.After(now):
			if m.OpensAt.Before(s.until) {
				s.until = m.OpensAt
			}
		case m.Stage == model.StageSealed:
			s.sums.Sealed.addMotion(m)
			s.sealed = append(s.sealed, m)
		default:
			s.sums.Open.addMotion(m)
			s.open = append(s.open, m)
		}
		if f.Estate != nil && f.Estate.Due {
			s.sums.Done.addEstate(f.Estate)
		}
		s.sums.addCasesAndMoney(f.Cases, f.Money)
	}
	s.notPassed = notYetPassed(s.open, s.sealed)
	s.keepFirstMotions()
	return s
}

func (streets figuresByStreet) summaryAt(now time.Time) *summary {
	all := &summary{turnout: map[quantity.Date]vote.Count{}}
	for _, street := range streets {
		s := street.summaryAt(now)
		all.sums.Open.addStage(s.sums.Open)
		all.sums.Sealed.addStage(s.sums.Sealed)
		all.sums.Done.addProgress(s.sums.Done)
		all.sums.addCasesAndMoney(s.sums.Cases, s.sums.Money)
		all.open, all.sealed = append(all.open, s.open...), append(all.sealed, s.sealed...)
		all.notPassed = append(all.notPassed, s.notPassed...)
		for day, count := range s.turnout {
			all.turnout[day] = all.turnout[day].Add(count)
		}
	}
	all.keepFirstMotions()
	return all
}

func (s *summary) keepFirstMotions() {
	s.open, s.sealed = firstMotions(s.open, closesSooner), firstMotions(s.sealed, sealedLater)
	s.notPassed = firstMotions(s.notPassed, missesLess)
}

func sumFigures(all []*figures, now time.Time) Sums {
	return summarizeFigures(all, now).sums.withTotals()
}

func (s *Sums) addCasesAndMoney(cases []Cases, money []Money) {
	for _, c := range cases {
		s.Cases = addToDepartment(s.Cases, c)
	}
	for _, m := range money {
		s.Money = addToSource(s.Money, m)
	}
}

// withTotals returns a copy with the departments and money sources sorted, each list followed by its total.
func (s *Sums) withTotals() Sums {
	sums, allCases, allMoney := *s, Cases{Label: "合计"}, Money{}
	for _, c := range s.Cases {
		allCases.addCases(c)
	}
	for _, m := range s.Money {
		allMoney.addMoney(m)
	}
	sums.Cases = append(slices.SortedFunc(slices.Values(s.Cases), func(a, b Cases) int {
		return cmp.Or(cmp.Compare(b.Received, a.Received), cmp.Compare(a.Department, b.Department))
	}), allCases)
	sums.Money = append(slices.SortedFunc(slices.Values(s.Money), func(a, b Money) int {
		return cmp.Compare(a.Source, b.Source)
	}), allMoney)
	return sums
}

func (s *StageTotals) addMotion(m *motionFigures) {
	s.addStage(StageTotals{Motions: 1, Roll: m.Roll, Reached: m.Reached, Part: m.Part, Agree: m.Agree})
	if m.Outcome == string(vote.Passed) && m.Caveat == "" {
		s.Passed++
	}
}

func (s *StageTotals) addStage(o StageTotals) {
	s.Motions, s.Passed = s.Motions+o.Motions, s.Passed+o.Passed
	s.Roll, s.Reached, s.Part = s.Roll.Add(o.Roll), s.Reached.Add(o.Reached), s.Part.Add(o.Part)
	if o.Agree != nil {
		if s.Agree == nil {
			s.Agree = &vote.Count{}
		}
		*s.Agree = s.Agree.Add(*o.Agree)
	}
}

func (p *Progress) addProgress(o Progress) {
	p.Estates, p.Households = p.Estates+o.Estates, p.Households+o.Households
	p.DoneEstates, p.DoneHouseholds = p.DoneEstates+o.DoneEstates, p.DoneHouseholds+o.DoneHouseholds
}

func (p *Progress) addEstate(e *estateFigures) {
	p.Estates, p.Households = p.Estates+1, p.Households+int64(e.Households)
	if e.RenewedOn != "" {
		p.DoneEstates, p.DoneHouseholds = p.DoneEstates+1, p.DoneHouseholds+int64(e.Households)
	}
}

func addToSource(sums []Money, m Money) []Money {
	at := slices.IndexFunc(sums, func(sum Money) bool { return sum.Source == m.Source })
	if at < 0 {
		return append(sums, m)
	}
	sums[at].addMoney(m)
	return sums
}

func addToDepartment(sums []Cases, c Cases) []Cases {
	at := slices.IndexFunc(sums, func(sum Cases) bool { return sum.Department == c.Department })
	if at < 0 {
		return append(sums, c)
	}
	sums[at].addCases(c)
	return sums
}

func (c *Cases) addCases(o Cases) {
	c.Received, c.InTime, c.Late, c.Pending = c.Received+o.Received, c.InTime+o.InTime, c.Late+o.Late, c.Pending+o.Pending
	c.Returned, c.Reopened, c.Rated, c.Satisfied = c.Returned+o.Returned, c.Reopened+o.Reopened, c.Rated+o.Rated,
		c.Satisfied+o.Satisfied
}

// mostShown is the maximum number of open motions that the overview lists. The same limit applies separately to the
// sealed motions and to those not passed yet. The totals still cover all motions.
const mostShown = 50

// closesSooner, sealedLater and missesLess sort the overview's lists of motions. They put first, respectively, the
// motion that closes soonest, the one whose result became final (封存) last, and the one with the smallest shortfall
// (Missing).
func closesSooner(a, b *motionFigures) int { return a.ClosesAt.Compare(b.ClosesAt) }
func sealedLater(a, b *motionFigures) int  { return b.SealedAt.Compare(a.SealedAt) }
func missesLess(a, b *motionFigures) int {
	return cmp.Or(cmp.Compare(a.Missing, b.Missing), closesSooner(b, a))
}

// firstMotions returns the first mostShown motions in the given order, without sorting them all.
func firstMotions(motions []*motionFigures, order func(a, b *motionFigures) int) []*motionFigures {
	compare := func(a, b *motionFigures) int { return cmp.Or(order(a, b), cmp.Compare(a.MotionID, b.MotionID)) }
	var first []*motionFigures
	for _, m := range motions {
		if len(first) < mostShown || order(m, first[mostShown-1]) <= 0 {
			at, _ := slices.BinarySearchFunc(first, m, compare)
			first = slices.Insert(first, at, m)[:min(len(first)+1, mostShown)]
		}
	}
	return first
}

func funnelsAt(motions []*motionFigures, now time.Time) []Funnel {
	return slicex.Map(motions, func(m *motionFigures) Funnel { return m.funnelAt(now) })
}

// notYetPassed returns the motions that the overview page (总览) treats as not passed yet: every open motion, and the
// finalised (封存) motions that did not pass. A finalised motion is left out if a later finalised one has the same key in
// the field Question. It is also left out while its estate has any open motion.
func notYetPassed(open, sealed []*motionFigures) []*motionFigures {
	voting := slicex.ToMap(open, func(m *motionFigures) (string, bool) { return m.EstateID, true })
	failed := map[string][]*motionFigures{}
	for _, m := range sealed {
		if m.Outcome != string(vote.Passed) && !voting[m.EstateID] {
			failed[m.Question] = append(failed[m.Question], m)
		}
	}
	for _, m := range sealed {
		if same := failed[m.Question]; same != nil {
			failed[m.Question] = slices.DeleteFunc(same, func(f *motionFigures) bool { return sealedLater(m, f) < 0 })
		}
	}
	out := slices.Clone(open)
	for _, latest := range failed {
		out = append(out, latest...)
	}
	return out
}

// daysShown is the number of days, ending with today, for which the overview shows the turnout.
const daysShown = 30

func sumTurnout(all []*figures, today quantity.Date) map[quantity.Date]vote.Count {
	days, before := map[quantity.Date]vote.Count{}, today.AddDays(-daysShown)
	for _, f := range all {
		if f.Motion == nil {
			continue
		}
		for _, d := range slices.Backward(f.Motion.Turnout) {
			if d.Day <= before {
				break
			}
			if d.Day <= today {
				days[d.Day] = days[d.Day].Add(d.Count)
			}
		}
	}
	return days
}

func sortDays(days map[quantity.Date]vote.Count) []Day {
	sorted := make([]Day, 0, len(days))
	for _, day := range slices.Sorted(maps.Keys(days)) {
		sorted = append(sorted, Day{day, days[day]})
	}
	return sorted
}
