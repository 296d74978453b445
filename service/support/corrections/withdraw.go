package corrections

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
)

// Withdrawal defines how a record that was entered by mistake is withdrawn (撤销).
type Withdrawal struct {
	Name string // the Chinese name of the record type, such as 督查记录
	Note string // explains the effects of the withdrawal to the clerk
	// Parent is the ID of the record that this record belongs to, such as the meeting of an attendance entry, or else
	// the code of its area. Withdrawing this record deletes it and keeps its content in the parent's correction history
	// (更正记录). If Parent is empty, the record is not deleted, and Withdrawal.Apply must mark it as withdrawn.
	Parent string
	// Apply runs when staff withdraw a record that was entered by mistake. It may refuse the withdrawal by returning an
	// error. Otherwise it updates the data that depends on the record and notifies the people affected. It may be nil.
	Apply func(reason string) error
}

// Withdraw withdraws (撤销) a record that was entered by mistake.
func (s *Service) Withdraw(ctx context.Context, caller model.Caller, k Kind, id, reason string) error {
	return s.changeRecord(ctx, caller, k, id, reason, func(tx *gorm.DB, r *Record, e *Entry) error {
		w := r.Withdrawal
		if w == nil {
			return NewFinalError("这条记录不能撤销")
		}
		e.Withdrawn, e.parentID = w.Name, w.Parent
		if w.Apply != nil {
			if err := w.Apply(e.Reason); err != nil {
				return err
			}
		}
		if w.Parent != "" {
			if err := moveToHistory(tx, k, r, e); err != nil {
				return err
			}
		}
		return s.Audit.RecordOn(ctx, tx, caller, k.Right, r.Audited, "correct", "撤销"+w.Name)
	})
}

// moveToHistory deletes a withdrawn row, so that no list, check or statistic counts it. Its values and files move to
// the history entry e.
func moveToHistory(tx *gorm.DB, k Kind, r *Record, e *Entry) error {
	for _, f := range r.Fields {
		if f.Value == "" {
			continue
		}
		change := f.describeChange(f.Value, "")
		change.After = ""
		e.Changes = append(e.Changes, change)
		if f.Input == filesInput {
			if err := files.Move(tx, f.about, e.removedFiles()); err != nil {
				return err
			}
		}
	}
	const handOver = "UPDATE record_corrections SET parent_id = ? WHERE record_id = ? OR parent_id = ?"
	if err := tx.Exec(handOver, e.parentID, r.id, r.id).Error; err != nil {
		return fmt.Errorf("move the history of %s %s: %w", k.Table, r.id, err)
	}
	return store.Exec(tx, "withdraw "+k.Table+" "+r.id, "DELETE FROM "+k.Table+" WHERE id = ?", r.id)
}
