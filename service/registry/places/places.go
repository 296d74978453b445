// Package places retires (注销) homes and estates, and renumbers homes, stairwells and buildings. A place keeps its id.
// Package events adds the effects on votes, lifts and money.
package places

import (
	"fmt"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// Service retires and renumbers estates, buildings, stairwells and homes.
type Service struct{ DB *store.DB }

var tables = map[model.PlaceType]string{
	model.PlaceHome: "properties", model.PlaceUnit: "units", model.PlaceBuilding: "buildings",
}

// lockEstate locks the street's row, as an import does, then the estate and the homes of the place being retired or
// renumbered. It returns the estate.
func (s Service) lockEstate(r *endings.Run, level model.PlaceType) (*model.Estate, error) {
	id := "?"
	if level != model.PlaceEstate {
		id = "(SELECT estate_id FROM " + tables[level] + " WHERE id = ?)"
	}
	e, err := store.One[model.Estate](r.Tx, "the estate of "+r.SubjectID, "SELECT * FROM estates WHERE id = "+id,
		r.SubjectID)
	if err != nil {
		return nil, err
	}
	if err := s.DB.LockRows(r.Tx, "areas", "code = ?", model.StreetOf(e.AreaCode)); err != nil {
		return nil, err
	}
	if e, err = store.LockOne[model.Estate](s.DB, r.Tx, "estate", "estates", e.ID); err != nil {
		return nil, err
	}
	return e, s.DB.LockRows(r.Tx, "properties", "estate_id = ? AND ? IN (id, unit_id, building_id, estate_id)",
		e.ID, r.SubjectID)
}

func (s Service) lockActiveEstate(r *endings.Run, level model.PlaceType) (*model.Estate, error) {
	e, err := s.lockEstate(r, level)
	if err == nil && e.RetiredAt != nil {
		return nil, registry.ErrEstateRetired
	}
	return e, err
}

const boundToHomes = `SELECT b.id, b.resident_id, CONCAT(e.name, p.label) AS label FROM bindings b
JOIN properties p ON p.id = b.property_id JOIN estates e ON e.id = p.estate_id
WHERE b.property_id IN ? AND (b.status = 'pending' OR ` + registry.ActiveBinding + ") AND " + registry.NotRetired

// notifyResidents notifies the residents of a place that is being retired (注销) or renumbered. These are the residents
// with an active or pending link (绑定) to one of its non-retired homes. format is the message text, with a placeholder
// for the home's address.
func notifyResidents(r *endings.Run, format string) error {
	var bound []struct{ ID, ResidentID, Label string }
	if err := r.Tx.Raw(boundToHomes, registry.HomesAt(r.EstateID, r.SubjectID), r.Now).Scan(&bound).Error; err != nil {
		return fmt.Errorf("find the residents of %s: %w", r.SubjectID, err)
	}
	var all []model.InboxMessage
	residents := map[string]bool{}
	for _, b := range bound {
		n := messages.Notification{Kind: "home_changed", AboutType: "binding", AboutID: b.ID,
			Text: fmt.Sprintf(format, b.Label), PushText: "您家房子的登记有变化，请看一看"}
		all, residents[b.ResidentID] = append(all, n.For([]string{b.ResidentID}, r.Now)...), true
	}
	if len(all) == 0 {
		return nil
	}
	r.Describe("在手机的“消息”里通知 %d 位居民", len(residents))
	return messages.SendAll(r.Tx, all)
}
