package doubts

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// ReopenCounted repairs data from an earlier release. That release could count a paper ballot again after an owner had
// denied casting it and staff had ruled it invalid. ReopenCounted reopens the dispute (存疑事项) about each such ballot,
// and changes no ballot itself. The street office must then invalidate the ballot once more, which can call a final
// result (封存) into question.
func (s *Service) ReopenCounted(ctx context.Context) error {
	const struckBeforeSeal = `cause = 'denied' AND status = 'struck' AND EXISTS (SELECT 1 FROM motions m
WHERE m.id = doubts.motion_id AND (m.sealed_at IS NULL OR m.sealed_at >= doubts.decided_at))`
	db := s.DB.Read(ctx)
	struck, err := readStored(db, struckBeforeSeal)
	if err != nil {
		return err
	}
	for _, d := range struck {
		acts, err := listActs(db, listHomes(d.Acts), d.MotionID)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(acts, func(a model.Act) bool { return a.Counts && slices.Contains(d.ListActIDs(), a.ID) }) {
			continue
		}
		if err := store.Tx(ctx, s.DB, func(tx *gorm.DB) error { return tx.Exec(reopenDenial, d.ID).Error }); err != nil {
			return fmt.Errorf("reopen denial %s: %w", d.ID, err)
		}
	}
	return nil
}
