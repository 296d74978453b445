// Package assessment says how communities and departments do (考核): scores
// with the figures behind each, frozen by period; what was found on the spot
// (督查); what joint meetings decided (联席会议).
//
// Law: 金府办〔2021〕140号 五(五).
package assessment

import (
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

// Service keeps assessments, and reads the figures of others.
type Service struct {
	DB         *store.DB
	Vault      *vault.Vault
	Audit      *audit.Log
	Complaints *complaints.Service
	Projects   *projects.Service
	store.Clock
}

func (s *Service) today() quantity.Date { return quantity.DateOf(s.Now()) }

// What is refused of an assessment.
var (
	ErrRunning   = fault.New(fault.Conflict, "period_running", "这一期尚未结束")
	ErrNotFrozen = fault.New(fault.Conflict, "assessment_not_frozen", "这一期考核尚未定稿")
)

// Table is the assessment of a period: live until it is frozen.
type Table struct {
	model.Assessment
	Span    assess.Period
	Ranked  int  // units that have a place
	Hidden  bool // the county hides ranks and points: all of them are zero
	Lines   []Line
	Weights map[assess.Kind]map[string]int64
}

// Line is one unit of a table, with what its score is made of.
type Line struct {
	model.AssessmentStanding
	Marks     []model.AssessmentMark
	Objection *Objection
}

// Period finds the period that a path names: one that has begun.
func (s *Service) Period(name string) (assess.Period, error) {
	p, err := assess.ParsePeriod(name)
	if err != nil || s.today() < p.From {
		return p, fault.ErrNotFound
	}
	return p, nil
}

// tableArea is whose table a caller reads: a county's its own, of everybody
// else their street's.
func tableArea(caller model.Caller) string {
	if street := model.StreetOf(caller.AreaCode); street != "" {
		return street
	}
	return caller.AreaCode
}

// ownUnit is the unit whose line a caller may see; whoever assesses sees all.
func ownUnit(caller model.Caller) (unit model.Assessed, all bool) {
	switch caller.Role {
	case model.RoleCommunity:
		return model.Assessed{UnitKind: assess.Community, UnitCode: caller.AreaCode}, false
	case model.RoleDepartment:
		return model.Assessed{UnitKind: assess.Department, UnitCode: caller.Department}, false
	case model.RoleStreet, model.RoleCounty:
		return model.Assessed{}, true
	case model.RoleGrid, model.RoleAuditor, model.RoleAdmin:
	}
	return model.Assessed{}, false
}

// Table shows a period to a caller, a unit its own line alone: the latest
// frozen version or the one that is asked for, else the figures of now.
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

// hideRanks leaves of each line what was counted, and puts the lines in the order of their codes.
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
	inOrder(t.Lines)
}

func linesOf(lines []Line, unit model.Assessed) []Line {
	out := []Line{}
	for _, l := range lines {
		if l.Assessed == unit {
			out = append(out, l)
		}
	}
	return out
}

// computeTable computes a table from the rows as they are.
func (s *Service) computeTable(ctx context.Context, db *gorm.DB, p assess.Period, area string) (*Table, error) {
	t := &Table{Assessment: model.Assessment{Period: p.Name, AreaCode: area, AsOf: s.Now()}, Span: p,
		Weights: map[assess.Kind]map[string]int64{}}
	units, err := s.listUnits(db, p, area)
	if err != nil {
		return nil, err
	}
	for _, kind := range assess.Kinds {
		if t.Weights[kind], err = weightsOn(db, area, kind, p.From); err != nil {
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
		t.Lines = append(t.Lines, scoreUnit(u, t.Weights[u.UnitKind], facts, items[u.Assessed]))
	}
	t.rankUnits()
	return t, nil
}

// scoreUnit scores one unit: by its indicators, then by what was entered by hand.
func scoreUnit(u namedUnit, weights map[string]int64, facts facts, items []model.AssessmentItem) Line {
	l := Line{AssessmentStanding: model.AssessmentStanding{Assessed: u.Assessed, UnitName: u.Name}}
	var scores []assess.Hundredths
	for i, indicator := range assess.Of(u.UnitKind) {
		f, weight := facts[indicator.Code][u.UnitCode], weights[indicator.Code]
		m := model.AssessmentMark{
			Position: i + 1, Indicator: indicator.Code, Label: indicator.Label, NumLabel: indicator.Num, DenLabel: indicator.Den,
			Weight: weight, Num: f.Num, Den: f.Den, Score: f.Score(weight), Routes: f.routeText(),
			Note: f.note, RoundsHalfUp: indicator.Code == assess.SurveyContent,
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

// Result is what a unit reached of what it could reach.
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

// ranksKind reports whether a table gives places to a kind of unit: a street ranks
// its communities, and not the county's bureaus.
func (t *Table) ranksKind(kind assess.Kind) bool {
	return kind == assess.Community || model.StreetOf(t.AreaCode) == ""
}

// rankUnits gives the places, the first ones first; a unit of which nothing is
// known has none and stands last.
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
	inOrder(t.Lines)
}

// namedUnit is a unit by its name on the period's last day.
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

// requireUnitInArea refuses a unit that is not in a table's area.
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
