package voting

import (
	"context"
	"slices"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/voting/count"
	"gongdi/service/voting/motion"
)

const (
	// maxCountPause is the longest that a reader of a busy motion waits for others to share a count with.
	maxCountPause = 50 * time.Millisecond
	// countTimeout is as long as the server waits for any answer; a count may include the seal.
	countTimeout = 2 * time.Minute
)

type tallyReaders = store.Batcher[context.Context, *count.Tally]

// Tally is how a published motion stands. A sealed one is answered as it was
// sealed; one whose time is over is sealed first. Concurrent readers share a count, but never
// one that began before a ballot of theirs was stored.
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

// loadTally counts and caches a tally. It goes on for the other readers if the request's client leaves.
func (s *Service) loadTally(request context.Context, id string) (*count.Tally, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(request), countTimeout)
	defer cancel()
	now := s.Now()
	kept, ticket, ok := s.Tallies.Get(id, now)
	if ok {
		return kept, nil
	}
	m, err := motion.Read(s.DB.Read(ctx), id)
	if err != nil {
		return nil, err
	}
	if m.Stage == model.StageDraft {
		return nil, fault.ErrNotFound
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
	s.Tallies.Put(id, t, ticket, m.OpensAt, m.ClosesAt, m.CountUntil) // the status changes then
	return t, nil
}

// addDoubts returns a tally with the doubts of its sealed vote. It copies the tally, which other readers may share.
func (s *Service) addDoubts(ctx context.Context, t *count.Tally, m *model.Motion) (*count.Tally, error) {
	doubts, err := s.SummarizeDoubts(ctx, m)
	if err != nil || doubts == nil {
		return t, err
	}
	doubted := *t
	doubted.Doubts = doubts
	return &doubted, nil
}

// questionTally takes a question's tally from its assembly's, which is counted and cached as a whole.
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
