package reporting

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"slices"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/changes"
	"gongdi/service/registry"
)

// Homes is registry.HomesOf. The homes of a whole area are counted and found in the doors
// that the estates' figures hold, so that only those of the page are read.
func (s *Service) Homes(ctx context.Context, caller model.Caller,
	h registry.Homes) ([]registry.Property, int64, error) {
	if h.EstateID != "" {
		return s.Registry.HomesOf(ctx, caller, h)
	}
	estates, err := s.readEstates(ctx, caller.AreaCode)
	if err != nil {
		return nil, 0, err
	}
	slices.SortFunc(estates, func(a, b *figures) int { return cmp.Compare(a.subject.ID, b.subject.ID) })
	matches := h.Matcher()
	doors, total := findDoors(estates, h.Offset, h.Limit, func(*figures) func(registry.Door) bool { return matches })
	homes, err := s.Registry.HomesAt(ctx, doors)
	return homes, int64(total), err
}

const unitsOfGrid = `SELECT u.id FROM staff_buildings g JOIN units u ON u.building_id = g.building_id
WHERE g.staff_id = ?`

// searchHomes finds a word in the estate's name with the door behind it, by the estates' names.
func (s *Service) searchHomes(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	estates, err := s.readEstates(ctx, caller.AreaCode)
	if err != nil {
		return nil, err
	}
	estates = slices.DeleteFunc(estates, func(f *figures) bool { return q.EstateID != "" && f.subject.ID != q.EstateID })
	slices.SortFunc(estates, func(a, b *figures) int {
		return cmp.Or(cmp.Compare(a.Estate.Name, b.Estate.Name), cmp.Compare(a.subject.ID, b.subject.ID))
	})
	var units []string
	if caller.Role == model.RoleGrid {
		if err := s.DB.Read(ctx).Raw(unitsOfGrid, caller.ID).Scan(&units).Error; err != nil {
			return nil, fmt.Errorf("find the units of a member of the grid: %w", err)
		}
		slices.Sort(units)
	}
	word, address := []byte(searchWord("home", q.Words)), []byte{}
	doors, _ := findDoors(estates, q.Offset, q.Limit, func(f *figures) func(registry.Door) bool {
		name := rule.WithoutZeros(f.Estate.Name) // as the word is
		return func(d registry.Door) bool {
			address = append(append(append(append(address[:0], name...), d.Building...), d.Unit...), d.Room...)
			_, own := slices.BinarySearch(units, d.UnitID)
			return (own || caller.Role != model.RoleGrid) && bytes.Contains(address, word)
		}
	})
	homes, err := s.Registry.HomesAt(ctx, doors)
	hits := make([]Hit, len(homes))
	for i, p := range homes {
		hits[i] = Hit{Kind: "home", ID: p.ID, Label: p.Label, Detail: p.Estate, EstateID: p.EstateID}
	}
	return hits, err
}

// readEstates gives the figures of an area's estates as the rows are now, in no order.
func (s *Service) readEstates(ctx context.Context, area string) (estates []*figures, _ error) {
	streets, err := s.readStreets(ctx, area, changes.Estate)
	for _, street := range streets {
		estates = append(estates, street.sortedEstates()...)
	}
	return estates, err
}

// findDoors counts the doors of some estates that match, and gives a page of them.
func findDoors(estates []*figures, offset, limit int,
	matcherOf func(*figures) func(registry.Door) bool) (page []registry.Door, total int) {
	for _, f := range estates {
		matches := matcherOf(f)
		for d := range f.Estate.Doors.All() {
			if !matches(d) {
				continue
			}
			if total++; total > offset && len(page) < limit {
				page = append(page, d)
			}
		}
	}
	return page, total
}
