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

// Filter selects audit log lines. An empty field matches every line.
type Filter struct {
	ActorID    string
	Action     string // matched as a prefix: "accounts.manage" finds "accounts.manage.create"
	ObjectType string
	ObjectID   string
	ObjectIDs  clause.Expression // a subquery that selects object IDs
	Outcome    model.AuditOutcome
	From       time.Time // inclusive
	Until      time.Time // exclusive
	Offset     int
	Limit      int // page size; zero means 50
}

// Line is an audit log line with the result of verifying its MAC.
type Line struct {
	model.AuditEntry
	// Sound is false if this line of the audit log was altered after it was written.
	Sound bool
}

// Lines returns a page of the audit lines in the auditor's area, newest first, and the total number of matching lines.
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
