package vote

import (
	"slices"

	"gongdi/internal/slicex"
)

func (e Entry) isBallot() bool { return e.Kind == Ballot && e.Confirms == 0 }

// ListBallots returns the voter's phone and paper ballots that were not retracted, oldest first.
func (l Ledger) ListBallots() []Entry { return slicex.Filter(l.history.listEntries(), Entry.isBallot) }

// rerankBallot gives an earlier ballot the rank of e, and recomputes the voter's ballot as if it had always had that
// rank. It returns Counted, or Rejected if e refers to no ballot.
//
// Choice: a tenant may answer a poll, so her answer stays; but it yields to an owner's, whichever came first.
func (l *Ledger) rerankBallot(e Entry) Standing {
	entries := l.history.listEntries()
	i := slices.IndexFunc(entries, func(h Entry) bool { return h.Version == e.Confirms && h.isBallot() })
	if i < 0 {
		return Rejected
	}
	entries[i].NonOwner = e.NonOwner
	entries[i].IsDemoted = e.NonOwner
	*l = Replay(entries)
	return Counted
}
