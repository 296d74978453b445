package funds

import (
	"slices"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// DescribeUnchangedPledges runs when an owner's sale, death or other departure is recorded (变更登记). It changes no data,
// and only adds to the record's description, for example how many of the homes' pledges stay unchanged.
var DescribeUnchangedPledges = endings.Consequence{
	Tables: "pledges",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		const unchanged = "property_id IN ? AND stage <> 'withdrawn' AND lapse <> ?"
		rows, err := findPledges(r.Tx, unchanged, d.Homes, LapseOwnerLeft)
		if err != nil {
			return err
		}
		if len(rows) > 0 {
			r.Describe("已有的 %d 笔认缴和已到账的款项不变", len(rows))
		}
		if r.Kind == registry.KindDeath && slices.ContainsFunc(rows, func(p model.Pledge) bool { return p.IsGift() }) {
			r.Describe("去世者个人自愿认缴而未交的款项，不向家人催缴")
		}
		return nil
	}),
}
