package reporting

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/complaints"
	"gongdi/service/fault"
	"gongdi/service/store"
)

// ErrShort asks for more of a word.
var ErrShort = fault.New(fault.Invalid, "search_too_short", "请至少输入两个字")

// Hit is one thing that was found.
type Hit struct {
	Kind     string `json:"kind" enum:"estate,home,person,motion,case,scheme,project"`
	ID       string `json:"id" doc:"of a person their home's"`
	Label    string `json:"label" doc:"people are masked"`
	Detail   string `json:"detail,omitempty"`
	EstateID string `json:"estate_id,omitempty"`
}

// SearchKinds are what can be looked for, in the order in which it is shown.
var SearchKinds = []string{"estate", "home", "person", "motion", "case", "scheme", "project"}

// rights are what a member of staff needs to be shown a kind. The grid reads no
// lists of homes or motions but those of its own buildings.
var rights = map[string]model.Right{
	"estate": model.ReadMotions, "home": model.ReadVoters, "person": model.RevealPerson, "motion": model.ReadMotions,
	"case":   model.ReadComplaints,
	"scheme": model.ReadSchemes, "project": model.ReadProjects,
}

// gridEstates narrows to the estates of a member of the grid, by a column that holds an estate's id.
const gridEstates = ` AND (? = '' OR %s IN (SELECT b.estate_id FROM staff_buildings g
JOIN buildings b ON b.id = g.building_id WHERE g.staff_id = ?))`

// withoutSpaces is a text without its spaces, as what is looked for is.
const withoutSpaces = "REPLACE(REPLACE(%s, ' ', ''), '　', '')"

// searchQuery finds a kind by one word in the caller's area. Its arguments are the area (as
// store.WhereArea gives it), the word, and twice the member of the grid or the department.
func (s *Service) searchQuery(kind string) string {
	switch kind {
	case "estate":
		return `SELECT 'estate' AS kind, e.id, e.name AS label, e.id AS estate_id,
COALESCE((SELECT a.name FROM areas a WHERE a.code = e.area_code), '') AS detail FROM estates e
WHERE e.area_code BETWEEN ? AND ? AND INSTR(e.name, ?) > 0` +
			fmt.Sprintf(gridEstates, "e.id") + " ORDER BY e.name, e.id"
	case "motion":
		return `SELECT 'motion' AS kind, m.id, m.title AS label, m.scope_label AS detail, m.estate_id FROM motions m` +
			s.DB.ForceIndex("motions_of_area") + " WHERE m.area_code BETWEEN ? AND ? AND INSTR(" +
			fmt.Sprintf(withoutSpaces, "m.title") + ", ?) > 0" +
			fmt.Sprintf(gridEstates, "m.estate_id") + " ORDER BY m.created_at DESC, m.id DESC"
	case "scheme":
		return `SELECT 'scheme' AS kind, s.id, v.title AS label, s.scope_label AS detail, s.estate_id FROM schemes s
JOIN scheme_versions v ON v.scheme_id = s.id AND v.version = s.version WHERE s.area_code BETWEEN ? AND ? AND INSTR(` +
			fmt.Sprintf(withoutSpaces, "CONCAT(v.title, s.scope_label)") + `, ?) > 0
AND (? = '' OR ? = '') ORDER BY s.created_at DESC, s.id DESC`
	default:
		return `SELECT 'project' AS kind, p.id, p.name AS label, p.number AS detail, p.estate_id FROM projects p
WHERE p.area_code BETWEEN ? AND ? AND INSTR(` + fmt.Sprintf(withoutSpaces, "CONCAT(p.number, p.name)") +
			`, ?) > 0 AND (? = '' OR p.party = ?) ORDER BY p.batch_year DESC, p.number`
	}
}

// Query is what is looked for.
type Query struct {
	Words         string
	Kind          string // one of SearchKinds; without one the first few of each that the caller may see
	EstateID      string // narrows homes to an estate
	Offset, Limit int    // of one kind
}

// Search finds what the caller may see by a few words. More says that there is another page.
func (s *Service) Search(ctx context.Context, caller model.Caller, q Query) (hits []Hit, more bool, _ error) {
	if q.Words = strings.Join(strings.Fields(q.Words), ""); len([]rune(q.Words)) < 2 {
		return nil, false, ErrShort.At("query.q", "至少两个字")
	}
	kinds := []string{q.Kind}
	if q.Kind == "" {
		kinds = slices.DeleteFunc(slices.Clone(SearchKinds), func(k string) bool { return !caller.Role.May(rights[k]) })
		q.Offset, q.Limit = 0, hitsOfEachKind
	} else if !caller.Role.May(rights[q.Kind]) {
		return nil, false, fault.ErrForbidden
	}
	shown := q.Limit
	q.Limit++ // one more tells whether there is another page
	for _, kind := range kinds {
		q.Kind = kind
		found, err := s.searchKind(ctx, caller, q)
		if err != nil {
			return nil, false, err
		}
		hits, more = append(hits, found[:min(shown, len(found))]...), more || len(found) > shown
	}
	return hits, more, nil
}

// hitsOfEachKind is how many hits of each kind are shown together.
const hitsOfEachKind = 5

// mostPeople bounds a search for people, which has no pages: who finds more
// than that is to look in the estate.
const mostPeople = 50

func (s *Service) searchKind(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	switch q.Kind {
	case "home":
		return s.searchHomes(ctx, caller, q)
	case "person":
		return s.searchPeople(ctx, caller, q)
	case "case":
		return s.searchCases(ctx, caller, q)
	}
	narrow := ""
	switch {
	case caller.Role == model.RoleGrid:
		narrow = caller.ID
	case caller.Role == model.RoleDepartment && q.Kind == "project":
		narrow = caller.Department
	}
	var rows []Hit
	_, args := store.WhereArea("", caller.AreaCode)
	args = append(args, searchWord(q.Kind, q.Words), narrow, narrow, q.Limit, q.Offset)
	if err := s.DB.Read(ctx).Raw(s.searchQuery(q.Kind)+" LIMIT ? OFFSET ?", args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("search for a %s: %w", q.Kind, err)
	}
	return rows, nil
}

// shortDoor is a door as people say it: 1-2-301 for 1栋2单元301.
var shortDoor = regexp.MustCompile(`([0-9A-Za-z]+)-([0-9]+)-([0-9]+)$`)

// searchWord is a text as the names of a kind are kept.
func searchWord(kind, q string) string {
	folded := rule.PlaceName(q)
	switch {
	case folded == "":
		return q
	case kind == "estate":
		return folded
	case kind == "home":
		return rule.WithoutZeros(shortDoor.ReplaceAllString(folded, "${1}栋${2}单元${3}"))
	}
	return q
}

func (s *Service) searchPeople(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	found, err := s.Registry.FindPeople(ctx, caller, q.Words, mostPeople)
	if err != nil {
		return nil, err
	}
	var hits []Hit
	for _, f := range found[min(q.Offset, len(found)):min(q.Offset+q.Limit, len(found))] {
		hits = append(hits, Hit{Kind: "person", ID: f.PropertyID, Label: f.NameMasked, Detail: f.Estate + f.Label,
			EstateID: f.EstateID})
	}
	return hits, nil
}

func (s *Service) searchCases(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	rows, _, err := s.Complaints.List(ctx, caller, complaints.Filter{Query: q.Words, Offset: q.Offset, Limit: q.Limit})
	var refusal *fault.Error
	if errors.As(err, &refusal) {
		return nil, nil // no number, ticket or name: nothing is called so
	}
	if err != nil {
		return nil, err
	}
	var hits []Hit
	for i := range rows {
		hits = append(hits, Hit{Kind: "case", ID: rows[i].ID, Label: rows[i].Number,
			Detail: complaints.KindWords[rows[i].Kind], EstateID: rows[i].EstateID})
	}
	return hits, nil
}
