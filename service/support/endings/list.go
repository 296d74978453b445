package endings

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/access"
)

// View is a change record (变更登记) as shown to a clerk, with its history and allowed actions.
type View struct {
	model.Ending
	Title, CauseWords string
	Steps             []Step
	Consequences      []string // the effects of the current request
	NeedsSecond       bool
	Allowed           []string           // the actions open to the caller, among confirm, decline and revert
	FileIDs           []string           // set in lists only
	Tasks             []model.EndingTask // the open tasks; set in lists only
}

// Open loads and decrypts a change record (变更登记) without authorising the caller.
func (s *Service) Open(ctx context.Context, db *gorm.DB, caller model.Caller, id string) (*Run, error) {
	row, err := store.One[model.Ending](db, "ending "+id, "SELECT * FROM endings WHERE id = ?", id)
	if err != nil {
		return nil, err
	}
	r := &Run{Ending: *row, Ctx: ctx, Tx: db, Caller: caller, Now: s.Now()}
	return r, s.decrypt(r)
}

// ListApplied returns the decrypted change records (变更登记) of the given estates and kinds that are or were in effect,
// oldest first.
func (s *Service) ListApplied(db *gorm.DB, estateIDs []string, kinds ...string) ([]*Run, error) {
	const query = `SELECT * FROM endings WHERE estate_id IN ? AND kind IN ? AND effective_at IS NOT NULL
ORDER BY effective_at, id`
	return s.listRuns(db, query, estateIDs, kinds)
}

// ListProposed returns the decrypted change records (变更登记) of an estate and the given kinds that await a second
// clerk's confirmation, oldest first.
func (s *Service) ListProposed(db *gorm.DB, estateID string, kinds ...string) ([]*Run, error) {
	const query = "SELECT * FROM endings WHERE estate_id = ? AND kind IN ? AND status = 'proposed' ORDER BY id"
	return s.listRuns(db, query, estateID, kinds)
}

func (s *Service) listRuns(db *gorm.DB, query string, args ...any) ([]*Run, error) {
	var rows []model.Ending
	if err := db.Raw(query, args...).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("list the endings of estates: %w", err)
	}
	runs := make([]*Run, len(rows))
	for i, row := range rows {
		runs[i] = &Run{Ending: row, Tx: db, Now: s.Now()}
		if err := s.decrypt(runs[i]); err != nil {
			return nil, err
		}
	}
	return runs, nil
}

// RevertedOn returns the day on which the change record (变更登记) was reverted, or "" if it was not.
func (r *Run) RevertedOn() quantity.Date {
	if r.Status != model.EndingReverted {
		return ""
	}
	return quantity.DateOf(r.RevertedAt())
}

// RevertedAt returns the time at which a reverted change record (变更登记) was reverted.
func (r *Run) RevertedAt() time.Time {
	for _, step := range slices.Backward(r.content.Steps) {
		if step.Action == "revert" || step.Action == "confirm" && step.At.After(*r.EffectiveAt) {
			return step.At
		}
	}
	return r.Now // The reversal is in progress.
}

func (s *Service) decrypt(r *Run) error {
	text, err := s.Vault.Decrypt(contentField, r.Content)
	if err == nil {
		err = json.Unmarshal([]byte(text), &r.content)
	}
	if err != nil {
		return fmt.Errorf("decrypt ending %s: %w", r.ID, err)
	}
	if len(r.content.Steps) > 0 { // Otherwise the change is still being recorded.
		r.Reason = r.content.Steps[0].Reason
	}
	r.event, err = s.findEvent(r.Kind)
	return err
}

func (e *Event) isReadableBy(caller model.Caller) bool {
	return caller.May(e.Right) || caller.May(e.ReadRight)
}

func (r *Run) isVisible() bool { return r.Caller.Covers(r.AreaCode) && r.event.isReadableBy(r.Caller) }

// CheckVisible returns a not-found error if the caller may not see the change record (变更登记).
func (s *Service) CheckVisible(ctx context.Context, caller model.Caller, id string) error {
	r, err := s.Open(ctx, s.DB.Read(ctx), caller, id)
	if err == nil && !r.isVisible() {
		return fault.ErrNotFound
	}
	return err
}

func (r *Run) view() *View {
	v := &View{Ending: r.Ending, Title: r.event.Title, CauseWords: r.event.Causes[r.Cause], Steps: r.content.Steps,
		Consequences: r.sentences, NeedsSecond: r.NeedsSecond || r.RequestedBy != ""}
	switch {
	case !r.Caller.May(r.event.Right):
	case r.RequestedBy == "" && r.isRevertible():
		v.Allowed = []string{"revert"}
	case r.RequestedBy == "":
	case r.RequestedBy == r.Caller.ID:
		v.Allowed = []string{"decline"}
	default:
		v.Allowed = []string{"confirm", "decline"}
	}
	return v
}

// Filter selects the change records (变更登记) that List returns.
type Filter struct {
	PageIDs       []string
	Open          bool // only records that await a second clerk's confirmation or have open tasks
	Offset, Limit int
}

// List returns a page of the change records (变更登记) that the caller may see, latest first.
func (s *Service) List(ctx context.Context, caller model.Caller, f Filter) ([]View, int64, error) {
	var kinds []string
	for i := range s.Events {
		if s.Events[i].isReadableBy(caller) {
			kinds = append(kinds, s.Events[i].Kind)
		}
	}
	list := store.List{Of: "endings", Columns: "*", From: "FROM endings WHERE area_code BETWEEN ? AND kind IN ?",
		Order: "id DESC", Args: []any{access.Area(caller.AreaCode), kinds}}
	if len(f.PageIDs) > 0 {
		list.From, list.Args = list.From+" AND page_id IN ?", append(list.Args, f.PageIDs)
	}
	if f.Open {
		list.From += " AND (requested_by > '' OR id IN (SELECT ending_id FROM ending_tasks WHERE done_at IS NULL))"
	}
	rows, total, err := store.Page[model.Ending](s.DB.Read(ctx), list, f.Offset, f.Limit)
	if err != nil || len(rows) == 0 {
		return nil, total, err
	}
	views := make([]View, len(rows))
	for i, row := range rows {
		r := &Run{Ending: row, Caller: caller}
		if err := s.decrypt(r); err != nil {
			return nil, 0, err
		}
		views[i] = *r.view()
	}
	return views, total, addPapersAndTasks(s.DB.Read(ctx), views)
}

func addPapersAndTasks(db *gorm.DB, views []View) error {
	ids := slicex.Map(views, func(v View) string { return v.ID })
	papers, err := files.IDsOf(db, Papers("").Type, ids)
	if err != nil {
		return err
	}
	var tasks []model.EndingTask
	if err := db.Where("ending_id IN ? AND done_at IS NULL", ids).Order("id").Find(&tasks).Error; err != nil {
		return fmt.Errorf("list the tasks of endings: %w", err)
	}
	tasksOf := slicex.GroupBy(tasks, func(task model.EndingTask) string { return task.EndingID })
	for i, id := range ids {
		views[i].FileIDs = papers[id]
		views[i].Tasks = tasksOf[id]
	}
	return nil
}
