package surveys

import (
	"context"
	"errors"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

// Comparison compares a survey's results with those of another survey, usually an earlier round.
type Comparison struct {
	Earlier  *Results
	SameRule bool // both surveys compute the satisfaction rate (满意率) by the same rule
	// Hidden is true if either of the compared surveys is anonymous and withholds its figures. Nothing
	// else needs hiding: the two surveys share no answers, so subtracting one from the other reveals no individual's
	// answer.
	Hidden  bool
	Changes []opinion.Change
}

// Compare compares survey results with those of the survey with the given ID or, if id is empty, of the previous round.
// It returns nil if there is no previous round.
func (s *Service) Compare(ctx context.Context, caller model.Caller, now *Results, id string) (*Comparison, error) {
	earlier, err := s.earlierRound(ctx, caller, now.Survey, id)
	if err != nil || earlier == nil {
		return nil, err
	}
	then, err := s.Results(ctx, earlier, Unsliced)
	if err != nil {
		return nil, err
	}
	c := &Comparison{Earlier: then, SameRule: now.Survey.FairlyCounts == earlier.FairlyCounts, Hidden: now.Hidden ||
		then.Hidden}
	if !c.Hidden {
		c.Changes = opinion.Compare(now.Questions, then.Questions, c.SameRule)
	}
	return c, nil
}

func (s *Service) earlierRound(ctx context.Context, caller model.Caller, v *model.Survey,
	id string) (*model.Survey, error) {
	asked := id != ""
	if !asked {
		if id = v.FollowsID; id == "" {
			return nil, nil //nolint:nilnil // a first round has none before it
		}
	}
	earlier, err := s.FindForStaff(ctx, caller, id)
	switch {
	case err == nil && earlier.Stage == model.SurveyPublished && earlier.ID != v.ID:
		return earlier, nil
	case err != nil && !errors.Is(err, fault.ErrNotFound):
		return nil, err
	case asked:
		return nil, fault.InvalidField("query.compare", "没有找到可以比较的问卷")
	default:
		return nil, nil //nolint:nilnil // the round before was never published, or is another area's
	}
}
