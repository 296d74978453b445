package journey

import (
	"testing"

	"gongdi/api/apitest"
)

// The agreement never came into force, so a home that paid nothing has a part of 0.
func TestAReceiptOnAPartOfZeroIsRefusedForItsSum(t *testing.T) {
	t.Parallel()
	apitest.Each(t, func(t *testing.T, h *apitest.App) {
		l := newNarrowLift(h, 5)
		l.pay(20_000)
		l.check(l.enterExpense("", 1_000)).Want(200)
		l.settle(0)
		l.check(l.enterExpense("", 2_000)).Want(200)
		l.Post(l.clerk, pledges+"/"+l.pledges[1]+"/receipts", l.entry(100, "收据1")).
			Code(409, "above_pledge").Has("重新结算")
	})
}
