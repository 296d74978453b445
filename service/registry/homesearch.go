package registry

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/service/registry/address"
)

// HomeSearch holds the parameters of a search for homes by a typed door number. Both current and former labels are
// searched.
type HomeSearch struct {
	Door    string
	Estates clause.Expr // SQL condition that selects the estates e to search
	// Among returns the SQL condition that selects the homes (alias p) to search within the given estates.
	Among  func(estateIDs []string) clause.Expr
	RollOf string // id of a motion; the labels frozen in its voter roll are searched too
	Limit  int    // maximum number of results, at least 2; 0 means no limit
}

// FoundHome is a home that matches a typed door number, with its current label.
type FoundHome struct {
	ID, Label        string
	EstateID, Estate string
	Fit              address.MatchLevel
	Certain          bool // the typed door number identifies this home unambiguously

	estateOrder int
	sortKey     string
}

// estatesAtOnce is the number of estates that one query of a home search covers. Searching in batches saves work: once
// enough homes are found, later queries need only look for homes that match better.
const estatesAtOnce = 32

// The queries that search homes by their current labels, former labels, and the labels frozen in a voter roll (表决名册).
// Each takes the estate ids or the motion id, a condition on the label's text, and a condition on homes.
const (
	foundColumns  = "SELECT p.id, p.estate_id, p.label, p.sort_key, p.floor, "
	presentLabels = foundColumns + `(SELECT label FROM buildings WHERE id = p.building_id),
(SELECT label FROM units WHERE id = p.unit_id), p.label FROM properties p%s WHERE p.estate_id IN ? AND ? AND ?`
	formerLabels = foundColumns + `f.building, f.unit, f.label FROM former_labels f
CROSS JOIN properties p ON p.id = f.place_id WHERE f.place_type = 'home' AND f.estate_id IN ? AND ? AND ? AND ` +
		addressIsFree
	frozenLabels = foundColumns + `r.building, r.unit, r.label FROM roll_properties r
CROSS JOIN properties p ON p.id = r.property_id WHERE r.motion_id = ? AND ? AND ? AND r.label <> p.label`
)

// endsInNumber is the SQL condition that a home's label ends in a given number, ignoring leading zeros. For example, 1
// matches 3楼1 and A01, but not 11 or 101. It is a rough filter, so its results must be checked again.
//
// It compares the end of the label with the number, and then examines the two characters before it. SUBSTR counts
// negative positions from the end, so for a number of n digits the arguments are -n, the number, -n-1, -n-1 and -n-2.
const endsInNumber = `SUBSTR(p.label, ?) = ? AND SUBSTR(p.label, ?, 1) NOT BETWEEN '1' AND '9'
AND (SUBSTR(p.label, ?, 1) <> '0' OR SUBSTR(p.label, ?, 1) NOT BETWEEN '1' AND '9')`

// SearchHomes returns the homes that match a typed door number, best matches first. Equal matches are ordered by estate
// name and then in door-to-door order.
func SearchHomes(ctx context.Context, db *store.DB, s HomeSearch) ([]FoundHome, error) {
	estates, err := readEstateNames(db.Read(ctx), "FROM estates e WHERE ? ORDER BY e.name, e.id", s.Estates)
	if err != nil {
		return nil, err
	}
	query := address.Parse(s.Door)
	bestFirst := func(a, b FoundHome) int { return cmp.Compare(b.Fit, a.Fit) }
	var found []FoundHome
	above := address.None // the match quality that a further result must exceed
	for some := range slices.Chunk(estates, estatesAtOnce) {
		more, err := newSearchBatch(query, some, above).search(ctx, db, s)
		if err != nil {
			return nil, fmt.Errorf("search for a door: %w", err)
		}
		found = append(found, more...)
		if s.Limit > 0 && len(found) >= s.Limit {
			slices.SortStableFunc(found, bestFirst)
			found = found[:s.Limit]
			above = found[s.Limit-1].Fit
		}
	}
	slices.SortStableFunc(found, bestFirst)
	second := address.None
	if len(found) > 1 {
		second = found[1].Fit
	}
	if len(found) > 0 {
		found[0].Certain = address.IsCertain(found[0].Fit, second)
	}
	return found, nil
}

// searchBatch searches a few estates for the homes that match a typed door number. The database first picks the homes
// whose labels contain pieces of text derived from what was typed; each set of such pieces is an address.Clue. Each
// estate's address.Matcher then ranks those homes.
type searchBatch struct {
	estates     []namedEstate
	ids         []string
	matchers    []address.Matcher
	clues       map[address.Clue][]string // each set of search words, with the ids of the estates to which it applies
	lastNumbers []string
	found       map[string]FoundHome
}

func newSearchBatch(query *address.Query, estates []namedEstate, above address.MatchLevel) *searchBatch {
	b := &searchBatch{estates: estates, clues: map[address.Clue][]string{}, found: map[string]FoundHome{}}
	for _, e := range estates {
		matcher := query.MatcherFor(e.names...)
		b.ids = append(b.ids, e.id)
		b.matchers = append(b.matchers, matcher)
		for _, clue := range matcher.Clues(above) {
			b.clues[clue] = append(b.clues[clue], e.id)
		}
	}
	if above >= address.Around {
		b.lastNumbers = query.LastNumbers()
	}
	return b
}

func (b *searchBatch) search(ctx context.Context, db *store.DB, s HomeSearch) ([]FoundHome, error) {
	if len(b.clues) == 0 {
		return nil, nil
	}
	present := b.matchClues("p.label")
	if len(b.lastNumbers) > 0 {
		ends := gorm.Expr("1 = 0")
		for _, number := range b.lastNumbers {
			n := len(number)
			ends = gorm.Expr("? OR "+endsInNumber, ends, -n, number, -n-1, -n-1, -n-2)
		}
		present = gorm.Expr("(?) AND ?", ends, present)
	}
	among := s.Among(b.ids)
	query := fmt.Sprintf(presentLabels, db.ForceIndex("properties_listed")) + " UNION ALL " + formerLabels
	args := []any{b.ids, present, among, b.ids, b.matchClues("f.label"), among}
	if s.RollOf != "" {
		query += " UNION ALL " + frozenLabels
		args = append(args, s.RollOf, gorm.Expr("? AND p.estate_id IN ?", b.matchClues("r.label"), b.ids), among)
	}
	if err := b.compareLabels(db.Read(ctx).Raw(query, args...)); err != nil {
		return nil, err
	}
	return slices.SortedFunc(maps.Values(b.found), func(x, y FoundHome) int {
		return cmp.Or(x.estateOrder-y.estateOrder, strings.Compare(x.sortKey, y.sortKey), strings.Compare(x.ID, y.ID))
	}), nil
}

// matchClues returns the SQL condition that the given label column of a home p contains all words of at least one clue
// (a set of search words).
func (b *searchBatch) matchClues(label string) clause.Expr {
	var alternatives []string
	var args []any
	for _, clue := range slices.Sorted(maps.Keys(b.clues)) {
		var terms []string
		if ids := b.clues[clue]; len(ids) < len(b.ids) || clue == "" {
			terms = append(terms, "p.estate_id IN ?")
			args = append(args, ids)
		}
		for word := range strings.FieldsSeq(string(clue)) {
			terms = append(terms, "INSTR("+label+", ?) > 0")
			args = append(args, word)
		}
		alternatives = append(alternatives, strings.Join(terms, " AND "))
	}
	return gorm.Expr("("+strings.Join(alternatives, " OR ")+")", args...)
}

// compareLabels runs a query for candidate homes and compares their address labels with the search text. A home may
// have several labels, current and former; its best match is stored in b.found.
func (b *searchBatch) compareLabels(query *gorm.DB) error {
	rows, err := query.Rows()
	if err != nil {
		return err
	}
	defer rows.Close()
	for rows.Next() {
		var f FoundHome
		var h address.Home
		if err := rows.Scan(&f.ID, &f.EstateID, &f.Label, &f.sortKey, &h.Floor, &h.Building, &h.Unit, &h.Label); err != nil {
			return err
		}
		h.Room = strings.TrimPrefix(h.Label, h.Building+h.Unit) // a voter roll does not store the room separately
		f.estateOrder = slices.Index(b.ids, f.EstateID)
		f.Estate = b.estates[f.estateOrder].names[0]
		f.Fit = b.matchers[f.estateOrder].Compare(h)
		if f.Fit > b.found[f.ID].Fit {
			b.found[f.ID] = f
		}
	}
	return rows.Err()
}

// ListFoundIDs returns the ids of found homes in their order.
func ListFoundIDs(found []FoundHome) []string {
	return slicex.Map(found, func(home FoundHome) string { return home.ID })
}
