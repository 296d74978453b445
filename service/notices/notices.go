// Package notices publishes the notices (公告) of a community or street to an audience, runs publicity periods (公示), and
// records residents' objections and suggestions.
package notices

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/support/audit"
	"gongdi/service/support/safety"
)

// Service manages notices (公告), publicity periods and residents' meetings.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	Files *files.Service
	store.Clock
	// Safety moderates residents' texts (内容审核) before other residents see them.
	Safety *safety.Service
	// Reviewed lists the kinds of notice that a second member of staff must review before publication.
	Reviewed []model.NoticeKind
	// AnswerDays is the number of working days within which an objection must be answered. Zero means 5.
	AnswerDays int
	Hooks
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// ListConcerns returns the owners' informal objections (有意见) to the lift that a notice publicises.
	ListConcerns func(db *gorm.DB, n *model.Notice) ([]model.LiftConcern, error)
	// NewAuthorFilter returns a function that removes from a text what identifies the resident who wrote ownText.
	NewAuthorFilter func(name string, homes []registry.HomeNames, ownText string) func(string) string
	// Progressed runs when a notice that can concern a renewal is published, or an objection to it is handled.
	Progressed registry.EstateHooks
}

// Errors that reject an operation on a notice.
var (
	ErrNotDraft      = fault.New(fault.Conflict, "notice_not_draft", "只有草稿可以修改、删除或发布")
	ErrNotPublished  = fault.New(fault.Conflict, "notice_not_published", "这份公告没有发布，或已经撤回")
	ErrPeriodShort   = fault.New(fault.Invalid, "publicity_short", "公示天数少于规定的最低天数")
	ErrReviewMissing = fault.New(fault.Conflict, "review_needed", "这类公告须由另一名工作人员审核后发布，草稿已列入同事的今日待办")
	ErrOwnReview     = fault.New(fault.Forbidden, "own_review", "不能审核自己起草的公告")
	ErrOver          = fault.New(fault.Conflict, "publicity_over", "公示期已经结束")
)

// FilesOf returns the key under which a notice's files are attached.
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
		if err := s.Audit.RecordOn(ctx, tx, caller, model.WriteNotices, n, verb, reason); err != nil || verb != "publish" {
			return n, err
		}
		return n, s.reportProgress(ctx, tx, caller, n)
	})
}

// reportProgress runs the hook Progressed for a publicity notice (公示) or a notice about a vote or scheme, if it goes to
// an estate or one of its buildings.
func (s *Service) reportProgress(ctx context.Context, tx *gorm.DB, caller model.Caller, n *model.Notice) error {
	if n.Kind != model.Publicity && n.AboutID == "" {
		return nil
	}
	const query = "SELECT id FROM estates WHERE id = ? UNION ALL SELECT estate_id FROM buildings WHERE id = ?"
	estateID, err := store.Value[string](tx, "the estate of notice "+n.ID, query, n.AudienceID, n.AudienceID)
	if err != nil {
		return err
	}
	return s.Progressed.Run(ctx, tx, caller, estateID)
}

func (s *Service) updateNotice(tx *gorm.DB, n *model.Notice) error {
	n.UpdatedAt = s.Now()
	return store.Update(tx, "save notice "+n.ID, n.ID, n)
}

// FindForStaff returns a notice that the caller may manage, that is, one in the caller's area.
func (s *Service) FindForStaff(ctx context.Context, caller model.Caller, id string) (*model.Notice, error) {
	n, err := readNotice(s.DB.Read(ctx), noticeByID, id)
	if err == nil {
		err = registry.CheckArea(caller, n.AreaCode)
	}
	return n, err
}

// FindReadable returns a notice that a member of staff may read: one in their area, or one published to the whole
// street that contains their area.
func (s *Service) FindReadable(ctx context.Context, caller model.Caller, id string) (*model.Notice, error) {
	n, err := readNotice(s.DB.Read(ctx), noticeByID, id)
	if err == nil {
		err = registry.CheckReadable(caller, n.AreaCode, n.Stage != model.NoticeDraft)
	}
	return n, err
}
