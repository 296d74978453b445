package doors

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/support/sms"
	"gongdi/service/voting/reach"
	"gongdi/service/voting/texting"
)

// Household is one voter with the status of ballot delivery, the last contact and the next action for staff. It
// contains no choice.
type Household struct {
	*VoterService
	PropertyID string // The voter's first home.
	Sold       bool   // True if the first home was sold after the voter roll was frozen.
	Last       Contact
	Next       Action

	facts contactFacts
}

// Contact is one delivery, call, SMS or visit: only one of the four is set. The zero value means that there was no
// contact.
type Contact struct {
	Delivery model.DeliveryWay `json:"delivery,omitempty" enum:"@delivery_way"`
	Call     model.CallOutcome `json:"call,omitempty" enum:"@call_outcome"`
	SMS      sms.State         `json:"sms,omitempty" enum:"@sms_state"`
	Visit    model.VisitResult `json:"visit,omitempty" enum:"@visit"`
	At       time.Time         `json:"at" doc:"the time of the contact; for an opening on the phone, the start of its day"`
}

// ListHouseholds returns those of a published vote's voters that the caller may see, in door-to-door order, each with
// the last contact and the next action.
func (s *Service) ListHouseholds(ctx context.Context, caller model.Caller, m *model.Motion) ([]*Household, error) {
	table, err := s.ServiceTable(ctx, caller, m)
	if err != nil {
		return nil, err
	}
	db := s.DB.Read(ctx)
	now := s.Now()
	voters, err := reach.Read(db, s.Vault, m, now)
	if err != nil {
		return nil, err
	}
	calls, err := (&reach.Service{Base: s.Base}).ReadCallStates(db, caller, m, voters)
	if err != nil {
		return nil, err
	}
	services := indexVoters(table.Voters)
	byVoter := make(map[string]*Household, len(voters))
	var all []*Household
	for i := range voters {
		v := &voters[i]
		if service := services[v.ID]; service != nil && len(v.Homes) > 0 {
			byVoter[v.ID] = newHousehold(v, service, calls[v.ID], m.StatusAt(now))
			all = append(all, byVoter[v.ID])
		}
	}
	for _, add := range []func(*gorm.DB, string, map[string]*Household) error{addSMS, addVisits, addDeliveries} {
		if err := add(db, m.ID, byVoter); err != nil {
			return nil, err
		}
	}
	for _, h := range all {
		h.Next = decideAction(h.facts, now)
	}
	return all, nil
}

func newHousehold(v *reach.Voter, service *VoterService, call reach.CallState, status model.Status) *Household {
	h := &Household{VoterService: service, PropertyID: v.Homes[0].PropertyID, facts: contactFacts{
		status: status, service: service.State, tookPart: service.Way == vote.ByTakingPart, paperWaiting: v.Unconfirmed > 0,
		livesElsewhere: livesElsewhere(v), hasAddress: len(v.Addresses()) > 0, hasNumber: len(v.Phones()) > 0,
		letterReturned: service.Returned, call: call,
	}}
	h.Sold = v.Homes[0].Sold
	if call.Outcome != "" {
		h.noteContact(Contact{Call: call.Outcome, At: call.At})
	}
	if service.Way == vote.ByAnnouncement && service.At != nil {
		h.noteContact(Contact{Delivery: model.Announced, At: *service.At})
	}
	return h
}

func (h *Household) noteContact(c Contact) {
	if !c.At.Before(h.Last.At) {
		h.Last = c
	}
}

func (h *Household) notePaper(at time.Time) {
	if at.After(h.facts.paperAt) {
		h.facts.paperAt = at
	}
}

func addSMS(db *gorm.DB, motionID string, byVoter map[string]*Household) error {
	sent, err := texting.ListSent(db, motionID)
	for _, message := range sent {
		if h := byVoter[message.VoterID]; h != nil {
			h.noteContact(Contact{SMS: message.State, At: message.SentAt})
		}
	}
	return err
}

func addVisits(db *gorm.DB, motionID string, byVoter map[string]*Household) error {
	const query = "SELECT voter_id, result, at FROM door_visits WHERE motion_id = ? ORDER BY at, id"
	var visits []model.DoorVisit
	if err := db.Raw(query, motionID).Scan(&visits).Error; err != nil {
		return fmt.Errorf("read the visits of motion %s: %w", motionID, err)
	}
	for _, visit := range visits {
		h := byVoter[visit.VoterID]
		if h == nil {
			continue
		}
		h.noteContact(Contact{Visit: visit.Result, At: visit.At})
		h.facts.visit = visit.Result
		h.facts.visitAt = visit.At
		if visit.Result == model.NobodyHome {
			h.facts.vainVisits++
		}
		if visit.Result == model.LeftForm {
			h.notePaper(visit.At)
		}
	}
	return nil
}

// addDeliveries adds the deliveries of a motion's ballots (送达) to each household's record of contacts. It skips
// withdrawn deliveries. It also skips delivery by public notice (未送达公告), which counts only while that notice is
// published.
func addDeliveries(db *gorm.DB, motionID string, byVoter map[string]*Household) error {
	const query = `SELECT voter_id, way, at, served_on FROM deliveries
WHERE motion_id = ? AND withdrawn_at IS NULL AND way <> 'announced' ORDER BY at, id`
	var deliveries []model.Delivery
	if err := db.Raw(query, motionID).Scan(&deliveries).Error; err != nil {
		return fmt.Errorf("read the deliveries of motion %s: %w", motionID, err)
	}
	for _, d := range deliveries {
		h := byVoter[d.VoterID]
		if h == nil {
			continue
		}
		hideOpeningTime(&d)
		h.noteContact(Contact{Delivery: d.Way, At: d.ServedAt()})
		if d.Way != model.Opened && d.Way != model.Message {
			h.notePaper(d.ServedAt())
		}
	}
	return nil
}
