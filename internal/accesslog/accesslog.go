// Package accesslog writes one JSON line per request to a daily file, and deletes expired files.
//
// Law: 互联网政务应用安全管理规定 art. 20: access logs are kept for at least a year.
package accesslog

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"sync"
	"time"

	"gongdi/model/quantity"
)

// fileLayout is the time layout of a daily log file's name. Other files in the folder are left alone.
const fileLayout = "access-2006-01-02.jsonl"

// Entry is the log line of one request. It deliberately has no field for path parameters, the query, headers or the
// body.
type Entry struct {
	Time      time.Time `json:"time"`
	Address   string    `json:"address"`
	AccountID string    `json:"account_id"`
	Method    string    `json:"method"`
	Route     string    `json:"route"`
	Status    int       `json:"status"`
	RequestID string    `json:"request_id"`
}

// Log appends to the files of one folder. Each line is one write, so a killed process loses none
// and the replicas of one machine may share a folder.
type Log struct {
	Folder string
	Days   int // how many whole days a log file is kept after its own day
	Now    func() time.Time

	mu     sync.Mutex
	file   *os.File
	until  time.Time // the end of the file's day
	failed error     // the error of the last write, or nil
}

// Check reopens today's log file, and returns an error if that fails or if the last write failed.
func (l *Log) Check() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return errors.Join(l.openDay(l.Now()), l.failed)
}

// Write appends an entry with the current time. A write failure does not fail the request: the first one in a series is
// logged, and Check reports it.
func (l *Log) Write(e Entry) {
	e.Time = l.Now().In(quantity.Shanghai).Truncate(time.Millisecond)
	line, err := json.Marshal(e)
	l.mu.Lock()
	defer l.mu.Unlock()
	if err == nil && (l.file == nil || !e.Time.Before(l.until)) {
		err = l.openDay(e.Time)
	}
	if err == nil {
		_, err = l.file.Write(append(line, '\n'))
	}
	if err != nil && l.failed == nil {
		slog.Error("the access log cannot be written", "error", err)
	}
	l.failed = err
}

// Close closes the open file, if there is one.
func (l *Log) Close() error {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.closeFile()
}

func (l *Log) closeFile() error {
	if l.file == nil {
		return nil
	}
	err := l.file.Close()
	l.file = nil
	return err
}

func (l *Log) openDay(now time.Time) (err error) {
	if err := errors.Join(l.closeFile(), os.MkdirAll(l.Folder, 0o700)); err != nil {
		return fmt.Errorf("prepare the access log: %w", err)
	}
	year, month, day := now.In(quantity.Shanghai).Date()
	today := time.Date(year, month, day, 0, 0, 0, 0, quantity.Shanghai)
	path := filepath.Join(l.Folder, today.Format(fileLayout))
	if l.file, err = os.OpenFile(filepath.Clean(path), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600); err != nil {
		return fmt.Errorf("open the access log: %w", err)
	}
	l.until = today.AddDate(0, 0, 1)
	if err := l.deleteBefore(today.AddDate(0, 0, -l.Days)); err != nil {
		slog.Warn("expired access logs were not deleted", "error", err)
	}
	return nil
}

func (l *Log) deleteBefore(oldest time.Time) error {
	files, err := os.ReadDir(l.Folder)
	for _, file := range files {
		day, notOurs := time.ParseInLocation(fileLayout, file.Name(), quantity.Shanghai)
		if notOurs == nil && day.Before(oldest) {
			err = errors.Join(err, os.Remove(filepath.Join(l.Folder, file.Name())))
		}
	}
	return err
}
