package reporting

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
	"gongdi/service/changes"
	"gongdi/service/complaints"
	"gongdi/service/funds"
	"gongdi/service/projects"
	"gongdi/service/registry"
)

func (s *Service) computeFigures(ctx context.Context, of changes.Subject) (*figures, error) {
	switch of.Kind {
	case changes.Motion:
		return s.computeMotion(ctx, of.ID)
	case changes.Cases:
		return s.computeCases(ctx, of.ID)
	case changes.Purpose:
		return s.computePurpose(ctx, of.ID)
	default:
		return s.computeEstate(ctx, of.ID)
	}
}

// motionFigures say whom a motion reached, who took part and, once it is sealed, how it
// ended. Before that nothing says what anybody chose.
type motionFigures struct {
	Funnel
	Stage                         model.Stage
	OpensAt, CountUntil, SealedAt time.Time
	Question                      string // the same of motions that put the same subject to the same homes
	Missing                       int64  // in 0.01 % of the roll: for the quorum, and once sealed to pass
	Turnout                       []Day  // by the day of the version that counts
}

func (m *motionFigures) funnelAt(now time.Time) Funnel {
	f := m.Funnel
	f.Status = (&model.Motion{Stage: m.Stage, OpensAt: m.OpensAt, ClosesAt: m.ClosesAt, CountUntil: m.CountUntil}).
		StatusAt(now)
	return f
}

const (
	tookPart = "v.choice IN ('agree', 'oppose', 'abstain')"

	// Whoever was given the ballot, opened it on the phone, was met at the door
	// or left with the form was reached, and so was whoever took part.
	reachedOf = `SELECT COUNT(*) AS heads, COALESCE(SUM(v.area), 0) AS area FROM roll_voters v
WHERE v.motion_id = ? AND (` + tookPart + ` OR v.unconfirmed > 0
OR EXISTS (SELECT 1 FROM deliveries d WHERE d.motion_id = v.motion_id AND d.voter_id = v.id)
OR EXISTS (SELECT 1 FROM door_visits x WHERE x.motion_id = v.motion_id AND x.voter_id = v.id
AND x.result IN ('met', 'left_form', 'refused')))`
	castOf = `SELECT b.cast_at, v.area FROM roll_voters v JOIN ballots b ON b.motion_id = v.motion_id
AND b.voter_id = v.id AND b.version = v.current_version
WHERE v.motion_id = ? AND ` + tookPart
)

func (s *Service) computeMotion(ctx context.Context, id string) (*figures, error) {
	db := s.DB.Read(ctx)
	var m model.Motion
	err := db.Raw("SELECT * FROM motions WHERE id = ? AND stage IN ('published', 'sealed')", id).Scan(&m).Error
	if err != nil {
		return nil, fmt.Errorf("read motion %s: %w", id, err)
	}
	if m.ID == "" {
		return &figures{}, nil
	}
	f := &motionFigures{
		Funnel: Funnel{
			MotionID: id, Title: m.Title, EstateID: m.EstateID, ScopeLabel: m.ScopeLabel, Kind: m.Kind,
			ClosesAt: m.ClosesAt, Roll: vote.Count{Heads: m.RollHeads, Area: m.RollArea},
		},
		Stage: m.Stage, OpensAt: m.OpensAt, CountUntil: m.CountUntil,
		Question: fmt.Sprintf("%s/%s/%s", m.ScopeID, m.Kind, m.Subject),
	}
	var cast []struct {
		CastAt time.Time
		Area   quantity.Area
	}
	err = errors.Join(
		db.Raw("SELECT name FROM estates WHERE id = ?", m.EstateID).Scan(&f.Estate).Error,
		db.Raw(castOf, id).Scan(&cast).Error,
		db.Raw(reachedOf, id).Scan(&f.Reached).Error,
	)
	if err != nil {
		return nil, fmt.Errorf("count who took part in motion %s: %w", id, err)
	}
	days := map[quantity.Date]vote.Count{}
	for _, c := range cast {
		day, one := quantity.DateOf(c.CastAt), vote.Count{Heads: 1, Area: c.Area}
		days[day], f.Part = days[day].Add(one), f.Part.Add(one)
	}
	f.Turnout = sortDays(days)
	return &figures{Area: m.AreaCode, Motion: f}, s.judgeShortfall(ctx, &m, f)
}

// judgeShortfall says what is missing: for the quorum, which participation alone
// decides, and only after the seal who agreed and what is missing to pass.
func (s *Service) judgeShortfall(ctx context.Context, m *model.Motion, f *motionFigures) error {
	if m.SealedAt == nil {
		short := m.Rule().Decide(vote.Totals{Roll: f.Roll, Abstain: f.Part}).Shortfall
		f.Quorum = vote.Count{Heads: short.QuorumHeads, Area: short.QuorumArea}
		f.Missing = distanceToQuorum(short.QuorumHeads, short.QuorumArea, f.Roll)
		return nil
	}
	t, err := s.Voting.SealedTally(ctx, m)
	if err != nil {
		return err
	}
	short := t.Result.Shortfall
	f.SealedAt, f.Outcome = *m.SealedAt, string(t.Result.Outcome)
	f.Part, f.Agree = t.Totals.Participating(), new(t.Totals.Agree)
	f.Quorum = vote.Count{Heads: short.QuorumHeads, Area: short.QuorumArea}
	f.ToPass = &vote.Count{Heads: short.ToPassHeads, Area: short.ToPassArea}
	f.Missing = distanceToQuorum(short.ToPassHeads, short.ToPassArea, f.Roll)
	return nil
}

// distanceToQuorum is the larger of two needs in 0.01 % of the roll, rounded up: for the
// order of a list, never for a verdict.
func distanceToQuorum(heads int64, area quantity.Area, roll vote.Count) int64 {
	return max(partOf(heads, roll.Heads), partOf(int64(area), int64(roll.Area)))
}

func partOf(part, whole int64) int64 {
	if whole <= 0 {
		return 0
	}
	return (part*10_000 + whole - 1) / whole
}

const nextDeadline = `SELECT due_at FROM complaints WHERE area_code = ? AND due_at >= ? AND status IN ('submitted',
'accepted', 'assigned', 'returned', 'taken', 'in_progress', 'extension_asked', 'reopened') ORDER BY due_at LIMIT 1`

// computeCases asks the complaints' own statistics of one area. They hold until a case is late.
func (s *Service) computeCases(ctx context.Context, area string) (*figures, error) {
	f := &figures{Area: area}
	if err := s.DB.Read(ctx).Raw(nextDeadline, area, s.Now()).Scan(&f.Expires).Error; err != nil {
		return nil, fmt.Errorf("find the next deadline in area %s: %w", area, err)
	}
	everywhere := model.Caller{Kind: model.StaffSession, Role: model.RoleCounty, AreaCode: area}
	rows, err := s.Complaints.Figures(ctx, everywhere, complaints.Filter{Area: area}, complaints.ByDepartment)
	if err != nil {
		return nil, err
	}
	for _, r := range rows[:len(rows)-1] { // the last is the whole
		f.Cases = append(f.Cases, Cases{
			Department: r.Part, Label: r.Label, Received: r.Received, InTime: r.InTime, Late: r.Late, Pending: r.Open,
			Returned: r.Returned, Reopened: r.Reopened, Rated: r.Rated, Satisfied: r.Satisfied,
		})
	}
	return f, nil
}

const areaOfMoney = `SELECT area_code FROM pledges WHERE purpose_type = ? AND purpose_id = ?
UNION SELECT area_code FROM ledger_lines WHERE purpose_type = ? AND purpose_id = ?`

// computePurpose asks the funds what is pledged to a purpose by pledges that
// stand, and what came in and went out.
func (s *Service) computePurpose(ctx context.Context, id string) (*figures, error) {
	kind, rest, _ := strings.Cut(id, ":")
	of, f := model.Purpose{Type: model.PurposeType(kind), ID: rest}, &figures{}
	if err := s.DB.Read(ctx).Raw(areaOfMoney, of.Type, of.ID, of.Type, of.ID).Scan(&f.Area).Error; err != nil {
		return nil, fmt.Errorf("find where %s lies: %w", id, err)
	}
	if f.Area == "" {
		return f, nil
	}
	pledged, err := s.Funds.PledgedTo(ctx, of)
	if err != nil {
		return nil, err
	}
	totals, err := s.Funds.Totals(ctx, funds.Filter{Purpose: of}, funds.BySource)
	if err != nil {
		return nil, err
	}
	for source, sum := range pledged {
		f.Money = addToSource(f.Money, Money{Source: source, Pledged: sum.Pledged, Paid: sum.Paid})
	}
	for _, t := range totals {
		f.Money = addToSource(f.Money, Money{Source: model.Source(t.Key), Received: t.In, Refunded: t.Refunded,
			Spent: t.Out})
	}
	return f, nil
}

// estateFigures count an estate's homes. Whether they should be renewed, and since when
// they were, is by rule/project.
type estateFigures struct {
	Name string
	projects.Rank
	Homes      map[string]int `gorm:"-"` // see registry.CountHomes
	Buildings  int64
	Households int64         // its dwellings
	Area       quantity.Area // of the homes whose area is known
	Due        bool          // 应改造
	RenewedOn  quantity.Date // empty until then
	Criteria   string        // the settings that it was judged by
}

const homesOfEstate = `SELECT COUNT(DISTINCT p.building_id) AS buildings, COALESCE(SUM(p.area), 0) AS area,
COALESCE(SUM(CASE WHEN ` + registry.Dwelling + ` THEN 1 ELSE 0 END), 0) AS households
FROM properties p WHERE p.estate_id = ?`

func (s *Service) computeEstate(ctx context.Context, id string) (*figures, error) {
	db, e := s.DB.Read(ctx), &estateFigures{}
	var row model.Estate
	err := errors.Join(
		db.Raw("SELECT area_code, name FROM estates WHERE id = ?", id).Scan(&row).Error,
		db.Raw(homesOfEstate, id).Scan(e).Error,
	)
	if err != nil {
		return nil, fmt.Errorf("count the homes of estate %s: %w", id, err)
	}
	if e.Homes, err = registry.CountHomes(db, id); err != nil {
		return nil, err
	}
	f := &figures{Area: row.AreaCode, Estate: e}
	if e.Rank, f.Expires, err = s.Projects.RankOf(ctx, id); err != nil {
		return nil, err
	}
	renewal, err := s.Projects.RenewalOf(ctx, id, e.Verdict)
	e.Due, e.RenewedOn = renewal.Counts()
	e.Name, e.Criteria = row.Name, s.Projects.Criteria()
	return f, err
}
