package reporting

import (
	"cmp"
	"context"
	"slices"

	"gongdi/model"
	"gongdi/service/changes"
	"gongdi/service/registry"
	"gongdi/service/store"
)

// Homes is registry.HomesOf. A list of a whole area is not counted for each page: the
// estates' figures say how many homes each has.
func (s *Service) Homes(ctx context.Context, caller model.Caller,
	h registry.Homes) ([]registry.Property, int64, error) {
	if h != (registry.Homes{Incomplete: h.Incomplete, Page: h.Page}) {
		return s.Registry.HomesOf(ctx, caller, h)
	}
	streets, err := s.readStreets(ctx, caller.AreaCode, changes.Estate)
	if err != nil {
		return nil, 0, err
	}
	var estates []store.Section
	for _, street := range streets {
		for _, f := range street.all {
			if f.Estate != nil {
				estates = append(estates, store.Section{ID: f.subject.ID, Size: f.Estate.countHomes(h.Incomplete)})
			}
		}
	}
	slices.SortFunc(estates, func(a, b store.Section) int { return cmp.Compare(a.ID, b.ID) })
	return s.Registry.HomesIn(ctx, estates, h)
}

// countHomes counts the homes that registry.Homes.Incomplete asks for.
func (e *estateFigures) countHomes(incomplete string) (n int) {
	for code, homes := range e.Homes {
		if incomplete == "" || incomplete == code || incomplete == registry.Any && code != "" {
			n += homes
		}
	}
	return n
}
