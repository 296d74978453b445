// Package motion is what all parts of a vote share: reading and locking a motion,
// who of the office sees it, its history, and the questionnaire that it carries.
// Begin with ChangeMotion, which every step of the office goes through.
package motion

import (
	"cmp"
	"context"
	"fmt"
	"sync"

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

// Base holds what voting depends on.
type Base struct {
	DB      *store.DB
	Vault   *vault.Vault
	Audit   *audit.Log
	Key     *evidence.Key
	Endings *endings.Service
	store.Clock
	Terms   Terms
	Files   *files.Service   // for the attachments of a copy
	Notices *notices.Service // which publishes the 未送达公告
	Surveys *surveys.Service // whose questionnaires go with motions
	// Code draws the code that leads a phone to a motion, as a picture; nil where
	// there is no mini-program, so that people vote on paper alone.
	Code func(ctx context.Context, m *model.Motion) ([]byte, error)
	// TextOwners queues the SMS about a paper for a voter's owners who have not bound, if SMS is on.
	TextOwners func(tx *gorm.DB, motionID, voterID string) error

	// Versions find what an option may stand for, in the services that keep it.
	Versions map[model.RefType]FindVersion
	Lifts    FindLifts

	Tallies cache.Cache[string, *count.Tally]
	// questionnaires are what published motions carry, by motion, or nil: what is
	// frozen never changes, and every ballot asks for it.
	questionnaires sync.Map
	forms          sync.Map // likewise; see FormOf
}

// Terms are the local rules of procedure.
type Terms struct {
	// NoticeDays between publishing and opening, below which a warning is due.
	//
	// Law: 物业管理条例 art. 14, 「应当于会议召开15日以前通知全体业主」.
	NoticeDays int
	// CountingDays between the close and the seal, when a motion sets none.
	CountingDays int
	// Principals is how many an agent may cast for at once, 3 unless set.
	Principals int
	// VersionsADay is how often a resident may cast one ballot in a day, 30 unless set.
	VersionsADay int
}

// MaxPrincipals is how many an agent may cast for at once.
func (t Terms) MaxPrincipals() int { return cmp.Or(t.Principals, 3) }

// What voting refuses.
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

// WhyNotOpen says why nothing can be cast or entered now.
func WhyNotOpen(m *model.Motion) error {
	if m.Stage == model.StageCancelled {
		return ErrCancelled
	}
	return ErrNotOpen
}

// WhyClosed says why nothing of a motion can be changed any more.
func WhyClosed(m *model.Motion) error {
	if m.Stage == model.StageCancelled {
		return ErrCalledOff
	}
	return ErrClosed
}

const motionByID = "SELECT * FROM motions WHERE id = ?"

// Read reads a motion, an assembly, or one question of an assembly.
func Read(tx *gorm.DB, id string) (*model.Motion, error) {
	return OrQuestion(tx, id, func(id string) (*model.Motion, error) {
		return store.One[model.Motion](tx, "motion "+id, motionByID, id)
	})
}

// LockMotion reads a motion that nobody else changes or votes in until the transaction ends.
func (s *Base) LockMotion(tx *gorm.DB, id string) (*model.Motion, error) {
	return store.HoldOne[model.Motion](s.DB, tx, "motion", "motions", id)
}

// FindAnyForStaff is a motion or question as a member of staff may see it: in their area, and for who
// only reads figures not before it is published.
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

// ChangeMotion runs fn on a motion that nobody else changes meanwhile; ballots under
// way are waited for, and later ones wait. It refuses as KeepAuthentic does.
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
		s.Tallies.Clear() // a seal also changes the decisions that it replaces
	} else if err == nil {
		s.Tallies.Drop(id)
	}
	return m, err
}

// ChangeVotes runs fn in a transaction that changes what counts in a motion, whose tally
// is then counted anew.
func ChangeVotes[T any](ctx context.Context, b *Base, motionID string, fn func(tx *gorm.DB) (T, error)) (T, error) {
	out, err := store.Do(ctx, b.DB, fn)
	if err == nil {
		b.Tallies.Drop(motionID)
	}
	return out, err
}

// RecordEvent adds to what the office did to a motion, in its own history and in the log.
func (s *Base) RecordEvent(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	e model.MotionEvent) error {
	e.ID, e.MotionID, e.StaffID, e.At = store.NewID(), m.ID, caller.ID, s.Now()
	if err := tx.Create(&e).Error; err != nil {
		return fmt.Errorf("note the %s of motion %s: %w", e.Kind, m.ID, err)
	}
	return s.Audit.RecordOn(ctx, tx, caller, model.ConductMotions, m, string(e.Kind), e.Reason)
}

// Save writes every column of a motion, updated_at by our clock and not by gorm's.
func Save(tx *gorm.DB, m *model.Motion) error {
	if err := tx.Select("*").Where("id = ?", m.ID).UpdateColumns(m).Error; err != nil {
		return fmt.Errorf("save motion %s: %w", m.ID, err)
	}
	return figurelog.Record(tx, figurelog.Motion, m.ID)
}

// Published is a motion that everybody may read.
func (s *Base) Published(ctx context.Context, id string) (*model.Motion, error) {
	m, err := Read(s.DB.Read(ctx), id)
	if err == nil && m.Stage == model.StageDraft {
		return nil, fault.ErrNotFound
	}
	return m, err
}

const gridBuildings = "SELECT label FROM (SELECT b.sort_key, " + RollLabelOf + ` AS label
FROM buildings b LEFT JOIN motions m ON m.id = ? WHERE ? AND b.estate_id = ?) x
WHERE label IS NOT NULL ORDER BY sort_key`

// GridBuildings is the buildings of a motion's estate that a member of the grid looks
// after; nil for whoever is not bound to buildings.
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

// Remark is something to mend or to know before publishing.
type Remark struct {
	Code    string `json:"code"`
	Message string `json:"message"`
}

// NewRemark words a remark.
func NewRemark(code, format string, values ...any) Remark {
	return Remark{Code: code, Message: fmt.Sprintf(format, values...)}
}

// IsVisibleToStaff reports whether a motion lies in the caller's area, and is no draft unless they may write drafts.
func IsVisibleToStaff(caller model.Caller, m *model.Motion) bool {
	return caller.Covers(m.AreaCode) && (m.Stage != model.StageDraft || caller.Role.May(model.DraftMotions))
}

// AttachmentsOf is what the attachments of a motion belong to.
func AttachmentsOf(id string) model.About { return model.About{Type: "motion", ID: id} }
