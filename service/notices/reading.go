package notices

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/registry"
)

// audiencesOf returns the IDs of all places (notice audiences) that contain one of a resident's homes.
func (s *Service) audiencesOf(tx *gorm.DB, residentID string) ([]string, error) {
	homes, err := registry.HomesBoundTo(tx, residentID, s.Now())
	var audiences []string
	for _, h := range homes {
		audiences = append(audiences, h.Scopes()...)
	}
	return slicex.SortUnique(audiences), err
}

const noticesForHomes = `FROM notices WHERE ` + toAudiences + ` AND stage = 'published' AND published_at <= ?
AND (? = '' OR kind = ?)`

const pinnedFirst = "pinned DESC, published_at DESC"

// ForResident lists the published notices addressed to the caller's homes, masked: pinned ones first, then the newest.
func (s *Service) ForResident(ctx context.Context, caller model.Caller, l Listing) ([]model.Notice, int64, error) {
	audiences, err := s.audiencesOf(s.DB.Read(ctx), caller.ID)
	if err != nil || len(audiences) == 0 {
		return nil, 0, err
	}
	filter, args := l.Period.filter(s.Now())
	args = append([]any{audiences, audiences, s.Now(), l.Kind, l.Kind}, args...)
	rows, total, err := s.listNotices(ctx, noticesForHomes+filter, args, pinnedFirst, l)
	if err != nil {
		return nil, 0, err
	}
	return rows, total, s.maskAll(s.DB.Read(ctx), rows)
}

// ListCurrent returns up to limit notices that still apply to the given places, masked and without their text, and
// their total number. Pinned notices come first, then the newest.
func (s *Service) ListCurrent(ctx context.Context, audiences []string, limit int) ([]model.Notice, int64, error) {
	filter, args := Current.filter(s.Now())
	args = append([]any{audiences, audiences, s.Now(), "", ""}, args...)
	query := "SELECT id, kind, subject, title, issuer, urgent, ends_on, published_at, about_type, about_id, " +
		"happens_from, happens_until, " + phoneColumns + " " + noticesForHomes + filter +
		" ORDER BY " + pinnedFirst + ", id DESC"
	rows, err := s.listMasked(s.DB.Read(ctx), "current notices", query, args...)
	return rows[:min(limit, len(rows))], int64(len(rows)), err
}

// FindForResident returns a notice that was shown to one of the resident's homes, or on which the resident is consulted
// as a neighbour. It does so even if the notice has since been withdrawn.
func (s *Service) FindForResident(ctx context.Context, caller model.Caller, id string) (*model.Notice, error) {
	n, _, err := s.noticeForResident(s.DB.Read(ctx), caller, id)
	return n, err
}

// noticeForResident returns a notice and the homes through which the resident may read it: those in the notice's
// audience, and neighbouring homes if the notice invites neighbours to object. It returns fault.ErrNotFound if the
// resident has no such home, or if the notice has never been visible to residents.
func (s *Service) noticeForResident(tx *gorm.DB, caller model.Caller,
	id string) (*model.Notice, []registry.BoundHome, error) {
	n, err := readNotice(tx, noticeByID, id)
	if err != nil {
		return nil, nil, err
	}
	homes, err := s.listHomesHeard(tx, caller.ID, n)
	if err != nil {
		return nil, nil, err
	}
	if len(homes) == 0 || !wasShown(n, s.Now()) {
		return nil, nil, fault.ErrNotFound
	}
	return n, homes, nil
}

// listHomesHeard returns a resident's homes that a notice is addressed to, or consults as neighbours.
func (s *Service) listHomesHeard(tx *gorm.DB, residentID string, n *model.Notice) ([]registry.BoundHome, error) {
	homes, err := registry.HomesBoundTo(tx, residentID, s.Now())
	return slices.DeleteFunc(homes, func(h registry.BoundHome) bool {
		isNeighbour := n.HearsID != "" && slices.Contains(h.Scopes(), n.HearsID)
		return !isReached(h, n) && !isNeighbour
	}), err
}

// wasShown reports whether residents have ever been able to read a notice.
func wasShown(n *model.Notice, now time.Time) bool {
	return n.PublishedAt != nil && !now.Before(*n.PublishedAt) &&
		(n.WithdrawnAt == nil || !n.WithdrawnAt.Before(*n.PublishedAt))
}

// MarkRead records that the caller's homes in a notice's audience have read the notice and, if confirmed is set,
// acknowledged it. Reading or acknowledging the same version of the notice again does not change the stored times.
//
// version is the version that the caller saw; 0 means the current one. An earlier version leaves the notice unread.
func (s *Service) MarkRead(ctx context.Context, caller model.Caller, id string, version int, confirmed bool) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		n, homes, err := s.noticeForResident(tx, caller, id)
		if err != nil {
			return err
		}
		if version > n.Version {
			return fault.InvalidField("query.version", "这份公告没有这个版本")
		}
		if version != 0 && version < n.Version {
			return nil
		}
		if confirmed {
			return s.markHomes(tx, n, listReached(homes, n), confirmedToo, s.Now(), s.Now())
		}
		return s.recordRead(tx, n, homes)
	})
}

// recordRead records that those of a resident's homes that are in a notice's audience have read its current version.
func (s *Service) recordRead(tx *gorm.DB, n *model.Notice, homes []registry.BoundHome) error {
	return s.markHomes(tx, n, listReached(homes, n), readFirst, s.Now())
}

// listReached returns the IDs of the homes that are in a notice's audience.
func listReached(homes []registry.BoundHome, n *model.Notice) (propertyIDs []string) {
	for _, h := range homes {
		if isReached(h, n) {
			propertyIDs = append(propertyIDs, h.PropertyID)
		}
	}
	return propertyIDs
}

const (
	// forgetEarlier is the SQL that marks a notice as unread again for the given homes, if their read record refers to
	// another version of the notice.
	forgetEarlier = `UPDATE notice_reads SET version = ?, read_at = NULL, confirmed_at = NULL, told_at = NULL, told_by = ''
WHERE notice_id = ? AND property_id IN ? AND version <> ?`

	readFirst    = "UPDATE notice_reads SET read_at = COALESCE(read_at, ?) WHERE notice_id = ? AND property_id IN ?"
	confirmedToo = `UPDATE notice_reads SET read_at = COALESCE(read_at, ?), confirmed_at = COALESCE(confirmed_at, ?)
WHERE notice_id = ? AND property_id IN ?`
	toldAtDoor = "UPDATE notice_reads SET told_at = ?, told_by = ? WHERE notice_id = ? AND property_id IN ?"
)

// markHomes runs the given SQL update on the rows that record whether some homes have read a notice. It first creates
// any missing rows, and resets rows that refer to an earlier version of the notice.
func (s *Service) markHomes(tx *gorm.DB, n *model.Notice, properties []string, update string, args ...any) error {
	if len(properties) == 0 {
		return nil
	}
	rows := slicex.Map(properties, func(id string) model.NoticeRead {
		return model.NoticeRead{NoticeID: n.ID, PropertyID: id, Version: n.Version}
	})
	err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&rows).Error
	if err == nil {
		err = tx.Exec(forgetEarlier, n.Version, n.ID, properties, n.Version).Error
	}
	if err == nil {
		err = tx.Exec(update, append(args, n.ID, properties)...).Error
	}
	if err != nil {
		return fmt.Errorf("note readers of notice %s: %w", n.ID, err)
	}
	return nil
}

const runningFor = `SELECT id, kind, title, ends_on, happens_from, happens_until, ` + phoneColumns + ` FROM notices
WHERE ` + toAudiences + ` AND stage = 'published' AND published_at <= ?
AND (kind = 'outage' OR kind = 'publicity' AND ends_on <> '')`

// RunningFor lists the current publicity notices (公示) and utility outage notices addressed to the given audiences,
// masked and without their text. Publicity notices are ordered by their last day, and outages by their start.
func (s *Service) RunningFor(ctx context.Context, audiences []string) ([]model.Notice, error) {
	filter, args := Current.filter(s.Now())
	args = append([]any{audiences, audiences, s.Now()}, args...)
	query := runningFor + filter + " ORDER BY ends_on, happens_from IS NULL, happens_from, id"
	return s.listMasked(s.DB.Read(ctx), "current publicity periods and outages", query, args...)
}

const readByHomes = `SELECT DISTINCT r.notice_id FROM notice_reads r
JOIN notices n ON n.id = r.notice_id AND n.version = r.version
JOIN ` + registry.ActiveBindings + ` b ON b.property_id = r.property_id
WHERE b.resident_id = ? AND r.read_at IS NOT NULL AND r.notice_id IN ?`

// ListReadIDs returns the IDs of those given notices whose current version one of the caller's households has read.
func (s *Service) ListReadIDs(ctx context.Context, caller model.Caller, ids []string) ([]string, error) {
	if len(ids) == 0 {
		return nil, nil
	}
	return store.All[string](s.DB.Read(ctx), "what a household has read", readByHomes, s.Now(), caller.ID, ids)
}

// Published returns a published notice, masked, for anybody who scans its poster. It returns ErrNotPublished, with the
// title and the reason as its detail, if the notice has since been withdrawn.
func (s *Service) Published(ctx context.Context, id string) (*model.Notice, error) {
	n, err := readNotice(s.DB.Read(ctx), noticeByID, id)
	if err != nil {
		return nil, err
	}
	if !wasShown(n, s.Now()) {
		return nil, fault.ErrNotFound
	}
	if n, err = s.Mask(ctx, n); err != nil {
		return nil, err
	}
	if n.Stage != model.NoticePublished {
		return nil, ErrNotPublished.WithDetail("“" + n.Title + "”不算数了。撤回的原因：" + n.WithdrawnReason)
	}
	return n, nil
}
