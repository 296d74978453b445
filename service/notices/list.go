package notices

import (
	"context"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
)

// Listing holds the filters and the paging for a list of notices.
type Listing struct {
	Kind          model.NoticeKind
	Period        Period // for residents only
	Offset, Limit int
}

// ForStaff lists the notices of the caller's area and those of the whole
// street that reach it, the newest first.
func (s *Service) ForStaff(ctx context.Context, caller model.Caller, l Listing) ([]model.Notice, int64, error) {
	const from = "FROM notices WHERE (area_code BETWEEN ? OR area_code = ? AND stage <> 'draft') AND (? = '' OR kind = ?)"
	return s.listNotices(ctx, from, []any{access.Area(caller.AreaCode), model.StreetOf(caller.AreaCode), l.Kind, l.Kind},
		"created_at DESC", l)
}

func (s *Service) listNotices(ctx context.Context, from string, args []any, order string,
	l Listing) ([]model.Notice, int64, error) {
	return store.Page[model.Notice](s.DB.Read(ctx), store.List{Of: "notices", Columns: "*", From: from, Order: order +
		", id DESC", Args: args}, l.Offset, l.Limit)
}

// Versions returns all versions of a notice's text, the earliest first.
func (s *Service) Versions(ctx context.Context, id string) ([]model.NoticeVersion, error) {
	return listVersions(s.DB.Read(ctx), id)
}

func listVersions(db *gorm.DB, id string) ([]model.NoticeVersion, error) {
	return store.All[model.NoticeVersion](db, "the versions of notice "+id,
		"SELECT * FROM notice_versions WHERE notice_id = ? ORDER BY version", id)
}
