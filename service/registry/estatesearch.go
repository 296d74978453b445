package registry

import (
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/service/registry/address"
	"gongdi/service/support/access"
)

// namedEstate holds an estate's id and its names. The first element of names is the current name; the others are former
// names.
type namedEstate struct {
	id    string
	names []string
}

// readEstateNames returns the current and former names of the estates e selected by from, an SQL fragment that begins
// with FROM.
func readEstateNames(db *gorm.DB, from string, args ...any) ([]namedEstate, error) {
	var present, former []struct{ ID, Name string }
	if err := db.Raw("SELECT e.id, e.name "+from, args...).Scan(&present).Error; err != nil {
		return nil, fmt.Errorf("read the names of estates: %w", err)
	}
	if err := db.Raw(estateAliases).Scan(&former).Error; err != nil {
		return nil, fmt.Errorf("read the former names of estates: %w", err)
	}
	aliases := map[string][]string{}
	for _, e := range former {
		aliases[e.ID] = append(aliases[e.ID], e.Name)
	}
	estates := make([]namedEstate, len(present))
	for i, e := range present {
		estates[i] = namedEstate{e.ID, append([]string{e.Name}, aliases[e.ID]...)}
	}
	return estates, nil
}

// ReadKnownEstates returns an area's estates under their current and former names, for finding them in a text.
func ReadKnownEstates(db *gorm.DB, area string) (*address.Estates, error) {
	var rows []struct{ ID, Name string }
	query := "SELECT id, name FROM " + EstatesByName + " e WHERE area_code BETWEEN ? ORDER BY name, id"
	if err := db.Raw(query, access.Area(area)).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the names of the estates in area %s: %w", area, err)
	}
	estates := &address.Estates{}
	for _, row := range rows {
		estates.Add(row.ID, row.Name)
	}
	return estates, nil
}

// PageOfEstates returns a page of the estates that the query l selects, and the total count. In l.Columns, the alias e
// is the estate and a is its community. A non-empty name filters the list and puts the best matches first.
func PageOfEstates[T any](db *gorm.DB, l store.List, name string, p Page) ([]T, int64, error) {
	l.Of = "estates"
	l.ByID = estatesNamed + "e.id"
	if strings.TrimSpace(name) == "" {
		return store.Page[T](db, l, p.Offset, p.Limit)
	}
	estates, err := readEstateNames(db, l.From+" ORDER BY "+l.Order, l.Args...)
	if err != nil {
		return nil, 0, err
	}
	typed := address.ParseName(name)
	byFit := map[address.NameFit][]string{}
	for _, e := range estates {
		fit := address.OtherName
		for _, stored := range e.names {
			fit = max(fit, typed.Compare(address.ParseName(stored)))
		}
		byFit[fit] = append(byFit[fit], e.id)
	}
	ids := slices.Concat(byFit[address.SameName], byFit[address.PartOfName], byFit[address.SimilarName])
	return readRanked[T](db, ids, p, "e.id", "SELECT "+l.Columns+" "+estatesNamed)
}

// readRanked loads one page of search results. ids lists all the results, best first, and p selects the part to load.
// It returns the rows in that order, and len(ids). query is an SQL SELECT whose last word is WHERE; a condition on
// idColumn is appended to it.
func readRanked[T any](db *gorm.DB, ids []string, p Page, idColumn, query string, args ...any) ([]T, int64, error) {
	page := ids[min(p.Offset, len(ids)):min(p.Offset+p.Limit, len(ids))]
	query += idColumn + " IN ? ORDER BY INSTR(?, " + idColumn + ")"
	var rows []T
	if err := db.Raw(query, slices.Concat(args, []any{page, strings.Join(page, ",")})...).Scan(&rows).Error; err != nil {
		return nil, 0, fmt.Errorf("read a page of search results: %w", err)
	}
	return rows, int64(len(ids)), nil
}
