package funds

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/registry"
)

// residentsToTell returns, by pledge, the accounts of those who owe it and get its refunds.
func (s *Service) residentsToTell(tx *gorm.DB, pledges []model.Pledge) (map[string][]string, error) {
	out := map[string][]string{}
	for some := range slices.Chunk(pledges, atOnce) {
		var homes []string
		for _, p := range some {
			homes = append(homes, p.PropertyID)
		}
		bound, err := registry.OwnersOf(tx, homes, s.Now())
		if err != nil {
			return nil, err
		}
		for _, p := range some {
			for _, o := range bound {
				if o.PropertyID == p.PropertyID {
					out[p.ID] = append(out[p.ID], o.ResidentID)
				}
			}
		}
	}
	return out, nil
}
