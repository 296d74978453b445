package registry_test

import (
	"errors"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/registry"
)

func TestAnAudienceIsNamedAndHoldsItsHomesWithinTheCallersArea(t *testing.T) {
	each(t, func(t *testing.T, o *office) {
		otherUnit, otherBuilding, otherEstate := home("102"), home("103"), home("104")
		otherUnit.unit, otherBuilding.building, otherEstate.estate = "2单元", "2栋", "乙园"
		o.enter(home("101").owned("周某某", ""), otherUnit.owned("吴某某", ""), otherBuilding.owned("郑某某", ""),
			otherEstate.owned("王某某", ""))
		h, err := o.Home(o.ctx, street, o.door(door))
		o.must(err)
		for _, c := range []struct {
			kind              model.AudienceType
			id, label, around string
			homes             int
		}{
			{model.ToUnit, h.UnitID, "甲园1栋1单元", h.BuildingID, 1},
			{model.ToBuilding, h.BuildingID, "甲园1栋", h.EstateID, 2},
			{model.ToEstate, h.EstateID, "甲园", "", 3},
			{model.ToStreet, streetCode, "测试街道", "", 4},
		} {
			found, err := registry.FindAudience(o.ctx, o.DB, street, c.kind, c.id)
			o.must(err)
			var homes int
			query := "SELECT COUNT(*) " + registry.HomesJoined + "WHERE " + registry.InAudience[c.kind]
			o.must(o.DB.Read(o.ctx).Raw(query, c.id).Scan(&homes).Error)
			if found.Label != c.label || found.Around != c.around || homes != c.homes {
				t.Errorf("%s: %+v with %d homes", c.kind, found, homes)
			}
			_, err = registry.FindAudience(o.ctx, o.DB, clerkOf(streetCode+"999"), c.kind, c.id)
			if !errors.Is(err, fault.ErrInvalid) {
				t.Errorf("%s, named by another community: %v", c.kind, err)
			}
		}
	})
}

func TestWhatTheStreetHasPublishedIsReadInItsCommunities(t *testing.T) {
	own := streetCode + "001"
	for _, c := range []struct {
		area                string
		published, readable bool
	}{{own, false, true}, {streetCode, true, true}, {streetCode, false, false}, {streetCode + "002", true, false}} {
		if err := registry.CheckReadable(clerkOf(own), c.area, c.published); (err == nil) != c.readable {
			t.Errorf("%+v: %v", c, err)
		}
	}
}
