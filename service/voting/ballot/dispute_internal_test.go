package ballot

import (
	"math/big"
	"testing"

	"gongdi/model"
	"gongdi/model/rule/vote"
)

func TestCoOwnersOfTwoThirdsDecide(t *testing.T) {
	const most = 40
	for n := int64(-1); n <= most; n++ {
		for d := int64(-1); d <= most; d++ {
			want := n > 0 && d > 0 && n <= d && big.NewRat(n, max(d, 1)).Cmp(big.NewRat(2, 3)) >= 0
			if got := twoThirds([2]int64{n, d}); got != want {
				t.Errorf("%d/%d is enough: %t", n, d, got)
			}
		}
	}
	if twoThirds([2]int64{1 << 62, 1 << 62}) {
		t.Error("shares whose product overflows are enough")
	}
}

func TestAnEntryStandsAsTheRollSaysNow(t *testing.T) {
	row := &model.RollVoter{Choice: vote.Agree, OpenConflict: 4, Unconfirmed: 3}
	for _, c := range []struct {
		name string
		b    model.Ballot
		want vote.Standing
	}{
		{"it is argued about", model.Ballot{Version: 4, Choice: vote.Agree}, vote.Conflict},
		{"nobody has compared it", model.Ballot{Version: 3, Choice: vote.Agree}, vote.Unconfirmed},
		{"it says what counts", model.Ballot{Version: 2, Choice: vote.Agree}, vote.Counted},
		{"it says something else", model.Ballot{Version: 1, Choice: vote.Oppose}, vote.Rejected},
		{"it is spoiled", model.Ballot{Version: 1, Choice: vote.Invalid}, vote.Rejected},
	} {
		if got := currentStatusOf(row, &c.b, vote.Ledger{}); got != c.want {
			t.Errorf("%s: %s", c.name, got)
		}
	}
	if got := currentStatusOf(&model.RollVoter{Choice: vote.Invalid},
		&model.Ballot{Version: 1, Choice: vote.Invalid}, vote.Ledger{}); got != vote.Rejected {
		t.Errorf("a spoiled paper that stands is %s", got)
	}
}
