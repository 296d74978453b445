package model

import "time"

// Job is a long-running export that a member of staff requested (导出任务).
type Job struct {
	ID         string `gorm:"primaryKey"`
	Kind       string
	Params     string // the export's parameters as JSON; encrypted, because a filter may contain a name
	StaffID    string
	Role       Role
	AreaCode   string
	Department string
	Stage      JobStage
	Done       int64
	Total      int64 // 0 until it is known
	Worker     string
	LeaseUntil *time.Time // while running: when another worker may take the job over
	Tries      int
	Code       string // error code of a failed job
	Detail     string
	FileID     string
	FileName   string
	FileSize   int64
	MadeAt     time.Time
	EndedAt    *time.Time
	ExpiresAt  *time.Time // when the exported file is deleted
}

// JobStage is the status of an export job.
type JobStage string

// The stages of an export job.
const (
	JobWaiting   JobStage = "waiting"
	JobRunning   JobStage = "running"
	JobDone      JobStage = "done"
	JobFailed    JobStage = "failed"
	JobCancelled JobStage = "cancelled"
	JobExpired   JobStage = "expired" // the exported file has been deleted
)

// Over reports whether the job has ended, that is, it is neither waiting nor running.
func (s JobStage) Over() bool { return s != JobWaiting && s != JobRunning }
