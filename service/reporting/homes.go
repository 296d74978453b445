package reporting

import (
	"context"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/access"
)

// searchHomes finds homes by their address (door number), with or without the estate's name.
func (s *Service) searchHomes(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	where, args := access.WhereArea("e.area_code", caller.AreaCode)
	if q.EstateID != "" {
		where += " AND e.id = ?"
		args = append(args, q.EstateID)
	}
	visible := gorm.Expr(registry.NotRetired+" AND ?", access.GridBuilding(caller, "p.building_id"))
	found, err := registry.SearchHomes(ctx, s.DB, registry.HomeSearch{
		Door: q.typed, Estates: gorm.Expr(where, args...), Limit: q.Offset + q.Limit,
		Among: func([]string) clause.Expr { return visible },
	})
	if err != nil {
		return nil, err
	}
	var hits []Hit
	for _, home := range found[min(q.Offset, len(found)):] {
		hits = append(hits, Hit{Kind: "home", ID: home.ID, Label: home.Label, Detail: home.Estate,
			EstateID: home.EstateID, Certain: home.Certain})
	}
	return hits, nil
}
