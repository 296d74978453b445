package collection

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/funds/dues"
	"gongdi/service/support/endings"
)

// ErrNotPaused refuses to continue a collection that is not paused.
var ErrNotPaused = fault.New(fault.Conflict, "collection_not_paused", "这项筹资没有暂停")

// PauseCollections returns a handler that runs when an estate's renewal project is recorded as stopped. It pauses the
// estate's running collections (筹资). Reverting the stop ends the pause, unless another cause remains.
func (s *Service) PauseCollections() endings.Consequence {
	return endings.Consequence{Tables: "collections", Apply: s.followStop, Revert: s.followStop}
}

func (s *Service) followStop(r *endings.Run) error {
	running, err := s.lockRunning(r.Tx, r.EstateID)
	if err != nil {
		return err
	}
	return s.setPauses(r.Tx, r.Describe, running, r.ID, r.Status != model.EndingReverted)
}

// lockRunning locks an estate's money ledger and returns the estate's fundraising collections (筹资) that are still open.
func (s *Service) lockRunning(tx *gorm.DB, estateID string) ([]model.Collection, error) {
	if err := s.LockLedger(tx, model.Purpose{Type: model.ForEstate, ID: estateID}); err != nil {
		return nil, err
	}
	all, err := dues.ListPublished(tx, estateID)
	return slices.DeleteFunc(all, func(c model.Collection) bool { return c.Stage != model.CollectionOpen }), err
}

// listOtherCauses returns the causes for which a collection of money (筹资) is paused, leaving out the given cause.
func listOtherCauses(c *model.Collection, cause string) []string {
	return slices.DeleteFunc(strings.Fields(c.PausedBy), func(other string) bool { return other == cause })
}

// describer is a function that adds a sentence to the preview of a recorded change (变更登记).
type describer func(format string, args ...any)

// describeNothing discards a sentence meant for the preview of a change. Callers that show no preview pass it as their
// describer.
func describeNothing(string, ...any) {}

// setPauses adds the given cause to the reasons for which each collection (筹资) is paused or, if the last argument is
// false, removes it. A collection resumes when no reason is left.
func (s *Service) setPauses(tx *gorm.DB, describe describer, all []model.Collection, cause string,
	pauses bool) error {
	for i := range all {
		c := &all[i]
		causes := listOtherCauses(c, cause)
		switch {
		case pauses:
			causes = append(causes, cause)
			describe("筹资“%s”暂停催缴，列入今日待办，待决定结束还是继续", c.Title)
		case c.IsPaused() && len(causes) == 0:
			describe("筹资“%s”继续进行", c.Title)
		}
		if err := s.storePause(tx, c, causes); err != nil {
			return err
		}
	}
	return nil
}

// ContinueCollection lets staff resume a paused fund-raising collection (筹资) although the cause of the pause, such as a
// challenged vote, remains. A reason is required.
func (s *Service) ContinueCollection(ctx context.Context, caller model.Caller, of *model.Collection,
	reason string) error {
	if strings.TrimSpace(reason) == "" {
		return fault.InvalidField("body.reason", "请写明原因")
	}
	note := "暂停后继续筹资：" + reason
	return s.changeCollection(ctx, caller, of, "restore", note, func(tx *gorm.DB, c *model.Collection) error {
		if !c.IsPaused() {
			return ErrNotPaused
		}
		return s.storePause(tx, c, nil)
	})
}

// storePause stores the causes for which a collection is paused. When the pause begins or ends, it notifies the homes
// that have yet to pay, unless they have declined or recently reported a payment.
func (s *Service) storePause(tx *gorm.DB, c *model.Collection, causes []string) error {
	wasPaused := c.IsPaused()
	c.PausedBy = strings.Join(causes, " ")
	if err := tx.Exec("UPDATE collections SET paused_by = ? WHERE id = ?", c.PausedBy, c.ID).Error; err != nil {
		return fmt.Errorf("store the pause of collection %s: %w", c.ID, err)
	}
	switch {
	case wasPaused == c.IsPaused():
		return nil
	case wasPaused:
		return s.notifyUnpaid(tx, c, "筹资继续进行")
	}
	return s.notifyUnpaid(tx, c, "筹资暂停了")
}
