package audit

import (
	"context"
	"crypto/hmac"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"strconv"
	"strings"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

const (
	numberField     vault.Field = "audit.number"
	checkpointField vault.Field = "audit.checkpoint"
)

// checkpoint holds the last sequence number assigned to an audit line, with a MAC over it.
type checkpoint struct {
	ID     int
	Number int64
	MAC    string
}

// TableName returns the table's name, which is singular because the table has one row.
func (checkpoint) TableName() string { return "audit_checkpoint" }

func (l *Log) newCheckpoint(number int64) checkpoint {
	return checkpoint{ID: 1, Number: number, MAC: l.Vault.Index(checkpointField, strconv.FormatInt(number, 10))}
}

func (l *Log) isAuthentic(c checkpoint) bool {
	return hmac.Equal([]byte(c.MAC), []byte(l.newCheckpoint(c.Number).MAC))
}

func (l *Log) numberMAC(number int64, e *model.AuditEntry) string {
	return l.Vault.Index(numberField, fmt.Sprintf("%d:%s:%s", number, e.ID, e.Seal))
}

// logEnd holds the expected last sequence number of the audit log.
type logEnd struct {
	stored *checkpoint // nil if the database has no checkpoint
	number int64
}

// findEnd returns the sequence number that the audit log's last numbered line should have. That number is stored in the
// checkpoint row and in a copy outside the database, and the higher of the two is used.
//
// If the log has numbered lines but the checkpoint is missing or forged, somebody may also have deleted the last lines.
// findEnd then returns a number beyond the last line's, so that verification reports a missing line.
func (l *Log) findEnd(db *gorm.DB) (logEnd, error) {
	// Read the anchor first, because it is written after the checkpoint.
	end := logEnd{number: l.readAnchor(db.Statement.Context)}
	// Read the lines next, because the checkpoint is never behind them.
	var last []int64
	var stored []checkpoint
	err := errors.Join(
		db.Raw("SELECT number FROM audit_log WHERE number > 0 ORDER BY number DESC LIMIT 1").Scan(&last).Error,
		db.Raw("SELECT * FROM audit_checkpoint WHERE id = 1").Scan(&stored).Error)
	if err != nil {
		return end, fmt.Errorf("read the audit log's checkpoint: %w", err)
	}
	if len(stored) > 0 {
		end.stored = &stored[0]
	}
	switch {
	case end.stored != nil && l.isAuthentic(*end.stored):
		end.number = max(end.number, end.stored.Number)
	case len(last) > 0:
		end.number = max(end.number, last[0]+1)
	case end.stored != nil:
		end.number = max(end.number, 1)
	}
	return end, nil
}

// Checkpoint assigns sequence numbers to the audit lines that have none yet, and stores the last number. It runs as a
// separate job, so that requests that write audit lines need not wait for a shared counter. Several replicas may call
// it at once.
func (l *Log) Checkpoint(ctx context.Context) error {
	for {
		end, err := l.findEnd(l.DB.Read(ctx))
		if err != nil {
			return err
		}
		if end.stored != nil && l.isAuthentic(*end.stored) {
			l.writeAnchor(ctx, end.stored.Number)
		}
		waiting, err := store.All[model.AuditEntry](l.DB.Read(ctx), "audit lines to number",
			"SELECT id, seal FROM audit_log WHERE number = 0 ORDER BY id LIMIT ?", batch)
		if err != nil {
			return err
		}
		if len(waiting) == 0 {
			return nil
		}
		err = store.Tx(ctx, l.DB, func(tx *gorm.DB) error { return l.numberLines(tx, end, waiting) })
		if errors.Is(err, errOvertaken) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("number audit lines: %w", err)
		}
	}
}

var errOvertaken = errors.New("another replica has numbered these lines")

func (l *Log) numberLines(tx *gorm.DB, end logEnd, lines []model.AuditEntry) error {
	next := l.newCheckpoint(end.number + int64(len(lines)))
	from := checkpoint{ID: 1, Number: -1}
	if end.stored != nil {
		from = *end.stored
	} else if err := tx.Clauses(clause.OnConflict{DoNothing: true}).Create(&from).Error; err != nil {
		return err
	}
	moved := tx.Exec("UPDATE audit_checkpoint SET number = ?, mac = ? WHERE id = 1 AND number = ?",
		next.Number, next.MAC, from.Number)
	if err := changedOneRow(moved); err != nil {
		return err
	}
	for i := range lines {
		number := end.number + int64(i) + 1
		err := changedOneRow(tx.Exec("UPDATE audit_log SET number = ?, number_mac = ? WHERE id = ? AND number = 0",
			number, l.numberMAC(number, &lines[i]), lines[i].ID))
		if err != nil {
			return err
		}
	}
	return nil
}

func changedOneRow(done *gorm.DB) error {
	if done.Error == nil && done.RowsAffected != 1 {
		return errOvertaken
	}
	return done.Error
}

// readAnchor returns the audit log's last sequence number as recorded outside the database, in memory or in AnchorFile.
// It returns 0 if none is recorded.
func (l *Log) readAnchor(ctx context.Context) int64 {
	l.anchor.Lock()
	defer l.anchor.Unlock()
	if l.anchor.read || l.AnchorFile == "" {
		return l.anchor.number
	}
	l.anchor.read = true
	text, err := os.ReadFile(l.AnchorFile)
	if errors.Is(err, fs.ErrNotExist) {
		return l.anchor.number
	}
	digits, mac, _ := strings.Cut(strings.TrimSpace(string(text)), " ")
	number, notNumber := strconv.ParseInt(digits, 10, 64)
	if err != nil || notNumber != nil || !l.isAuthentic(checkpoint{Number: number, MAC: mac}) {
		slog.WarnContext(ctx, "the audit anchor is unreadable or of another data key", "file", l.AnchorFile, "error", err)
		return l.anchor.number
	}
	l.anchor.number = number
	return number
}

// writeAnchor keeps the number of the audit log's latest committed checkpoint outside the database: in memory and in
// AnchorFile. A failure to write the file is logged only once.
func (l *Log) writeAnchor(ctx context.Context, number int64) {
	l.anchor.Lock()
	defer l.anchor.Unlock()
	if number <= l.anchor.number {
		return
	}
	l.anchor.number = number
	if l.AnchorFile == "" {
		return
	}
	err := vault.ReplaceFile(l.AnchorFile, fmt.Appendf(nil, "%d %s\n", number, l.newCheckpoint(number).MAC))
	if err != nil && !l.anchor.warned {
		l.anchor.warned = true
		slog.WarnContext(ctx, "the audit anchor cannot be written, and holds only while a server runs",
			"file", l.AnchorFile, "error", err)
	}
}
