package voting

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/service/voting/motion"
)

// SetAttachments replaces a draft's attachments with the given uploads. Attachments are frozen at publication;
// afterwards it returns motion.ErrNotDraft.
func (s *Service) SetAttachments(ctx context.Context, caller model.Caller, id string, fileIDs []string) error {
	of, err := motion.Read(s.DB.Read(ctx), id)
	if err != nil {
		return err
	}
	_, err = s.ChangeMotion(ctx, of.VoteID(), func(tx *gorm.DB, m *model.Motion) error {
		if m.Stage != model.StageDraft {
			return motion.ErrNotDraft
		}
		if err := files.Attach(tx, caller, motion.AttachmentsOf(id), fileIDs, "body.file_ids"); err != nil {
			return err
		}
		if err := files.DetachExcept(tx, motion.AttachmentsOf(id), append([]string{""}, fileIDs...)); err != nil {
			return err
		}
		m.UpdatedAt = s.Now()
		if err := motion.Save(tx, m); err != nil {
			return err
		}
		return s.Audit.RecordOn(ctx, tx, caller, model.DraftMotions, m, "set_attachments", "")
	})
	return err
}

// ListWithAttachments reports which parts of a published vote have attachments: it returns their ids, which may be the
// motion's own or those of its assembly questions. The result is cached for a day, because attachments are frozen at
// publication and every ballot page needs it.
func (s *Service) ListWithAttachments(ctx context.Context, m *model.Motion) ([]string, error) {
	ids, ticket, cached := s.withAttachments.Get(m.ID, s.Now())
	if cached {
		return ids, nil
	}
	for _, id := range attachable(m) {
		fileIDs, err := s.Files.IDs(ctx, motion.AttachmentsOf(id))
		if err != nil {
			return nil, err
		}
		if len(fileIDs) > 0 {
			ids = append(ids, id)
		}
	}
	s.withAttachments.PutUntil(m.ID, ids, ticket, s.Now().Add(24*time.Hour))
	return ids, nil
}

// attachable returns the ids under which a vote's attachments may be stored: the vote's own id and, for an owners'
// assembly (业主大会), the id of each of its motions (议题).
func attachable(m *model.Motion) []string {
	ids := []string{m.ID}
	for _, q := range m.Questions {
		ids = append(ids, q.ID)
	}
	return ids
}

// duplicateAttachments copies a motion's attachment files for a copy of the motion. It returns the new file ids: one
// list for the motion, then one for each assembly question.
func (s *Service) duplicateAttachments(ctx context.Context, caller model.Caller, of *model.Motion) ([][]string, error) {
	var all [][]string
	for _, id := range attachable(of) {
		fileIDs, err := s.Files.Duplicate(ctx, caller, motion.AttachmentsOf(id))
		if err != nil {
			return nil, err
		}
		all = append(all, fileIDs)
	}
	return all, nil
}
