package complaints

import (
	"context"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
)

// DueCase is an open case with its place and deadline. Estate and Building are empty if the case names none.
type DueCase struct {
	ID, Estate, Building string
	DueAt                time.Time
}

// ListDue returns the open cases that the caller may read and that fall due between now and until, soonest first.
func (s *Service) ListDue(ctx context.Context, caller model.Caller, until time.Time) ([]DueCase, error) {
	const columns = `SELECT c.id, c.building, c.due_at,
COALESCE((SELECT e.name FROM estates e WHERE e.id = c.estate_id), '') AS estate `
	q := s.newListQuery(caller, Filter{Open: true})
	q.where("c.due_at >= ? AND c.due_at <= ?", s.Now(), until)
	query := columns + s.fromCases(q) + " ORDER BY c.due_at, c.id"
	return store.All[DueCase](s.DB.Read(ctx), "the cases that are due soon", query, q.args...)
}
