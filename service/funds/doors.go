package funds

import (
	"context"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/service/registry"
	"gongdi/service/registry/address"
)

// NarrowToDoor returns the rows whose home matches a typed door number within an estate, best match first. certain is
// the id of the one home among the rows that the number clearly identifies, or empty if the user has to choose.
func NarrowToDoor[T any](ctx context.Context, db *store.DB, estateID, door string, rows []T,
	homeOf func(T) string) (fitting []T, certain string, _ error) {
	found, err := registry.SearchHomes(ctx, db, registry.HomeSearch{
		Door: door, Estates: gorm.Expr("e.id = ?", estateID),
		Among: func([]string) clause.Expr { return gorm.Expr("1 = 1") }, // a retired home may still be owed a refund
	})
	if err != nil {
		return nil, "", err
	}
	byHome := slicex.GroupBy(rows, homeOf)
	var fits []address.MatchLevel
	for _, home := range found {
		if own := byHome[home.ID]; own != nil {
			fitting = append(fitting, own...)
			fits = append(fits, home.Fit)
		}
	}
	fits = append(fits, address.None, address.None)
	if address.IsCertain(fits[0], fits[1]) {
		certain = homeOf(fitting[0])
	}
	return fitting, certain, nil
}
