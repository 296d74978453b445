// Package motion holds the code that all voting packages share: reading and locking a motion, its visibility to staff,
// its history and its questionnaire. Start with ChangeMotion, through which staff actions change a motion.
package motion

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/cache"
	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/notices"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
	"gongdi/service/support/endings"
	"gongdi/service/support/figurelog"
	"gongdi/service/surveys"
	"gongdi/service/voting/count"
)

// Base holds the dependencies that all voting services share.
type Base struct {
	DB      *store.DB
	Vault   *vault.Vault
	Audit   *audit.Log
	Key     *evidence.Key
	Endings *endings.Service
	store.Clock
	Terms   Terms
	Files   *files.Service   // Duplicates the attachments of a copied motion.
	Notices *notices.Service // Publishes the notice of undelivered ballots (未送达公告).
	Surveys *surveys.Service // Manages the questionnaires attached to motions.
	// ByPhone means that residents have the mini-program or its browser version. Otherwise they vote only on paper.
	ByPhone bool
	Hooks

	Tallies cache.Cache[string, *count.Tally]
	// questionnaires caches the questionnaire (or nil) of each published motion, by motion id. Every ballot needs it,
	// and its questions are frozen at publication. Its cached stage and dates may be out of date.
	questionnaires sync.Map
	forms          sync.Map // Caches the ballot questions of published motions; see FormOf.
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// Code returns the QR code image that opens a motion on the phone. Call it only if Base.ByPhone is set.
	Code func(ctx context.Context, m *model.Motion) ([]byte, error)
	// TextOwners queues an SMS to say that staff have entered a paper ballot for a voter. Only owners who have not
	// linked an account to the home (绑定) get it, and a number gets at most one per vote. It does nothing if this kind
	// of SMS is disabled.
	TextOwners func(tx *gorm.DB, motionID, voterID string) error
	// Versions holds the lookup functions for the objects that a ballot option can stand for, such as a renewal scheme or
	// a lift plan. Each function comes from the service that manages that type of object.
	Versions map[model.RefType]FindVersion
	Lifts    FindLifts
}

// Terms are the configurable local rules of voting procedure.
type Terms struct {
	// NoticeDays is the expected number of days from the publication of an owners' vote to its opening. Staff are
	// warned if they allow fewer.
	//
	// Law: 物业管理条例 art. 14, 「应当于会议召开15日以前通知全体业主」.
	NoticeDays int
	// CountingDays is the least number of calendar days for counting ballots after voting closes, unless a draft sets
	// its own end of counting.
	CountingDays int
	// Principals is the number of owners that one agent may vote for at a time; the default is 3.
	Principals int
	// VersionsADay is how many times a resident may submit one voter's ballot per day; the default is 30.
	VersionsADay int
}

// MaxPrincipals returns the number of owners that one agent may vote for at a time.
func (t Terms) MaxPrincipals() int { return cmp.Or(t.Principals, 3) }

// Errors for actions that a motion's current state does not allow.
var (
	ErrNotOpen      = fault.New(fault.Conflict, "motion_not_open", "表决尚未开始或已经截止")
	ErrCancelled    = fault.New(fault.Conflict, "motion_not_open", "这项表决已取消")
	ErrNotDraft     = fault.New(fault.Conflict, "motion_not_draft", "只有草稿可以修改或删除")
	ErrNotPublished = fault.New(fault.Conflict, "motion_not_published", "这项表决还没有发布")
	ErrClosed       = fault.New(fault.Conflict, "motion_closed", "这项表决已经结束")
	ErrNotClosed    = fault.New(fault.Conflict, "motion_not_closed", "表决结束、数完票以后才能查看")
	ErrCalledOff    = fault.New(fault.Conflict, "motion_closed", "这项表决已取消")
	ErrNoResult     = fault.New(fault.Conflict, "motion_not_closed", "这项表决已取消，没有结果")
	ErrNotReady     = fault.New(fault.Conflict, "not_ready", "还不能发布，请先处理所列问题")
)

// NotOpenError returns the error for a motion that accepts no ballots now: ErrCancelled if it was cancelled, otherwise
// ErrNotOpen.
func NotOpenError(m *model.Motion) error {
	if m.Stage == model.StageCancelled {
		return ErrCancelled
	}
	return ErrNotOpen
}

// ClosedError returns the error for a motion that can no longer be changed: ErrCalledOff if it was cancelled, otherwise
// ErrClosed.
func ClosedError(m *model.Motion) error {
	if m.Stage == model.StageCancelled {
		return ErrCalledOff
	}
	return ErrClosed
}

// CheckRunning checks that a motion is published and that its counting has not ended. It returns ErrNotPublished for a
// draft, and ClosedError for a closed or cancelled motion.
func CheckRunning(m *model.Motion, now time.Time) error {
	switch m.StatusAt(now) {
	case model.StatusDraft:
		return ErrNotPublished
	case model.StatusClosed, model.StatusCancelled:
		return ClosedError(m)
	default:
		return nil
	}
}

const motionByID = "SELECT * FROM motions WHERE id = ?"

// Read reads a motion, an assembly, or one question of an assembly.
func Read(tx *gorm.DB, id string) (*model.Motion, error) {
	return OrQuestion(tx, id, func(id string) (*model.Motion, error) {
		return store.One[model.Motion](tx, "motion "+id, motionByID, id)
	})
}

// LockMotion reads a motion and locks its row, which blocks other changes and ballots until the transaction ends.
func (s *Base) LockMotion(tx *gorm.DB, id string) (*model.Motion, error) {
	return store.LockOne[model.Motion](s.DB, tx, "motion", "motions", id)
}

// FindAnyForStaff returns a motion or assembly question that the staff member may see, or else fault.ErrNotFound. It
// must be in the caller's area, a draft needs the right to write drafts, and a grid worker must be assigned a building
// of its estate.
func (s *Base) FindAnyForStaff(ctx context.Context, caller model.Caller, id string) (*model.Motion, error) {
	m, err := Read(s.DB.Read(ctx), id)
	if err != nil {
		return nil, err
	}
	if !IsVisibleToStaff(caller, m) {
		return nil, fault.ErrNotFound
	}
	if caller.Role == model.RoleGrid {
		if buildings, err := s.GridBuildings(ctx, caller, m); err != nil || len(buildings) == 0 {
			return nil, cmp.Or(err, error(fault.ErrNotFound))
		}
	}
	return m, nil
}

// ChangeMotion runs fn in a transaction with the motion locked. It waits for ballots in progress, and later ballots
// wait for it.
//
// A published motion is protected against tampering by an authentication code (MAC). Unless the motion has ended,
// ChangeMotion checks that code before fn, returning ErrEvidenceBroken if it is wrong, and recomputes it afterwards.
func (s *Base) ChangeMotion(ctx context.Context, id string,
	fn func(tx *gorm.DB, m *model.Motion) error) (*model.Motion, error) {
	return s.changeLocked(ctx, id, func(tx *gorm.DB, m *model.Motion) error {
		return KeepAuthentic(tx, s.Vault, m, func() error { return fn(tx, m) })
	})
}

func (s *Base) changeLocked(ctx context.Context, id string,
	fn func(tx *gorm.DB, m *model.Motion) error) (*model.Motion, error) {
	m, err := store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Motion, error) {
		m, err := s.LockMotion(tx, id)
		if err != nil {
			return nil, err
		}
		return m, fn(tx, m)
	})
	if err == nil && m.Stage == model.StageSealed {
		s.Tallies.Clear() // Clear all tallies, because a seal also changes the decisions that the motion replaces.
	} else if err == nil {
		s.Tallies.Drop(id)
	}
	return m, err
}

// ChangeVotes runs fn, which may affect a motion's tally, in a transaction. If that succeeds, it drops the motion's
// cached tally.
func ChangeVotes[T any](ctx context.Context, b *Base, motionID string, fn func(tx *gorm.DB) (T, error)) (T, error) {
	out, err := store.Do(ctx, b.DB, fn)
	if err == nil {
		b.Tallies.Drop(motionID)
	}
	return out, err
}

// RecordEvent records an action on a motion, both in the motion's history and in the audit log.
func (s *Base) RecordEvent(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	e model.MotionEvent) error {
	e.ID, e.MotionID, e.StaffID, e.At = store.NewID(), m.ID, caller.ID, s.Now()
	if err := tx.Create(&e).Error; err != nil {
		return fmt.Errorf("note the %s of motion %s: %w", e.Kind, m.ID, err)
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, string(e.Kind), e.Reason)
}

// Save writes all columns of a motion. updated_at is taken from m, not set by gorm.
func Save(tx *gorm.DB, m *model.Motion) error {
	if err := store.Update(tx, "save motion "+m.ID, m.ID, m); err != nil {
		return err
	}
	return figurelog.Record(tx, figurelog.Motion, m.ID)
}

// FindPublished returns a motion that has been published, or fault.ErrNotFound for a draft.
func (s *Base) FindPublished(ctx context.Context, id string) (*model.Motion, error) {
	m, err := Read(s.DB.Read(ctx), id)
	if err == nil && m.Stage == model.StageDraft {
		return nil, fault.ErrNotFound
	}
	return m, err
}

const gridBuildings = "SELECT label FROM (SELECT b.sort_key, " + RollLabelOf + ` AS label
FROM buildings b LEFT JOIN motions m ON m.id = ? WHERE ? AND b.estate_id = ?) x
WHERE label IS NOT NULL ORDER BY sort_key`

// GridBuildings returns the labels of the buildings in a motion's estate that are assigned to the caller, if the caller
// is a grid worker (网格员). For other roles it returns nil, meaning no restriction.
func (s *Base) GridBuildings(ctx context.Context, caller model.Caller, m *model.Motion) ([]string, error) {
	if caller.Role != model.RoleGrid {
		return nil, nil
	}
	labels := []string{}
	own := access.GridBuilding(caller, "b.id")
	if err := s.DB.Read(ctx).Raw(gridBuildings, m.ID, own, m.EstateID).Scan(&labels).Error; err != nil {
		return nil, fmt.Errorf("find the buildings of a grid: %w", err)
	}
	return labels, nil
}

// Remark is a problem or warning found by a check, such as the one before publishing.
type Remark struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

// NewRemark returns a Remark with a formatted message.
func NewRemark(code, format string, values ...any) Remark {
	return Remark{Code: code, Message: fmt.Sprintf(format, values...)}
}

// IsVisibleToStaff reports whether a motion is in the caller's area and, for a draft, whether the caller may write
// drafts. Unlike FindAnyForStaff, it does not check a grid worker's buildings.
func IsVisibleToStaff(caller model.Caller, m *model.Motion) bool {
	return caller.Covers(m.AreaCode) && (m.Stage != model.StageDraft || caller.Role.May(model.DraftMotions))
}

// AttachmentsOf returns the reference under which a motion's files are attached.
func AttachmentsOf(id string) model.About { return model.About{Type: "motion", ID: id} }
