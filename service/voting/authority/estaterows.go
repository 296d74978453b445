package authority

import (
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
)

// barredOnlyBefore is used when an estate moves to another community. It selects the people who are barred from acting
// as voting agents (不得担任代理人) in the old community but not in the new one. They are then copied to the new community's
// list. Entries of the street's list are not selected, because the street's list already applies to all its
// communities.
const barredOnlyBefore = `SELECT * FROM barred_agents WHERE area_code = ? AND LENGTH(area_code) > 9
AND phone_index NOT IN (SELECT phone_index FROM barred_agents WHERE area_code = ?) ORDER BY id`

// CarryBars returns the handler that runs when an estate moves to another community. It copies the former community's
// list of people who may not act as voting agents to the new one, and revokes the proxy grants (委托) that people on the
// new list hold there. It must run after the estate's grants have moved. For a move that is reverted, see
// dropCopiedBars.
func (s *Service) CarryBars() endings.Consequence {
	return registry.FollowEstate("barred_agents grants", func(r *endings.Run, m registry.Relocation) error {
		change := copyBars
		if r.Status == model.EndingReverted {
			change = dropCopiedBars
		}
		if err := change(r, m); err != nil {
			return err
		}
		var bars []model.BarredAgent
		if err := r.Tx.Raw("SELECT * FROM barred_agents WHERE area_code = ?", m.To.AreaCode).Scan(&bars).Error; err != nil {
			return fmt.Errorf("read who is barred in %s: %w", m.To.AreaCode, err)
		}
		for _, b := range bars {
			if err := s.revokeBarred(r.Tx, b); err != nil {
				return err
			}
		}
		if len(bars) > 0 {
			r.Describe("新社区不得担任代理人的人员如持有委托，委托终止并通知业主，撤回时不恢复；已投的票有效")
		}
		return nil
	})
}

func copyBars(r *endings.Run, m registry.Relocation) error {
	var bars []model.BarredAgent
	if err := r.Tx.Raw(barredOnlyBefore, m.From.AreaCode, m.To.AreaCode).Scan(&bars).Error; err != nil {
		return fmt.Errorf("read who is barred in %s: %w", m.From.AreaCode, err)
	}
	var ids []string
	for _, b := range bars {
		b.ID, b.AreaCode = store.NewID(), m.To.AreaCode
		if err := r.Tx.Create(&b).Error; err != nil {
			return fmt.Errorf("bar an agent in %s: %w", b.AreaCode, err)
		}
		ids = append(ids, b.ID)
	}
	if len(ids) > 0 {
		r.Describe("原社区登记的 %d 名不得担任代理人的人员，同时列入新社区的名单", len(ids))
	}
	return r.Save("bars", ids)
}

// dropCopiedBars runs when an estate's move to another community is reverted. The move had copied the records of people
// barred from acting as voting agents to the new community (see copyBars), and this function deletes the copies. It
// keeps them if another estate has since moved to that community, because that estate may need them too.
func dropCopiedBars(r *endings.Run, m registry.Relocation) error {
	var ids []string
	if err := r.Load("bars", &ids); err != nil {
		return err
	}
	return store.Exec(r.Tx, "drop the copied bars",
		"DELETE FROM barred_agents WHERE id IN ? AND NOT EXISTS (SELECT 1 FROM "+endings.Effective+
			" x WHERE x.kind = ? AND x.area_code = ? AND x.id > ?)", ids, registry.EstateMoved, m.From.AreaCode, r.ID)
}
