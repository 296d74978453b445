package bench

import (
	"bytes"
	"net/http"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"time"
)

// memoryInUse is what the Go runtime holds of the system's memory, in bytes.
func memoryInUse() uint64 {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	return samples[0].Value.Uint64() - samples[1].Value.Uint64()
}

// BenchmarkBallotPapersOfTwoThousand prints the papers of 2,000 homes in one request. It reports
// the peak of memory above the idle server, the received file included, which must stay within
// 150 MiB, and how many steps of progress the client is shown.
func BenchmarkBallotPapersOfTwoThousand(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 2000, 1)
		debug.FreeOSMemory()
		idle, stop, peak := memoryInUse(), make(chan struct{}), make(chan uint64)
		go watchMemory(stop, peak)
		var file []byte
		for b.Loop() {
			file = t.Post(t.clerk, "/api/v1/staff/sheets/print", map[string]any{"motion_ids": t.motions}).
				Want(http.StatusOK).Raw
		}
		close(stop)
		above := float64(max(<-peak, idle)-idle) / (1 << 20)
		b.ReportMetric(above, "MiB-above-idle")
		b.ReportMetric(float64(bytes.Count(file, []byte("\n%papers "))), "progress-steps")
		if above > 150 || !bytes.Contains(file, []byte("%papers 2000/2000\n")) {
			b.Errorf("%.0f MiB above idle for a file of %d bytes", above, len(file))
		}
	})
}

func watchMemory(stop <-chan struct{}, peak chan<- uint64) {
	var most uint64
	for {
		most = max(most, memoryInUse())
		select {
		case <-stop:
			peak <- most
			return
		case <-time.After(5 * time.Millisecond):
		}
	}
}
