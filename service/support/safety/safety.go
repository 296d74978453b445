// Package safety moderates residents' content (内容安全), such as suggestions and objections. Content submitted to it is
// not shown to other residents until WeChat or a member of staff has approved it. Content is stored at once and checked
// in the background, so writing never waits.
package safety

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/service/support/audit"
)

// ContentChecker is WeChat's content security API, which checks texts and pictures.
type ContentChecker interface {
	CheckText(ctx context.Context, openID, text string) (wechat.Verdict, error)
	CheckPicture(ctx context.Context, openID, address string) (trace string, err error)
}

// Service moderates (内容审核) the texts and pictures that residents submit.
type Service struct {
	DB    *store.DB
	Vault *vault.Vault
	Audit *audit.Log
	Files *files.Service
	Judge ContentChecker
	// AppID is the mini-program's ID. WeChat's content security API needs the author's user ID (openid) under this
	// AppID.
	AppID string
	// Public is the server's public URL, from which WeChat fetches pictures. Without it, staff review every picture.
	Public string
	store.Clock
}

const checkedWords vault.Field = "safety_check.words"

// Item holds the text and files of one object that others will see, for moderation. AreaCode identifies the office that
// reviews it if a manual review is needed.
type Item struct {
	About    model.About
	AreaCode string
	Words    string
	Files    []string
}

// Submit queues content for moderation (内容审核), in the transaction that stores it, and replaces any earlier checks of
// the same object. Content entered by staff passes at once, because a person has seen it.
func (s *Service) Submit(tx *gorm.DB, by model.Caller, item Item) error {
	if err := tx.Exec("DELETE FROM safety_checks WHERE about_type = ? AND about_id = ?", item.About.Type,
		item.About.ID).Error; err != nil {
		return fmt.Errorf("replace the checks of %s %s: %w", item.About.Type, item.About.ID, err)
	}
	return s.SubmitOnce(tx, by, item)
}

// SubmitOnce queues content for moderation (内容审核) like Submit, but leaves alone any text or picture of the object that
// is already queued or decided. Several replicas can therefore submit the same content at once. Use Submit for content
// that has been edited.
func (s *Service) SubmitOnce(tx *gorm.DB, by model.Caller, item Item) error {
	var rows []model.SafetyCheck
	if item.Words != "" {
		row := s.newCheck(by, item, "words", model.SafetyText)
		row.Words = s.Vault.Encrypt(checkedWords, item.Words)
		rows = append(rows, row)
	}
	for _, file := range item.Files {
		rows = append(rows, s.newCheck(by, item, file, model.SafetyPicture))
	}
	if len(rows) == 0 {
		return nil
	}
	return store.CreateIfMissing(tx, "put "+item.About.Type+" "+item.About.ID+" to the check", &rows)
}

func (s *Service) newCheck(by model.Caller, item Item, part string, kind model.SafetyKind) model.SafetyCheck {
	now := s.Now()
	c := model.SafetyCheck{
		ID: store.NewID(), AboutType: item.About.Type, AboutID: item.About.ID, Part: part, Kind: kind,
		AreaCode: item.AreaCode, MadeAt: now, State: model.SafetyPending, NextAt: &now, AuthorID: by.ID,
	}
	if by.Kind == model.StaffSession {
		c.State, c.Cause, c.NextAt, c.DecidedAt, c.DecidedBy, c.AuthorID = model.SafetyPass, model.CauseOffice, nil, &now,
			by.ID, ""
	}
	return c
}

// ReviewStatus is the overall moderation status of an object's text and pictures.
type ReviewStatus string

// The statuses of content moderation for an object's text and pictures. An object that was never submitted for
// moderation has the empty status, and is not shown.
const (
	Waiting ReviewStatus = "waiting"
	Passed  ReviewStatus = "passed"
	Refused ReviewStatus = "refused"
)

// Shown reports whether content with this status may be shown to others.
func (s ReviewStatus) Shown() bool { return s == Passed }

const verdictsByItem = `SELECT about_id AS id, COUNT(*) AS parts,
SUM(CASE WHEN state = 'pass' THEN 1 ELSE 0 END) AS passed,
SUM(CASE WHEN state = 'refused' THEN 1 ELSE 0 END) AS refused FROM safety_checks
WHERE about_type = ? AND about_id IN ? GROUP BY about_id`

// ReadReviewStatuses returns the moderation status of the given objects of one type, by ID. An object has passed only
// if every part of it has.
func ReadReviewStatuses(db *gorm.DB, aboutType string, ids []string) (map[string]ReviewStatus, error) {
	out := map[string]ReviewStatus{}
	if len(ids) == 0 {
		return out, nil
	}
	var rows []struct {
		ID                     string
		Parts, Passed, Refused int
	}
	if err := db.Raw(verdictsByItem, aboutType, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the checks of %s: %w", aboutType, err)
	}
	for _, r := range rows {
		out[r.ID] = Waiting
		if r.Refused > 0 {
			out[r.ID] = Refused
		} else if r.Passed == r.Parts {
			out[r.ID] = Passed
		}
	}
	return out, nil
}

// NeverChecked returns an SQL condition that an object was never submitted for moderation. id is the column that holds
// the object's ID.
func NeverChecked(aboutType, id string) string {
	return "NOT EXISTS (SELECT 1 FROM safety_checks c WHERE c.about_type = '" + aboutType + "' AND c.about_id = " + id +
		")"
}
