// Package notices lets the committee and the street speak to an audience, runs
// publicity periods, and takes what residents say to them.
package notices

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/safety"
)

// Service keeps notices.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	store.Clock
	// Safety checks what residents write before others see it.
	Safety *safety.Service
	// Reviewed are the kinds that another person must review before they are
	// published.
	Reviewed []model.NoticeKind
	// AnswerDays is within how many working days an objection is answered, 5
	// unless set.
	AnswerDays int
	// ListConcerns returns the concerns about the lift that a notice publicises.
	ListConcerns func(db *gorm.DB, n *model.Notice) ([]model.LiftConcern, error)
}

// What is refused of notices.
var (
	ErrNotDraft      = fault.New(fault.Conflict, "notice_not_draft", "只有草稿可以修改、删除或发布")
	ErrNotPublished  = fault.New(fault.Conflict, "notice_not_published", "这份公告没有发布，或已经撤回")
	ErrPeriodShort   = fault.New(fault.Invalid, "publicity_short", "公示天数少于规定的最低天数")
	ErrReviewMissing = fault.New(fault.Conflict, "review_needed", "这类公告须由另一名工作人员审核后发布，草稿已列入同事的今日待办")
	ErrOwnReview     = fault.New(fault.Forbidden, "own_review", "不能审核自己起草的公告")
	ErrOver          = fault.New(fault.Conflict, "publicity_over", "公示期已经结束")
)

// FilesOf is what the attachments of a notice belong to.
func FilesOf(id string) model.About { return model.About{Type: "notice", ID: id} }

const noticeByID = "SELECT * FROM notices WHERE id = ?"

func readNotice(tx *gorm.DB, query, id string) (*model.Notice, error) {
	return store.One[model.Notice](tx, "notice "+id, query, id)
}

func (s *Service) changeNotice(ctx context.Context, caller model.Caller, id, verb, reason string,
	fn func(*gorm.DB, *model.Notice) error) (*model.Notice, error) {
	return store.Do(ctx, s.DB, func(tx *gorm.DB) (*model.Notice, error) {
		n, err := readNotice(tx, s.DB.Locked(noticeByID), id)
		if err != nil {
			return nil, err
		}
		if err := fn(tx, n); err != nil {
			return nil, err
		}
		if err := s.updateNotice(tx, n); err != nil {
			return nil, err
		}
		return n, s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, n, verb, reason)
	})
}

func (s *Service) updateNotice(tx *gorm.DB, n *model.Notice) error {
	n.UpdatedAt = s.Now()
	if err := tx.Select("*").Where("id = ?", n.ID).UpdateColumns(n).Error; err != nil {
		return fmt.Errorf("save notice %s: %w", n.ID, err)
	}
	return nil
}

// FindForStaff is a notice as a member of staff may tend it: in their area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Notice, error) {
	n, err := readNotice(s.DB.Read(ctx), noticeByID, id)
	if err == nil {
		err = registry.CheckArea(caller, n.AreaCode)
	}
	return n, err
}

// FindReadable is a notice as a member of staff may read it: in their area, or
// published to the whole street that their area is part of.
func (s *Service) FindReadable(ctx context.Context, caller model.Caller, id string) (*model.Notice, error) {
	n, err := readNotice(s.DB.Read(ctx), noticeByID, id)
	if err == nil {
		err = registry.CheckReadable(caller, n.AreaCode, n.Stage != model.NoticeDraft)
	}
	return n, err
}
