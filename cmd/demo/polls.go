package demo

import (
	"context"
	"fmt"
	"time"

	"gongdi/api/server"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/voting"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
	"gongdi/service/waiting"
)

// Two of the demo estates that have an open willingness poll (意愿征询), the most common kind of vote. Visitors try the
// demo in the first. The owners' list of the second has names but no phone numbers.
const (
	trialEstate     = "运输公司宿舍"
	namesOnlyEstate = "茶厂宿舍"
)

// seedTrial seeds the open willingness poll (意愿征询) that the demo's 试一试 (try it) button leads to. The poll has reached
// its quorum, and the person trying the demo has not answered yet.
func (s *Street) seedTrial(ctx context.Context) error {
	m, homes, err := s.openPoll(ctx, trialEstate)
	if err != nil {
		return err
	}
	if err := s.castBallots(ctx, m, 0, "a.o......a.."); err != nil {
		return err
	}
	for _, i := range []int{1, 3, 5, 6, 8, 11} {
		r, _, err := s.applyFor(ctx, trialEstate, homes[i], binding.BindRequest{Relation: model.RelationOwner})
		if err != nil {
			return err
		}
		answer := ballot.Vote{MotionID: m.ID, VoterID: homes[i].ID, Choice: vote.Agree}
		if _, err := s.Voting.Ballots.Cast(ctx, r.caller, answer); err != nil {
			return err
		}
	}
	visitor, _, err := s.applyFor(ctx, trialEstate, homes[4], binding.BindRequest{Relation: model.RelationOwner})
	s.Trial = server.DemoTrial{OpenID: visitor.openID, MotionID: m.ID}
	return err
}

// seedWaitingAnswers seeds a poll in an estate whose owners' list has only names. Ten unverified residents answer it,
// and their answers do not count until they are verified. Three of the answers need a clerk's attention.
func (s *Street) seedWaitingAnswers(ctx context.Context) error {
	m, homes, err := s.openPoll(ctx, namesOnlyEstate)
	if err != nil {
		return err
	}
	if err := s.enterPaper(ctx, m, homes[0], vote.Agree); err != nil { // this home answers twice
		return err
	}
	unlisted := map[int]binding.BindRequest{
		3: {Name: "田小梅", Relation: model.RelationOwner},
		6: {Name: "宋家宝", Relation: model.RelationTenant},
	}
	for i, door := range homes[:10] {
		s.clock.daysAgo(2 - float64(i)/100)
		request, isUnlisted := unlisted[i]
		if !isUnlisted {
			request.Name = s.listed[namesOnlyEstate+door.Properties[0].Label].name
			request.Relation = model.RelationOwner
		}
		request.ToAnswer = new(true)
		r, id, err := s.applyFor(ctx, namesOnlyEstate, door, request)
		if err != nil {
			return err
		}
		_, err = s.Waiting.Answer(ctx, r.caller, id, waiting.Subject{MotionID: m.ID}, waiting.Content{Choice: vote.Agree})
		if err != nil {
			return err
		}
	}
	return s.seedTypedNumbers(ctx, homes[10:])
}

// seedTypedNumbers enters the owners' phone numbers for the given homes, whose owners' list has only names. The first
// home's owner has already applied to link her account to it (绑定), so entering her number verifies her.
func (s *Street) seedTypedNumbers(ctx context.Context, homes []doors.Door) error {
	listed := func(door doors.Door) smallOwner { return s.listed[namesOnlyEstate+door.Properties[0].Label] }
	request := binding.BindRequest{Name: listed(homes[0]).name, Relation: model.RelationOwner}
	if _, _, err := s.applyFor(ctx, namesOnlyEstate, homes[0], request); err != nil {
		return err
	}
	s.clock.daysAgo(1)
	for _, door := range homes {
		typed := registry.TypedNumber{Phone: listed(door).phone}
		if _, err := s.Registry.EnterOwnerPhone(ctx, s.clerk, door.Properties[0].PropertyID, typed); err != nil {
			return err
		}
	}
	return nil
}

// openPoll publishes a willingness poll (意愿征询) that is still open today, and returns the poll and its voters.
func (s *Street) openPoll(ctx context.Context, estate string) (*model.Motion, []doors.Door, error) {
	s.clock.daysAgo(13) // before the poll of 石岭小区, which browser tests expect to be the latest
	if err := s.findEligible(ctx, estate); err != nil {
		return nil, nil, err
	}
	m, err := s.publishMotion(ctx, estate, voting.Draft{
		Kind: model.Willingness, Title: estate + "改造意愿征询", Summary: pollWorks, Text: pollWorks,
		OpensAt: s.today().AddDays(1).Start().Add(9 * time.Hour), ClosesAt: s.today().AddDays(22).Start().Add(18 * time.Hour),
	})
	if err != nil {
		return nil, nil, err
	}
	s.clock.daysAgo(3)
	homes, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Limit: 100})
	return m, homes, err
}

// applyFor creates a resident account and submits its request to be linked to a home (绑定), with a phone number that the
// WeChat stand-in confirms. The home must be in an estate of the list smallEstates. It returns the account and the id
// of the link.
func (s *Street) applyFor(ctx context.Context, estate string, door doors.Door,
	request binding.BindRequest) (r resident, id string, err error) {
	home := door.Properties[0]
	request.PropertyID = home.PropertyID
	return s.applyForHome(ctx, estate+home.Label, request)
}

// applyForHome is applyFor for the home that the request names. address is its estate's name and its label.
func (s *Street) applyForHome(ctx context.Context, address string,
	request binding.BindRequest) (r resident, id string, err error) {
	r.openID = fmt.Sprintf("demo-answerer-%02d", len(s.answerers)+1)
	s.answerers = append(s.answerers, r.openID)
	if r.caller, err = s.logIn(ctx, r.openID); err != nil {
		return r, "", err
	}
	request.PhoneCode = s.platform.PhoneCode(r.openID, s.listed[address].phone)
	id, err = s.bind(ctx, r.caller, request)
	return r, id, err
}
