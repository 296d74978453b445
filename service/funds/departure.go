package funds

import (
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/service/endings"
	"gongdi/service/registry"
)

// KeepPledges names the pledges that stay with a departure's homes, and puts those in doubt before the street.
var KeepPledges = endings.Consequence{
	Tables: "pledges",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		var rows []model.Pledge
		err := r.Tx.Raw("SELECT * FROM pledges WHERE property_id IN ? AND stage <> 'withdrawn' ORDER BY id",
			d.Homes).Scan(&rows).Error
		if err != nil {
			return fmt.Errorf("find the pledges of homes: %w", err)
		}
		if len(rows) > 0 {
			r.Describe("已有的 %d 笔认缴和已到账的款项不变", len(rows))
		}
		for _, p := range rows {
			if slices.Contains(d.Accounts, p.ResidentID) && d.IsDoubted(p.UpdatedAt) {
				link := fmt.Sprintf("/funds/%s/%s", p.PurposeType, p.PurposeID)
				if err := r.AddTask("本户的一笔认缴可能不是本人所为，请核实，必要时撤回或退款", link); err != nil {
					return err
				}
			}
		}
		return nil
	}),
}
