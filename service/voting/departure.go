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
		} else if err := s.proposeBuyers(r, m.ID, d.Homes); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) proposeBuyers(r *endings.Run, motionID string, homes []string) error {
	m, err := s.LockMotion(r.Tx, motionID)
	if err != nil {
		return err
	}
	_, err = s.Roll.ProposeIn(r.Ctx, r.Tx, r.Caller, m, homes, "房屋已于"+r.HappenedOn.Words()+"过户，早于表决发布", nil)
	if refusal, isRefused := errors.AsType[*fault.Error](err); isRefused {
		return r.AddTask("过户早于表决“"+m.Title+"”发布，但未能提出名册更正（"+refusal.Detail+"），请核对名册", "/motions/"+m.ID)
	}
	r.Describe("过户早于表决“%s”发布，提出名册更正；另一名工作人员在表决页面确认后，由新产权人参加", m.Title)
	return err
}
