package doubts

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// ReopenCounted repairs data from an earlier release, which could count a paper ballot again after an owner had denied
// it and staff had ruled it invalid. It reopens those disputes (存疑事项) and changes no ballot. The street office must
// invalidate the paper once more, which can put an already sealed result (封存) in question.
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
