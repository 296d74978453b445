package voting

import (
	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/voting/motion"
)

// OutcomeHook updates the data that depends on a vote's currently stored outcome. It is called both before and after
// each of these is saved: finalising the result (封存), cancelling the vote, and breaking a tie by drawing lots.
type OutcomeHook func(tx *gorm.DB, m *model.Motion) error

func (s *Service) followOutcome(tx *gorm.DB, m *model.Motion) error {
	for _, follow := range s.OutcomeHooks {
		if err := follow(tx, m); err != nil {
			return err
		}
	}
	return nil
}

// saveOutcome saves a motion whose outcome has changed.
func (s *Service) saveOutcome(tx *gorm.DB, m *model.Motion) error {
	if err := s.followOutcome(tx, m); err != nil {
		return err
	}
	if err := motion.Save(tx, m); err != nil {
		return err
	}
	return s.followOutcome(tx, m)
}
