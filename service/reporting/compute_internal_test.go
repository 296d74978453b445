package reporting

import (
	"testing"

	"gongdi/model/quantity"
	"gongdi/model/rule/vote"
)

func TestTheDistanceToTheQuorumIsTheLargerNeedRoundedUp(t *testing.T) {
	roll := vote.Count{Heads: 3, Area: 30_000}
	for _, c := range []struct {
		name  string
		heads int64
		area  quantity.Area
		want  int64 // in 0.01 %
	}{
		{"nothing is missing", 0, 0, 0},
		{"a third of the heads is more than a tenth of the area", 1, 3_000, 3_334},
		{"half of the area is more than a third of the heads", 1, 15_000, 5_000},
		{"the least area still counts", 0, 1, 1},
		{"everything is missing", 3, 30_000, 10_000},
	} {
		if got := distanceToQuorum(c.heads, c.area, roll); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
	if got := distanceToQuorum(1, 1, vote.Count{}); got != 0 {
		t.Errorf("an empty roll is %d away", got)
	}
}
