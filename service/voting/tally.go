package voting

import (
	"context"
	"slices"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/count"
)

const (
	// maxCountPause is the longest pause between two counts of a vote's ballots. The pause lets requests for the tally
	// gather, so that the ballots are counted once for all of them.
	maxCountPause = 50 * time.Millisecond
	// countTimeout is the time limit for counting a vote's ballots once, and for making its result final (封存) if that
	// is due. It equals the HTTP server's write timeout.
	countTimeout = 2 * time.Minute
)

type tallyReaders = store.Batcher[context.Context, *count.Tally]

// Tally returns the current tally (计票) of a published motion, or the signed tally of a sealed one. If the counting
// period has ended, it first tries to seal the motion. Concurrent callers share one count, which is cached briefly. A
// ballot stored by this server process drops the cached count; one stored by another replica may be missing until the
// cache expires.
func (s *Service) Tally(ctx context.Context, id string) (*count.Tally, error) {
	if assemblyID, known := s.assemblies.Load(id); known {
		return s.questionTally(ctx, assemblyID.(string), id)
	}
	if cached, _, ok := s.Tallies.Get(id, s.Now()); ok {
		return cached, nil
	}
	readers, _ := s.readers.LoadOrStore(id, &tallyReaders{MaxPause: maxCountPause,
		Serve: func(_ context.Context, requests []context.Context) ([]*count.Tally, error) {
			t, err := s.loadTally(requests[len(requests)-1], id)
			return slices.Repeat([]*count.Tally{t}, len(requests)), err
		}})
	return readers.(*tallyReaders).Do(ctx, ctx)
}

// loadTally computes and caches a tally. It continues for the other waiting requests if this request's client
// disconnects.
func (s *Service) loadTally(request context.Context, id string) (*count.Tally, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(request), countTimeout)
	defer cancel()
	now := s.Now()
	kept, ticket, ok := s.Tallies.Get(id, now)
	if ok {
		return kept, nil
	}
	m, err := s.FindPublished(ctx, id)
	if err != nil {
		return nil, err
	}
	if m.AssemblyID != "" {
		s.assemblies.Store(id, m.AssemblyID)
		return s.questionTally(ctx, m.AssemblyID, id)
	}
	if m, err = s.SealIfOver(ctx, m); err != nil {
		return nil, err
	}
	if err := s.checkAnnulments(s.DB.Read(ctx), m); err != nil {
		return nil, err
	}
	var t *count.Tally
	if m.Stage == model.StageSealed {
		t, err = s.SealedTally(ctx, m)
	} else {
		t, err = count.Votes(s.DB.Read(ctx), m, now)
	}
	if err != nil {
		return nil, err
	}
	if t, err = s.addDoubts(ctx, addCaveats(t, m), m); err != nil {
		return nil, err
	}
	// The entry expires at these times, when the status changes.
	s.Tallies.Put(id, t, ticket, m.OpensAt, m.ClosesAt, m.CountUntil)
	return t, nil
}

// addDoubts returns the tally with a summary of the sealed vote's ballots that are in doubt (待核实) or were ruled invalid
// after the seal. It changes a copy, because other readers may share the tally.
func (s *Service) addDoubts(ctx context.Context, t *count.Tally, m *model.Motion) (*count.Tally, error) {
	doubts, err := s.SummarizeDoubts(ctx, m)
	if err != nil || doubts == nil {
		return t, err
	}
	doubted := *t
	doubted.Doubts = doubts
	return &doubted, nil
}

// questionTally returns the tally of one motion (议题) of an owners' assembly (业主大会). It takes it from the assembly's
// tally, which is counted and cached as a whole.
func (s *Service) questionTally(ctx context.Context, assemblyID, id string) (*count.Tally, error) {
	whole, err := s.Tally(ctx, assemblyID)
	if err != nil {
		return nil, err
	}
	if t := whole.Find(id); t != nil {
		return t, nil
	}
	return nil, ErrResultBroken
}
