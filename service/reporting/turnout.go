package reporting

import (
	"context"

	"gongdi/model"
	"gongdi/service/support/figurelog"
)

// ReadFunnels returns how many voters were reached, took part and agreed (漏斗) in each of the given motions that is
// published or sealed, keyed by motion ID. It reads the precomputed statistics, and recomputes only those that are
// missing or out of date.
func (s *Service) ReadFunnels(ctx context.Context, motions []model.Motion) (map[string]*Funnel, error) {
	var subjects []figurelog.Subject
	for i := range motions {
		if m := &motions[i]; m.Stage == model.StagePublished || m.Stage == model.StageSealed {
			subjects = append(subjects, figurelog.Subject{Kind: figurelog.Motion, ID: m.ID})
		}
	}
	db := s.DB.Read(ctx)
	changed, err := figurelog.List(db, subjects...) // Read the change log first, as in findFigures.
	if err != nil {
		return nil, err
	}
	_, stored, err := s.cache.readStored(db, subjects)
	if err != nil {
		return nil, err
	}
	var stale []figurelog.Subject
	for _, subject := range subjects {
		if len(changed[subject]) > 0 || stored[subject].Motion == nil {
			stale = append(stale, subject)
		}
	}
	fresh, err := s.computeFigures(ctx, stale)
	if err != nil {
		return nil, err
	}
	for _, f := range fresh {
		stored[f.subject] = f
	}
	funnels := make(map[string]*Funnel, len(stored))
	for subject, f := range stored {
		if f.Motion != nil {
			funnels[subject.ID] = new(f.Motion.funnelAt(s.Now()))
		}
	}
	return funnels, nil
}
