package voting

import (
	"errors"
	"fmt"
	"slices"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/endings"
	"gongdi/service/registry"
)

// isUnsealed is the condition on motions m that ballots can still change; it takes the present instant.
const isUnsealed = "m.stage = 'published' AND (m.count_until > ? OR m.hold_reason <> '')"

func findRunningVotes(r *endings.Run, d *registry.Departure) (votes []model.Motion, err error) {
	err = r.Tx.Raw("SELECT m.id, m.kind, m.title, m.published_at FROM motions m WHERE "+isUnsealed+
		" AND m.id IN (SELECT motion_id FROM roll_properties WHERE property_id IN ?) ORDER BY m.id", r.Now,
		d.Homes).Scan(&votes).Error
	if err != nil {
		return nil, fmt.Errorf("find the running votes of homes: %w", err)
	}
	return votes, nil
}

// RequireSecondDuringVote asks for a second person where an owner's say in a running owners' vote is at stake.
func RequireSecondDuringVote(r *endings.Run, d *registry.Departure) error {
	votes, err := findRunningVotes(r, d)
	r.NeedsSecond = d.AsOwner && slices.ContainsFunc(votes, func(m model.Motion) bool { return m.OwnersVote() })
	return err
}

// IsRunningAt reports whether a home is on the roll of a vote that is not sealed.
func IsRunningAt(r *endings.Run, propertyID string) (bool, error) {
	votes, err := findRunningVotes(r, &registry.Departure{Homes: []string{propertyID}})
	return len(votes) > 0, err
}

// ProposeCoOwner proposes to correct the rolls of a home's running votes, which lack one of its co-owners.
func (s *Service) ProposeCoOwner(r *endings.Run, propertyID string) error {
	homes := []string{propertyID}
	votes, err := findRunningVotes(r, &registry.Departure{Homes: homes})
	if err != nil {
		return err
	}
	for _, m := range votes {
		if err := s.proposeOwners(r, m.ID, homes, "名册漏列了共有人", "表决“"+m.Title+"”的名册漏列了这位共有人"); err != nil {
			return err
		}
	}
	return nil
}

// FollowSale proposes to correct the roll of each running vote that was published after the day of a sale. A vote of
// before stays the seller's.
func (s *Service) FollowSale() endings.Consequence {
	return endings.Consequence{Tables: "roll_properties", Apply: registry.WithDeparture(s.followSale)}
}

func (s *Service) followSale(r *endings.Run, d *registry.Departure) error {
	votes, err := findRunningVotes(r, d)
	if err != nil {
		return err
	}
	for _, m := range votes {
		if r.HappenedOn >= quantity.DateOf(*m.PublishedAt) {
			r.Describe("正在进行的表决“%s”名册不变，仍由名册上的产权人或其继承人参加", m.Title)
			continue
		}
		reason := "房屋已于" + r.HappenedOn.Words() + "过户，早于表决发布"
		if err := s.proposeOwners(r, m.ID, d.Homes, reason, "过户早于表决“"+m.Title+"”发布"); err != nil {
			return err
		}
	}
	return nil
}

// proposeOwners proposes a roll correction with a reason; finding begins the sentence that the clerk reads.
func (s *Service) proposeOwners(r *endings.Run, motionID string, homes []string, reason, finding string) error {
	m, err := s.LockMotion(r.Tx, motionID)
	if err != nil {
		return err
	}
	_, err = s.Roll.ProposeIn(r.Ctx, r.Tx, r.Caller, m, homes, reason, nil)
	if refusal, isRefused := errors.AsType[*fault.Error](err); isRefused {
		return r.AddTask(finding+"，但未能提出名册更正（"+refusal.Detail+"），请核对名册", "/motions/"+m.ID)
	}
	r.Describe("%s，提出名册更正；另一名工作人员在表决页面确认后，新产权人可以参加", finding)
	return err
}
