package reporting

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/complaints"
	"gongdi/service/projects"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// ErrQueryTooShort is returned when a search text has fewer than two characters.
var ErrQueryTooShort = fault.New(fault.Invalid, "search_too_short", "请至少输入两个字")

// Hit is one search result.
type Hit struct {
	Kind     string `json:"kind" enum:"estate,home,person,motion,case,scheme,project"`
	ID       string `json:"id" doc:"the id of the object found; for a person, the id of their home"`
	Label    string `json:"label" doc:"the display name of the object found; a person's name is masked"`
	Detail   string `json:"detail,omitempty"`
	EstateID string `json:"estate_id,omitempty"`
	Certain  bool   `json:"certain,omitempty" doc:"true if q identifies this home unambiguously, so that the client may select the home without asking; weaker matches may still be listed"`
}

// SearchKinds lists the kinds of object that can be searched for, in display order.
var SearchKinds = []string{"estate", "home", "person", "motion", "case", "scheme", "project"}

// rights maps each search kind to the right that staff need to see its results. Grid workers (网格员) see only the homes
// of their own buildings, and only the estates that contain those buildings, with their motions.
var rights = map[string]model.Right{
	"estate": model.ReadMotions, "home": model.ReadVoters, "person": model.RevealPerson, "motion": model.ReadMotions,
	"case":   model.ReadComplaints,
	"scheme": model.ReadSchemes, "project": model.ReadProjects,
}

// withoutSpaces is an SQL template that removes the spaces from a text, as they are removed from the search text.
const withoutSpaces = "REPLACE(REPLACE(%s, ' ', ''), '　', '')"

// Search queries for schemes and projects. Each takes the area and the search text; that for projects also takes the
// condition projects.VisibleTo.
var (
	schemesByWord = `SELECT 'scheme' AS kind, s.id, v.title AS label, s.scope_label AS detail, s.estate_id FROM schemes s
JOIN scheme_versions v ON v.scheme_id = s.id AND v.version = s.version WHERE s.area_code BETWEEN ? AND INSTR(` +
		fmt.Sprintf(withoutSpaces, "CONCAT(v.title, s.scope_label)") + ", ?) > 0 ORDER BY s.created_at DESC, s.id DESC"
	projectsByWord = `SELECT 'project' AS kind, p.id, p.name AS label, p.estate_id,
CONCAT(p.number, CASE WHEN p.stopped_on = '' THEN '' ELSE ' 已终止' END) AS detail FROM projects p%s
WHERE p.area_code BETWEEN ? AND INSTR(` + fmt.Sprintf(withoutSpaces, "CONCAT(p.number, p.name)") +
		", ?) > 0 AND ? ORDER BY p.batch_year DESC, p.number"
)

// Query is a search request.
type Query struct {
	Words         string
	Kind          string // one of SearchKinds; if empty, the first few results of each kind that the caller may see
	EstateID      string // restricts a search for homes to one estate
	Offset, Limit int    // paging; used only if Kind is set

	typed string // Words as typed, with its spaces
}

// Search returns the objects that match the query and that the caller may see. more reports whether there are further
// results.
func (s *Service) Search(ctx context.Context, caller model.Caller, q Query) (hits []Hit, more bool, _ error) {
	q.typed = q.Words
	if q.Words = strings.Join(strings.Fields(q.Words), ""); len([]rune(q.Words)) < 2 {
		return nil, false, ErrQueryTooShort.At("query.q", "至少两个字")
	}
	kinds := []string{q.Kind}
	if q.Kind == "" {
		kinds = slices.DeleteFunc(slices.Clone(SearchKinds), func(k string) bool { return !caller.Role.May(rights[k]) })
		q.Offset, q.Limit = 0, hitsOfEachKind
	} else if !caller.Role.May(rights[q.Kind]) {
		return nil, false, fault.ErrForbidden
	}
	shown := q.Limit
	q.Limit++ // Fetch one extra result to find out whether there is another page.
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

// hitsOfEachKind is the number of results of each kind shown when all kinds are searched.
const hitsOfEachKind = 5

// mostPeople is the maximum number of results of a search for people. A user who finds more should search within the
// estate.
const mostPeople = 50

func (s *Service) searchKind(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	switch q.Kind {
	case "estate":
		return s.searchEstates(ctx, caller, q)
	case "home":
		return s.searchHomes(ctx, caller, q)
	case "person":
		return s.searchPeople(ctx, caller, q)
	case "motion":
		return s.searchMotions(ctx, caller, q)
	case "case":
		return s.searchCases(ctx, caller, q)
	}
	query, args := schemesByWord, []any{access.Area(caller.AreaCode), q.Words}
	if q.Kind == "project" {
		query = fmt.Sprintf(projectsByWord, s.DB.ForceIndex("projects_listed"))
		args = append(args, projects.VisibleTo(caller))
	}
	return s.readHits(ctx, q, query, args...)
}

func (s *Service) readHits(ctx context.Context, q Query, query string, args ...any) ([]Hit, error) {
	return store.All[Hit](s.DB.Read(ctx), fmt.Sprint("the hits of kind ", q.Kind), query+" LIMIT ? OFFSET ?",
		append(args, q.Limit, q.Offset)...)
}

func (s *Service) searchEstates(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	inArea, args := access.WhereArea("e.area_code", caller.AreaCode)
	grid := access.GridEstate(caller, "e.id")
	hits, _, err := registry.PageOfEstates[Hit](s.DB.Read(ctx), store.List{
		Columns: "'estate' AS kind, e.id, e.name AS label, e.id AS estate_id, " +
			"COALESCE((SELECT name FROM areas WHERE code = e.area_code), '') AS detail",
		From: "FROM estates e WHERE " + inArea + " AND ? AND e.retired_at IS NULL",
		Args: append(args, grid), Order: "e.name, e.id",
	}, q.typed, registry.Page{Offset: q.Offset, Limit: q.Limit})
	return hits, err
}

// searchMotions finds a word in the titles of the motions that the caller may open, the newest first.
func (s *Service) searchMotions(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	where, args := access.WhereArea("area_code", caller.AreaCode)
	if !caller.Role.May(model.DraftMotions) {
		where += " AND stage <> 'draft'"
	}
	grid := access.GridEstate(caller, "estate_id")
	return s.readHits(ctx, q, "SELECT 'motion' AS kind, id, title AS label, scope_label AS detail, estate_id FROM motions"+
		s.DB.ForceIndex("motions_of_area")+" WHERE "+where+" AND ? AND INSTR("+fmt.Sprintf(withoutSpaces, "title")+
		", ?) > 0 ORDER BY id DESC", append(args, grid, q.Words)...) // IDs increase with time, so this is newest first.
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
	rows, _, err := s.Complaints.List(ctx, caller, complaints.Filter{Query: q.typed, Offset: q.Offset, Limit: q.Limit})
	if err != nil {
		return nil, err
	}
	var hits []Hit
	for i := range rows {
		hits = append(hits, Hit{Kind: "case", ID: rows[i].ID, Label: rows[i].Number,
			Detail: complaints.KindWords[rows[i].Kind] + " " + rows[i].Gist, EstateID: rows[i].EstateID})
	}
	return hits, nil
}
