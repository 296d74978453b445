package bench

import (
	"fmt"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/internal/accesslog"
)

// BenchmarkAccessLog casts ballots on one server with the access log off and on.
// The log is to cost at most 5 %: logged-ratio is at least 0.95.
func BenchmarkAccessLog(b *testing.B) {
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, 6400, 4)
		log := &accesslog.Log{Folder: b.TempDir(), Days: 366, Now: time.Now}
		castWith := func(log *accesslog.Log) func(int, int64) error {
			return func(_ int, i int64) error {
				t.API.SetAccessLog(log)
				return t.cast(t.motions[int(i)%len(t.motions)], i)
			}
		}
		for _, workers := range []int{1, 64} {
			b.Run(fmt.Sprint(workers, "-workers"), func(b *testing.B) {
				compare(b, workers, arm{"unlogged", castWith(nil)}, arm{"logged", castWith(log)})
			})
		}
		apitest.Check(b, log.Check())
		apitest.Check(b, log.Close())
	})
}
