package complaints

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/rule/complaint"
	"gongdi/service/store"
)

// caseSummary is what lists and statistics ask of a case. It holds nothing that a resident
// wrote, and is small: a county keeps hundreds of thousands in memory.
type caseSummary struct {
	*caseClass
	*caseLocation
	filedAt, dueAt, answeredAt        int64 // Unix milliseconds
	daysTaken                         int32
	id                                [store.IDLength]byte
	stars, alerts                     int8
	open, answered, danger, anonymous bool
	returned, reopened, calledBack    bool
}

// caseClass is what many cases have in common, and share in memory.
type caseClass struct {
	status                               complaint.State
	kind                                 model.CaseKind
	category, department, departmentName string
	helpers, unanswered                  string // codes of departments, between commas
	month                                string
}

// caseLocation is shared in the same way.
type caseLocation struct{ area, estateID, building string }

func (c *caseSummary) caseID() string { return strings.TrimRight(string(c.id[:]), "\x00") }

func (c *caseSummary) isOverdue(now int64) bool { return c.open && c.dueAt < now }

func listsCode(codes, code string) bool {
	return codes != "" && slices.Contains(strings.Split(codes, ","), code)
}

const summariesWhere = `SELECT c.id, c.filed_at, c.due_at, c.answered_at, c.days_taken, c.area_code, c.estate_id,
c.building, c.status, c.kind, c.category_code, c.department_code, c.department_name, c.filed_month, c.stars, c.alerts,
c.danger <> '', c.anonymous, c.returns > 0, c.reopened > 0, c.call_back <> '',
(SELECT COALESCE(GROUP_CONCAT(h.department_code), '') FROM complaint_handlers h
WHERE h.complaint_id = c.id AND h.lead_part = 0),
(SELECT COALESCE(GROUP_CONCAT(h.department_code), '') FROM complaint_handlers h
WHERE h.complaint_id = c.id AND h.state <> 'answered')
FROM complaints c WHERE `

// readSummaries reads the cases c that meet a condition, in no order.
func readSummaries(db *gorm.DB, where string, args ...any) ([]caseSummary, error) {
	rows, err := db.Raw(summariesWhere+where, args...).Rows()
	if err != nil {
		return nil, fmt.Errorf("read the summaries of cases: %w", err)
	}
	defer rows.Close()
	var (
		all        []caseSummary
		c          caseSummary
		class      caseClass
		place      caseLocation
		id         sql.RawBytes
		filed, due time.Time
		answered   sql.NullTime
	)
	columns := []any{&id, &filed, &due, &answered, &c.daysTaken, &place.area, &place.estateID, &place.building,
		&class.status, &class.kind, &class.category, &class.department, &class.departmentName, &class.month,
		&c.stars, &c.alerts, &c.danger, &c.anonymous, &c.returned, &c.reopened, &c.calledBack,
		&class.helpers, &class.unanswered}
	classes, places := map[caseClass]*caseClass{}, map[caseLocation]*caseLocation{}
	for rows.Next() {
		if err := rows.Scan(columns...); err != nil {
			return nil, fmt.Errorf("read the summary of a case: %w", err)
		}
		clear(c.id[copy(c.id[:], id):])
		c.caseClass, c.caseLocation = intern(classes, class), intern(places, place)
		c.filedAt, c.dueAt, c.answeredAt = filed.UnixMilli(), due.UnixMilli(), answered.Time.UnixMilli()
		c.open, c.answered = class.status.Open(), answered.Valid
		all = append(all, c)
	}
	return slices.Clone(all), rows.Err() // without spare capacity
}

// intern gives the same pointer for equal values.
func intern[T comparable](known map[T]*T, value T) *T {
	if known[value] == nil {
		known[value] = new(value)
	}
	return known[value]
}
