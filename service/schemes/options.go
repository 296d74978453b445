package schemes

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/voting"
)

// LinkOption records m as the motion that votes on the scheme version named by ref. It runs when a motion with several
// options is published, for each option that proposes a scheme for approval. The argument at is the request field to
// name in validation errors.
func (s *Service) LinkOption(tx *gorm.DB, m *model.Motion, ref *model.OptionRef, at string) error {
	row, err := s.lockScheme(tx, ref.ID)
	if err != nil {
		return err
	}
	fits, err := isDecidedBy(tx, m, row)
	if err != nil {
		return err
	}
	if !fits {
		return fault.InvalidField(at, "选择改造方案的表决，事项应为改造方案，范围应包括方案涉及的业主")
	}
	approved, err := decidedVersion(tx, s.Voting.Key, row, voting.VerdictPassed)
	if err != nil {
		return err
	}
	v, err := readVersion(tx, row, ref.Version)
	if err != nil {
		return err
	}
	verdict, err := verdictOf(tx, s.Voting.Key, row, ref.Version, v.As.MotionID)
	if err != nil {
		return err
	}
	suspended, err := isSuspended(tx, s.Voting.Key, v, verdict)
	if err != nil {
		return err
	}
	isUnfinished := verdict == voting.VerdictPending || suspended
	hasOtherVote := isUnfinished && v.As.MotionID != m.ID
	if approved >= ref.Version || hasOtherVote {
		return ErrVoted.At(at, fmt.Sprintf("“%s”第 %d 版已经交付表决，或者更新的版本已经通过", v.As.Title, ref.Version))
	}
	return linkVersion(tx, ref.ID, ref.Version, m.ID)
}
