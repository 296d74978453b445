package outside

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/way"
	"gongdi/service/registry"
)

const sizeOfPlace = `SELECT COUNT(*) AS homes, COALESCE(SUM(p.area), 0) AS area,
COUNT(*) - COUNT(p.area) AS without_area,
COALESCE(SUM(CASE WHEN ` + registry.Dwelling + ` THEN 1 ELSE 0 END), 0) AS dwellings
FROM properties p WHERE p.estate_id = ? AND ? IN (p.estate_id, p.unit_id) AND ` + registry.NotRetired

func readSize(db *gorm.DB, estateID, scopeID string) (registry.HomeSums, error) {
	return store.Value[registry.HomeSums](db, "the count of the homes of "+scopeID, sizeOfPlace, estateID, scopeID)
}

// ReadSize returns the registry's totals for an estate or stairwell in the caller's area. The entry form suggests them
// as an offline record's totals.
func (s *Service) ReadSize(ctx context.Context, caller model.Caller, scope model.ScopeType,
	id string) (registry.HomeSums, error) {
	place, err := s.Registry.PlaceInArea(ctx, caller, string(scope), id)
	if err != nil {
		return registry.HomeSums{}, err
	}
	return readSize(s.DB.Read(ctx), place.EstateID, id)
}

// compareWithRegistry returns a warning that describes how an offline record's totals differ from the registry. It
// returns "" if they agree, or if the record is of a publicity period.
func compareWithRegistry(db *gorm.DB, r *model.OutsideRecord) (string, error) {
	size, err := readSize(db, r.EstateID, r.ScopeID)
	if err != nil {
		return "", err
	}
	hasSameHeads := r.Roll.Heads == size.Homes || r.Roll.Heads == size.Dwellings
	hasSameArea := !r.Kind.IsOwnersVote() || r.Roll.Area == size.Area
	if r.Kind == way.PublicityRecord || hasSameHeads && hasSameArea {
		return "", nil
	}
	stated := fmt.Sprintf("%d 户", r.Roll.Heads)
	listed := fmt.Sprintf("%d 户（住宅 %d 户）", size.Homes, size.Dwellings)
	if r.Kind.IsOwnersVote() {
		stated += "、" + r.Roll.Area.Grouped() + " ㎡"
		listed += "、" + size.Area.Grouped() + " ㎡"
	}
	return "登记的总数与名册不一致：登记 " + stated + "，名册现有 " + listed + "。请对照原件核对", nil
}
