package collection

import (
	"context"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/service/funds/dues"
	"gongdi/service/registry"
)

// NarrowToDoor returns those asked homes of an estate that a typed door fits, the best fit first.
func (s *Service) NarrowToDoor(ctx context.Context, estateID string, homes []dues.AskedHome,
	door string) ([]dues.AskedHome, error) {
	found, err := registry.SearchHomes(ctx, s.DB, registry.HomeSearch{
		Door: door, Estates: gorm.Expr("e.id = ?", estateID),
		Among: func([]string) clause.Expr { return gorm.Expr("1 = 1") }, // a retired home may still be owed a refund
	})
	if err != nil {
		return nil, err
	}
	byID := make(map[string]*dues.AskedHome, len(homes))
	for i := range homes {
		byID[homes[i].PropertyID] = &homes[i]
	}
	var fitting []dues.AskedHome
	for _, home := range found {
		if asked := byID[home.ID]; asked != nil {
			fitting = append(fitting, *asked)
		}
	}
	return fitting, nil
}
