package bench

import (
	"path/filepath"
	"testing"
)

// BenchmarkSlips measures the server's peak resident memory while it prints payment slips for 3,000 homes. The aim
// is 220 MiB. The first round still includes the garbage of the log-in's password hash and of the import.
func BenchmarkSlips(b *testing.B) {
	compareWithBaseline(b, 3, func(b *testing.B, path, database string) func() figures {
		p := startProgram(b, path, database)
		collection := p.publishIn(p.importLargeEstate(), "/collections",
			object{"title": "屋面防水", "basis": "per_m2", "amount_fen": 2000, "due_on": "2099-01-01"})
		readMemory := func() float64 { return p.readMetric("process_resident_memory_bytes") / (1 << 20) }
		return func() figures {
			before := readMemory()
			spent, peak := p.sampleDuring("GET /staff"+collection+"/slips.pdf", nil, nil, readMemory)
			b.Logf("%s: %.0f MiB before, %.0f at the peak", filepath.Base(path), before, peak)
			return figures{"ms": spent, "MiB": peak}
		}
	})
}
