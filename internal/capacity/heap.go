package capacity

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// minHeap is how far the heap may grow before garbage is collected. A server keeps some
// 20 MiB, so that Go would collect after every 500 ballots: a sixth of their time.
const minHeap = 80 << 20

// SetMinHeap lets the garbage collector wait until the heap has minHeap bytes. Once half of
// that is in use it works as by default, so that the most memory needed stays as it was.
// Where GOGC is set, that decides.
func SetMinHeap() {
	if os.Getenv("GOGC") == "" {
		adjustGCPercent(struct{}{})
	}
}

// adjustGCPercent runs again after each collection.
func adjustGCPercent(struct{}) {
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
	metrics.Read(live)
	debug.SetGCPercent(gcPercent(live[0].Value.Uint64()))
	runtime.AddCleanup(new([32]byte), adjustGCPercent, struct{}{})
}

// gcPercent is by how much a heap of so many live bytes may grow.
func gcPercent(live uint64) int {
	const byDefault, most = 100, 400
	return min(max(int(minHeap*100/max(live, 1))-100, byDefault), most)
}
