package collection

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/endings"
	"gongdi/service/funds/dues"
)

// ErrNotPaused refuses to continue a collection that is not paused.
var ErrNotPaused = fault.New(fault.Conflict, "collection_not_paused", "这项筹资没有暂停")

// PauseCollections pauses the running collections of an estate whose project is stopped. Taking the stop back
// ends the pause, unless another stop holds it too.
func (s *Service) PauseCollections() endings.Consequence {
	return endings.Consequence{Tables: "collections", Apply: s.followStop, Revert: s.followStop}
}

func (s *Service) followStop(r *endings.Run) error {
	if err := s.LockLedger(r.Tx, model.Purpose{Type: model.ForEstate, ID: r.EstateID}); err != nil {
		return err
	}
	all, err := dues.ListPublished(r.Tx, r.EstateID)
	if err != nil {
		return err
	}
	for i := range all {
		c := &all[i]
		if c.Stage != model.CollectionOpen {
			continue
		}
		stops := slices.DeleteFunc(strings.Fields(c.PausedBy), func(id string) bool { return id == r.ID })
		switch {
		case r.Status != model.EndingReverted:
			stops = append(stops, r.ID)
			r.Describe("筹资“%s”暂停催缴，列入今日待办，待决定结束还是继续", c.Title)
		case c.IsPaused() && len(stops) == 0:
			r.Describe("筹资“%s”继续进行", c.Title)
		}
		if err := s.storePause(r.Tx, c, stops); err != nil {
			return err
		}
	}
	return nil
}

// ContinueCollection lets a paused collection go on although the project stays stopped.
func (s *Service) ContinueCollection(ctx context.Context, caller model.Caller, of *model.Collection,
	reason string) error {
	if strings.TrimSpace(reason) == "" {
		return fault.InvalidField("body.reason", "请写明原因")
	}
	note := "项目终止后继续筹资：" + reason
	return s.changeCollection(ctx, caller, of, "restore", note, func(tx *gorm.DB, c *model.Collection) error {
		if !c.IsPaused() {
			return ErrNotPaused
		}
		return s.storePause(tx, c, nil)
	})
}

// storePause stores the stops that pause a collection. Who has yet to pay is told when the pause begins or ends.
func (s *Service) storePause(tx *gorm.DB, c *model.Collection, stops []string) error {
	wasPaused := c.IsPaused()
	c.PausedBy = strings.Join(stops, " ")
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
