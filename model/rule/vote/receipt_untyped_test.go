package vote

import (
	"testing"
	"time"
)

func TestCountUntyped(t *testing.T) {
	day := func(n int) time.Time { return time.Date(2027, 3, n, 0, 0, 0, 0, time.UTC) }
	for _, c := range []struct {
		name    string
		batches []Batch
		typed   []int
		want    int
	}{
		{"a batch that nobody has typed is untyped", []Batch{{3, day(1)}}, nil, 3},
		{"a paper typed as its batch comes accounts for it", []Batch{{1, day(1)}}, []int{1}, 0},
		{"earlier papers do not hide a later batch", []Batch{{2, day(5)}}, []int{1, 2, 3}, 2},
		{"a paper accounts for one sheet only", []Batch{{2, day(1)}, {2, day(2)}}, []int{3, 3, 3}, 1},
		{"the order of the lines does not matter", []Batch{{1, day(5)}, {1, day(1)}}, []int{6, 2}, 0},
		{"a surplus of early papers does not pass on", []Batch{{1, day(1)}, {2, day(5)}}, []int{2, 3, 6}, 1},
	} {
		var typed []time.Time
		for _, n := range c.typed {
			typed = append(typed, day(n))
		}
		if got := CountUntyped(c.batches, typed); got != c.want {
			t.Errorf("%s: %d, want %d", c.name, got, c.want)
		}
	}
}
