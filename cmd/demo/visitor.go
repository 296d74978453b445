package demo

import (
	"bytes"
	"context"
	"fmt"
	"slices"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry/binding"
	"gongdi/service/voting/doors"
)

// bindVisitor creates the resident account for the person trying the demo. It belongs to an owner on an upper floor who
// has not voted on the motion yet.
func (s *Street) bindVisitor(ctx context.Context, m *model.Motion) error {
	silent, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Participation: doors.NotYet, Limit: 1000})
	if err != nil {
		return err
	}
	for _, door := range slices.Backward(silent) {
		home, err := store.One[model.Property](s.DB.Read(ctx), "the visitor's home", "SELECT * FROM properties WHERE id = ?",
			door.Properties[0].PropertyID)
		if err != nil {
			return err
		}
		if len(door.Properties) > 1 || home.Floor == nil || *home.Floor < 3 {
			continue
		}
		r, isBound, err := s.bindOwner(ctx, m, door)
		if err != nil {
			return err
		}
		if isBound {
			s.first = r.openID
			return s.awaitVisitor(ctx, home)
		}
	}
	return fmt.Errorf("no owner is left to vote on %s", m.Title)
}

// awaitVisitor seeds a lift plan that waits for the person trying the demo, who owns the given home. The rest of the
// stairwell has passed the plan and signed the cost agreement, so only this home's signature is missing.
func (s *Street) awaitVisitor(ctx context.Context, home *model.Property) error {
	s.clock.daysAgo(38.8)
	p, m, err := s.publishLiftVote(ctx, home.UnitID)
	if err != nil {
		return err
	}
	voters, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Limit: 100})
	if err != nil {
		return err
	}
	pattern := bytes.Repeat([]byte("a"), len(voters))
	pattern[slices.IndexFunc(voters, func(d doors.Door) bool { return d.Properties[0].PropertyID == home.ID })] = '.'
	if err := s.carryVote(ctx, m, string(pattern)); err != nil {
		return err
	}
	s.clock.daysAgo(0.9)
	return s.signLift(ctx, p, home.ID)
}

// askToBind seeds a binding request (绑定) for the office to decide, from a buyer who is not on the owners' list yet.
func (s *Street) askToBind(ctx context.Context) error {
	s.clock.daysAgo(0.5)
	caller, err := s.logIn(ctx, "demo-applicant")
	if err != nil {
		return err
	}
	request := binding.BindRequest{Name: "演示买主", Relation: model.RelationOwner,
		Details: binding.Details{ContactPhone: "19908579999"}}
	err = s.DB.Read(ctx).Raw("SELECT id FROM properties WHERE estate_id = ? ORDER BY sort_key", s.estates["酒厂宿舍"]).
		Row().Scan(&request.PropertyID)
	if err != nil {
		return err
	}
	_, err = s.bind(ctx, caller, request)
	return err
}
