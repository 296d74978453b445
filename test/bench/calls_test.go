package bench

import (
	"testing"

	"gongdi/api/apitest"
)

// BenchmarkNextCall opens the next number of a call list at 3,000 homes. The aim on MariaDB is a quarter of the time
// of version 0.2.0.
func BenchmarkNextCall(b *testing.B) {
	compareWithBaseline(b, 15, func(b *testing.B, path, database string) func() figures {
		p := startProgram(b, path, database)
		motion := "/staff" + p.publishVoteIn(p.importLargeEstate())
		apitest.Check(b, p.call("POST "+motion+"/call-session", p.clerk, object{"purpose": "提醒投票"}, nil))
		due := largeEstateHomes
		return func() figures {
			var list struct {
				Counts struct{ Due int }
				Call   struct{ ID string }
			}
			spent := p.timeCall("POST "+motion+"/calls", p.clerk, object{}, &list)
			if list.Counts.Due != due {
				b.Fatalf("%d voters are due, want %d", list.Counts.Due, due)
			}
			apitest.Check(b, p.call("PUT "+motion+"/calls/"+list.Call.ID+"/outcome", p.clerk, object{"outcome": "reminded"}, nil))
			due--
			return figures{"ms": spent}
		}
	})
}
