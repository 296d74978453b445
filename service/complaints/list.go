package complaints

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"
	"unicode"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
	"gongdi/service/registry"
	"gongdi/service/store"
)

// Work is a list that the office works through.
type Work string

// The work lists.
const (
	AllWork      Work = ""
	WorkMine     Work = "mine" // what waits for the caller: to accept, assign, decide; or to take and answer
	WorkDueToday Work = "due_today"
	WorkOverdue  Work = "overdue"
	WorkReturned Work = "returned"
	WorkReopened Work = "reopened"
	WorkJoint    Work = "joint_meeting"
	WorkDanger   Work = "danger"
)

// Filter narrows a list of cases, and the statistics of the same.
type Filter struct {
	Status     complaint.State
	Department string
	Category   string
	EstateID   string
	PropertyID string // reported by whoever is tied to this home
	Named      bool   // only where the filer left a number to call
	Area       string // exactly this area, none below it
	Kind       model.CaseKind
	Overdue    *bool
	Work       Work
	Query      string // a number, a ticket of the 12345 centre, a block, a part of an estate's or department's name
	From       quantity.Date
	Until      quantity.Date // the last day
	Offset     int
	Limit      int

	words *wordMatches // of a Query in Chinese; set by matchWords
}

// caseSource is a query of cases without its columns: FROM … WHERE ….
type caseSource struct {
	from string
	args []any
}

func casesInArea(caller model.Caller) caseSource {
	return caseSource{"FROM complaints c WHERE c.area_code LIKE ?", []any{caller.AreaCode + "%"}}
}

func (w *caseSource) addCondition(condition string, args ...any) {
	w.from, w.args = w.from+" AND "+condition, slices.Concat(w.args, args)
}

// isByDeadline reports whether a list is one that is worked through: its cases are in few states.
func (f Filter) isByDeadline() bool {
	return f.Work != AllWork || f.Overdue != nil && *f.Overdue || f.Status.Open()
}

// isNumber reports whether a query is for a case's number or a ticket.
func isNumber(query string) bool {
	return query != "" && !strings.ContainsFunc(query, func(r rune) bool { return r > unicode.MaxASCII })
}

// chooseIndex names the index that has a list's cases together, with what narrows it. Left to
// themselves both engines may walk all cases in the list's order to find a few. It is empty
// where a key finds them.
func chooseIndex(caller model.Caller, f Filter) string {
	switch {
	case f.PropertyID != "" || isNumber(f.Query):
		return ""
	case f.EstateID != "" || f.words != nil && f.words.fewEstates:
		return "complaints_of_estate"
	case f.isByDeadline():
		return "complaints_open"
	case f.Query == "" && (f.Department != "" || caller.Role == model.RoleDepartment):
		return "complaints_of_department"
	case f.Query != "" || f.Overdue != nil:
		return "complaints_searched"
	}
	return "complaints_by_month"
}

// visibleCases are those of a list that the caller may see. A department's are two that
// never meet, what it leads and what it helps with: so each has its index.
func (s *Service) visibleCases(db *gorm.DB, caller model.Caller, f Filter) ([]caseSource, error) {
	// The plus keeps SQLite from preferring the department's index to a key.
	all, leads := casesInArea(caller), "+c.department_code = ?"
	if index := chooseIndex(caller, f); index != "" {
		areas, err := s.DB.ListValues(db, "complaints", "area_code", caller.AreaCode)
		if err != nil {
			return nil, err
		}
		all = caseSource{"FROM complaints c" + s.DB.ForceIndex(index) + " WHERE c.area_code IN ?", []any{areas}}
		leads = "c.department_code = ?"
		if f.From != "" {
			all.addCondition("c.filed_month >= ?", f.From[:7])
		}
		if f.Until != "" {
			all.addCondition("c.filed_month <= ?", f.Until[:7])
		}
	}
	if caller.Role != model.RoleDepartment {
		return []caseSource{s.selectCases(all, caller, f)}, nil
	}
	helps := caseSource{`FROM complaint_handlers h CROSS JOIN complaints c ON c.id = h.complaint_id
WHERE h.department_code = ? AND h.lead_part = 0 AND c.area_code LIKE ?`,
		[]any{caller.Department, caller.AreaCode + "%"}}
	all.addCondition(leads, caller.Department)
	return []caseSource{s.selectCases(all, caller, f), s.selectCases(helps, caller, f)}, nil
}

// selectCases narrows cases by a filter, for a list and for the statistics over it.
func (s *Service) selectCases(source caseSource, caller model.Caller, f Filter) caseSource {
	q := &source
	for _, c := range []struct{ column, value string }{
		{"c.status", string(f.Status)}, {"c.department_code", f.Department}, {"c.category_code", f.Category}, {"c.estate_id",
			f.EstateID}, {"c.area_code", f.Area}, {"c.kind", string(f.Kind)},
	} {
		if c.value != "" {
			q.addCondition(c.column+" = ?", c.value)
		}
	}
	if f.Named {
		q.addCondition("c.anonymous = FALSE")
	}
	if f.PropertyID != "" {
		q.addCondition("c.resident_id IN (SELECT b.resident_id FROM "+registry.ActiveBindings+
			" b WHERE b.property_id = ?)", s.Now(), f.PropertyID)
	}
	now := s.Now()
	if f.Overdue != nil && *f.Overdue || f.Work == WorkOverdue {
		q.addCondition("c.status IN ? AND c.due_at < ?", openStates(), now)
	} else if f.Overdue != nil {
		q.addCondition("NOT (c.status IN ? AND c.due_at < ?)", openStates(), now)
	}
	if f.words != nil {
		q.addCondition(f.words.condition, f.words.args...)
	} else if f.Query != "" {
		q.addCondition("(c.number = ? OR c.ticket = ?)", f.Query, f.Query)
	}
	if f.From != "" {
		q.addCondition("c.filed_at >= ?", f.From.Start().UTC())
	}
	if f.Until != "" {
		q.addCondition("c.filed_at < ?", f.Until.AddDays(1).Start().UTC())
	}
	q.limitToWork(caller, f.Work, now)
	return source
}

// wordMatches is the condition that a case is of a block, ticket, estate or department that a query names.
type wordMatches struct {
	condition  string
	args       []any
	fewEstates bool // it names nothing but these, whose own index finds the cases soonest
}

// mostFewEstates is up to how many estates are few.
const mostFewEstates = 20

// matchWords looks up what a query in Chinese names, so that no text is searched in each case.
// What residents wrote is encrypted and not searched.
func (s *Service) matchWords(db *gorm.DB, caller model.Caller, query string) (*wordMatches, error) {
	if query == "" || isNumber(query) {
		return nil, nil
	}
	var estates, tickets, blocks []string
	inArea, codes := store.WhereArea("area_code", cmp.Or(model.StreetOf(caller.AreaCode), caller.AreaCode))
	byName := "SELECT id FROM estates WHERE " + inArea + " AND INSTR(name, ?) > 0"
	departments, err := s.DB.ListValues(db, "complaints", "department_name", "")
	err = errors.Join(err,
		db.Raw(byName, append(codes, query)...).Scan(&estates).Error,
		db.Raw("SELECT ticket FROM complaints WHERE ticket = ? LIMIT 1", query).Scan(&tickets).Error)
	if err != nil {
		return nil, fmt.Errorf("find what a query of cases names: %w", err)
	}
	departments = slices.DeleteFunc(departments, func(name string) bool { return !strings.Contains(name, query) })
	if strings.HasSuffix(query, "栋") { // see buildingIn
		blocks = []string{query}
	}
	m := &wordMatches{fewEstates: len(estates) <= mostFewEstates && len(departments)+len(tickets)+len(blocks) == 0}
	var terms []string
	for _, c := range []struct {
		column string
		values []string
	}{{"c.department_name", departments}, {"c.building", blocks}, {"c.ticket", tickets}} {
		if len(c.values) > 0 {
			terms, m.args = append(terms, c.column+" IN ? OR "), append(m.args, c.values)
		}
	}
	m.condition, m.args = "("+strings.Join(terms, "")+"c.estate_id IN ?)", append(m.args, estates)
	return m, nil
}

func (w *caseSource) limitToWork(caller model.Caller, work Work, now time.Time) {
	switch work {
	case WorkMine:
		w.limitToCaller(caller)
	case WorkDueToday:
		today := quantity.DateOf(now)
		w.addCondition("c.status IN ? AND c.due_at >= ? AND c.due_at < ?", openStates(), today.Start().UTC(),
			today.AddDays(1).Start().UTC())
	case WorkReturned:
		w.addCondition("c.status = ?", complaint.Returned)
	case WorkReopened:
		w.addCondition("c.reopened > 0 AND c.status IN ?", openStates())
	case WorkJoint:
		w.addCondition("c.status IN ? AND c.alerts >= ?", openStates(), len(model.AlertKinds))
	case WorkDanger:
		w.addCondition("c.danger <> '' AND c.status IN ?", openStates())
	case AllWork, WorkOverdue:
	}
}

func (w *caseSource) limitToCaller(caller model.Caller) {
	switch caller.Role {
	case model.RoleDepartment:
		w.addCondition("c.status IN ?", openStates())
		w.addCondition(`EXISTS (SELECT 1 FROM complaint_handlers p WHERE p.complaint_id = c.id AND p.department_code = ?
AND p.state <> 'answered')`, caller.Department)
	case model.RoleCommunity:
		w.addCondition("c.status IN ?", []complaint.State{complaint.Rated, complaint.NotRated})
	case model.RoleStreet, model.RoleGrid, model.RoleCounty, model.RoleAuditor, model.RoleAdmin:
		withDepartment := []complaint.State{complaint.Assigned, complaint.Taken, complaint.InProgress}
		w.addCondition("c.status IN ?", append([]complaint.State{complaint.Submitted, complaint.Accepted,
			complaint.Returned, complaint.ExtensionAsked, complaint.Reopened}, withDepartment...))
		w.addCondition("(c.status NOT IN ? OR c.department_code = ?)", withDepartment, model.StreetDepartment)
	}
}

func openStates() []complaint.State {
	return slices.DeleteFunc(slices.Clone(complaint.States), func(s complaint.State) bool { return !s.Open() })
}

// ListedCase is a case in a list. Its words are shown by Open alone.
type ListedCase struct {
	model.Complaint
	Estate       string
	CategoryName string
	Gist         string // the first words; of a neighbour's case its kind and block
	Joins        bool   // it is a neighbour's, whom the reader joined
}

// AsksForRating reports whether a case of ListMine waits for its reader's word
// on the answer.
func (l *ListedCase) AsksForRating(now time.Time) bool {
	if l.Joins {
		return asksNeighbour(l.Status, &model.ComplaintJoin{RatedAt: l.RatedAt})
	}
	return slices.Contains(l.Facts().Allowed(now), complaint.Rate)
}

// gistMost is how many characters a list shows of what somebody wrote.
const gistMost = 40

const categoryLabels = "SELECT code, label FROM complaint_categories WHERE " + validOnDay

// describeRows adds what a row is recognised by: its category and first words.
func (s *Service) describeRows(ctx context.Context, caller model.Caller, rows []ListedCase) error {
	if len(rows) == 0 {
		return nil
	}
	var categories []struct{ Code, Label string }
	today := quantity.DateOf(s.Now())
	if err := s.DB.Read(ctx).Raw(categoryLabels, today, today).Scan(&categories).Error; err != nil {
		return fmt.Errorf("read the labels of categories: %w", err)
	}
	labels := make(map[string]string, len(categories))
	for _, c := range categories {
		labels[c.Code] = c.Label
	}
	for i := range rows {
		rows[i].CategoryName = labels[rows[i].CategoryCode]
		words, err := s.Vault.Reveal(caseWords, rows[i].Words)
		if err != nil {
			return fmt.Errorf("read case %s: %w", rows[i].ID, err)
		}
		if caller.Kind == model.StaffSession {
			words = maskNumbers(words)
		}
		rows[i].Gist = words
		if runes := []rune(words); len(runes) > gistMost {
			rows[i].Gist = string(runes[:gistMost]) + "…"
		}
	}
	return nil
}

// List is a page of what the caller may see: what is late first where a list
// is worked through, else the newest first. On a work list dangers go before all.
func (s *Service) List(ctx context.Context, caller model.Caller, f Filter) ([]ListedCase, int64, error) {
	db := s.DB.Read(ctx)
	if f.Offset < shallowRows && f == (Filter{Offset: f.Offset, Limit: f.Limit}) && caller.Role != model.RoleDepartment {
		inArea, codes := store.WhereArea("c.area_code", caller.AreaCode)
		total, err := countCases(db, caseSource{"FROM complaints c WHERE " + inArea, codes})
		if err != nil {
			return nil, 0, err
		}
		if total >= manyCases {
			rows, err := s.readCases(ctx, caller, []caseSource{casesInArea(caller)}, newestFirst, f)
			return rows, total, err
		}
	}
	var err error
	if f.words, err = s.matchWords(db, caller, f.Query); err != nil {
		return nil, 0, err
	}
	sources, err := s.visibleCases(db, caller, f)
	switch {
	case err != nil:
		return nil, 0, err
	case f.Work != AllWork:
		return s.listCases(ctx, caller, sources, "c.danger = '', c.due_at, c.id", f)
	case f.isByDeadline():
		return s.listCases(ctx, caller, sources, "c.due_at, c.id", f)
	case chooseIndex(caller, f) == "":
		return s.listCases(ctx, caller, sources, newestFirst, f)
	}
	return s.listByMonths(ctx, caller, sources, f)
}

const newestFirst = "c.filed_at DESC, c.id DESC"

// Among all cases of an area that has manyCases, the first shallowRows are found soonest by
// walking the index of the newest.
const shallowRows, manyCases = 200, 2000

// listByMonths counts cases month by month, and puts only the months of the page in order.
func (s *Service) listByMonths(ctx context.Context, caller model.Caller, sources []caseSource,
	f Filter) ([]ListedCase, int64, error) {
	sizes, monthsOf := map[string]int{}, make([][]string, len(sources))
	for i, of := range sources { // grouped in the order of the index, which needs no sorting
		query := "SELECT c.filed_month AS id, COUNT(*) AS size " + of.from + " GROUP BY c.area_code, c.filed_month"
		var counts []store.Section
		if err := s.DB.Read(ctx).Raw(query, of.args...).Scan(&counts).Error; err != nil {
			return nil, 0, fmt.Errorf("count cases by month: %w", err)
		}
		for _, c := range counts {
			sizes[c.ID], monthsOf[i] = sizes[c.ID]+c.Size, append(monthsOf[i], c.ID)
		}
	}
	var months []store.Section
	for _, month := range slices.Backward(slices.Sorted(maps.Keys(sizes))) {
		months = append(months, store.Section{ID: month, Size: sizes[month]})
	}
	onPage, offset, total := store.FindSections(months, f.Offset, f.Limit)
	if len(onPage) == 0 {
		return nil, total, nil
	}
	var read []caseSource
	for i, of := range sources {
		if slices.ContainsFunc(onPage, func(month string) bool { return slices.Contains(monthsOf[i], month) }) {
			of.addCondition("c.filed_month IN ?", onPage)
			read = append(read, of)
		}
	}
	rows, err := s.readCases(ctx, caller, read, newestFirst, Filter{Offset: offset, Limit: f.Limit})
	return rows, total, err
}

// ListMine is a page of a resident's own cases and of those that they joined,
// the newest first.
func (s *Service) ListMine(ctx context.Context, caller model.Caller, offset, limit int) ([]ListedCase, int64, error) {
	own := caseSource{"FROM complaints c WHERE c.resident_id = ?", []any{caller.ID}}
	joined := caseSource{"FROM complaint_joins j JOIN complaints c ON c.id = j.complaint_id WHERE j.resident_id = ? AND " +
		visibleToNeighbour, []any{caller.ID, s.Now()}}
	rows, total, err := s.listCases(ctx, caller, []caseSource{own, joined}, newestFirst,
		Filter{Offset: offset, Limit: limit})
	if err != nil {
		return nil, 0, err
	}
	var joins []model.ComplaintJoin
	if err := s.DB.Read(ctx).Raw("SELECT * FROM complaint_joins WHERE resident_id = ?",
		caller.ID).Scan(&joins).Error; err != nil {
		return nil, 0, fmt.Errorf("read what a resident joined: %w", err)
	}
	for i := range rows {
		for j := range joins {
			if l := &rows[i]; l.ID == joins[j].ComplaintID && l.ResidentID != caller.ID {
				l.Joins, l.Gist = true, "我也遇到："+l.CategoryName+" "+l.Building
				ownRating(&l.Complaint, &joins[j])
			}
		}
	}
	return rows, total, nil
}

func (s *Service) listCases(ctx context.Context, caller model.Caller, sources []caseSource, order string,
	f Filter) ([]ListedCase, int64, error) {
	var read []caseSource
	var total int64
	for _, of := range sources {
		n, err := countCases(s.DB.Read(ctx), of)
		if err != nil {
			return nil, 0, err
		}
		if total += n; n > 0 {
			read = append(read, of)
		}
	}
	if total <= int64(f.Offset) {
		return nil, total, nil
	}
	rows, err := s.readCases(ctx, caller, read, order, f)
	return rows, total, err
}

func countCases(db *gorm.DB, of caseSource) (n int64, _ error) {
	if err := db.Raw("SELECT COUNT(*) "+of.from, of.args...).Scan(&n).Error; err != nil {
		return 0, fmt.Errorf("count cases: %w", err)
	}
	return n, nil
}

const casesByID = `SELECT c.*, COALESCE((SELECT e.name FROM estates e WHERE e.id = c.estate_id), '') AS estate
FROM complaints c WHERE c.id IN ?`

// readCases reads the page that a filter names of the cases of some sources. The database puts
// only their ids in order: whole cases MariaDB would sort in a file.
func (s *Service) readCases(ctx context.Context, caller model.Caller, sources []caseSource, order string,
	f Filter) ([]ListedCase, error) {
	query, args := "SELECT c.id "+sources[0].from, sources[0].args
	if len(sources) > 1 {
		var firsts []string
		args = nil
		for i, of := range sources {
			firsts = append(firsts, fmt.Sprintf("SELECT * FROM (SELECT c.id AS id %s ORDER BY %s LIMIT ?) source%d",
				of.from, order, i))
			args = slices.Concat(args, of.args, []any{f.Offset + f.Limit})
		}
		query = "SELECT c.id FROM (" + strings.Join(firsts, " UNION ALL ") + ") found JOIN complaints c ON c.id = found.id"
	}
	var ids []string
	var rows []ListedCase
	db := s.DB.Read(ctx)
	err := db.Raw(query+" ORDER BY "+order+" LIMIT ? OFFSET ?", slices.Concat(args, []any{f.Limit, f.Offset})...).
		Scan(&ids).Error
	if err == nil && len(ids) > 0 {
		err = db.Raw(casesByID, ids).Scan(&rows).Error
	}
	if err != nil {
		return nil, fmt.Errorf("list cases: %w", err)
	}
	places := make(map[string]int, len(ids))
	for i, id := range ids {
		places[id] = i
	}
	slices.SortFunc(rows, func(a, b ListedCase) int { return places[a.ID] - places[b.ID] })
	return rows, s.describeRows(ctx, caller, rows)
}
