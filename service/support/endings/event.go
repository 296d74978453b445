// Package endings stores change records (变更登记), called endings in code, such as a sale, a death or an annulment. It
// updates the affected tables in the same transaction. It provides the preview, confirmation by a second clerk, the
// history and the reversal. Package events defines the kinds of change record.
package endings

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

// Event defines one kind of change record (变更登记), such as a sale: its permissions, its validation and the steps that
// update the affected tables.
type Event struct {
	Kind   string            // at most 32 characters
	Title  string            // the Chinese name shown to staff
	Causes map[string]string // Chinese labels of the possible causes, by code; a request may omit the cause
	// Right is the permission needed to record, confirm and revert the change. ReadRight, if set, is enough to see it.
	Right, ReadRight model.Right
	// Prepare validates a clerk's request to record a change. It usually locks the row of the object being changed,
	// such as a home. It also calls Run.Locate, which sets the page of the staff console that lists the change record.
	// Prepare runs again when a second clerk confirms the change.
	Prepare func(*Run) error
	// PrepareRevert runs before a change record is reverted. It typically locks the row of the changed object, such as
	// a home, and returns an error if later changes make reverting impossible. If PrepareRevert is nil, this kind of
	// change cannot be reverted; a mistake is corrected by recording another change.
	PrepareRevert func(*Run) error
	// CheckTask, if set, returns an error when the change record's follow-up tasks may not be closed by hand.
	CheckTask func(*Run) error
	// Consequences are the steps that carry out this kind of change. They run in this order both when the change is
	// applied and when it is reverted.
	Consequences []Consequence
	// Columns names the database columns that refer to the changed object, such as "property_id" for a home, separated
	// by spaces. A test uses it to check that no table was overlooked. Every table with such a column must appear
	// either in the Tables of one of the Consequences, or in Unaffected. Unaffected maps a reason to the tables that
	// need no update for that reason.
	Columns    string
	Unaffected map[string]string
}

// Consequence is one step of a change record (变更登记, such as a sale): it updates some tables when the change is applied
// or reverted. It is usually declared by the package that owns those tables.
type Consequence struct {
	Tables        string           // separated by spaces
	Apply, Revert func(*Run) error // either may be nil
}

// Run is the state of a change record (变更登记, such as a sale) while it is being applied or reverted. Its row already has
// the new status when the Consequence steps run.
type Run struct {
	model.Ending
	Ctx    context.Context
	Tx     *gorm.DB
	Caller model.Caller
	Now    time.Time
	Reason string // the reason for the change, or for its reversal
	// NeedsSecond means that a second clerk must confirm the change, or its reversal. Prepare or PrepareRevert sets it. If
	// two clerks decided a change, reverting it always needs two as well.
	NeedsSecond bool
	// ReversalBy is the clerk who asked for the reversal that is running. The caller may only be confirming it.
	ReversalBy string

	event     *Event
	content   content
	sentences []string
}

// content is the encrypted part of a change record's (变更登记) row: its history and saved values.
type content struct {
	Steps  []Step                     `json:"steps"`
	Values map[string]json.RawMessage `json:"values"`
}

// Step is one entry in the history of a change record (变更登记).
type Step struct {
	Action       string    `json:"action"`
	StaffID      string    `json:"staff_id"`
	At           time.Time `json:"at"`
	Reason       string    `json:"reason"`
	Consequences []string  `json:"consequences"`
}

// Actions maps the actions in the history of a change record (变更登记) to their Chinese labels.
var Actions = map[string]string{
	"propose": "提交复核", "record": "登记", "confirm": "复核通过", "decline": "不予通过", "cancel": "取消申请",
	"propose_revert": "申请撤回", "revert": "撤回", "complete_task": "办结后续事项",
}

// Locate sets where staff find the change record (变更登记). page is the object, such as a home, on whose page in the staff
// console the record is listed; the record takes that object's area. estateID is the estate concerned, and label is the
// display name of what is changed.
func (r *Run) Locate(page model.Object, estateID, label string) {
	r.PageType = page.Type
	r.PageID = page.ID
	r.AreaCode = page.AreaCode
	r.EstateID, r.Label = estateID, store.FitColumn(label, 300)
}

// Describe adds a Chinese sentence that tells the clerk about one effect of the change record (变更登记). The sentence
// appears in both the preview and the history, so write it without tense, and mask any names in it.
func (r *Run) Describe(format string, args ...any) {
	r.sentences = append(r.sentences, fmt.Sprintf(format, args...))
}

const inputKey = "input"

// ReadInput decodes into the given value the Request.Input with which the change record (变更登记) was submitted.
func (r *Run) ReadInput(into any) error { return r.Load(inputKey, into) }

// Save keeps a value with the change record (变更登记), so that later steps and a reversal can Load it. The value is stored
// as encrypted JSON, so its JSON form must stay compatible.
func (r *Run) Save(key string, value any) (err error) {
	if r.content.Values[key], err = json.Marshal(value); err != nil {
		return fmt.Errorf("store %s of ending %s: %w", key, r.ID, err)
	}
	return nil
}

// Load decodes the value that Save stored under key. If there is none, it leaves the destination unchanged.
func (r *Run) Load(key string, into any) error {
	if text, ok := r.content.Values[key]; ok {
		if err := json.Unmarshal(text, into); err != nil {
			return fmt.Errorf("read %s of ending %s: %w", key, r.ID, err)
		}
	}
	return nil
}

// AddTask adds a follow-up task for the change record (变更登记) to the street office's to-do list; link is a path in the
// console. The text must not name a resident. Reverting the change closes its open tasks.
func (r *Run) AddTask(text, link string) error {
	r.Describe("交街道处理：%s", text)
	task := model.EndingTask{ID: store.NewID(), EndingID: r.ID, Text: store.FitColumn(text, 500), Link: link}
	return store.Create(r.Tx, "add a task to ending "+r.ID, &task)
}

// Effective is an SQL subquery that other packages use in place of a table. It selects the change records (变更登记) that
// are in effect.
const Effective = "(SELECT * FROM endings WHERE status = 'effective')"

// IsProposed returns an SQL condition that a change record (变更登记) of the given kind awaits a second clerk's
// confirmation. subject is the column that holds the ID of the changed object.
func IsProposed(kind, subject string) string {
	return "EXISTS (SELECT 1 FROM endings w WHERE w.subject_id = " + subject + " AND w.kind = '" + kind +
		"' AND w.status = 'proposed')"
}

// MoveEstate sets the area code of all change records (变更登记) of r's estate, including r itself, when the estate moves
// to another community.
func (r *Run) MoveEstate(areaCode string) error {
	r.AreaCode = areaCode
	return store.Exec(r.Tx, "move the endings of estate "+r.EstateID,
		"UPDATE endings SET area_code = ? WHERE estate_id = ?", areaCode, r.EstateID)
}
