package doors

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/figurelog"
	"gongdi/service/voting/motion"
)

const visitNote vault.Field = "door_visit.note"

// VisitNote is the result of a door-to-door visit. At is the time of the visit, if it is reported later, such as from a
// stairwell without signal; nil means now.
type VisitNote struct {
	Result model.VisitResult `json:"result" enum:"@visit"`
	Note   string            `json:"note,omitempty" maxLength:"200"`
	At     *time.Time        `json:"at,omitempty" doc:"when the visit was made, for a visit that is reported later; defaults to now"`
}

// maxVisitReportDelay is how long after a visit it may still be reported.
const maxVisitReportDelay = 7 * 24 * time.Hour

// RecordVisit stores the result of a visit to a voter's home. It records nothing about the ballot, and a voter who has
// already taken part may be visited too.
func (s *Service) RecordVisit(ctx context.Context, caller model.Caller, m *model.Motion, voterID string,
	n VisitNote) (*model.DoorVisit, error) {
	at := s.Now()
	if n.At != nil {
		at = store.Millisecond(*n.At)
	}
	if now := s.Now(); at.After(now.Add(time.Minute)) || at.Before(now.Add(-maxVisitReportDelay)) ||
		m.PublishedAt != nil &&
			at.Before(*m.PublishedAt) {
		return nil, fault.InvalidField("body.at", "走访时间应在发布以后、最近七天以内")
	}
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.DoorVisit, error) {
		if m.Stage != model.StagePublished {
			return nil, motion.ClosedError(m)
		}
		v := &model.DoorVisit{
			ID: store.NewID(), MotionID: m.ID, VoterID: voterID, Result: n.Result, Note: s.Vault.Encrypt(visitNote, n.Note),
			StaffID: caller.ID, At: at,
		}
		if err := tx.Create(v).Error; err != nil {
			return nil, fmt.Errorf("note a visit to voter %s: %w", voterID, err)
		}
		if err := figurelog.Record(tx, figurelog.Motion, m.ID); err != nil {
			return nil, err
		}
		return v, s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "visit", "")
	})
}

// ErrNotYourVisit is returned when somebody tries to remove a visit that another staff member recorded.
var ErrNotYourVisit = fault.New(fault.Forbidden, "not_your_visit", "只能撤回自己登记的走访")

// TakeBackVisit deletes a visit that the caller recorded by mistake.
func (s *Service) TakeBackVisit(ctx context.Context, caller model.Caller, m *model.Motion, voterID,
	visitID string) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		v, err := store.One[model.DoorVisit](tx, "visit "+visitID,
			"SELECT * FROM door_visits WHERE id = ? AND motion_id = ? AND voter_id = ?", visitID, m.ID, voterID)
		switch {
		case err != nil:
			return err
		case v.StaffID != caller.ID:
			return ErrNotYourVisit
		case m.Stage != model.StagePublished:
			return motion.ClosedError(m)
		}
		if err := tx.Exec("DELETE FROM door_visits WHERE id = ?", v.ID).Error; err != nil {
			return fmt.Errorf("take back visit %s: %w", v.ID, err)
		}
		if err := figurelog.Record(tx, figurelog.Motion, m.ID); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.VisitDoors, m, "take_back_visit", "")
	})
}

// Record holds the visits to a voter's home, and whether the door-to-door lists show the voter's ballot as delivered
// (see atDoor).
type Record struct {
	Visits    []model.DoorVisit // Latest first, with decrypted notes.
	Delivered bool
}

const (
	visitsOfVoters     = "SELECT * FROM door_visits WHERE motion_id = ? AND voter_id IN ? ORDER BY at DESC, id DESC"
	deliveriesOfVoters = "SELECT voter_id FROM deliveries d WHERE motion_id = ? AND voter_id IN ? AND " + atDoor
)

// ReadDoorRecords returns the visits to the given voters and whether their ballots are shown as delivered, keyed by
// voter id. Voters with neither are omitted.
func (s *Service) ReadDoorRecords(ctx context.Context, motionID string, voterIDs []string) (map[string]Record, error) {
	out := map[string]Record{}
	if len(voterIDs) == 0 {
		return out, nil
	}
	db := s.DB.Read(ctx)
	var visits []model.DoorVisit
	var deliveries []model.Delivery
	if err := db.Raw(visitsOfVoters, motionID, voterIDs).Scan(&visits).Error; err != nil {
		return nil, fmt.Errorf("read the visits of motion %s: %w", motionID, err)
	}
	if err := db.Raw(deliveriesOfVoters, motionID, voterIDs).Scan(&deliveries).Error; err != nil {
		return nil, fmt.Errorf("read the deliveries of motion %s: %w", motionID, err)
	}
	for _, v := range visits {
		note, err := s.Vault.Decrypt(visitNote, v.Note)
		if err != nil {
			return nil, fmt.Errorf("read visit %s: %w", v.ID, err)
		}
		v.Note = note
		r := out[v.VoterID]
		r.Visits = append(r.Visits, v)
		out[v.VoterID] = r
	}
	for _, d := range deliveries {
		r := out[d.VoterID]
		r.Delivered = true
		out[d.VoterID] = r
	}
	return out, nil
}

// EraseVisitNote erases the free-text note of door-to-door visits.
var EraseVisitNote = store.EmptyColumns("door_visits", "note")
