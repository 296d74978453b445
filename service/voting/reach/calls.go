package reach

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
)

const calledPhone vault.Field = "phone_call.phone"

// CallList is the state of a vote's telephone reminder list (电话提醒), as one clerk sees it.
type CallList struct {
	Counts     CallCounts `json:"counts"`
	Callable   bool       `json:"callable" doc:"true if calls may be made, which is from publication until voting stops"`
	Purpose    string     `json:"purpose" doc:"the purpose of the caller's current calling session; empty if there is no session or callable is false"`
	LastCallID string     `json:"last_call_id" doc:"the id of the caller's latest phone call that has an outcome"`
	Call       *OpenCall  `json:"call,omitempty" doc:"the phone call to make; returned only if the request revealed a number"`
}

// OpenCall is the phone call currently shown to a clerk, with the owner's number and homes.
type OpenCall struct {
	ID          string            `json:"id"`
	Name        string            `json:"name"`
	Phone       string            `json:"phone"`
	DeathInNote bool              `json:"death_in_note,omitempty" doc:"true if a remark on a home mentions a death that is not recorded"`
	Homes       []HomeRow         `json:"homes"`
	Area        quantity.Area     `json:"area_m2"`
	Bound       bool              `json:"bound" doc:"true if somebody can vote for the listed homes in WeChat"`
	NoSMS       bool              `json:"no_sms"`
	HoldSeconds int               `json:"hold_seconds" doc:"the number of seconds after which the phone number may be given to a colleague"`
	LastOutcome model.CallOutcome `json:"last_outcome,omitempty" enum:"@call_outcome"`
	LastAt      time.Time         `json:"last_at,omitzero"`
	Remarks     map[string]string `json:"remarks_masked,omitempty" doc:"the remarks on the homes, keyed by property_id, with the numbers in them masked"`
}

// ReadCallList returns a vote's telephone reminder list (电话提醒) with its counts, as the caller sees it. It reveals no
// phone number.
func (s *Service) ReadCallList(ctx context.Context, caller model.Caller, m *model.Motion) (CallList, error) {
	db := s.DB.Read(ctx)
	voters, err := s.readCallRoll(db, m)
	if err != nil {
		return CallList{}, err
	}
	q, err := s.readQueue(db, caller, m, voters)
	if err != nil {
		return CallList{}, err
	}
	list := CallList{Counts: q.CallCounts, Callable: checkCallable(m, q.now) == nil, LastCallID: q.lastID}
	session, err := s.findSession(db, caller, m)
	if errors.Is(err, ErrPurposeNeeded) {
		return list, nil
	}
	if err == nil && list.Callable {
		list.Purpose = session.Purpose
	}
	return list, err
}

// OpenNextCall reveals the next phone number on a vote's telephone reminder list (电话提醒), and writes an audit log entry.
// It normally returns the same number until the clerk records the call's outcome. If early is true, it may return a
// number that is not yet due for another call.
func (s *Service) OpenNextCall(ctx context.Context, caller model.Caller, m *model.Motion,
	early bool) (list CallList, _ error) {
	// Do the long read outside the transaction, so that no writer waits for it.
	voters, err := s.readCallRoll(s.DB.Read(ctx), m)
	if err != nil {
		return list, err
	}
	// Not store.Do, which would store the phone number with the idempotency key.
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		session, err := s.lockSession(tx, caller, m)
		if err != nil {
			return err
		}
		q, err := s.readQueue(tx, caller, m, voters)
		if err != nil {
			return err
		}
		list = CallList{Counts: q.CallCounts, Callable: true, Purpose: session.Purpose, LastCallID: q.lastID}
		next, found := q.pickNext(early)
		if err := dropOpenCall(tx, caller, m); err != nil || !found {
			return err
		}
		if list.Call, err = s.insertCall(tx, m, session, q, next); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: caller, Right: model.RevealPerson, Verb: "telephone",
			ObjectType: "property", ObjectID: next.PropertyID, AreaCode: m.AreaCode, Reason: session.Purpose})
	})
	if err != nil {
		return CallList{}, err
	}
	return list, nil
}

func (s *Service) readQueue(db *gorm.DB, caller model.Caller, m *model.Motion, voters []Voter) (*queue, error) {
	var calls []model.PhoneCall
	err := db.Raw("SELECT * FROM phone_calls WHERE motion_id = ? ORDER BY at, id", m.ID).Scan(&calls).Error
	if err != nil {
		return nil, fmt.Errorf("read the calls of motion %s: %w", m.ID, err)
	}
	for i, c := range calls {
		if calls[i].Phone, err = s.Vault.Decrypt(calledPhone, c.Phone); err != nil {
			return nil, fmt.Errorf("read call %s: %w", c.ID, err)
		}
	}
	return newQueue(m, voters, calls, caller.ID, s.Now()), nil
}

func (s *Service) insertCall(tx *gorm.DB, m *model.Motion, session *model.CallSession, q *queue,
	e entry) (*OpenCall, error) {
	if err := s.revealNames(q, &e); err != nil {
		return nil, err
	}
	person, ownerIDs := q.gatherPerson(e)
	details, err := s.readDetails(tx, m, person.Homes)
	if err != nil {
		return nil, err
	}
	noSMS := slices.ContainsFunc(details.Contacts, func(c Contact) bool { return c.Phone == e.Phone && c.NoSMS })
	call := model.PhoneCall{
		ID: store.NewID(), MotionID: session.MotionID, StaffID: session.StaffID, OwnerIDs: strings.Join(ownerIDs, ","),
		Doors: store.FitColumn(person.Label(), 200), Phone: s.Vault.Encrypt(calledPhone, e.Phone), At: q.now,
	}
	if q.isOpen(e) {
		call.ID, call.NoSMS = q.open.ID, q.open.NoSMS
	}
	if err := tx.Create(&call).Error; err != nil {
		return nil, fmt.Errorf("open a call for motion %s: %w", call.MotionID, err)
	}
	shown := &OpenCall{
		ID: call.ID, Name: e.Name, Phone: e.Phone, Homes: details.listHomes(), Area: person.Area, NoSMS: noSMS,
		Bound: len(details.Residents) > 0, HoldSeconds: int(holdLength / time.Second),
	}
	homeIDs := slicex.Map(shown.Homes, func(h HomeRow) string { return h.PropertyID })
	if shown.Remarks, err = registry.ReadMaskedRemarks(tx, s.Vault, homeIDs); err != nil {
		return nil, err
	}
	hinted, err := registry.ReadDeathHints(tx, s.Vault, homeIDs)
	if err != nil {
		return nil, err
	}
	shown.DeathInNote = len(hinted) > 0
	if e.last != nil {
		shown.LastOutcome, shown.LastAt = e.last.Outcome, e.last.At
	}
	return shown, nil
}

func dropOpenCall(tx *gorm.DB, caller model.Caller, m *model.Motion) error {
	return store.Exec(tx, "release a call of motion "+m.ID,
		"DELETE FROM phone_calls WHERE motion_id = ? AND staff_id = ? AND outcome = ''", m.ID, caller.ID)
}

// EraseCalls deletes the records of reminder calls, including their phone numbers.
var EraseCalls = store.DeleteRows("phone_calls")
