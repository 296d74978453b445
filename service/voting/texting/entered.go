package texting

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/support/sms"
	"gongdi/service/voting/motion"
	"gongdi/service/voting/reach"
)

// Owners who have not bound their home get an SMS when staff enter a paper for it. Each vote and each lift plan has one
// automatic run with the same id, so a number is notified only once. The run's Stamp is the estate's name.

// enteredLife is how long an automatic SMS may wait to be sent if it tells an owner that staff entered a paper in their
// name (录入告知). The period restarts whenever another such SMS is queued for the same vote or lift plan. Finalising the
// vote's result (封存) does not shorten it.
const enteredLife = 30 * 24 * time.Hour

// QueueForBallot queues an SMS to say that staff have entered a paper ballot for a voter.
func (s *Service) QueueForBallot(tx *gorm.DB, motionID, voterID string) error {
	c, err := s.readSettings(tx)
	if err != nil || !c.sendsEntered() {
		return err
	}
	m, err := motion.Read(tx, motionID)
	if err != nil {
		return err
	}
	run := sms.Run{ID: m.ID, MotionID: m.ID, Street: model.StreetOf(m.AreaCode)}
	return s.queueEntered(tx, &c.Settings, run, m.EstateID, voterID)
}

// QueueForLiftPaper queues an SMS that tells a home's owners that staff have entered their paper signature or consent
// for a lift plan (录入告知). Owners who are known to have bound the home (绑定) are left out, and a number gets at most one
// per plan. It does nothing if this kind of SMS is disabled.
func (s *Service) QueueForLiftPaper(tx *gorm.DB, plan *model.LiftPlan, propertyID string) error {
	c, err := s.readSettings(tx)
	if err != nil || !c.sendsEntered() {
		return err
	}
	run := sms.Run{ID: plan.ID, Street: model.StreetOf(plan.AreaCode)}
	return s.queueEntered(tx, &c.Settings, run, plan.EstateID, propertyID)
}

func (c *storedSettings) sendsEntered() bool { return c.enabled && c.Entered.ID != "" }

func (s *Service) queueEntered(tx *gorm.DB, c *Settings, run sms.Run, estateID, voterID string) error {
	numbers, err := s.listUnboundNumbers(tx, &run, voterID)
	if err != nil || len(numbers) == 0 {
		return err
	}
	if run.Stamp, err = registry.EstateNameAt(tx, estateID, nil); err != nil {
		return err
	}
	run.Kind = string(Entered)
	run.ExpiresAt = s.Now().Add(enteredLife)
	if err := c.wordEntered(tx, &run); err != nil {
		return err
	}
	for _, number := range numbers {
		id, err := s.sender.Append(tx, run, number)
		if err != nil {
			return err
		}
		if _, err := store.InsertNew(tx, &smsVoter{RunID: run.ID, MessageID: id, VoterID: voterID}); err != nil {
			return fmt.Errorf("link an SMS to its voter: %w", err)
		}
	}
	return nil
}

// wordEntered sets the text of the automatic SMS that tells owners that staff entered their paper ballot or lift
// signature (录入告知). It uses the current template. If the estate's name does not fit the template's variable, it writes
// "小区", because no clerk is there to shorten the name.
func (c *Settings) wordEntered(tx *gorm.DB, run *sms.Run) error {
	values := fieldValues{place: run.Stamp, matter: "加装电梯签字"}
	if run.MotionID != "" {
		m, err := motion.Read(tx, run.MotionID)
		if err != nil {
			return err
		}
		values.matter = m.Reword("纸质表决票")
	}
	if findValueProblem(values.place, c.VariableLimit) != "" {
		values.place = "小区"
	}
	run.TemplateID = c.Entered.ID
	run.Text, run.Params = c.render(Entered, values)
	return nil
}

// listUnboundNumbers returns a voter's usable mobile numbers, except those of owners who are known to have bound the
// home (绑定).
func (s *Service) listUnboundNumbers(tx *gorm.DB, run *sms.Run, voterID string) (numbers []string, _ error) {
	contacts, err := s.readContacts(tx, run, []string{voterID})
	if err != nil {
		return nil, err
	}
	homes := slicex.Map(contacts, func(c reach.Contact) string { return c.PropertyID })
	bound, err := registry.ListBoundOwnerIDs(tx, homes, s.Now())
	if err != nil {
		return nil, err
	}
	covered := map[string]bool{}
	for _, c := range contacts {
		covered[c.Phone] = covered[c.Phone] || slices.Contains(bound, c.OwnerID)
	}
	for _, c := range contacts {
		if !covered[c.Phone] && !c.NoSMS && !c.WrongNumber && roster.IsMobile(c.Phone) {
			covered[c.Phone] = true
			numbers = append(numbers, c.Phone)
		}
	}
	return numbers, nil
}

// readContacts returns the owners' current contacts for ids. These are voter ids if the SMS batch belongs to a vote,
// and home ids if it belongs to a lift plan.
func (s *Service) readContacts(tx *gorm.DB, run *sms.Run, ids []string) (contacts []reach.Contact, _ error) {
	if run.MotionID == "" {
		homes, err := registry.ReadContacts(tx, s.Vault, ids)
		for id, home := range homes {
			for _, o := range home.Owners {
				contacts = append(contacts, reach.ListContacts(id, o)...)
			}
		}
		return contacts, err
	}
	m, err := motion.Read(tx, run.MotionID)
	if err != nil {
		return nil, err
	}
	voters, err := reach.Read(tx, s.Vault, m, s.Now(), ids...)
	for i := range voters {
		contacts = append(contacts, voters[i].Contacts...)
	}
	return contacts, err
}

// checkEntered is the part of CheckBeforeSending for automatic SMS, which tell owners that staff entered their paper
// ballot or lift signature (录入告知). It skips numbers that can no longer be used, and updates the text if the template
// has changed. These SMS are sent even if the vote has closed or its final result is postponed (暂缓封存).
func (s *Service) checkEntered(tx *gorm.DB, run *sms.Run, due []sms.Message) (v sms.Verdict, _ error) {
	c, err := s.readSettings(tx)
	if err != nil || !c.enabled {
		return v, err
	}
	if c.Entered.ID == "" {
		return sms.Verdict{Cancel: sms.SwitchedOff}, nil
	}
	if err := c.wordEntered(tx, run); err != nil {
		return v, err
	}
	if len(due) == 0 {
		return v, nil
	}
	if v.Skip, err = s.findUnusable(tx, run, due); err != nil {
		return v, err
	}
	return v, sms.UpdateAutomaticRun(tx, run)
}

// findUnusable returns the queued messages to skip, with the cause, because their number has since been replaced,
// marked as wrong or opted out.
func (s *Service) findUnusable(tx *gorm.DB, run *sms.Run, due []sms.Message) (map[string]sms.Cause, error) {
	skip := map[string]sms.Cause{}
	byNumber := map[string]string{}
	for _, message := range due {
		skip[message.ID] = sms.NumberChanged
		byNumber[message.NumberHash] = message.ID
	}
	var voterIDs []string
	const votersOfMessages = "SELECT DISTINCT voter_id FROM sms_voters WHERE run_id = ? AND message_id IN ?"
	if err := tx.Raw(votersOfMessages, run.ID, slices.Collect(maps.Keys(skip))).Scan(&voterIDs).Error; err != nil {
		return nil, fmt.Errorf("read the voters of SMS: %w", err)
	}
	contacts, err := s.readContacts(tx, run, voterIDs)
	for _, c := range contacts {
		switch id, isDue := byNumber[s.sender.HashNumber(c.Phone)]; {
		case isDue && c.NoSMS:
			skip[id] = sms.OptedOut
		case isDue && !c.WrongNumber:
			delete(skip, id)
		}
	}
	return skip, err
}

const textedOfPaper = `SELECT v.voter_id FROM sms_voters v JOIN sms_messages m ON m.id = v.message_id
WHERE v.run_id = ? AND m.state IN (?, ?)`

// FindTextedOfPaper returns the ids of the voters whose SMS about an entered paper ballot was accepted by the provider
// and has not failed since.
func FindTextedOfPaper(db *gorm.DB, motionID string) (map[string]bool, error) {
	return queryVoters(db, textedOfPaper, motionID, sms.Accepted, sms.Delivered)
}
