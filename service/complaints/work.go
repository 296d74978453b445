package complaints

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gongdi/model"
	"gongdi/service/store"
)

// PlaceCount is how many cases of a work list lie in one building. Building is empty for
// cases that name none, and so is the estate.
type PlaceCount struct {
	EstateID, Estate, Building string
	Count, Overdue             int64
}

// CountWork counts the cases of some work lists place by place, the place of a list's first case
// first. In the total a case that stands in several lists is one.
func (s *Service) CountWork(ctx context.Context, caller model.Caller,
	lists ...Work) (places map[Work][]PlaceCount, total int64, err error) {
	db, now := s.DB.Read(ctx), s.Now().UnixMilli()
	places = map[Work][]PlaceCount{}
	cases, estates := map[[store.IDLength]byte]bool{}, map[string]bool{}
	for _, work := range lists {
		found, err := s.findVisibleCases(db, caller, Filter{Work: work})
		if err != nil {
			return nil, 0, err
		}
		for _, c := range found {
			cases[c.id], estates[c.estateID] = true, true
		}
		slices.SortFunc(found, dangerFirst)
		places[work] = countByPlace(found, now)
	}
	names, err := readTexts(db, estateLabels, slices.Collect(maps.Keys(estates)))
	if err != nil {
		return nil, 0, fmt.Errorf("name the estates of cases: %w", err)
	}
	for _, list := range places {
		for i := range list {
			list[i].Estate = names[list[i].EstateID]
		}
	}
	return places, int64(len(cases)), nil
}

func countByPlace(cases []*caseSummary, now int64) (places []PlaceCount) {
	positions := map[PlaceCount]int{}
	for _, c := range cases {
		place := PlaceCount{EstateID: c.estateID, Building: c.building}
		i, known := positions[place]
		if !known {
			i, positions[place], places = len(places), len(places), append(places, place)
		}
		places[i].Count++
		if c.isOverdue(now) {
			places[i].Overdue++
		}
	}
	return places
}
