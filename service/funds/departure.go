package funds

import (
	"slices"

	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// DescribeUnchangedPledges is a step of the change records (变更登记) for an owner's death and for unlinking an account
// from a home. It changes no data. It tells the clerk how many pledges of the affected homes stay as they are, and that
// the family is not asked to pay a dead owner's gift.
var DescribeUnchangedPledges = endings.Consequence{
	Tables: "pledges",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		const unchanged = "property_id IN ? AND stage <> 'withdrawn' AND lapse <> ?"
		rows, err := findPledges(r.Tx, unchanged, d.Homes, LapseOwnerLeft)
		if err != nil {
			return err
		}
		if len(rows) > 0 {
			r.Describe("已有的 %d 笔出资和已到账的款项不变", len(rows))
		}
		if r.Kind == registry.KindDeath && slices.ContainsFunc(rows, func(p model.Pledge) bool { return p.IsGift() }) {
			r.Describe("去世者个人答应出而未交的款项，不向家人催缴")
		}
		return nil
	}),
}
