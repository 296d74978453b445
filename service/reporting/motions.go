package reporting

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/changes"
	"gongdi/service/store"
	"gongdi/service/voting/motion"
)

// searchMotions finds a word in the titles of the motions that the caller may open, the newest first.
func (s *Service) searchMotions(ctx context.Context, caller model.Caller, q Query) ([]Hit, error) {
	motions, err := s.readTitles(s.DB.Read(ctx), caller)
	if err != nil {
		return nil, err
	}
	isOwn, err := s.matchGridEstates(ctx, caller)
	if err != nil {
		return nil, err
	}
	motions = slices.DeleteFunc(motions, func(m *Funnel) bool {
		title := strings.ReplaceAll(strings.ReplaceAll(m.Title, " ", ""), "\u3000", "")
		return !strings.Contains(title, q.Words) || !isOwn(m.EstateID)
	})
	newestFirst := func(a, b *Funnel) int { return strings.Compare(b.MotionID, a.MotionID) } // ids grow with time
	var hits []Hit
	for _, m := range store.SortPage(motions, q.Offset, q.Limit, newestFirst) {
		hits = append(hits, Hit{Kind: "motion", ID: m.MotionID, Label: m.Title, Detail: m.ScopeLabel, EstateID: m.EstateID})
	}
	return hits, nil
}

// readTitles gives the id, title and scope of the motions of the caller's area; drafts only to who may write
// them. They come from the stored figures, and from the rows where figures are out of date or a motion has none.
func (s *Service) readTitles(db *gorm.DB, caller model.Caller) (motions []*Funnel, _ error) {
	stored, stale, err := s.findFigures(db, caller.AreaCode, []changes.Kind{changes.Motion})
	if err != nil {
		return nil, err
	}
	var rows []model.Motion
	const columns = "SELECT id, area_code, stage, title, scope_label, estate_id FROM motions WHERE "
	err = db.Raw(columns+"stage IN ('draft', 'cancelled') AND area_code LIKE ?", caller.AreaCode+"%").Scan(&rows).Error
	for ids := range slices.Chunk(changes.ByKind(subjectsOf(stale))[changes.Motion], 500) {
		var changed []model.Motion
		err = cmp.Or(err, db.Raw(columns+"id IN ?", ids).Scan(&changed).Error)
		rows = append(rows, changed...)
	}
	if err != nil {
		return nil, fmt.Errorf("read the titles of motions: %w", err)
	}
	isRead := map[string]bool{}
	for i := range rows {
		m := &rows[i]
		if !isRead[m.ID] && motion.IsVisibleToStaff(caller, m) {
			motions = append(motions, &Funnel{MotionID: m.ID, Title: m.Title, ScopeLabel: m.ScopeLabel, EstateID: m.EstateID})
		}
		isRead[m.ID] = true
	}
	for _, street := range stored.withinArea(caller.AreaCode) {
		for _, f := range street.all {
			if f.Motion != nil && !isRead[f.subject.ID] {
				motions = append(motions, &f.Motion.Funnel)
			}
		}
	}
	return motions, nil
}
