package demo

import (
	"context"
	"slices"
	"strconv"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
)

// liftMoney seeds the pledges (认缴) of up to seven homes that pay for the lift, and an expense. The pledges vary: paid,
// partly paid, unpaid, withdrawn and refunded. Signing the cost agreement creates a pledge, so a home that has signed
// gets no new one.
func (s *Street) liftMoney(ctx context.Context) error {
	s.clock.daysAgo(2)
	p, err := s.Funds.PurposeOf(ctx, s.clerk, model.Purpose{Type: model.ForLift, ID: s.lift}, "")
	if err != nil {
		return err
	}
	plan, err := s.Lifts.PlanOf(ctx, s.clerk, s.lift)
	if err != nil {
		return err
	}
	read, err := s.Lifts.Read(ctx, plan, 0)
	if err != nil {
		return err
	}
	signed, _, err := s.Funds.PledgesTo(ctx, p.Purpose, 0, len(read.Shares))
	if err != nil {
		return err
	}
	nothing := quantity.Fen(0)
	states := []struct {
		most                         *quantity.Fen
		withdraw                     bool
		receivedPercent, backPercent quantity.Fen
	}{
		{receivedPercent: 100}, {}, {receivedPercent: 40}, {withdraw: true}, {}, {most: &nothing}, {receivedPercent: 30,
			backPercent: 30},
	}
	n := 0
	for _, own := range read.Shares {
		if own.Fen == 0 || n == len(states) {
			continue
		}
		to := states[n]
		n++
		var pledged *funds.PledgeView
		var err error
		if at := slices.IndexFunc(signed, func(p funds.PledgeView) bool { return p.PropertyID == own.PropertyID }); at >= 0 {
			pledged = &signed[at]
		} else {
			pledged, err = s.Funds.Enter(ctx, s.clerk, p, funds.Draft{
				Contributor: model.Household, PropertyID: own.PropertyID,
				Parts: []model.PledgePart{{Source: model.Cash, Amount: own.Fen}}, Most: to.most,
				DueOn: s.today().AddDays(5),
			})
		}
		if err == nil && to.withdraw {
			_, err = s.Funds.Withdraw(ctx, s.clerk, &pledged.Pledge)
		}
		if err == nil && to.receivedPercent > 0 {
			err = s.bookFor(ctx, s.Funds.Receive, &pledged.Pledge, own.Fen*to.receivedPercent/100)
		}
		if err == nil && to.backPercent > 0 {
			err = s.bookFor(ctx, s.Funds.Refund, &pledged.Pledge, own.Fen*to.backPercent/100)
		}
		if err != nil {
			return err
		}
	}
	return s.spend(ctx, p, funds.Entry{
		Source: model.Cash, Amount: 300_000, Reference: "发票0001", Note: "地质勘察费", Payee: "勘察单位",
	})
}

type enterVoucherFunc func(context.Context, model.Caller, *model.Pledge, funds.Entry) (*model.Voucher, error)

// bookFor books a money voucher (凭证) of the given amount against a pledge (认缴). The clerk creates it through the
// function enter, and a colleague checks it.
func (s *Street) bookFor(ctx context.Context, enter enterVoucherFunc, p *model.Pledge, fen quantity.Fen) error {
	v, err := enter(ctx, s.clerk, p, funds.Entry{Amount: fen, OnDate: s.today(),
		Reference: "回单" + p.Label + strconv.FormatInt(int64(fen), 10)})
	if err != nil {
		return err
	}
	_, err = s.Funds.Check(ctx, s.colleague, v)
	return err
}

// spend enters an expense of today, and has the colleague check it.
func (s *Street) spend(ctx context.Context, p *funds.Purpose, e funds.Entry) error {
	e.OnDate = s.today()
	v, err := s.Funds.Spend(ctx, s.clerk, p, e)
	if err != nil {
		return err
	}
	_, err = s.Funds.Check(ctx, s.colleague, v)
	return err
}
