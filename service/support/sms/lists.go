package sms

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
)

// isSet is an SQL fragment that means IS NOT NULL for a timestamp. It is written as a range so that SQLite uses the
// column's index.
const isSet = " > '1970-01-01'"

// FindRun returns an SMS batch with its message counts, or fault.ErrNotFound.
func FindRun(db *gorm.DB, id string) (*Run, error) {
	runs, err := queryRuns(db, "id = ?", id)
	if err != nil {
		return nil, err
	}
	if len(runs) == 0 {
		return nil, fault.ErrNotFound
	}
	return &runs[0], nil
}

// ListRuns returns a vote's SMS batches with their message counts, newest first.
func ListRuns(db *gorm.DB, motionID string) ([]Run, error) {
	return queryRuns(db, "motion_id = ?", motionID)
}

// CountRuns returns how many SMS batches a vote has.
func CountRuns(db *gorm.DB, motionID string) (runs int, _ error) {
	return store.Value[int](db, "the count of the SMS runs of motion "+motionID,
		"SELECT COUNT(*) FROM sms_runs WHERE motion_id = ?", motionID)
}

// ListStopped returns the stopped SMS batches of all streets with their message counts, newest first.
func ListStopped(db *gorm.DB) ([]Run, error) {
	return queryRuns(db, "due_at"+isSet+" AND state = ?", Stopped)
}

// CountQueued returns how many messages are queued in a street's running SMS batches.
func CountQueued(db *gorm.DB, street string) (queued int, _ error) {
	runs, err := queryRuns(db, "due_at"+isSet+" AND state = ? AND street = ?", Running, street)
	return slicex.Sum(runs, func(run Run) int { return run.Counts.Queued }), err
}

const countMessages = `SELECT run_id, SUM(state = 'queued') AS queued, SUM(state = 'accepted') AS accepted,
SUM(state = 'delivered') AS delivered, SUM(state = 'failed') AS failed, SUM(state = 'unknown') AS unknown,
SUM(state = 'skipped') AS skipped,
SUM(CASE WHEN state IN ('accepted', 'delivered') OR cause = 'undelivered' THEN parts ELSE 0 END) AS parts
FROM sms_messages WHERE run_id IN ? GROUP BY run_id`

func queryRuns(db *gorm.DB, where string, args ...any) (runs []Run, _ error) {
	err := db.Raw("SELECT * FROM sms_runs WHERE "+where+" ORDER BY created_at DESC, id DESC", args...).Scan(&runs).Error
	if err != nil || len(runs) == 0 {
		return nil, err
	}
	ids, byID := make([]string, len(runs)), map[string]*Run{}
	for i, run := range runs {
		ids[i], byID[run.ID] = run.ID, &runs[i]
	}
	var rows []struct {
		RunID string
		Counts
	}
	if err := db.Raw(countMessages, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("count SMS: %w", err)
	}
	for _, row := range rows {
		byID[row.RunID].Counts = row.Counts
	}
	return runs, nil
}

// ListMessages returns the messages of the given SMS batches.
func ListMessages(db *gorm.DB, runIDs ...string) ([]Message, error) {
	return queryMessages(db, "run_id IN ? ORDER BY id", runIDs)
}

func queryMessages(db *gorm.DB, where string, args ...any) (found []Message, _ error) {
	return store.All[Message](db, "SMS", "SELECT * FROM sms_messages WHERE "+where, args...)
}

// FindPullFailure returns the error code with which polling the SMS provider for a delivery receipt (回执) failed, for
// any one message that still awaits its receipt. It returns "" if there is no such failure.
func FindPullFailure(db *gorm.DB) (string, error) {
	found, err := queryMessages(db, "pull_after"+isSet+" AND cause = ? LIMIT 1", PullFailed)
	if err != nil || len(found) == 0 {
		return "", err
	}
	return found[0].Code, nil
}
