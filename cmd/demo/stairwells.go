package demo

import (
	"context"
	"fmt"
	"slices"

	"gongdi/model"
	"gongdi/model/rule/share"
	"gongdi/model/rule/vote"
	"gongdi/service/lifts"
	"gongdi/service/registry"
	"gongdi/service/registry/binding"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/doors"
)

// stairwellEstate is one of smallEstates. Its first stairwell only wishes for a lift; its second has an organiser.
const stairwellEstate = "食品厂宿舍"

// neighbour is an owner in stairwellEstate who uses a phone.
type neighbour struct {
	resident
	home *registry.BoundHome
}

func (s *Street) bindNeighbour(ctx context.Context, label string) (neighbour, error) {
	var propertyID string
	err := s.DB.Read(ctx).Raw("SELECT id FROM properties WHERE estate_id = ? AND label = ?", s.estates[stairwellEstate],
		label).Row().Scan(&propertyID)
	if err != nil {
		return neighbour{}, fmt.Errorf("find %s: %w", label, err)
	}
	r, _, err := s.applyForHome(ctx, stairwellEstate+label,
		binding.BindRequest{PropertyID: propertyID, Relation: model.RelationOwner})
	if err != nil {
		return neighbour{}, err
	}
	homes, err := registry.HomesBoundTo(s.DB.Read(ctx), r.caller.ID, s.clock.Now())
	if err != nil {
		return neighbour{}, err
	}
	if len(homes) == 0 {
		return neighbour{}, fmt.Errorf("the owner of %s was not verified", label)
	}
	return neighbour{r, &homes[0]}, nil
}

// seedWishes seeds a stairwell in which three homes want a lift, which is too few for a task.
func (s *Street) seedWishes(ctx context.Context) error {
	s.clock.daysAgo(6)
	for _, said := range []struct {
		room   string
		stance model.Stance
	}{{"701", model.StanceWant}, {"602", model.StanceWant}, {"501", model.StanceWant}, {"201", model.StanceNeutral}} {
		n, err := s.bindNeighbour(ctx, "1栋1单元"+said.room)
		if err != nil {
			return err
		}
		err = s.Lifts.RecordIntent(ctx, n.caller, n.home, model.LiftIntent{Stance: said.stance, WillPay: model.UnsureToPay})
		if err != nil {
			return err
		}
	}
	return nil
}

// seedOrganiser seeds a stairwell whose organiser (牵头人) collects the last three signatures. The owner of 101 has yet to
// answer on her compensation.
func (s *Street) seedOrganiser(ctx context.Context) error {
	s.clock.daysAgo(37)
	organiser, err := s.bindNeighbour(ctx, "2栋1单元502")
	if err != nil {
		return err
	}
	ground, err := s.bindNeighbour(ctx, "2栋1单元101")
	if err != nil {
		return err
	}
	s.LiftOwners = []string{organiser.openID, ground.openID}
	if err := s.Lifts.Volunteer(ctx, organiser.caller, organiser.home, new(true)); err != nil {
		return err
	}
	unit, err := s.Lifts.UnitOf(ctx, s.clerk, organiser.home.UnitID)
	if err != nil {
		return err
	}
	if err := s.Lifts.ConfirmOrganiser(ctx, s.clerk, unit); err != nil {
		return err
	}
	p, err := s.draftCompensatedLift(ctx, ground.home)
	if err != nil {
		return err
	}
	if err := s.passLift(ctx, p, organiser, ground); err != nil {
		return err
	}
	return s.signAllButThree(ctx, p, organiser)
}

// draftCompensatedLift confirms a stairwell's floors, and drafts a plan that compensates the given home.
func (s *Street) draftCompensatedLift(ctx context.Context, ground *registry.BoundHome) (*lifts.Plan, error) {
	missing, err := s.Lifts.ListMissingFloors(ctx, ground.UnitID)
	if err != nil {
		return nil, err
	}
	for _, home := range missing {
		_, err := s.Registry.Correct(ctx, s.clerk, home.PropertyID, registry.Correction{Floor: home.Proposed, Reason: "补填楼层"})
		if err != nil {
			return nil, err
		}
	}
	const compensation = 1_000_000
	return s.Lifts.Create(ctx, s.clerk, lifts.Draft{UnitID: ground.UnitID, Title: "按楼层分摊", Terms: model.LiftTerms{
		Bill: share.Bill{Cost: 58_000_000, Compensation: compensation,
			Subsidy: share.Subsidy{Grant: share.FixedGrant, Amount: 20_000_000}},
		Sharing: share.Sharing{Mode: share.Coefficient,
			Coefficients: map[int]int64{1: 0, 2: 50, 3: 100, 4: 110, 5: 120, 6: 130, 7: 140}},
		Households: []model.LiftHousehold{{PropertyID: ground.PropertyID, Compensation: compensation}},
		Works:      model.LiftWorks{Place: "单元门北侧，离101的窗户3米"},
		AdvancedBy: model.AdvancedByHomes, WholeYuan: true,
	}})
}

// passLift seeds the vote that passes a lift plan. The given neighbours vote on the phone, and the others on paper.
func (s *Street) passLift(ctx context.Context, p *lifts.Plan, byPhone ...neighbour) error {
	m, err := s.publishLiftMotion(ctx, p.Plan.UnitID, p.Plan.UnitLabel, "是否同意在本单元加装电梯一部。", 18)
	if err != nil {
		return err
	}
	if err := s.Lifts.LinkMotion(ctx, s.clerk, p.Plan.ID, m.ID); err != nil {
		return err
	}
	voters, _, err := s.Voting.Doors.List(ctx, doors.Query{MotionID: m.ID, Limit: 100})
	if err != nil {
		return err
	}
	s.clock.turnTo(m.OpensAt.AddDate(0, 0, 1))
	for _, door := range voters {
		at := slices.IndexFunc(byPhone, func(n neighbour) bool { return n.home.PropertyID == door.Properties[0].PropertyID })
		if at < 0 {
			err = s.enterPaper(ctx, m, door, vote.Agree)
		} else {
			answer := ballot.Vote{MotionID: m.ID, VoterID: door.ID, Choice: vote.Agree}
			_, err = s.Voting.Ballots.Cast(ctx, byPhone[at].caller, answer)
		}
		if err != nil {
			return err
		}
	}
	return s.sealAndPost(ctx, m)
}

func (s *Street) signAllButThree(ctx context.Context, p *lifts.Plan, organiser neighbour) (err error) {
	s.clock.daysAgo(4)
	unsigned := []string{"2栋1单元302", "2栋1单元501", "2栋1单元602"}
	for _, own := range p.Shares {
		d := lifts.Declaration{PropertyID: own.PropertyID, Version: 1, Kind: model.LiftAgreement, Accept: true,
			SignedOn: s.today()}
		if own.PropertyID == organiser.home.PropertyID {
			_, err = s.Lifts.Sign(ctx, organiser.caller, p.Plan.ID, organiser.home, d)
		} else if own.Pays() && !slices.Contains(unsigned, own.Label) {
			err = s.signHome(ctx, &p.Plan, d)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
