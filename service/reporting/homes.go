package reporting

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/access"
)

// homesByWord takes the ids of estates; its conditions follow.
const homesByWord = `SELECT 'home' AS kind, p.id, p.label, e.name AS detail, e.id AS estate_id FROM estates e
CROSS JOIN properties p%s ON p.estate_id = e.id WHERE e.id IN ?`

// estatesAtOnce is how many estates one query searches, so that a full page ends the search early.
const estatesAtOnce = 32

// searchHomes finds a word in the estate's name with the door behind it, ordered by the estates' names.
func (s *Service) searchHomes(ctx context.Context, caller model.Caller, q Query) (hits []Hit, _ error) {
	where, args := access.WhereArea("area_code", caller.AreaCode)
	if q.EstateID != "" {
		where, args = where+" AND id = ?", append(args, q.EstateID)
	}
	var estates []Estate
	query := "SELECT id, name FROM estates WHERE " + where + " ORDER BY name, id"
	if err := s.DB.Read(ctx).Raw(query, args...).Scan(&estates).Error; err != nil {
		return nil, fmt.Errorf("read the names of estates: %w", err)
	}
	rest := Query{Kind: q.Kind, Words: q.Words, Limit: q.Offset + q.Limit}
	for some := range slices.Chunk(estates, estatesAtOnce) {
		found, err := s.searchHomesOf(ctx, caller, some, rest)
		if err != nil {
			return nil, err
		}
		if hits, rest.Limit = append(hits, found...), rest.Limit-len(found); rest.Limit == 0 {
			break
		}
	}
	return hits[min(q.Offset, len(hits)):], nil
}

func (s *Service) searchHomesOf(ctx context.Context, caller model.Caller, estates []Estate, q Query) ([]Hit, error) {
	ids := make([]string, len(estates))
	for i, e := range estates {
		ids[i] = e.ID
	}
	query, args := fmt.Sprintf(homesByWord, s.DB.ForceIndex("properties_listed")), []any{ids}
	query, args = query+" AND ?", append(args, access.GridBuilding(caller, "p.building_id"))
	// Labels stored under an older normalisation are found as they are typed.
	var matches []string
	for _, word := range slices.Compact([]string{normalizeAddress(q.Words), expandDoor(q.Words)}) {
		matches, args = append(matches, "INSTR(p.label, ?) > 0"), append(args, word)
		byRest := groupByRest(estates, word)
		for _, rest := range slices.Sorted(maps.Keys(byRest)) {
			matches = append(matches, "e.id IN ? AND SUBSTR(p.label, 1, ?) = ?")
			args = append(args, byRest[rest], len([]rune(rest)), rest)
		}
	}
	query += " AND (" + strings.Join(matches, " OR ") + ") ORDER BY e.name, e.id, p.sort_key, p.id"
	return s.readHits(ctx, q, query, args...)
}

// groupByRest finds the estates whose name holds a word or ends with its beginning. It groups their ids by
// the rest of the word, with which a door's label must begin.
func groupByRest(estates []Estate, word string) map[string][]string {
	ids := map[string][]string{}
	for _, e := range estates {
		for _, name := range slices.Compact([]string{e.Name, rule.WithoutZeros(e.Name)}) {
			if strings.Contains(name, word) {
				ids[""] = append(ids[""], e.ID)
				break
			}
			for i := range word {
				if i > 0 && strings.HasSuffix(name, word[:i]) {
					ids[word[i:]] = append(ids[word[i:]], e.ID)
				}
			}
		}
	}
	return ids
}
