package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/county"
	"gongdi/service/support/identity"
)

// Codes for the problems of a backup attempt. An attempt can also report the code of ErrFolder or ErrNoRoom.
const (
	interrupted = "backup_interrupted"
	otherCause  = "backup_failed"
	// The next three codes are for a backup that succeeded but found damage. incomplete means that some data is lost.
	// repaired means that damaged uploads were restored from their backup copies. unrepaired means that such copies
	// exist but could not be written back.
	incomplete = "backup_files_missing"
	repaired   = "backup_files_repaired"
	unrepaired = "backup_files_damaged"
)

var problemWords = map[string]string{
	ErrFolder.Code: ErrFolder.Detail, ErrNoRoom.Code: ErrNoRoom.Detail, interrupted: "备份期间服务停止",
	otherCause: "备份或校验出错，原因见服务器日志", incomplete: "部分文件或记录已丢失或损坏，其余数据已备份",
	repaired:   "部分上传文件丢失或损坏，已从备份自动修复，请检查数据磁盘",
	unrepaired: "部分上传文件丢失或损坏，备份内完好，但未能写回，请检查数据磁盘",
}

// DescribeProblem returns a Chinese description of a backup attempt's problem, or "" if there was none.
func DescribeProblem(b model.Backup) string {
	if b.Damaged == "" {
		return problemWords[b.Problem]
	}
	return problemWords[b.Problem] + "。出问题的是：" + b.Damaged
}

// namedAtMost is the maximum number of damaged items named in a status line. The log names them all.
const namedAtMost = 5

// describeDamage returns the code of a backup's most serious problem, and the names of the first few affected items.
func describeDamage(w FileResult) (problem, names string) {
	ids := slices.Concat(w.Missing, w.Damaged)
	switch {
	case len(w.Lost()) > 0:
		problem = incomplete
	case len(w.Unrepaired) > 0:
		problem, ids = unrepaired, w.Unrepaired
	case len(w.Repaired) > 0:
		problem, ids = repaired, w.Repaired
	}
	all := slicex.Map(ids, files.PathOf)
	all = append(all, w.DamagedTexts...)
	if names = strings.Join(all[:min(len(all), namedAtMost)], "、"); len(all) > namedAtMost {
		names += fmt.Sprintf(" 等 %d 项，全部名称见服务器日志", len(all))
	}
	return problem, names
}

// lastAutomatic is an SQL condition for readLast. It selects the verified backups, except those made from the command
// line.
const lastAutomatic = "state = 'verified' AND kind <> 'command'"

// readLast returns the newest row of the backups table that meets a condition, or a zero row if there is none.
func readLast(db *gorm.DB, where string, args ...any) (row model.Backup, _ error) {
	return store.Value[model.Backup](db, "the last backup",
		"SELECT * FROM backups WHERE "+where+" ORDER BY number DESC LIMIT 1", args...)
}

func (s *Service) newRow(last model.Backup, kind model.BackupKind, state model.BackupState) model.Backup {
	return model.Backup{Number: last.Number + 1, Kind: kind, State: state, StartedAt: s.now(), AliveAt: s.now()}
}

func auditEntry(by model.Caller, verb string, row model.Backup) audit.Entry {
	return audit.Entry{Actor: by, Right: model.ManageSystem, Verb: verb, ObjectType: "backup",
		ObjectID: strconv.FormatInt(row.Number, 10), Reason: row.Path}
}

// finish stores the result of a backup attempt in its row and in the audit log.
func (s *Service) finish(ctx context.Context, tx *gorm.DB, row model.Backup, w FileResult, failure error) error {
	row.AliveAt, row.Path, row.Size, row.State = s.now(), store.Truncate(w.Path, 1000), w.Size, model.BackupFailed
	var refusal *fault.Error
	switch {
	case errors.As(failure, &refusal) && problemWords[refusal.Code] != "":
		row.Problem = refusal.Code
	case errors.Is(failure, context.Canceled):
		row.Problem = interrupted
	case failure != nil:
		row.Problem = otherCause
	case w.Verified:
		row.State = model.BackupVerified
	default:
		row.State = model.BackupUnverified
	}
	entry := auditEntry(identity.Console, "back_up", row)
	entry.Code = row.Problem
	if row.Displaced = w.Displaced; failure == nil {
		row.Problem, row.Damaged = describeDamage(w)
	}
	if err := tx.Save(&row).Error; err != nil {
		return fmt.Errorf("note how backup %d ended: %w", row.Number, err)
	}
	return s.recordForStreet(ctx, tx, entry)
}

// recordForStreet writes entry, a line about a backup, to the audit log. It files the line under a street's area code,
// so that the auditors of both that street and the county can read it. If the installation serves several streets, it
// uses the first that county.ReadDivision lists.
func (s *Service) recordForStreet(ctx context.Context, tx *gorm.DB, entry audit.Entry) error {
	division, err := county.ReadDivision(tx)
	if err != nil {
		return err
	}
	if len(division.Streets) > 0 {
		entry.AreaCode = division.Streets[0].Code
	}
	return s.Audit.Record(ctx, tx, entry)
}

// Record adds to the history a backup that was made outside the schedule: from the command line, or before a migration.
func (s *Service) Record(ctx context.Context, kind model.BackupKind, w FileResult) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		last, err := readLast(tx, "1 = 1")
		if err != nil {
			return err
		}
		row := s.newRow(last, kind, model.BackupRunning)
		row.StartedAt = w.At
		for isNew := false; !isNew; { // A running server may take the number first.
			if isNew, err = store.InsertNew(tx, &row); err != nil {
				return err
			} else if !isNew {
				row.Number++
			}
		}
		return s.finish(ctx, tx, row, w, nil)
	})
}
