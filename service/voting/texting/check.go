package texting

import (
	"fmt"
	"maps"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	provider "gongdi/internal/sms"
	"gongdi/model"
	"gongdi/service/support/sms"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/reach"
)

// smsVoter links one message of an SMS batch (sms.Run) to a voter that it is for. In a lift plan's batch, VoterID is
// the id of a home.
type smsVoter struct{ RunID, MessageID, VoterID string }

// CheckBeforeSending checks an SMS batch against the current vote and settings, because hours or days may have passed
// since it was confirmed. It returns whether to cancel the batch, wait, or skip some messages.
func (s *Service) CheckBeforeSending(tx *gorm.DB, run *sms.Run, due []sms.Message) (v sms.Verdict, _ error) {
	if Kind(run.Kind) == Entered {
		return s.checkEntered(tx, run, due)
	}
	m, err := motion.Read(tx, run.MotionID)
	if err != nil {
		return v, err
	}
	c, err := s.readSettings(tx)
	if err != nil {
		return v, err
	}
	template := c.templateOf(Kind(run.Kind))
	filed, _ := template.expand(fieldValues{})
	switch now := s.Now(); {
	case m.Stage != model.StagePublished || !now.Before(m.ClosesAt):
		v.Cancel = sms.VoteEnded
	case run.Stamp != stampOf(m):
		v.Cancel = sms.VoteChanged
	case c.enabled && (template.ID != run.TemplateID || provider.Render(c.SignName, filed, run.Params) != run.Text):
		v.Cancel = sms.SettingsChanged
	// "Counting" here means that an early close is under way.
	case m.HoldReason != "" || m.StatusAt(now) == model.StatusCounting:
		v.Wait = true
	case len(due) > 0:
		v.Skip, err = s.findSkipped(tx, m, due)
	}
	return v, err
}

func (s *Service) findSkipped(tx *gorm.DB, m *model.Motion, due []sms.Message) (map[string]sms.Cause, error) {
	votersOf, err := s.readVoters(tx, m, due)
	if err != nil {
		return nil, err
	}
	skip := map[string]sms.Cause{}
	for _, message := range due {
		var reasons []Reason
		for _, v := range votersOf[message.ID] {
			for _, c := range v.Contacts {
				if s.sender.HashNumber(c.Phone) == message.NumberHash {
					reasons = append(reasons, findReason(v, c))
				}
			}
		}
		switch {
		case slices.Contains(reasons, ""): // One of the message's voters still needs it.
		case slices.Contains(reasons, optedOut):
			skip[message.ID] = sms.OptedOut
		case slices.Contains(reasons, tookPart):
			skip[message.ID] = sms.TookPart
		default:
			skip[message.ID] = sms.NumberChanged
		}
	}
	return skip, nil
}

// readVoters returns the voters to whom the given SMS messages are addressed, keyed by message id. The messages must
// belong to one batch. Voters who were removed from the voter roll are omitted.
func (s *Service) readVoters(db *gorm.DB, m *model.Motion, messages []sms.Message) (map[string][]*reach.Voter, error) {
	if len(messages) == 0 {
		return nil, nil
	}
	ids := slicex.Map(messages, func(message sms.Message) string { return message.ID })
	var links []smsVoter
	if err := db.Where("run_id = ? AND message_id IN ?", messages[0].RunID, ids).Find(&links).Error; err != nil {
		return nil, fmt.Errorf("read the voters of SMS: %w", err)
	}
	messagesOf, votersOf := map[string][]string{}, map[string][]*reach.Voter{}
	for _, link := range links {
		messagesOf[link.VoterID] = append(messagesOf[link.VoterID], link.MessageID)
	}
	voters, err := reach.Read(db, s.Vault, m, s.Now(), slices.Collect(maps.Keys(messagesOf))...)
	for i := range voters {
		for _, id := range messagesOf[voters[i].ID] {
			votersOf[id] = append(votersOf[id], &voters[i])
		}
	}
	return votersOf, err
}
