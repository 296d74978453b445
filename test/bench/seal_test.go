package bench

import (
	"net/http"
	"sync"
	"testing"
	"time"

	"gongdi/api/apitest"
	"gongdi/model"
	"gongdi/service/evidence"
	"gongdi/service/voting/ballot"
	"gongdi/service/voting/count"
	"gongdi/service/voting/roll"
)

// BenchmarkSeal seals 20,000 ballots. The baseline reads and counts them twice, as a seal
// must, but checks no MAC, builds no tree and writes nothing; the aim is a ratio of at most 2.
func BenchmarkSeal(b *testing.B) {
	const ballots = 20_000
	engines(b, func(b *testing.B, address string) {
		t := found(b, address, ballots, 1)
		id := t.motions[0]
		castAll(b, ballots, func(i int64) error { return t.cast(id, i) })
		began := time.Now()
		counted := t.countUnchecked(b, id)
		baseline := time.Since(began)
		sealing := t.timeSeal(id)
		if counted != ballots {
			b.Fatalf("%d ballots were counted", counted)
		}
		b.ReportMetric(sealing.Seconds(), "s/seal")
		b.ReportMetric(sealing.Seconds()/baseline.Seconds(), "×baseline")
	})
}

func castAll(b *testing.B, ballots int64, cast func(i int64) error) {
	const workers = 32
	var casting sync.WaitGroup
	for worker := range int64(workers) {
		casting.Go(func() {
			for i := worker; i < ballots; i += workers {
				if err := cast(i); err != nil {
					b.Error(err)
					return
				}
			}
		})
	}
	casting.Wait()
}

func (t *town) timeSeal(id string) time.Duration {
	began := time.Now()
	t.Post(t.clerk, "/api/v1/staff/motions/"+id+"/close", map[string]any{"reason": "测速"}).Want(http.StatusOK)
	return time.Since(began)
}

func (t *town) countUnchecked(b *testing.B, id string) int64 {
	db := t.DB.Read(b.Context())
	m, err := t.Voting.FindPublished(b.Context(), id)
	apitest.Check(b, err)
	lines, err := roll.Lines(db, id)
	apitest.Check(b, err)
	var versions []model.Ballot
	var voters []model.StruckVoter
	apitest.Check(b, db.Raw("SELECT * FROM ballots WHERE motion_id = ? ORDER BY cast_at, id", id).Scan(&versions).Error)
	apitest.Check(b, db.Raw("SELECT id, ref FROM roll_voters WHERE motion_id = ?", id).Scan(&voters).Error)
	refs := map[string]string{}
	for _, v := range voters {
		refs[v.ID] = v.Ref
	}
	proven := make([]evidence.BallotLine, len(versions))
	for i := range versions {
		v := &versions[i]
		proven[i] = evidence.BallotLine{Version: ballot.VersionOf(v, refs[v.VoterID]), Recorded: v.Digest}
	}
	_, err = count.Votes(db, m, t.Now())
	apitest.Check(b, err)
	evidence.Chain(id, evidence.RollDigest(id, lines), proven)
	return evidence.Recount(nil, lines, proven).Participating.Heads
}
