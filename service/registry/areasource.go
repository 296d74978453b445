package registry

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
)

// AreaSourcing says where the areas of some homes of an estate come from (面积来源).
type AreaSourcing struct {
	Source model.AreaSource
	Homes  []string
}

// setAreaSources sets the source of the floor area (面积来源) for those of the given homes that have an area but no source,
// and records the change in each home's history. It skips retired homes.
func (s *Service) setAreaSources(ctx context.Context, tx *gorm.DB, caller model.Caller, e *model.Estate,
	c AreaSourcing, reason string) error {
	reason, err := CheckReason(reason)
	switch {
	case err != nil:
		return err
	case c.Source == model.AreaUnknown:
		return fault.InvalidField("body.area_source", "请选择面积来源")
	case len(c.Homes) == 0:
		return fault.InvalidField("body.property_ids", "请写明是哪些房屋")
	}
	for some := range slices.Chunk(slices.Compact(slices.Sorted(slices.Values(c.Homes))), BatchSize) {
		var homes []model.Property
		if err := tx.Raw(s.DB.Locked(HomesByID), some).Scan(&homes).Error; err != nil {
			return fmt.Errorf("hold homes: %w", err)
		}
		if len(homes) < len(some) || slices.ContainsFunc(homes, func(p model.Property) bool { return p.EstateID != e.ID }) {
			return fault.InvalidField("body.property_ids", "有的房屋不在这个小区，请刷新后再试")
		}
		homes = slices.DeleteFunc(homes, func(p model.Property) bool {
			return p.Area == nil || p.AreaSource != model.AreaUnknown || p.RetiredAt != nil
		})
		owners, err := ReadOwners(tx, some)
		if err != nil {
			return err
		}
		revisions := make([]*Revision, len(homes))
		for i, p := range homes {
			r, err := s.reviseAreaSource(p, owners[p.ID], c.Source)
			if err != nil {
				return err
			}
			r.Entry.StaffID = caller.ID
			r.Entry.Reason = reason
			revisions[i] = r
		}
		if err := SaveRevisions(tx, revisions); err != nil {
			return err
		}
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EditRegistry, e, "correct", reason)
}

func (s *Service) reviseAreaSource(p model.Property, owners []model.Owner, source model.AreaSource) (*Revision, error) {
	r, err := s.NewRevision(p, owners)
	if err != nil {
		return nil, err
	}
	r.After.AreaSource = source
	return r, s.ReviseHome(r)
}
