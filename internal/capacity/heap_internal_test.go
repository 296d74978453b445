package capacity

import "testing"

func TestOnlyASmallHeapIsCollectedLater(t *testing.T) {
	for liveMiB, want := range map[uint64]int{0: 400, 4: 400, 20: 300, 32: 150, 40: 100, 2048: 100} {
		if got := gcPercent(liveMiB << 20); got != want {
			t.Errorf("%d MiB may grow by %d %%, want %d", liveMiB, got, want)
		}
	}
}
