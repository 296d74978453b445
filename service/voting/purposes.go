package voting

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/service/voting/assembly"
)

const votesWithoutPurpose = `SELECT * FROM motions WHERE stage = 'sealed' AND
(method = 'election' AND contest NOT LIKE '%"purpose":%'
OR method = 'assembly' AND questions LIKE '%"election"%' AND questions NOT LIKE '%"purpose":%')
ORDER BY sealed_at, id`

// BackfillPurposes infers and stores the purpose of the owners' committee elections that an earlier release sealed
// without one.
func (s *Service) BackfillPurposes(ctx context.Context) error {
	var votes []*model.Motion
	if err := s.DB.Read(ctx).Raw(votesWithoutPurpose).Scan(&votes).Error; err != nil {
		return fmt.Errorf("find the elections without a purpose: %w", err)
	}
	for _, m := range votes {
		if !assembly.LacksPurpose(m) {
			continue
		}
		if _, err := s.ForceChange(ctx, m.ID, s.Assembly.StoreGuessedPurposes); err != nil {
			return err
		}
	}
	return nil
}
