// Package assessment scores the performance of communities and departments (考核) and freezes the scores of each period
// with the figures behind them. It also records supervision visits (督查) and the decisions of joint meetings (联席会议).
//
// Law: 金府办〔2021〕140号 五(五).
package assessment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/assess"
	"gongdi/service/complaints"
	"gongdi/service/projects"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
)

// Service computes and stores assessments (考核). It reads its figures from the other services.
type Service struct {
	DB         *store.DB
	Vault      *vault.Vault
	Audit      *audit.Log
	Complaints *complaints.Service
	Projects   *projects.Service
	store.Clock
}

func (s *Service) today() quantity.Date { return quantity.DateOf(s.Now()) }

// Errors for a performance assessment (考核) whose period has not ended yet, or whose results have not been finalised
// (定稿).
var (
	ErrRunning   = fault.New(fault.Conflict, "period_running", "这一期尚未结束")
	ErrNotFrozen = fault.New(fault.Conflict, "assessment_not_frozen", "这一期考核尚未定稿")
)

// Table is the assessment (考核) of one period. It is computed from current data until it is frozen (定稿).
type Table struct {
	model.Assessment
	Span   assess.Period
	Ranked int  // number of ranked communities and departments
	Hidden bool // the county hides ranks and points, so all of them are zero
	Lines  []Line
}

// Line is the row of one community or department in a performance assessment (考核), with the components of its score.
type Line struct {
	model.AssessmentStanding
	Marks     []model.AssessmentMark
	Objection *Objection
}

// Period parses the name of an assessment period from a URL path. It returns fault.ErrNotFound if the name is invalid
// or the period has not begun.
func (s *Service) Period(name string) (assess.Period, error) {
	p, err := assess.ParsePeriod(name)
	if err != nil || s.today() < p.From {
		return p, fault.ErrNotFound
	}
	return p, nil
}

// tableArea returns the code of the area whose assessment table the caller reads: the caller's street, or the county
// for county staff.
func tableArea(caller model.Caller) string {
	return cmp.Or(model.StreetOf(caller.AreaCode), caller.AreaCode)
}

// ownUnit returns the community or department whose assessment row the caller may see. all is true for street and
// county staff, who see every row unless their account is limited to a community.
func ownUnit(caller model.Caller) (unit model.Assessed, all bool) {
	switch caller.Role {
	case model.RoleCommunity:
		return model.Assessed{UnitKind: assess.Community, UnitCode: caller.AreaCode}, false
	case model.RoleDepartment:
		return model.Assessed{UnitKind: assess.Department, UnitCode: caller.Department}, false
	case model.RoleStreet, model.RoleCounty:
		if caller.IsLimitedToCommunity() {
			return model.Assessed{UnitKind: assess.Community, UnitCode: caller.AreaCode}, false
		}
		return model.Assessed{}, true
	case model.RoleGrid, model.RoleAuditor, model.RoleAdmin:
	}
	return model.Assessed{}, false
}

// Table returns the performance assessment (考核) table of a period, in the given finalised (定稿) version. Version 0 means
// the latest, or a table computed from current data if none is finalised. A community or department sees only its own
// row.
func (s *Service) Table(ctx context.Context, caller model.Caller, p assess.Period, version int) (*Table, error) {
	db, area := s.DB.Read(ctx), tableArea(caller)
	t, err := readFrozen(db, p, area, version)
	if errors.Is(err, fault.ErrNotFound) && version == 0 {
		t, err = s.computeTable(ctx, db, p, area)
	}
	if err != nil {
		return nil, err
	}
	if err := s.withObjections(db, t); err != nil {
		return nil, err
	}
	profile, err := county.ReadProfile(db)
	if err != nil {
		return nil, err
	}
	if profile.HideRanks {
		t.hideRanks()
	}
	if unit, all := ownUnit(caller); !all {
		t.Lines = linesOf(t.Lines, unit)
	}
	return t, nil
}

// hideRanks removes the ranks, points, weights and manual adjustments (加减分) from the rows of an assessment table (考核),
// leaving the indicators' counts. It sorts the rows by kind and code.
func (t *Table) hideRanks() {
	t.Hidden, t.Ranked = true, 0
	for i := range t.Lines {
		l := &t.Lines[i]
		l.Place, l.Score, l.Measured = 0, 0, 0
		l.Marks = slices.DeleteFunc(l.Marks, func(m model.AssessmentMark) bool { return m.Indicator == "" })
		for j := range l.Marks {
			l.Marks[j].Score, l.Marks[j].Weight = 0, 0
		}
	}
	sortByRank(t.Lines)
}

func linesOf(lines []Line, unit model.Assessed) []Line {
	return slices.DeleteFunc(slices.Clone(lines), func(l Line) bool { return l.Assessed != unit })
}

// computeTable computes the assessment table of a period from the current data.
func (s *Service) computeTable(ctx context.Context, db *gorm.DB, p assess.Period, area string) (*Table, error) {
	t := &Table{Assessment: model.Assessment{Period: p.Name, AreaCode: area, AsOf: s.Now()}, Span: p}
	units, err := s.listUnits(db, p, area)
	if err != nil {
		return nil, err
	}
	weights := map[assess.Kind]map[string]int64{}
	for _, kind := range assess.Kinds {
		if weights[kind], err = weightsOn(db, area, kind, p.From); err != nil {
			return nil, err
		}
	}
	facts, err := s.gatherFacts(ctx, db, p, area)
	if err != nil {
		return nil, err
	}
	items, err := itemsOf(db, p.Name, area)
	if err != nil {
		return nil, err
	}
	for _, u := range units {
		t.Lines = append(t.Lines, scoreUnit(u, weights[u.UnitKind], facts, items[u.Assessed]))
	}
	t.rankUnits()
	return t, nil
}

// scoreUnit scores one community or department by its indicators, then adds the manually entered points.
func scoreUnit(u namedUnit, weights map[string]int64, facts facts, items []model.AssessmentItem) Line {
	l := Line{AssessmentStanding: model.AssessmentStanding{Assessed: u.Assessed, UnitName: u.Name}}
	var scores []assess.Hundredths
	for i, indicator := range assess.ListIndicators(u.UnitKind) {
		f, weight := facts[indicator.Code][u.UnitCode], weights[indicator.Code]
		m := model.AssessmentMark{
			Position: i + 1, Indicator: indicator.Code, Label: indicator.Label, NumLabel: indicator.Num, DenLabel: indicator.Den,
			Weight: weight, Num: f.Num, Den: f.Den, Score: f.Score(weight), Routes: f.routeText(),
			Note: f.note, RoundsHalfUp: indicator.Code == assess.SurveySatisfaction,
		}
		if f.Known() {
			l.Measured += weight
		}
		scores = append(scores, m.Score)
		l.Marks = append(l.Marks, m)
	}
	var extra assess.Hundredths
	for _, item := range items {
		extra += item.Points
		l.Marks = append(l.Marks, model.AssessmentMark{Position: len(l.Marks) + 1, Label: item.Reason, Score: item.Points})
	}
	l.Score = assess.Total(scores, extra)
	return l
}

// Result returns the totals of one row of an assessment table (考核): the points scored on indicators, and the points
// entered by hand. It also returns the most points that the indicators with data could give.
func (l *Line) Result() assess.Result {
	r := assess.Result{Measured: l.Measured}
	for _, m := range l.Marks {
		if m.Indicator == "" {
			r.Items += m.Score
		} else {
			r.Points += m.Score
		}
	}
	return r
}

// ranksKind reports whether this assessment table (考核) ranks the given kind of office: communities or departments. The
// county's table ranks both, but a street's table ranks only its communities.
func (t *Table) ranksKind(kind assess.Kind) bool {
	return kind == assess.Community || model.StreetOf(t.AreaCode) == ""
}

// rankUnits ranks the rows of an assessment table (考核) and sorts them by rank. Departments are ranked only in the
// county's table. A row that has no measured indicator gets no rank and comes last.
func (t *Table) rankUnits() {
	results := make([]*assess.Result, len(t.Lines))
	for i := range t.Lines {
		if l := &t.Lines[i]; l.Measured > 0 && t.ranksKind(l.UnitKind) {
			result := l.Result()
			results[i] = &result
			t.Ranked++
		}
	}
	for i, place := range assess.Ranks(results) {
		t.Lines[i].Place = place
	}
	sortByRank(t.Lines)
}

// namedUnit is an assessed community or department with its name. A community has its current name. A department
// usually has the name that it had on the period's last day, or today if the period is still running.
type namedUnit struct {
	model.Assessed `gorm:"embedded"`
	Name           string
}

const communitiesIn = `SELECT 'community' AS unit_kind, code AS unit_code, name FROM areas
WHERE type = 'community' AND code BETWEEN ? ORDER BY code`

func (s *Service) listUnits(db *gorm.DB, p assess.Period, area string) ([]namedUnit, error) {
	var units []namedUnit
	directory, err := county.ReadDirectory(db)
	if err = errors.Join(err, db.Raw(communitiesIn, access.Area(area)).Scan(&units).Error); err != nil {
		return nil, fmt.Errorf("find who is assessed: %w", err)
	}
	for _, d := range directory.ListOn(area, min(p.Until, s.today())) {
		units = append(units, namedUnit{model.Assessed{UnitKind: assess.Department, UnitCode: d.Code}, d.Name})
	}
	return units, nil
}

const communityThere = "SELECT COUNT(*) > 0 FROM areas WHERE type = 'community' AND code = ? AND code BETWEEN ?"

// requireUnitInArea returns a validation error for the field named by at, unless the unit is a community in the area or
// a known department.
func (s *Service) requireUnitInArea(db *gorm.DB, area string, unit model.Assessed, at string) error {
	var there bool
	if unit.UnitKind == assess.Department {
		directory, err := county.ReadDirectory(db)
		if err != nil {
			return err
		}
		there = directory.Has(unit.UnitCode)
	} else if err := db.Raw(communityThere, unit.UnitCode, access.Area(area)).Scan(&there).Error; err != nil {
		return fmt.Errorf("find a unit: %w", err)
	}
	if !there {
		return fault.InvalidField(at, "没有这个单位")
	}
	return nil
}
