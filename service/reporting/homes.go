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
	var doors []registry.Door
	matches, total := h.Matcher(), 0
	for _, f := range estates {
		for d := range f.Estate.Doors.All() {
			if !matches(d) {
				continue
			}
			if total++; total > h.Offset && len(doors) < h.Limit {
				doors = append(doors, d)
			}
		}
	}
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
	slices.SortFunc(estates, compareEstateNames)
	var units []string
	if caller.Role == model.RoleGrid {
		if err := s.DB.Read(ctx).Raw(unitsOfGrid, caller.ID).Scan(&units).Error; err != nil {
			return nil, fmt.Errorf("find the units of a member of the grid: %w", err)
		}
		slices.Sort(units)
	}
	word, address := []byte(normalizeAddress(q.Words)), []byte{}
	var doors []registry.Door
	end := q.Offset + q.Limit
	for i := 0; i < len(estates) && len(doors) < end; i++ {
		name := rule.WithoutZeros(estates[i].Estate.Name) // as the word is
		for d := range estates[i].Estate.Doors.All() {
			address = append(append(append(append(address[:0], name...), d.Building...), d.Unit...), d.Room...)
			_, own := slices.BinarySearch(units, d.UnitID)
			if (own || caller.Role != model.RoleGrid) && bytes.Contains(address, word) {
				doors = append(doors, d)
			}
		}
	}
	homes, err := s.Registry.HomesAt(ctx, doors[min(q.Offset, len(doors)):min(end, len(doors))])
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
