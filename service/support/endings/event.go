// Package endings stores that something ended or was corrected, and runs the consequences in the same transaction.
// It provides the preview, the second person, the history and the reversal. Package events lists what can happen.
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

// Event is one kind of ending with everything that follows from it.
type Event struct {
	Kind   string            // at most 32 characters
	Title  string            // in the office's words
	Causes map[string]string // the office's words by code; a request may name none
	// Right is needed to record, confirm and revert it. ReadRight, if set, is enough to see it.
	Right, ReadRight model.Right
	// Prepare holds the subject's row, validates the request and calls Run.Locate. It runs again at confirmation.
	Prepare func(*Run) error
	// PrepareRevert holds the subject's row and refuses a reversal that later work forbids.
	// Where it is nil, the event is corrected by recording another one.
	PrepareRevert func(*Run) error
	// CheckTask, if set, refuses to close one of its tasks by hand.
	CheckTask func(*Run) error
	// Consequences are applied in this order, and reverted in it too.
	Consequences []Consequence
	// Columns, separated by spaces, are those by which a table can name the subject. A test requires every table
	// with one of them in a consequence or in Unaffected, which maps a reason to tables.
	Columns    string
	Unaffected map[string]string
}

// Consequence is what an event does to some tables. The package that owns them declares it.
type Consequence struct {
	Tables        string           // separated by spaces
	Apply, Revert func(*Run) error // either may be nil
}

// Run is an ending while it is applied or reverted. Its row already has the new status when consequences run.
type Run struct {
	model.Ending
	Ctx    context.Context
	Tx     *gorm.DB
	Caller model.Caller
	Now    time.Time
	Reason string // of the ending, or of its reversal
	// NeedsSecond is set by Prepare or PrepareRevert. What two people decided, only two can revert.
	NeedsSecond bool

	event     *Event
	content   content
	sentences []string
}

// content is the encrypted part of an ending.
type content struct {
	Steps  []Step                     `json:"steps"`
	Values map[string]json.RawMessage `json:"values"`
}

// Step is one line of an ending's history.
type Step struct {
	Action       string    `json:"action"`
	StaffID      string    `json:"staff_id"`
	At           time.Time `json:"at"`
	Reason       string    `json:"reason"`
	Consequences []string  `json:"consequences"`
}

// Actions are the steps in the office's words.
var Actions = map[string]string{
	"propose": "提交复核", "record": "登记", "confirm": "复核通过", "decline": "不予通过", "cancel": "取消申请",
	"propose_revert": "申请撤回", "revert": "撤回", "complete_task": "办结后续事项",
}

// Locate says whose history shows the ending, where that lies, and what the subject is called.
func (r *Run) Locate(page model.Object, estateID, label string) {
	r.PageType, r.PageID, r.AreaCode = page.Type, page.ID, page.AreaCode
	r.EstateID, r.Label = estateID, store.FitColumn(label, 300)
}

// Describe adds a Chinese sentence to the preview and the history, so it has no tense. Mask names in it.
func (r *Run) Describe(format string, args ...any) {
	r.sentences = append(r.sentences, fmt.Sprintf(format, args...))
}

const inputKey = "input"

// ReadInput reads Request.Input.
func (r *Run) ReadInput(into any) error { return r.Load(inputKey, into) }

// Save stores a value, encrypted, for later consequences and for the reversal. Its JSON is a stored format.
func (r *Run) Save(key string, value any) (err error) {
	if r.content.Values[key], err = json.Marshal(value); err != nil {
		return fmt.Errorf("store %s of ending %s: %w", key, r.ID, err)
	}
	return nil
}

// Load reads what Save stored. Without such a value, into stays as it is.
func (r *Run) Load(key string, into any) error {
	if text, ok := r.content.Values[key]; ok {
		if err := json.Unmarshal(text, into); err != nil {
			return fmt.Errorf("read %s of ending %s: %w", key, r.ID, err)
		}
	}
	return nil
}

// AddTask puts a task on the street's list, with a path in the console. The text names no resident.
// Reverting the ending closes its open tasks.
func (r *Run) AddTask(text, link string) error {
	r.Describe("交街道处理：%s", text)
	task := model.EndingTask{ID: store.NewID(), EndingID: r.ID, Text: store.FitColumn(text, 500), Link: link}
	if err := r.Tx.Create(&task).Error; err != nil {
		return fmt.Errorf("add a task to ending %s: %w", r.ID, err)
	}
	return nil
}

// Effective stands for a table in other packages' queries: the endings that are in effect.
const Effective = "(SELECT * FROM endings WHERE status = 'effective')"

// IsProposed is the condition that an ending of a kind waits for its second person; subject is a column of ids.
func IsProposed(kind, subject string) string {
	return "EXISTS (SELECT 1 FROM endings w WHERE w.subject_id = " + subject + " AND w.kind = '" + kind +
		"' AND w.status = 'proposed')"
}

// MoveEstate moves the endings of an estate to another community, the one that is running included.
func (r *Run) MoveEstate(areaCode string) error {
	r.AreaCode = areaCode
	if err := r.Tx.Exec("UPDATE endings SET area_code = ? WHERE estate_id = ?", areaCode, r.EstateID).Error; err != nil {
		return fmt.Errorf("move the endings of estate %s: %w", r.EstateID, err)
	}
	return nil
}
