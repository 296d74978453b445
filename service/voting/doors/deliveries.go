package doors

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/changes"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/motion"
)

// RecordDelivery notes that a voter was given the ballot, with the picture that shows
// it: of the signature, or of what was posted at the door.
func (s *Service) RecordDelivery(ctx context.Context, caller model.Caller, m *model.Motion, voterID string,
	way model.DeliveryWay, proof []string) (*model.Delivery, error) {
	if way == model.Posted && len(proof) == 0 {
		return nil, fault.InvalidField("body.file_ids", "张贴送达须上传照片")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Delivery, error) {
		if m.Stage != model.StagePublished {
			return nil, motion.WhyClosed(m)
		}
		d := &model.Delivery{ID: store.NewID(), MotionID: m.ID, VoterID: voterID, Way: way, Proven: len(proof) > 0,
			StaffID: caller.ID, At: s.Now()}
		if err := files.Attach(tx, caller, model.About{Type: "delivery", ID: d.ID}, proof, "body.file_ids"); err != nil {
			return nil, err
		}
		if err := tx.Create(d).Error; err != nil {
			return nil, fmt.Errorf("note a delivery to voter %s: %w", voterID, err)
		}
		if err := changes.Record(tx, changes.Motion, m.ID); err != nil {
			return nil, err
		}
		return d, s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "deliver", string(way))
	})
}

const alreadyOpened = "SELECT voter_id FROM deliveries WHERE motion_id = ? AND voter_id IN ? AND way = 'opened'"

// RecordOpened notes, once, that a resident has looked at a motion on the phone: it
// reached the voters that they may cast for.
func (s *Service) RecordOpened(ctx context.Context, m *model.Motion, mine []ballot.OwnVoter) error {
	ids := make([]string, 0, len(mine))
	for _, v := range mine {
		ids = append(ids, v.Voter.ID)
	}
	if len(ids) == 0 || m.Stage != model.StagePublished {
		return nil
	}
	var known []string
	if err := s.DB.Read(ctx).Raw(alreadyOpened, m.ID, ids).Scan(&known).Error; err != nil {
		return fmt.Errorf("find what was opened of motion %s: %w", m.ID, err)
	}
	if len(known) >= len(ids) {
		return nil
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		for _, v := range mine {
			// Two phones at once may note it twice: it was opened twice.
			d := model.Delivery{ID: store.NewID(), MotionID: m.ID, VoterID: v.Voter.ID, Way: model.Opened, Proven: true,
				At: s.Now()}
			if err := tx.Create(&d).Error; err != nil {
				return fmt.Errorf("note that voter %s was reached: %w", v.Voter.ID, err)
			}
		}
		return changes.Record(tx, changes.Motion, m.ID)
	})
}
