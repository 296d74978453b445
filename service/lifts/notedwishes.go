package lifts

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/messages"
)

// StanceWords maps the answers to 想装电梯吗 to their Chinese labels.
var StanceWords = map[model.Stance]string{
	model.StanceWant: "想装", model.StanceNeutral: "再想想", model.StanceAgainst: "不想装",
}

// NoteWish stores what an owner told a clerk about wanting a lift (代记), and notifies the home's owners. An empty stance
// takes the note back. Repeating the call changes nothing. It returns ErrOwnerHasAnswered if an owner has answered in
// person, and fault.ErrNotFound if the stairwell has no such dwelling.
func (s *Service) NoteWish(ctx context.Context, caller model.Caller, u *Unit, propertyID string,
	stance model.Stance) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		homes, err := homesOf(tx, u.ID)
		if err != nil {
			return err
		}
		i := slices.IndexFunc(homes, func(h home) bool { return h.ID == propertyID && !h.Use.Accessory() })
		if i < 0 {
			return fault.ErrNotFound
		}
		before, err := s.lockOwnersIntent(tx, u.ID, propertyID)
		if err != nil {
			return err
		}
		var noted model.Stance
		if before != nil {
			if before.NotedBy == "" {
				return ErrOwnerHasAnswered
			}
			noted = before.Stance
		}
		if stance == noted {
			return nil
		}
		label := homes[i].Label
		verb := "note_wish"
		text := fmt.Sprintf("社区替您家记下了装电梯的想法：%s\n%s。不算投票，也不是答应出钱。记错了可以自己改。邻居看不到。",
			StanceWords[stance], label)
		if stance == "" {
			verb = "take_back_wish"
			text = fmt.Sprintf("社区撤回了替您家记的装电梯的想法\n%s。原来记的是：%s。现在不算数了。", label, StanceWords[noted])
		}
		if err := s.storeNote(tx, caller, u.ID, propertyID, stance); err != nil {
			return err
		}
		message := messages.Notification{Kind: messages.AnswerEntered, AboutType: "unit", AboutID: u.ID, Text: text,
			PushText: "社区登记了您家的回话，请看一看"}
		if err := registry.SendToOwners(tx, propertyID, message, s.Now()); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.PlanLifts, u.auditedEstate(), verb, label)
	})
}

// deleteReplaceable spares an owner's own answer, even one that has arrived since it was looked for.
const deleteReplaceable = `DELETE FROM lift_intents WHERE unit_id = ? AND property_id = ?
AND (noted_by <> '' OR relation <> 'owner' OR ending_id <> '')`

// storeNote stores a clerk's note as the home's answer, or deletes it if the stance is empty.
func (s *Service) storeNote(tx *gorm.DB, caller model.Caller, unitID, propertyID string, stance model.Stance) error {
	err := store.Exec(tx, "delete the noted wish of home "+propertyID, deleteReplaceable, unitID, propertyID)
	if err != nil || stance == "" {
		return err
	}
	note := model.LiftIntent{
		UnitID: unitID, PropertyID: propertyID, Relation: model.RelationOwner, Stance: stance, WillPay: model.UnsureToPay,
		Concerns: []model.Concern{}, Declined: map[string]int{}, NotedBy: caller.ID, At: s.Now(),
	}
	if err := store.Create(tx, "note the wish of home "+propertyID, &note); err != nil {
		return err
	}
	return s.stopAskingOwners(tx, unitID, propertyID)
}

// auditedEstate returns the stairwell's estate, on which the audit log records what staff do before there is a plan.
func (u *Unit) auditedEstate() model.Audited {
	return &model.Estate{ID: u.EstateID, AreaCode: u.AreaCode}
}
