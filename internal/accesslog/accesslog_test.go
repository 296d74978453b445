package accesslog_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"gongdi/internal/accesslog"
)

func TestALineIsKeptFor366Days(t *testing.T) {
	written := time.Date(2027, 3, 1, 15, 59, 59, 0, time.UTC) // the last second of a day in Shanghai
	now := written
	log := &accesslog.Log{Folder: t.TempDir(), Days: 366, Now: func() time.Time { return now }}
	defer log.Close()
	first, other := filepath.Join(log.Folder, "access-2027-03-01.jsonl"), filepath.Join(log.Folder, "2020-01-01.txt")
	if err := os.WriteFile(other, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	log.Write(accesslog.Entry{Address: "192.0.2.1", AccountID: "a", Method: "GET", Route: "/x/:id", Status: 200})
	now = written.AddDate(0, 0, 366)
	log.Write(accesslog.Entry{})
	const want = `{"time":"2027-03-01T23:59:59+08:00","address":"192.0.2.1","account_id":"a","method":"GET",` +
		`"route":"/x/:id","status":200,"request_id":""}` + "\n"
	if got, err := os.ReadFile(first); string(got) != want {
		t.Errorf("after 366 days: %s %v", got, err)
	}
	now = now.Add(time.Second)
	log.Write(accesslog.Entry{})
	if _, err := os.Stat(first); !os.IsNotExist(err) {
		t.Errorf("the expired file is there: %v", err)
	}
	if _, err := os.Stat(other); err != nil {
		t.Errorf("another's file was deleted: %v", err)
	}
}

func TestAFailureIsReportedUntilALineIsWritten(t *testing.T) {
	log := &accesslog.Log{Folder: filepath.Join(t.TempDir(), "log"), Days: 366, Now: time.Now}
	defer log.Close()
	if err := os.WriteFile(log.Folder, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if log.Write(accesslog.Entry{}); log.Check() == nil {
		t.Error("a file passes for a folder")
	}
	if err := os.Remove(log.Folder); err != nil {
		t.Fatal(err)
	}
	if log.Write(accesslog.Entry{}); log.Check() != nil {
		t.Error(log.Check())
	}
}
