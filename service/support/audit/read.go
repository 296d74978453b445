package audit

import (
	"context"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/model"
	"gongdi/service/support/access"
)

// Filter narrows what an auditor reads; an empty field narrows nothing.
type Filter struct {
	ActorID    string
	Action     string // with all that begins with it: "accounts.manage" finds "accounts.manage.create"
	ObjectType string
	ObjectID   string
	ObjectIDs  clause.Expression // a query of ids
	Outcome    model.AuditOutcome
	From       time.Time // inclusive
	Until      time.Time // exclusive
	Offset     int
	Limit      int // the lines of a page; zero is 50
}

// Line is a line of the log with what its seal says about it.
type Line struct {
	model.AuditEntry
	// Sound is false for a line that is not as it was written.
	Sound bool
}

// Lines lists what lies in the auditor's part of the division, the newest
// first, and how many lines there are in all.
func (l *Log) Lines(ctx context.Context, auditor model.Caller, f Filter) ([]Line, int64, error) {
	if f.Limit <= 0 {
		f.Limit = 50
	}
	query := f.applyTo(l.DB.Read(ctx).Model(&model.AuditEntry{}), auditor)
	var total int64
	if err := query.Session(&gorm.Session{}).Count(&total).Error; err != nil {
		return nil, 0, fmt.Errorf("count the audit log: %w", err)
	}
	var entries []model.AuditEntry
	err := query.Order("at DESC, id DESC").Offset(f.Offset).Limit(f.Limit).Find(&entries).Error
	if err != nil {
		return nil, 0, fmt.Errorf("read the audit log: %w", err)
	}
	lines := make([]Line, len(entries))
	for i, e := range entries {
		lines[i] = Line{AuditEntry: l.decryptLine(e), Sound: l.isIntact(&e)}
	}
	return lines, total, nil
}

func (f Filter) applyTo(query *gorm.DB, auditor model.Caller) *gorm.DB {
	if auditor.Kind != model.StaffSession || auditor.AreaCode == "" {
		return query.Where("1 = 0")
	}
	query = query.Where("area_code BETWEEN ?", access.Area(auditor.AreaCode))
	for column, value := range map[string]string{
		"actor_id": f.ActorID, "object_type": f.ObjectType, "object_id": f.ObjectID, "outcome": string(f.Outcome),
	} {
		if value != "" {
			query = query.Where(column+" = ?", value)
		}
	}
	if f.ObjectIDs != nil {
		query = query.Where("object_id IN (?)", f.ObjectIDs)
	}
	if f.Action != "" {
		query = query.Where("action LIKE ? ESCAPE '!'", likeEscaper.Replace(f.Action)+"%")
	}
	if !f.From.IsZero() {
		query = query.Where("at >= ?", f.From.UTC())
	}
	if !f.Until.IsZero() {
		query = query.Where("at < ?", f.Until.UTC())
	}
	return query
}

var likeEscaper = strings.NewReplacer("!", "!!", "%", "!%", "_", "!_")
