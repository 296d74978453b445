package doubts

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/support/identity"
	"gongdi/service/support/messages"
)

const unneededNote = "投票取消了，这一项不算数，不用再核实"

// FollowCancellation cleans up the disputed ballots (存疑事项) of the vote m if m was cancelled. It discards rulings that
// still await a second clerk's confirmation. Where an owner has stated that a ballot is not theirs (否认), it closes that
// dispute and notifies the owner. Open disputes with other causes are computed rather than stored, so they need no
// closing. It implements voting.OutcomeHook.
func (s *Service) FollowCancellation(tx *gorm.DB, m *model.Motion) error {
	if m.Stage != model.StageCancelled {
		return nil
	}
	open, err := s.Find(tx, Filter{MotionID: m.ID, Status: model.DoubtOpen})
	if err != nil {
		return err
	}
	for _, d := range open {
		if err := s.Endings.DropProposal(tx, identity.Console, KindDecided, d.ID, "表决已取消"); err != nil {
			return err
		}
		if d.Cause != model.DoubtDenied {
			continue
		}
		if err := s.closeDenial(tx, d); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) closeDenial(tx *gorm.DB, d *Doubt) error {
	err := tx.Exec("UPDATE doubts SET status = ?, decided_at = ? WHERE id = ?", model.DoubtUnneeded, s.Now(), d.ID).Error
	if err != nil {
		return fmt.Errorf("close denial %s: %w", d.ID, err)
	}
	e, err := s.readEntries(tx, listHomes(d.Acts))
	if err != nil {
		return err
	}
	return messages.Send(tx, e.listDeniers(d), d.newMessage("doubt_decided", unneededNote, ""), s.Now())
}
