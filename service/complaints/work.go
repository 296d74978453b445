package complaints

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"gongdi/model"
	"gongdi/model/quantity"
)

// PlaceCount counts the cases of one staff to-do list (Work) that concern one building. Building is empty for the cases
// that name no building, and EstateID and Estate are empty for those that name no estate.
type PlaceCount struct {
	EstateID, Estate, Building string
	Count, Overdue             int64
}

// CountWork counts the cases in each of the given work lists by estate and building. Places are ordered by their most
// urgent case. A case that is in several of the lists is counted only in the first.
func (s *Service) CountWork(ctx context.Context, caller model.Caller, lists ...Work) (map[Work][]PlaceCount, error) {
	db := s.DB.Read(ctx)
	places := map[Work][]PlaceCount{}
	cases, estates := map[string]bool{}, map[string]bool{}
	for _, work := range lists {
		q := s.newListQuery(caller, Filter{Work: work, TasksOnly: true})
		var found []placedCase
		overdue, args := s.selectOverdue(work)
		query := "SELECT c.id, c.estate_id, c.building, " + overdue + " AS overdue " + s.fromCases(q) +
			" ORDER BY " + dangerFirst
		if err := db.Raw(query, append(args, q.args...)...).Scan(&found).Error; err != nil {
			return nil, fmt.Errorf("count the work list %s: %w", work, err)
		}
		found = slices.DeleteFunc(found, func(c placedCase) bool { return cases[c.ID] })
		for _, c := range found {
			cases[c.ID], estates[c.EstateID] = true, true
		}
		places[work] = countByPlace(found)
	}
	names, err := readTexts(db, estateLabels, slices.Collect(maps.Keys(estates)))
	if err != nil {
		return nil, fmt.Errorf("name the estates of cases: %w", err)
	}
	for _, list := range places {
		for i := range list {
			list[i].Estate = names[list[i].EstateID]
		}
	}
	return places, nil
}

// selectOverdue returns the SQL condition, with its arguments, under which case c counts as overdue in a work list.
func (s *Service) selectOverdue(work Work) (condition string, args []any) {
	if work == WorkUnchecked {
		return "(c.unchecked_since < ?)", []any{quantity.DateOf(s.Now()).Start().UTC()}
	}
	return isOverdue, []any{openStates(), s.Now()}
}

type placedCase struct {
	ID, EstateID, Building string
	Overdue                bool
}

func countByPlace(cases []placedCase) (places []PlaceCount) {
	positions := map[PlaceCount]int{}
	for _, c := range cases {
		place := PlaceCount{EstateID: c.EstateID, Building: c.Building}
		i, known := positions[place]
		if !known {
			i, positions[place], places = len(places), len(places), append(places, place)
		}
		places[i].Count++
		if c.Overdue {
			places[i].Overdue++
		}
	}
	return places
}
