package projects

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/project"
	"gongdi/service/complaints"
	"gongdi/service/support/audit"
	"gongdi/service/support/corrections"
	"gongdi/service/support/county"
	"gongdi/service/support/figurelog"
)

// Candidate is an estate with its eligibility for renewal under the policy (改造对象).
type Candidate struct {
	ID, Name, Community string
	BuiltYear           *int
	Homes               int64
	Cases               int64 // number of the past year's cases that count as evidence of strong complaints
	Project             string
	BuiltUntil          int             `gorm:"-"` // the latest year of construction that is eligible
	Verdict             project.Verdict `gorm:"-"`
	Points              []Evidence      `gorm:"-"`
}

// Missing returns the eligibility conditions that the estate does not meet, or that nobody has checked.
func (c *Candidate) Missing() []Evidence {
	return slices.DeleteFunc(slices.Clone(c.Points), func(e Evidence) bool { return e.Met() })
}

// ListObstacles returns a message for each eligibility condition that rules the estate out of renewal (改造对象).
func (c *Candidate) ListObstacles() []project.Gap {
	var obstacles []project.Gap
	for _, p := range c.Points {
		if message := p.DescribeObstacle(); message != "" {
			obstacles = append(obstacles, project.Gap{Code: string(p.Aspect), Message: message})
		}
	}
	return obstacles
}

// Evidence is the evaluation of one eligibility condition, with the finding that staff recorded for it (排查记录).
type Evidence struct {
	project.Point
	Found *model.EstateFinding // nil if nobody has checked the condition
	Files []string
}

const (
	candidates = `SELECT e.id, e.name, e.built_year, COALESCE(a.name, '') AS community,
` + complaints.SupportingCases + ` AS cases,
COALESCE((SELECT MAX(r.number) FROM projects r WHERE r.estate_id = e.id AND r.stopped_on = ''), '') AS project
FROM estates e LEFT JOIN areas a ON a.code = e.area_code AND a.type = 'community' WHERE e.id IN ?`
	findings = "SELECT * FROM estate_findings WHERE estate_id IN ?"

	// briefCandidates reads estates, and briefFindings reads staff's findings on them (排查记录). Both read just enough to
	// decide whether an estate is eligible for renewal.
	//
	// One condition of eligibility is that residents complain strongly (群众反映强烈). To save time, briefCandidates skips
	// counting an estate's complaints in two cases:
	//   - staff have already found that condition met;
	//   - staff have checked no condition at all, so no number of complaints could make the estate eligible.
	briefCandidates = `SELECT e.id, e.built_year, CASE (SELECT MAX(f.aspect = '` + string(project.StrongComplaints) +
		`' AND f.answer = 'yes') FROM estate_findings f WHERE f.estate_id = e.id)
WHEN 0 THEN ` + complaints.SupportingCases + ` ELSE 0 END AS cases FROM estates e WHERE e.id IN ?`
	briefFindings = "SELECT estate_id, aspect, answer, found_at FROM estate_findings WHERE estate_id IN ?"
)

// evaluateEligibility evaluates the renewal eligibility of the given estates, and returns them in no particular order.
// It does not count their homes.
func (s *Service) evaluateEligibility(tx *gorm.DB, ids ...string) ([]Candidate, error) {
	return s.evaluateByQueries(tx, gorm.Expr(candidates, s.Now().AddDate(-1, 0, 0), ids), gorm.Expr(findings, ids))
}

func (s *Service) evaluateByQueries(tx *gorm.DB, estatesQuery, findingsQuery clause.Expr) ([]Candidate, error) {
	var rows []Candidate
	if err := tx.Raw(estatesQuery.SQL, estatesQuery.Vars...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list candidates: %w", err)
	}
	var found []model.EstateFinding
	if err := tx.Raw(findingsQuery.SQL, findingsQuery.Vars...).Scan(&found).Error; err != nil {
		return nil, fmt.Errorf("list findings: %w", err)
	}
	of := map[string]map[project.Aspect]*model.EstateFinding{}
	for i := range found {
		if of[found[i].EstateID] == nil {
			of[found[i].EstateID] = map[project.Aspect]*model.EstateFinding{}
		}
		of[found[i].EstateID][found[i].Aspect] = &found[i]
	}
	profile, err := county.ReadProfile(tx)
	if err != nil {
		return nil, err
	}
	for i := range rows {
		s.weighCandidate(&rows[i], profile, of[rows[i].ID])
	}
	return rows, nil
}

func (s *Service) weighCandidate(c *Candidate, profile county.Profile, found map[project.Aspect]*model.EstateFinding) {
	facts := project.Estate{
		BuiltYear: c.BuiltYear, BuiltUntil: profile.LastYear(s.BuiltUntil), Cases: c.Cases,
		Strong: int64(s.strongSupport()), Found: map[project.Aspect]project.Answer{},
	}
	for aspect, f := range found {
		facts.Found[aspect] = f.Answer
	}
	verdict, points := project.CheckEligibility(facts)
	c.Verdict = verdict
	c.BuiltUntil = facts.BuiltUntil
	for _, p := range points {
		if profile.Policy != model.DefaultPolicy {
			p.Clause = profile.Policy.Cite()
		}
		c.Points = append(c.Points, Evidence{Point: p, Found: found[p.Aspect]})
	}
}

// leastStrong is the default number of cases (诉求) from which an estate meets the renewal criterion "residents complain
// strongly" (群众反映强烈).
const leastStrong = 3

func (s *Service) strongSupport() int { return cmp.Or(s.StrongCases, leastStrong) }

// Candidates evaluates the renewal eligibility of the given estates, and returns them in the order of ids. The caller
// must fill in Homes.
func (s *Service) Candidates(ctx context.Context, ids []string) ([]Candidate, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	rows, err := s.evaluateEligibility(s.DB.Read(ctx), ids...)
	slices.SortFunc(rows, func(a, b Candidate) int { return slices.Index(ids, a.ID) - slices.Index(ids, b.ID) })
	return rows, err
}

// Rank is the sort key of an estate in the list of renewal candidates.
type Rank struct {
	Verdict project.Verdict
	Missing int // number of eligibility conditions that are unmet or unchecked
}

// Compare orders estates by eligibility verdict, eligible first, and then by the number of missing conditions.
func (r Rank) Compare(o Rank) int {
	if r.Verdict == o.Verdict {
		return r.Missing - o.Missing
	}
	return slices.Index(verdicts, r.Verdict) - slices.Index(verdicts, o.Verdict)
}

// RankOf returns an estate's sort key in the list of renewal candidates (改造对象), which is zero if the estate does not
// exist. The key depends on the number of complaints in the past year, so it can change as they age. until is the time
// when that may happen, or zero if it cannot.
func (s *Service) RankOf(ctx context.Context, estateID string) (rank Rank, until time.Time, err error) {
	db := s.DB.Read(ctx)
	judged, err := s.evaluateEligibility(db, estateID)
	if err != nil || len(judged) == 0 {
		return rank, until, err
	}
	filed, err := complaints.FindSupportingCase(db, estateID, s.Now().AddDate(-1, 0, 0), s.strongSupport())
	if !filed.IsZero() {
		until = filed.AddDate(1, 0, 0)
	}
	return Rank{judged[0].Verdict, len(judged[0].Missing())}, until, err
}

var verdicts = []project.Verdict{project.Eligible, project.Incomplete, project.NotEligible, project.Excluded}

// EligibilityOf evaluates one estate's eligibility for renewal. For each condition that staff have checked (排查记录), the
// result includes the IDs of the photos and documents that they attached.
func (s *Service) EligibilityOf(ctx context.Context, estateID string) (*Candidate, error) {
	return s.readCandidate(s.DB.Read(ctx), estateID)
}

func (s *Service) readCandidate(tx *gorm.DB, estateID string) (*Candidate, error) {
	rows, err := s.evaluateEligibility(tx, estateID)
	if err != nil {
		return nil, err
	}
	if len(rows) == 0 {
		return nil, fault.ErrNotFound
	}
	c := &rows[0]
	if err := tx.Raw("SELECT COUNT(*) FROM properties WHERE estate_id = ? AND retired_at IS NULL",
		estateID).Scan(&c.Homes).Error; err != nil {
		return nil, fmt.Errorf("count the homes of estate %s: %w", estateID, err)
	}
	for i := range c.Points {
		if c.Points[i].Found == nil {
			continue
		}
		papers, err := files.List(tx, FindingPapers(estateID, c.Points[i].Aspect))
		if err != nil {
			return nil, err
		}
		c.Points[i].Files = slicex.Map(papers, func(f model.File) string { return f.ID })
	}
	return c, nil
}

// FindingPapers returns the key under which the photos and documents of an eligibility finding (排查记录) are attached.
func FindingPapers(estateID string, aspect project.Aspect) model.About {
	return model.About{Type: "estate_finding", ID: estateID + "/" + string(aspect)}
}

// NewFinding is the input for staff's finding on one eligibility condition (排查记录). The answer Unknown deletes the
// finding.
type NewFinding struct {
	Aspect project.Aspect `json:"aspect" enum:"poor_conditions,facilities_missing,worn,management_missing,strong_complaints,shanty_town,rebuilding,self_built,urban_village"`
	Answer project.Answer `json:"answer" enum:"@finding" doc:"the answer to the condition; unknown withdraws an earlier finding"`
	Words  string         `json:"words,omitempty" maxLength:"500" doc:"the evidence for the finding, as text; required if answer is yes or no"`
	Files  []string       `json:"file_ids,omitempty" maxItems:"20"`
}

// RecordFindings stores staff's findings on an estate's eligibility (排查记录). Findings on other conditions are unchanged.
func (s *Service) RecordFindings(ctx context.Context, caller model.Caller, e *model.Estate,
	found []NewFinding) (*Candidate, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*Candidate, error) {
		if err := s.DB.LockRows(tx, "estates", "id = ?", e.ID); err != nil {
			return nil, err
		}
		before, err := s.readCandidate(tx, e.ID)
		if err != nil {
			return nil, err
		}
		for i, f := range found {
			if err := s.recordFinding(tx, caller, e, f, fmt.Sprintf("body.findings[%d]", i)); err != nil {
				return nil, err
			}
		}
		if err := figurelog.Record(tx, figurelog.Estate, e.ID); err != nil {
			return nil, err
		}
		err = s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.EnterFindings, Verb: "find",
			ObjectType: "estate", ObjectID: e.ID, AreaCode: e.AreaCode})
		if err != nil {
			return nil, err
		}
		if err := s.FollowAct(ctx, tx, caller, e.ID); err != nil {
			return nil, err
		}
		after, err := s.readCandidate(tx, e.ID)
		if err != nil {
			return nil, err
		}
		return after, s.Corrections.RecordOverwrite(tx, caller, corrections.Overwrite{Table: "estates", ID: e.ID,
			Reason: "修改排查情况", Before: snapshotFindings(before), After: snapshotFindings(after)})
	})
}

func (s *Service) recordFinding(tx *gorm.DB, caller model.Caller, e *model.Estate, f NewFinding, at string) error {
	aspects := slicex.Map(project.Rules, func(r project.Rule) project.Aspect { return r.Aspect })
	aspects = slices.DeleteFunc(aspects, func(a project.Aspect) bool { return a == project.BuiltBefore })
	switch {
	case !slices.Contains(aspects, f.Aspect):
		return fault.UnknownCode(at+".aspect", "没有这一项，建成年份在房屋档案中更正", aspects)
	case f.Answer == project.Unknown:
		err := tx.Exec("DELETE FROM estate_findings WHERE estate_id = ? AND aspect = ?", e.ID, f.Aspect).Error
		if err != nil {
			return fmt.Errorf("take back a finding of estate %s: %w", e.ID, err)
		}
		return files.Discard(tx, FindingPapers(e.ID, f.Aspect))
	case f.Words == "":
		return fault.InvalidField(at+".words", "请写明依据")
	}
	row := model.EstateFinding{EstateID: e.ID, Aspect: f.Aspect, Answer: f.Answer, Words: f.Words, StaffID: caller.ID,
		FoundAt: s.Now()}
	if err := store.Upsert(tx, "note a finding of estate "+e.ID, &row); err != nil {
		return err
	}
	return files.Attach(tx, caller, FindingPapers(e.ID, f.Aspect), f.Files, at+".file_ids")
}
