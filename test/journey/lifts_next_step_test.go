package journey

import (
	"testing"
)

func TestALiftsNextStepFollowsItsMoney(t *testing.T) {
	t.Parallel()
	eachLiftAccount(t, func(t *testing.T, signed func(...int) *liftAccount) {
		l, other := signed(threeShares...), signed(threeShares...)
		l.wantNext("publicity", "post_publicity", true)
		l.pay(threeShares...)
		l.spend("cash", 270_000)
		l.wantNext("payment", "post_publicity", true)
		l.propose(0).Want(201)
		l.wantNext("payment", "check_settlement", false)
		if l.Get(l.clerk, l.at("/way")).At("next", "allowed") != false ||
			l.Get(l.colleague, l.at("/way")).At("next", "allowed") != true {
			t.Error("a settlement is checked by another person than its author")
		}
		l.settle(0, -6_000, -9_000, -15_000)
		l.wantNext("settlement", "pay_refunds", true)
		l.pay(-6_000, -9_000, -15_000)
		l.wantNext("done", "", false)
		other.wantNext("publicity", "post_publicity", true)
	})
}
