package funds

import (
	"context"
	"fmt"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/endings"
	"gongdi/service/support/messages"
)

// Errors returned when a clerk records, on a home's behalf, whether the home will contribute money.
var (
	ErrHomeHasAnswered = fault.New(fault.Conflict, "home_has_answered", "本户已经自己答复，不能代记，也不能代为撤回")
	ErrHomeNotAsked    = fault.InvalidField("body.property_id", "这一户不用出资")
)

// EraseNotedDeclines is the erasure rule that deletes clerks' notes that a home declines to pay.
var EraseNotedDeclines = store.DeleteRows("noted_declines").By("property_id")

// DeclineNote is a request to store or delete a clerk's note that a home declines to pay.
type DeclineNote struct {
	Subject     model.Object // a collection or a lift plan
	PlanVersion int
	PropertyID  string
	IsDeclined  bool
	Refusal     string // the text of the refusal, as shown to the owner
}

// StoreDeclineNote stores or deletes a clerk's note that a home declines to pay, notifies the home's owners and writes
// an audit record. Repeating the call changes nothing. The caller must have locked the ledger of the lift or estate
// that the money is for.
func (s *Service) StoreDeclineNote(ctx context.Context, tx *gorm.DB, caller model.Caller, n DeclineNote) error {
	var isNoted bool
	err := tx.Raw("SELECT COUNT(*) > 0 "+noteOfHome, n.PropertyID, n.Subject.ID, n.PlanVersion).Scan(&isNoted).Error
	if err != nil || isNoted == n.IsDeclined {
		return err
	}
	label, err := registry.ReadHomeLabel(tx, n.PropertyID)
	if err != nil {
		return err
	}
	var verb, text string
	if n.IsDeclined {
		verb = "note_decline"
		text = fmt.Sprintf("社区替您家记下了：%s\n%s。记错了，或者改主意了，请告诉社区。邻居看不到。", n.Refusal, label)
		err = tx.Create(&model.NotedDecline{PropertyID: n.PropertyID, SubjectID: n.Subject.ID,
			PlanVersion: n.PlanVersion, NotedBy: caller.ID, NotedAt: s.Now()}).Error
	} else {
		verb = "take_back_decline"
		text = fmt.Sprintf(noteTakenBack, label, n.Refusal)
		err = DropDeclineNote(tx, n.PropertyID, n.Subject.ID, n.PlanVersion)
	}
	if err != nil {
		return fmt.Errorf("store the noted decline of home %s: %w", n.PropertyID, err)
	}
	err = registry.SendToOwners(tx, n.PropertyID, newNoteMessage(n.Subject, text), s.Now())
	if err != nil {
		return err
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.EnterFunds, n.Subject, verb, label)
}

// noteTakenBack is the format of a message to a home's owners. It says that a clerk has withdrawn the answer, entered
// on their behalf, on whether they will pay. Its arguments are the home's label and that answer.
const noteTakenBack = "社区撤回了替您家记的话\n%s。原来记的是：%s。现在不算数了。"

func newNoteMessage(about model.Object, text string) messages.Notification {
	return messages.Notification{Kind: messages.DeclineNoted, Text: text, AboutType: about.Type, AboutID: about.ID,
		PushText: "社区登记了您家的回话，请看一看"}
}

const noteOfHome = `FROM noted_declines
WHERE property_id = ? AND subject_id = ? AND plan_version = ? AND ending_id = ''`

// DropDeclineNote deletes a clerk's note that a home declines to pay. Call it when the home gives its own answer, so
// that the note does not apply again if that answer is later withdrawn or lapses.
func DropDeclineNote(tx *gorm.DB, propertyID, subjectID string, planVersion int) error {
	return store.Exec(tx, "drop the noted decline of home "+propertyID, "DELETE "+noteOfHome, propertyID, subjectID,
		planVersion)
}

// EndDeclineNotes runs when an owner's sale or death is recorded (变更登记). It deactivates clerks' notes that the home
// declines to pay, so that the home is asked again, and restores them if the record is reverted. Any owner's departure
// has this effect, because a note does not say which owner declined.
var EndDeclineNotes = endings.Consequence{
	Tables: "noted_declines",
	Apply: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		if len(d.Owners) == 0 {
			return nil
		}
		done := r.Tx.Exec("UPDATE noted_declines SET ending_id = ? WHERE property_id IN ? AND ending_id = ''",
			r.ID, d.Homes)
		if done.RowsAffected > 0 {
			r.Describe("社区代记的 %d 条“不出资”不再计入，本户可以重新答复", done.RowsAffected)
		}
		return done.Error
	}),
	Revert: registry.WithDeparture(func(r *endings.Run, d *registry.Departure) error {
		// Delete the notes about the buyer, whose purchase is being reverted.
		if r.Kind == registry.KindSale && len(d.Owners) > 0 {
			err := r.Tx.Exec("DELETE FROM noted_declines WHERE property_id IN ? AND ending_id = ''", d.Homes).Error
			if err != nil {
				return fmt.Errorf("delete the noted declines of a buyer: %w", err)
			}
		}
		var ended []model.NotedDecline
		err := r.Tx.Raw("SELECT * FROM noted_declines WHERE property_id IN ? AND ending_id = ?", d.Homes, r.ID).
			Scan(&ended).Error
		if err != nil || len(ended) == 0 {
			return err
		}
		err = r.Tx.Exec("DELETE FROM noted_declines WHERE property_id IN ? AND ending_id = ?", d.Homes, r.ID).Error
		if err != nil {
			return fmt.Errorf("restore noted declines: %w", err)
		}
		for i := range ended {
			ended[i].EndingID = ""
		}
		return r.Tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&ended).Error // a newer note stays
	}),
}
