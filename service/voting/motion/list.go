package motion

import (
	"context"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
)

const openAtPlace = `SELECT * FROM motions WHERE estate_id = ? AND scope_id IN ? AND stage = 'published'
AND opens_at <= ? AND closes_at > ? ORDER BY closes_at, id`

// OpenAt returns an estate's open motions whose scope id is in scopes, such as a home's estate, building and stairwell.
// Motions whose voting is paused are included. They are ordered by closing time.
func (s *Base) OpenAt(ctx context.Context, estateID string, scopes []string) ([]model.Motion, error) {
	now := s.Now()
	return store.All[model.Motion](s.DB.Read(ctx), "the open motions of estate "+estateID, openAtPlace, estateID, scopes,
		now, now)
}

// Page holds the filters and paging of a list of motions.
type Page struct {
	Status        model.Status
	Assemblies    bool // If true, only assemblies are listed.
	Offset, Limit int
}

// ForStaff returns a page of the motions in the caller's area, newest first. Drafts are included only if the caller may
// write drafts. A grid worker (网格员) sees only the estates with an assigned building.
func (s *Base) ForStaff(ctx context.Context, caller model.Caller, p Page) ([]model.Motion, int64, error) {
	index := "motions_of_area"
	if model.StreetOf(caller.AreaCode) == "" { // A county sees all motions, so use the index in the list's order.
		index = "motions_listed"
	}
	inArea, own := access.WhereArea("area_code", caller.AreaCode)
	from := "FROM motions" + s.DB.ForceIndex(index) + " WHERE " + inArea
	if !caller.Role.May(model.DraftMotions) {
		from += " AND stage <> 'draft'"
	}
	from, own = from+" AND ?", append(own, access.GridEstate(caller, "estate_id"))
	if p.Assemblies {
		from += " AND method = 'assembly'"
	}
	filter, args := StatusFilter(p.Status, s.Now())
	return s.ListMotions(ctx, from+filter, append(own, args...), p)
}

// ListMotions returns a page of motions, newest first, and their total number. The argument from is the query's SQL
// from FROM onwards, with its WHERE clause, and args holds the values for its placeholders. Of p, only Offset and Limit
// are used.
func (s *Base) ListMotions(ctx context.Context, from string, args []any, p Page) ([]model.Motion, int64, error) {
	return store.Page[model.Motion](s.DB.Read(ctx), store.List{Of: "motions", Columns: "*", From: from,
		Order: "created_at DESC, id DESC", Reversed: "created_at, id", Args: args, ByID: "FROM motions WHERE id"},
		p.Offset, p.Limit)
}

// Held is the SQL subquery for the ids of the few motions on hold (暂缓封存), whose status stays "counting" beyond
// count_until. A query can use it instead of testing hold_reason, so that its own index need not include that column.
const Held = "(SELECT id FROM motions WHERE hold_reason > '')"

// StatusFilter returns the SQL condition and arguments that select the motions with a status at time now. Unlike
// Motion.StatusAt, it ignores a pause in voting (PausedUntil).
func StatusFilter(status model.Status, now time.Time) (string, []any) {
	switch status {
	case model.StatusDraft:
		return " AND stage = 'draft'", nil
	case model.StatusScheduled:
		return " AND stage = 'published' AND opens_at > ?", []any{now}
	case model.StatusOpen:
		return " AND stage = 'published' AND opens_at <= ? AND closes_at > ?", []any{now, now}
	case model.StatusCounting:
		return " AND stage = 'published' AND closes_at <= ? AND (count_until > ? OR id IN " + Held + ")", []any{now, now}
	case model.StatusClosed:
		return " AND (stage = 'sealed' OR stage = 'published' AND count_until <= ? AND id NOT IN " + Held + ")", []any{now}
	case model.StatusCancelled:
		return " AND stage = 'cancelled'", nil
	default:
		return "", nil
	}
}
