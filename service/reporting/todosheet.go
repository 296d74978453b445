package reporting

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/complaints"
	"gongdi/service/document"
	"gongdi/service/jobs"
	"gongdi/service/registry"
	"gongdi/service/voting/doors"
)

// worklist collects an estate's pending tasks by building, for printing.
type worklist struct {
	only   string // the only building to include; empty for all
	places []document.WorkPlace
}

// findPart returns the table for one kind of task in a building, and creates it on first use.
func (l *worklist) findPart(building, title string, heads []document.WorkHead) *document.WorkPart {
	if l.only != "" && building != l.only {
		return &document.WorkPart{}
	}
	b := slices.IndexFunc(l.places, func(p document.WorkPlace) bool { return p.Label == building })
	if b < 0 {
		b = len(l.places)
		l.places = append(l.places, document.WorkPlace{Label: building})
	}
	place := &l.places[b]
	p := slices.IndexFunc(place.Parts, func(p document.WorkPart) bool { return p.Title == title })
	if p < 0 {
		p = len(place.Parts)
		place.Parts = append(place.Parts, document.WorkPart{Title: title, Heads: heads})
	}
	return &place.Parts[p]
}

func (l *worklist) addWork(building, title string, heads []document.WorkHead, cells ...string) {
	part := l.findPart(building, title, heads)
	part.Rows = append(part.Rows, append([]string{strconv.Itoa(len(part.Rows) + 1)}, cells...))
}

var (
	doorHeads = []document.WorkHead{{Name: "序号", Share: 4, Centred: true}, {Name: "单元", Share: 6}, {Name: "房屋", Share: 13},
		{Name: "业主", Share: 12}, {Name: "情况", Share: 11}, {Name: "走访日期", Share: 8}, {Name: "结果", Share: 9}}
	homeHeads = []document.WorkHead{{Name: "序号", Share: 4, Centred: true}, {Name: "房屋", Share: 16},
		{Name: "说明", Share: 22}, {Name: "办理结果", Share: 14}}
	caseHeads = []document.WorkHead{{Name: "序号", Share: 4, Centred: true}, {Name: "编号", Share: 9}, {Name: "分类", Share: 14},
		{Name: "状态", Share: 9}, {Name: "办结期限", Share: 12}, {Name: "备注", Share: 14}}
)

// TodoSheet writes an A4 PDF of the caller's pending tasks at the homes of an estate, or of one of its buildings. It
// lists the voters to visit, paper ballots to check or settle, residents to verify, open objections, and cases.
// Each building starts a new page.
func (s *Service) TodoSheet(ctx context.Context, caller model.Caller, at *Estate, building string, w io.Writer) error {
	list := &worklist{only: building}
	for _, gather := range []func(context.Context, model.Caller, *Estate, *worklist) error{s.addDoorTasks, s.addHomeTasks,
		s.addCaseTasks} {
		if err := gather(ctx, caller, at, list); err != nil {
			return err
		}
	}
	from, err := s.newProvenance(ctx, caller)
	if err != nil {
		return err
	}
	slices.SortStableFunc(list.places, func(a, b document.WorkPlace) int {
		return strings.Compare(roster.SortKey(a.Label), roster.SortKey(b.Label))
	})
	if err := s.recordExport(ctx, caller, model.ReadTodo, "print", at.AreaCode, at.ID); err != nil {
		return err
	}
	return document.WriteWorklist(w, document.Worklist{Estate: at.Name, From: from, Buildings: list.places})
}

const (
	motionsToWalk = `SELECT * FROM motions WHERE estate_id = ? AND stage = 'published' AND opens_at <= ?
AND (count_until > ? OR hold_reason <> '') ORDER BY closes_at, id`
	pageOfCases = 500
)

func (s *Service) addDoorTasks(ctx context.Context, caller model.Caller, at *Estate, list *worklist) error {
	if !caller.Role.May(model.ReadVoters) {
		return nil
	}
	now := s.Now()
	var motions []model.Motion
	if err := s.DB.Read(ctx).Raw(motionsToWalk, at.ID, now, now).Scan(&motions).Error; err != nil {
		return fmt.Errorf("find the motions of estate %s: %w", at.ID, err)
	}
	for i := range motions {
		m := &motions[i]
		for _, kind := range []doorKind{
			{doors.NotYet, "待入户：" + m.Title, doors.ToVisit, m.ClosesAt.After(now)},
			{doors.Waiting, m.Reword("纸质票待复核：") + m.Title, paperToCheck, caller.Role.May(model.CheckPaper)},
			{doors.Disputed, "同一户的票不一致：" + m.Title, conflictToSettle, caller.Role.May(model.CheckPaper)},
		} {
			if !kind.asked {
				continue
			}
			if err := s.doorsOf(ctx, caller, m, kind, list); err != nil {
				return err
			}
		}
	}
	return nil
}

// doorKind is one kind of door-to-door task for a vote, such as visiting voters or checking paper ballots.
type doorKind struct {
	of        doors.Participation
	title     string
	condition string // the SQL condition on a voter v that the on-screen task list uses
	asked     bool
}

func (s *Service) doorsOf(ctx context.Context, caller model.Caller, m *model.Motion, kind doorKind,
	list *worklist) error {
	counted, err := store.ReadNames(s.DB.Read(ctx),
		"SELECT v.id, v.id FROM roll_voters v WHERE v.motion_id = @motion AND "+kind.condition,
		map[string]any{"motion": m.ID, "staff": caller.ID})
	if err != nil {
		return fmt.Errorf("find the voters that wait in motion %s: %w", m.ID, err)
	}
	all, _, err := s.Voting.Doors.ListFor(ctx, caller, m, doors.Query{MotionID: m.ID, Participation: kind.of,
		Building: list.only, Limit: store.AllRows})
	if err != nil {
		return err
	}
	for some := range slices.Chunk(all, store.IDsAtOnce) {
		ids := slicex.Map(some, func(d doors.Door) string { return d.ID })
		reached, err := s.Voting.Doors.ReadDoorRecords(ctx, m.ID, ids)
		if err != nil {
			return err
		}
		for _, d := range some {
			if counted[d.ID] != "" {
				list.addWork(d.Building, kind.title, doorHeads, d.Unit, jobs.JoinHomes(d), d.OwnersMasked,
					doorWords(kind.of, reached[d.ID]), "", "")
			}
		}
	}
	return nil
}

// VisitWords maps each result of a home visit to its Chinese label.
var VisitWords = map[model.VisitResult]string{
	model.NobodyHome: "没人在家", model.LeftForm: "留了表决票", model.Refused: "不愿参加", model.MovedAway: "已经搬走",
	model.MetOwner: "见到人了",
}

// doorWords returns a home's status text for the printed task list. If the home's paper ballot awaits a check or
// conflicts with its ballot on the phone, the text says so. Otherwise it describes the latest visit or, if there was
// none, says whether the ballot was delivered.
func doorWords(of doors.Participation, r doors.Record) string {
	switch {
	case of == doors.Waiting:
		return "已录入，待复核"
	case of == doors.Disputed:
		return "待业主确认"
	case len(r.Visits) > 0:
		v := r.Visits[0]
		return v.At.In(quantity.Shanghai).Format("1月2日") + VisitWords[v.Result]
	case r.Delivered:
		return "已送达"
	default:
		return "未送达"
	}
}

// homeWork lists the kinds of pending task that call for a visit to a home, with the query for each.
var homeWork = []struct {
	title, says string
	right       model.Right
	rows        string
}{
	{"住户身份待核实", "申请于", model.DecideBindings,
		`SELECT p.label, b.label AS building, x.created_at AS at, '' AS day FROM bindings x
JOIN properties p ON p.id = x.property_id
JOIN buildings b ON b.id = p.building_id WHERE p.estate_id = ? AND ` + registry.AwaitsOffice + `
ORDER BY b.sort_key, p.sort_key, x.id`},
	{"公示异议待处理", "期限", model.WriteNotices,
		`SELECT p.label, b.label AS building, x.at, x.due_on AS day FROM objections x
JOIN properties p ON p.id = x.property_id
JOIN buildings b ON b.id = p.building_id WHERE p.estate_id = ? AND x.status NOT IN ('settled', 'withdrawn',
'unsettled') ORDER BY b.sort_key, p.sort_key, x.id`},
}

func (s *Service) addHomeTasks(ctx context.Context, caller model.Caller, at *Estate, list *worklist) error {
	for _, k := range homeWork {
		if !caller.Role.May(k.right) {
			continue
		}
		var rows []struct {
			Label, Building string
			Day             quantity.Date
			At              time.Time
		}
		if err := s.DB.Read(ctx).Raw(k.rows, at.ID).Scan(&rows).Error; err != nil {
			return fmt.Errorf("list what waits in estate %s: %w", at.ID, err)
		}
		for _, r := range rows {
			day := cmp.Or(r.Day, quantity.DateOf(r.At))
			list.addWork(r.Building, k.title, homeHeads, r.Label, k.says+day.Words(), "")
		}
	}
	return nil
}

const categoryLabels = "SELECT code, label FROM complaint_categories ORDER BY valid_from"

func (s *Service) addCaseTasks(ctx context.Context, caller model.Caller, at *Estate, list *worklist) error {
	if !caller.Role.May(model.ReadComplaints) {
		return nil
	}
	words, err := store.ReadNames(s.DB.Read(ctx), categoryLabels)
	if err != nil {
		return fmt.Errorf("read the categories: %w", err)
	}
	printed := map[string]bool{}
	for _, work := range listCaseWork(caller) {
		w := caseWork[slices.IndexFunc(caseWork, func(w caseList) bool { return w.work == work })]
		rows, err := s.listAllCases(ctx, caller, complaints.Filter{Work: w.work, EstateID: at.ID, TasksOnly: true})
		if err != nil {
			return err
		}
		for i := range rows {
			c := &rows[i]
			if printed[c.ID] {
				continue
			}
			printed[c.ID] = true
			building := cmp.Or(c.Building, "未注明楼栋")
			due := quantity.InstantWords(c.DueAt)
			if w.work == complaints.WorkUnchecked {
				due = c.Unchecked.DueOn().Words()
			}
			if !c.Status.Open() {
				due = "—"
			}
			list.addWork(building, w.label, caseHeads, c.Number, words[c.CategoryCode], complaints.StatusWords[c.Status],
				due, "")
		}
	}
	return nil
}

// listAllCases reads every case that a filter finds, page by page.
func (s *Service) listAllCases(ctx context.Context, caller model.Caller,
	f complaints.Filter) ([]complaints.ListedCase, error) {
	var all []complaints.ListedCase
	for f.Limit = pageOfCases; ; f.Offset += pageOfCases {
		rows, total, err := s.Complaints.List(ctx, caller, f)
		all = append(all, rows...)
		if err != nil || int64(f.Offset+pageOfCases) >= total {
			return all, err
		}
	}
}
