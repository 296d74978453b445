package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/voting/roll"
)

// hasPhoneBallot reports whether any of the versions was cast on a phone. This matters for secrecy: a clerk who enters
// a paper for such a voter learns whether it agrees with the phone ballot. The owners are therefore told of the entry,
// and its retraction is audited.

func hasPhoneBallot(versions []model.Ballot) bool {
	return slices.ContainsFunc(versions, func(b model.Ballot) bool { return entryOf(&b).Phone && b.Confirms == 0 })
}

// recordRetractionOverPhone writes the audit log entry for retracting a paper ballot of a voter who had already voted
// by phone. The entry names the home and the staff account that entered the paper, but not how anybody voted.
func (s *Service) recordRetractionOverPhone(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	row *model.RollVoter, paper *model.Ballot) error {
	homes, err := roll.HomesByVoter(tx, []model.RollVoter{*row})
	if err != nil {
		return err
	}
	var note string
	if err := tx.Raw("SELECT username FROM staff WHERE id = ?", paper.StaffID).Scan(&note).Error; err != nil {
		return fmt.Errorf("read who entered ballot %s: %w", paper.ID, err)
	}
	if note = "录入账号 " + note; len(homes[row.ID]) > 0 {
		note = homes[row.ID][0].Label + "，" + note
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.CheckPaper, m, "phone_voter_retracted", note)
}
