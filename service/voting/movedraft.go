package voting

import (
	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/model"
	"gongdi/service/voting/assembly"
)

// Unlink is a hook that runs when a draft motion is edited. A version of a renewal scheme or lift plan records which
// motion votes on it. The hook clears that reference if the edited motion no longer fits the version, for example
// because its scope changed. It reports whether it cleared any.
type Unlink func(tx *gorm.DB, m *model.Motion) (bool, error)

// followDraft updates a draft motion's questionnaire, and its links to schemes or lift plans, after the draft was
// edited. If the draft has moved to another estate, it also closes the residents' open reports of errors in the voter
// roll, and clears:
//   - the period in which owners can check the voter roll;
//   - the rule that non-voters follow the majority (从多数);
//   - the link to an earlier round of voting.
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
