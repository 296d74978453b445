package endings

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
)

// Errors returned when a change record (变更登记) cannot be confirmed, declined or reverted.
var (
	ErrOwnEnding     = fault.New(fault.Forbidden, "own_ending", "不能复核自己提交的变更，请由另一名工作人员复核")
	ErrNotWaiting    = fault.New(fault.Conflict, "ending_not_waiting", "没有待办的事项，可能已经有人办理，请刷新后查看")
	ErrNotRevertible = fault.New(fault.Conflict, "ending_not_revertible", "这项变更尚未生效、已经撤回，或者只能重新登记来更正")
)

// FindProposal returns the change record (变更登记) of the given kind and subject that awaits confirmation by a second
// clerk, or ErrNotWaiting.
func FindProposal(db *gorm.DB, kind, subjectID string) (*model.Ending, error) {
	row, err := store.One[model.Ending](db, "a proposed ending",
		"SELECT * FROM endings WHERE subject_id = ? AND kind = ? AND status = 'proposed'", subjectID, kind)
	if errors.Is(err, fault.ErrNotFound) {
		return nil, ErrNotWaiting
	}
	return row, err
}

// change locks a change record (变更登记), checks that the caller may decide on it, and runs fn in the same transaction.
func (s *Service) change(ctx context.Context, caller model.Caller, id string, dryRun bool,
	fn func(*Run) (*View, error)) (*View, error) {
	return s.Transact(ctx, dryRun, func(ctx context.Context, tx *gorm.DB) (*View, error) {
		r, err := s.hold(ctx, tx, caller, id)
		switch {
		case err != nil:
			return nil, err
		case !r.isVisible():
			return nil, fault.ErrNotFound
		case !caller.May(r.event.Right):
			return nil, fault.ErrForbidden
		}
		return fn(r)
	})
}

func (s *Service) hold(ctx context.Context, tx *gorm.DB, caller model.Caller, id string) (*Run, error) {
	if err := s.DB.LockRows(tx, "endings", "id = ?", id); err != nil {
		return nil, err
	}
	return s.Open(ctx, tx, caller, id)
}

// Confirm records a second clerk's approval (复核) of a change record (变更登记) or of its reversal, and carries it out. The
// request is validated again.
func (s *Service) Confirm(ctx context.Context, caller model.Caller, id, reason string, dryRun bool,
	fileIDs ...string) (*View, error) {
	return s.change(ctx, caller, id, dryRun, func(r *Run) (*View, error) {
		if r.RequestedBy == "" {
			return nil, ErrNotWaiting
		}
		if caller.IsAccount(r.RequestedBy) {
			return nil, ErrOwnEnding
		}
		prepare, run := r.event.PrepareRevert, r.revert
		if r.Status == model.EndingProposed {
			prepare, run, r.ConfirmedBy = r.event.Prepare, r.apply, caller.ID
		}
		for _, step := range r.content.Steps {
			if step.Action == "propose_revert" {
				r.Reason = step.Reason
			}
		}
		if err := prepare(r); err != nil {
			return nil, err
		}
		if err := files.Attach(r.Tx, caller, Papers(r.ID), fileIDs, "body.file_ids"); err != nil {
			return nil, err
		}
		r.NeedsSecond = false
		if err := run(); err != nil {
			return nil, err
		}
		return s.saveStep(r, "confirm", reason)
	})
}

// Decline rejects a change record (变更登记), or its reversal, that awaits a second clerk's confirmation. The requester may
// also use it to cancel the request.
func (s *Service) Decline(ctx context.Context, caller model.Caller, id, reason string) (*View, error) {
	reason, err := checkReason(reason)
	if err != nil {
		return nil, err
	}
	return s.change(ctx, caller, id, false, func(r *Run) (*View, error) {
		action := "decline"
		switch r.RequestedBy {
		case "":
			return nil, ErrNotWaiting
		case caller.ID:
			action = "cancel"
		}
		if r.RequestedBy = ""; r.Status == model.EndingProposed {
			r.Status = model.EndingDeclined
		}
		return s.saveStep(r, action, reason)
	})
}

// Revert undoes a change record (变更登记, such as a sale) that was made by mistake. If a second clerk must confirm that,
// it only stores the request.
func (s *Service) Revert(ctx context.Context, caller model.Caller, id, reason string, dryRun bool) (*View, error) {
	return s.change(ctx, caller, id, dryRun, func(r *Run) (*View, error) { return s.requestRevert(r, reason) })
}

// RevertIn undoes a change record (变更登记), or stores the request if a second clerk must confirm, within the given
// transaction. The caller must already be authorised.
func (s *Service) RevertIn(ctx context.Context, tx *gorm.DB, caller model.Caller, id, reason string) (*View, error) {
	r, err := s.hold(ctx, tx, caller, id)
	if err != nil {
		return nil, err
	}
	return s.requestRevert(r, reason)
}

func (s *Service) requestRevert(r *Run, reason string) (_ *View, err error) {
	switch r.Reason, err = checkReason(reason); {
	case err != nil:
		return nil, err
	case !r.isRevertible():
		return nil, ErrNotRevertible
	case r.RequestedBy != "":
		return nil, ErrWaiting
	}
	if err := r.event.PrepareRevert(r); err != nil {
		return nil, err
	}
	if r.NeedsSecond = r.NeedsSecond || r.ConfirmedBy != ""; r.mustWait() {
		r.RequestedBy = r.Caller.ID
		return s.saveStep(r, "propose_revert", r.Reason)
	}
	if err := r.revert(); err != nil {
		return nil, err
	}
	return s.saveStep(r, "revert", r.Reason)
}

func (r *Run) isRevertible() bool {
	return r.Status == model.EndingEffective && r.event.PrepareRevert != nil
}

func (r *Run) revert() error {
	r.ReversalBy = cmp.Or(r.RequestedBy, r.Caller.ID)
	if err := CloseTasks(r, r.ID); err != nil {
		return err
	}
	return r.runConsequences(model.EndingReverted)
}

const closeTasks = "UPDATE ending_tasks SET done_at = ? WHERE ending_id = ? AND done_at IS NULL"

// CloseTasks marks as done all open follow-up tasks that the change record (变更登记) with the given ID put on the street
// office's to-do list.
func CloseTasks(r *Run, endingID string) error { return CloseTasksAt(r, endingID, "") }

// CloseTasksAt marks as done the open to-do tasks that were created by the change record (变更登记) endingID. If link is
// not empty, it closes only the tasks that point to that page of the staff console. r supplies the transaction and the
// time.
func CloseTasksAt(r *Run, endingID, link string) error {
	return store.Exec(r.Tx, "close the tasks of ending "+endingID, closeTasks+" AND ? IN ('', link)", r.Now, endingID,
		link)
}

// CompleteTask marks as done one follow-up task that a change record (变更登记) put on the to-do list, and records how the
// street office resolved it.
func (s *Service) CompleteTask(ctx context.Context, caller model.Caller, id, taskID, reason string) (*View, error) {
	reason, err := checkReason(reason)
	if err != nil {
		return nil, err
	}
	return s.change(ctx, caller, id, false, func(r *Run) (*View, error) {
		task, err := store.One[model.EndingTask](r.Tx, "task "+taskID,
			"SELECT * FROM ending_tasks WHERE ending_id = ? AND id = ?", id, taskID)
		if err != nil {
			return nil, err
		}
		if task.DoneAt != nil {
			return nil, ErrNotWaiting
		}
		if r.event.CheckTask != nil {
			if err := r.event.CheckTask(r); err != nil {
				return nil, err
			}
		}
		if err := r.Tx.Exec(closeTasks+" AND id = ?", r.Now, id, taskID).Error; err != nil {
			return nil, fmt.Errorf("complete task %s: %w", taskID, err)
		}
		r.Describe("%s", task.Text)
		return s.saveStep(r, "complete_task", reason)
	})
}
