package notices

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
)

// aboutService is the AboutType of the public notice that lists the voters who could not be given their ballot (未送达公告).
// Its text is generated, so nobody may edit it.
const aboutService = "motion_service"

// ErrGenerated rejects writing or editing by hand the notice that lists the voters who could not be given their ballot
// (未送达公告).
var ErrGenerated = fault.New(fault.Conflict, "notice_generated", "未送达公告按送达记录生成，不能手工编写或修改。如有错误，请撤回后在表决页面重新发布")

func refuseGenerated(n *model.Notice) error {
	if n.AboutType == aboutService {
		return ErrGenerated
	}
	return nil
}

// AnnounceUnserved publishes the notice that lists the voters who could not be given their ballot (未送达公告), addressed to
// the estate, building or stairwell that votes. The notice stays a draft if announcements require a review.
func (s *Service) AnnounceUnserved(ctx context.Context, tx *gorm.DB, caller model.Caller, m *model.Motion,
	title, body string) (*model.Notice, error) {
	n := &model.Notice{
		ID: store.NewID(), Stage: model.NoticeDraft, CreatedBy: caller.ID, CreatedAt: s.Now(), UpdatedAt: s.Now(),
		Kind: model.Announcement, Subject: "other", Title: title, Body: body, HTML: renderHTML(body),
		AreaCode: m.AreaCode, AudienceType: model.AudienceType(m.ScopeType), AudienceID: m.ScopeID,
		AudienceLabel: m.ScopeLabel, AboutType: aboutService, AboutID: m.ID,
	}
	return n, s.saveAndPublish(ctx, tx, caller, n, Draft{})
}

// ListOfUnserved returns a vote's notices that list the voters who could not be given their ballot (未送达公告), the oldest
// first. Drafts and withdrawn notices are included.
func ListOfUnserved(db *gorm.DB, motionID string) (rows []model.Notice, _ error) {
	const query = "SELECT * FROM notices WHERE about_type = ? AND about_id = ? ORDER BY created_at, id"
	return store.All[model.Notice](db, "the announcements of motion "+motionID, query, aboutService, motionID)
}

// CleanUpUnserved cleans up, when a vote ends, the notices that list the voters who could not be given their ballot
// (未送达公告). It deletes drafts and withdraws scheduled notices; if the vote was cancelled, it also withdraws published
// ones.
func (s *Service) CleanUpUnserved(tx *gorm.DB, m *model.Motion) error {
	rows, err := ListOfUnserved(tx, m.ID)
	for i := 0; err == nil && i < len(rows); i++ {
		n, reason := &rows[i], ""
		switch status := n.StatusAt(s.Now()); {
		case status == model.NoticeIsDraft:
			err = tx.Exec("DELETE FROM notices WHERE id = ? AND stage = 'draft'", n.ID).Error
		case status == model.NoticeIsScheduled:
			reason = "表决已结束"
		case status == model.NoticeIsPublished && m.Stage == model.StageCancelled:
			reason = "表决已取消"
		}
		if reason == "" {
			continue
		}
		if err = s.withdrawNotice(tx, n, reason); err == nil {
			err = s.updateNotice(tx, n)
		}
	}
	return err
}
