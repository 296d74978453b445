package reporting

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/lift"
	"gongdi/model/rule/project"
	"gongdi/model/rule/way"
	"gongdi/service/projects"
	"gongdi/service/support/access"
	"gongdi/service/voting"
)

// BoardFilter selects rows of the progress board (进展表). A Limit of 0 returns all rows.
type BoardFilter struct {
	Area          model.Area
	Stage, Zone   string
	ConsentState  project.ConsentState // empty for all
	ConsentGroup  project.ConsentGroup // empty for all
	EstateIDs     []string             // empty for all
	Offset, Limit int
}

// Board is a page of the progress board (进展表) of an area's estates or lifts, with the rows that need attention first.
// It names no person and no home.
type Board struct {
	AsOf           time.Time
	Rows           []*BoardRow
	Total          int            // number of rows that match the filter, on all pages
	Stages         map[string]int // rows in each stage, before filtering by stage and consent
	Estates, Lifts int
	Parts          []model.Area // the streets or communities directly below the caller's own area
	Zones          []string     // the zones (片区) of the area's estates

	// The remaining fields are nil on the board of lifts.
	Groups   map[project.ConsentGroup]int // estates in each group, before filtering by consent
	Summary  *BoardSummary                // before filtering by stage and consent
	Selected *BoardSummary                // of the estates that match the whole filter
}

// BoardRow is one row of the progress board (进展表): an estate, or a stairwell's lift.
type BoardRow struct {
	EstateID   string `json:"estate_id"`
	UnitID     string `json:"unit_id,omitempty" doc:"for a lift: the id of its stairwell"`
	LiftPlanID string `json:"lift_plan_id,omitempty" doc:"for a lift: the id of the plan variant that represents its stairwell"`
	Name       string `json:"name"`
	Street     string `json:"street"`
	Community  string `json:"community" doc:"the name of the estate's community; empty if the estate belongs to none"`
	Homes      int64  `json:"homes" doc:"the number of homes (房屋); an estate's include shops and parking spaces"`
	Incomplete int64  `json:"incomplete,omitempty" doc:"the number of the estate's homes whose data is incomplete"`

	Stage     string                `json:"stage" doc:"the code of the stage, the same as in the way (进展) of the estate or the lift"`
	StageName string                `json:"stage_name" doc:"the label of the stage; a lift that is done without a recorded inspection (监督检验) is labelled 已结算" example:"施工"`
	Since     *quantity.Date        `json:"since" format:"date" nullable:"true" doc:"the day on which the stage began"`
	WorksDone *quantity.BasisPoints `json:"works_done_bp,omitempty" doc:"for an estate during its works: the progress of the works, in basis points"`

	Paid    *quantity.BasisPoints `json:"paid_bp" nullable:"true" doc:"counted_fen as a share of asked_fen, in basis points; null if nothing is asked"`
	Asked   quantity.Fen          `json:"asked_fen" doc:"the amount, in fen, asked by an estate's open and closed collections, or asked of a lift's homes once one of them has signed"`
	Counted quantity.Fen          `json:"counted_fen" doc:"the total of the homes' booked payments, in fen, counting each home up to the amount asked of it"`

	Lifts int `json:"lifts,omitempty" doc:"for an estate: the number of its stairwells whose lift has not been given up"`

	PaidWithoutWorks bool `json:"paid_without_works,omitempty" doc:"for a lift that has not been given up: true if at least half of its cost is spent and no works are recorded" example:"true"`

	OverdueCollections []string `json:"overdue_collection_ids,omitempty" doc:"the ids of the running collections that are past their due date and below their target"`

	WaitingOffers int64 `json:"waiting_offers,omitempty" doc:"the number of households' voluntary offers (自愿出资出力) that await a clerk's confirmation"`

	OverdueCases *int64 `json:"overdue_cases" nullable:"true" doc:"the number of the estate's overdue cases; null for a lift, because cases belong to estates"`
	DangerCases  int64  `json:"danger_cases,omitempty" doc:"the number of open cases that report a danger (险情)"`
	LateProblems int64  `json:"late_problems,omitempty" doc:"the number of the project's problems that are past their due date"`
	ProjectID    string `json:"project_id,omitempty"`
	Zone         string `json:"zone,omitempty" doc:"the name of the zone (片区) of the project in project_id"`

	ConsentState project.ConsentState `json:"consent_state" enum:"@consent_state" example:"passed" doc:"whether the residents have consented, whatever the source. A disputed result counts as running; not_asked covers any other estate without a verdict, and bar says why"`
	ConsentGroup project.ConsentGroup `json:"consent_group,omitempty" enum:"@consent_group" example:"scheme_passed" doc:"for an estate: the one count of the board that it is in. A stopped estate is stopped, whatever its consent; unrecorded means that the works have begun or ended without any consent on record"`
	Refusal      string               `json:"refusal,omitempty" example:"同意不足2/3" doc:"the reason why the vote or survey on consent did not pass, while that needs attention"`
	DoubtedID    string               `json:"doubted_motion_id,omitempty" doc:"the id of a vote whose outcome depends on ballots that owners deny having cast, or on phone answers that staff replaced"`

	Bar          *ConsentBar   `json:"bar,omitempty" doc:"the source and the figures behind consent_state; omitted if the residents were not asked"`
	BuildingBars []*ConsentBar `json:"building_bars,omitempty" doc:"the consent figures of each building, if the source in bar is buildings"`

	Poll             *BoardPoll   `json:"poll,omitempty" doc:"the estate's willingness poll (意愿征询), until it is sealed"`
	Survey           *BoardSurvey `json:"survey,omitempty" doc:"the latest published survey that has an overall satisfaction question"`
	IsResultUnposted bool         `json:"result_unposted,omitempty" doc:"true if, for the estate or one of its buildings, the latest result of a vote on a scheme, or else of a willingness poll, has not been announced in a notice"`

	Next      *BoardStep     `json:"-"`
	Consent   *BoardConsent  `json:"-"`
	Rate      *projects.Rate `json:"-"`
	Money     *collect.Dues  `json:"-"`
	LiftMoney *collect.Dues  `json:"-"`

	step     *way.Step
	project  *projects.View // nil if the estate has none, or it is stopped
	vote     voting.VoteState
	shown    project.Consent  // the row's consent result; of an estate, projects.Consents.Shown
	asking   *project.Consent // a running or inconclusive survey to display instead of shown
	reported project.Consent  // the consent to display: asking if set, otherwise shown, with its turnout
	running  []*model.Motion  // the running votes whose results the row's consents await
	sealed   []*model.Motion  // the sealed votes on which the row's consents are based
}

// doubtedWords is the progress board's warning that a vote's outcome could be changed by ballots that staff replaced or
// owners denied casting.
const doubtedWords = "改录或被否认的票足以改变结论"

// BoardStep is a row's next step on the progress board. It omits the step's explanation, which may name homes.
type BoardStep struct {
	Code     string        `json:"code"`
	Title    string        `json:"title"`
	Role     way.Role      `json:"role" enum:"community,street"`
	Waiting  bool          `json:"waiting" doc:"true if the step only waits for time to pass or for residents to act"`
	DueOn    quantity.Date `json:"due_on,omitempty" format:"date"`
	Overdue  bool          `json:"overdue"`
	TargetID string        `json:"target_id,omitempty"`
	Link     string        `json:"link,omitempty" doc:"the console address where the step is done; omitted if the caller cannot do the step"`

	Departments []string `json:"departments,omitempty" doc:"the names of the project's departments, if they can also do the step"`
}

func (s *Service) newBoardStep(step *way.Step, caller model.Caller) *BoardStep {
	if step == nil {
		return nil
	}
	shown := &BoardStep{Code: step.Code, Title: step.Title, Role: step.Role, Waiting: step.Waiting, DueOn: step.DueOn,
		Overdue: step.IsOverdue(quantity.DateOf(s.Now())), TargetID: step.TargetID,
		Departments: step.Departments}
	if step.IsFor(way.Role(caller.Role)) {
		shown.Link = step.Link
	}
	return shown
}

// addChecklistSteps makes the next step of each row as specific as on the page of its estate or lift. Only a step that
// waits for the residents of a vote or survey changes its title by its checklist.
func (s *Service) addChecklistSteps(ctx context.Context, caller model.Caller, rows []*BoardRow) error {
	updated := map[string]*way.Step{} // by TargetID, because several estates may wait for one survey
	for _, row := range rows {
		if row.step == nil || !row.step.FollowsChecklist() {
			continue
		}
		if updated[row.step.TargetID] == nil {
			if _, _, err := s.ApplyChecklist(ctx, caller, row.step); err != nil {
				return err
			}
			updated[row.step.TargetID] = row.step
		}
		row.Next = s.newBoardStep(updated[row.step.TargetID], caller)
	}
	return nil
}

func (r *BoardRow) setStage(code, words string, since quantity.Date) {
	r.Stage = code
	r.StageName = words
	if since != "" {
		r.Since = &since
	}
}

func (r *BoardRow) hasLateCases() bool { return r.OverdueCases != nil && *r.OverdueCases > 0 }

// hasLateWork reports whether the next step, or a problem of the project, is past its date.
func (r *BoardRow) hasLateWork() bool {
	isStepLate := r.Next != nil && r.Next.Overdue
	return isStepLate || r.LateProblems > 0
}

func (r *BoardRow) hasOverdue() bool {
	return r.hasLateCases() || r.hasLateWork() || len(r.OverdueCollections) > 0
}

// findShortVote returns the running vote of a progress board (进展表) row if it has not reached its quorum, otherwise nil.
func (r *BoardRow) findShortVote() *BoardConsent {
	if r.Bar != nil && r.Bar.running != nil && r.Bar.running.AtRisk {
		return r.Bar.running
	}
	if r.Consent != nil && r.Consent.AtRisk {
		return r.Consent
	}
	return nil
}

func (r *BoardRow) isAtRisk() bool { return r.findShortVote() != nil }

var endedStages = []string{string(project.StageDone), string(project.StageStopped), string(project.StageNotEligible),
	string(lift.GivenUp)}

// rankAttention returns the sort rank of a row of the progress board (进展表). The rows that need attention most, such as
// those with a dangerous complaint (险情), have the lowest rank.
func (r *BoardRow) rankAttention() int {
	switch {
	case r.DangerCases > 0:
		return 0
	case r.isAtRisk():
		return 1
	case r.hasOverdue(), r.PaidWithoutWorks:
		return 2
	case r.Refusal != "", r.DoubtedID != "":
		return 3
	case slices.Contains(endedStages, r.Stage):
		return 6
	case r.Since == nil:
		return 5
	}
	return 4
}

// needsAttention reports whether the row counts under 需要关注.
func (r *BoardRow) needsAttention() bool { return r.rankAttention() <= 3 }

// compareAttention orders rows of the progress board (进展表), the most urgent first. Among equally urgent rows, the one
// that has been in its stage longest comes first.
func compareAttention(a, b *BoardRow) int {
	unknown := new(quantity.Date("9999-12-31"))
	return cmp.Or(a.rankAttention()-b.rankAttention(), cmp.Compare(*cmp.Or(a.Since, unknown), *cmp.Or(b.Since, unknown)),
		cmp.Compare(a.Name, b.Name), cmp.Compare(a.EstateID, b.EstateID), cmp.Compare(a.UnitID, b.UnitID))
}

func (f BoardFilter) admitsStage(row *BoardRow) bool { return f.Stage == "" || row.Stage == f.Stage }

func (f BoardFilter) admitsConsent(row *BoardRow) bool {
	hasState := f.ConsentState == "" || row.ConsentState == f.ConsentState
	hasGroup := f.ConsentGroup == "" || row.ConsentGroup == f.ConsentGroup
	return hasState && hasGroup
}

// selectPage counts the rows by stage, then filters and sorts them, and stores the requested page in b. It returns the
// matching rows of all pages.
func (b *Board) selectPage(rows []*BoardRow, f BoardFilter) []*BoardRow {
	for _, row := range rows {
		b.Stages[row.Stage]++
	}
	rows = slices.DeleteFunc(rows, func(row *BoardRow) bool { return !f.admitsStage(row) || !f.admitsConsent(row) })
	slices.SortFunc(rows, compareAttention)
	b.Total = len(rows)
	b.Rows = rows[min(f.Offset, len(rows)):]
	if f.Limit > 0 {
		b.Rows = b.Rows[:min(f.Limit, len(b.Rows))]
	}
	return rows
}

const (
	isOnBoard      = "e.area_code BETWEEN ? AND e.retired_at IS NULL AND e.name <> '" + TrialEstate + "'"
	estatesOnBoard = "SELECT e.id, e.name, e.area_code FROM estates e WHERE " + isOnBoard
	liftsOnBoard   = "SELECT COUNT(DISTINCT l.unit_id) FROM lift_plans l JOIN estates e ON e.id = l.estate_id WHERE " +
		isOnBoard
)

// beginBoard returns a progress board (进展表) without rows, and a row for each of the area's estates with only its ID,
// name and location filled in. Retired (注销) estates and the trial estate are left out.
func (s *Service) beginBoard(ctx context.Context, caller model.Caller, area string) (*Board, []*BoardRow, error) {
	db := s.DB.Read(ctx)
	var estates []Estate
	if err := db.Raw(estatesOnBoard, access.Area(area)).Scan(&estates).Error; err != nil {
		return nil, nil, fmt.Errorf("list the estates of area %s: %w", area, err)
	}
	board := &Board{AsOf: s.Now(), Stages: map[string]int{}, Estates: len(estates)}
	if err := db.Raw(liftsOnBoard, access.Area(area)).Scan(&board.Lifts).Error; err != nil {
		return nil, nil, fmt.Errorf("count the lifts of area %s: %w", area, err)
	}
	var areas []model.Area
	if err := db.Raw("SELECT code, name, type, parent FROM areas ORDER BY code").Scan(&areas).Error; err != nil {
		return nil, nil, fmt.Errorf("list the areas: %w", err)
	}
	byCode := make(map[string]model.Area, len(areas))
	for _, a := range areas {
		byCode[a.Code] = a
		if a.Parent == caller.AreaCode && caller.Covers(a.Code) {
			board.Parts = append(board.Parts, a)
		}
	}
	rows := make([]*BoardRow, len(estates))
	for i, e := range estates {
		rows[i] = &BoardRow{EstateID: e.ID, Name: e.Name, Street: byCode[model.StreetOf(e.AreaCode)].Name}
		if a := byCode[e.AreaCode]; a.Type == model.Community {
			rows[i].Community = a.Name
		}
	}
	return board, rows, nil
}
