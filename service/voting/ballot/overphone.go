package ballot

import (
	"context"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/messages"
	"gongdi/service/voting/authority"
	"gongdi/service/voting/roll"
)

// A paper entered over a phone ballot shows the clerk whether the two agree. So the voter is always told
// of it, and the auditor when it is retracted.

func hasPhoneBallot(versions []model.Ballot) bool {
	return slices.ContainsFunc(versions, func(b model.Ballot) bool { return entryOf(&b).Phone && b.Confirms == 0 })
}

// notifyOfEntry is notifyOfPaper for a new entry. Over a phone ballot it does not wait for the second check.
func notifyOfEntry(tx *gorm.DB, versions []model.Ballot, b *model.Ballot) error {
	if b.Standing == vote.Conflict || !hasPhoneBallot(versions) {
		return notifyOfPaper(tx, b, "", b.CastAt)
	}
	return notifyOwners(tx, b, "ballot_entered",
		"您家在手机上投过，社区又录了一张纸质票\n工作人员会知道两张票选的是不是一样。您家没交过纸质票的，请告诉街道。")
}

func notifyOwners(tx *gorm.DB, b *model.Ballot, kind, text string) error {
	owners, err := authority.OwnersBound(tx, b.MotionID, b.VoterID, b.CastAt)
	if err != nil {
		return err
	}
	return messages.Send(tx, owners, messages.Notification{
		Kind: kind, AboutType: "motion", AboutID: b.MotionID, PushText: "您家的票有变动，请看一看", Text: text,
	}, b.CastAt)
}

// recordRetractionOverPhone names the home and the account that entered the paper, and no choice.
func (s *Service) recordRetractionOverPhone(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	row *model.RollVoter, paper *model.Ballot) error {
	homes, err := roll.HomesByVoter(tx, m.ID, []model.RollVoter{*row})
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
