package reporting

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/access"
	"gongdi/service/registry"
)

// homesByWord finds the homes of some estates by their present or a former label.
const homesByWord = `SELECT 'home' AS kind, p.id, p.label, e.name AS detail, e.id AS estate_id FROM estates e
CROSS JOIN properties p%s ON p.estate_id = e.id WHERE e.id IN ? AND ` + registry.Living + ` AND ?
AND (? OR p.id IN (SELECT f.place_id FROM former_labels f WHERE f.place_type = 'home' AND f.estate_id IN ? AND ?
AND ` + registry.AddressIsFree + `)) ORDER BY e.name, e.id, p.sort_key, p.id`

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
	var names []Estate
	err := s.DB.Read(ctx).Raw("SELECT n.estate_id AS id, n.label AS name FROM "+registry.EstateAliases+
		" n WHERE n.estate_id IN ?", ids).Scan(&names).Error
	if err != nil {
		return nil, fmt.Errorf("read the former names of estates: %w", err)
	}
	names = append(names, estates...)
	return s.readHits(ctx, q, fmt.Sprintf(homesByWord, s.DB.ForceIndex("properties_listed")), ids,
		access.GridBuilding(caller, "p.building_id"), matchAddress("p", names, q.Words), ids,
		matchAddress("f", names, q.Words))
}

// matchAddress is the condition that words are found in the address of a row with an estate_id and a label.
func matchAddress(table string, estates []Estate, words string) clause.Expr {
	// Labels stored under an older normalisation are found as they are typed.
	var matches []string
	var args []any
	for _, word := range slices.Compact([]string{normalizeAddress(words), expandDoor(words)}) {
		matches, args = append(matches, "INSTR("+table+".label, ?) > 0"), append(args, word)
		byRest := groupByRest(estates, word)
		for _, rest := range slices.Sorted(maps.Keys(byRest)) {
			matches = append(matches, table+".estate_id IN ? AND SUBSTR("+table+".label, 1, ?) = ?")
			args = append(args, byRest[rest], len([]rune(rest)), rest)
		}
	}
	return gorm.Expr("("+strings.Join(matches, " OR ")+")", args...)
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
