package voting

import (
	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/service/voting/assembly"
)

// Unlink detaches scheme or lift plan versions from a draft that no longer asks their owners about them. It reports
// whether it detached any.
type Unlink func(tx *gorm.DB, m *model.Motion) (bool, error)

// followDraft updates the data that depends on a draft being edited. The questionnaire follows the draft. If the draft
// moves to another estate, it loses the voter roll check, the rule that non-voters follow the majority, and the link to
// the vote that it was a run-off of.
func (s *Service) followDraft(tx *gorm.DB, caller model.Caller, before, m *model.Motion) error {
	if err := s.unlinkVersions(tx, m); err != nil {
		return err
	}
	if err := s.Surveys.FollowDraft(tx, m); err != nil || before.EstateID == m.EstateID {
		return err
	}
	m.CheckUntil, m.Silence, m.Contest.FollowsID = nil, nil, ""
	if err := files.Discard(tx, model.About{Type: "silence", ID: m.ID}); err != nil {
		return err
	}
	return s.Roll.CloseReports(tx, caller, before)
}

func (s *Service) unlinkVersions(tx *gorm.DB, m *model.Motion) error {
	for _, q := range m.Motions() {
		digest := &m.VersionDigest
		if m.IsAssembly() {
			digest = &assembly.QuestionIn(m, q.ID).VersionDigest
		}
		for _, unlink := range s.Unlinks {
			released, err := unlink(tx, q)
			if err != nil {
				return err
			}
			if released {
				*digest = ""
			}
		}
	}
	return nil
}
