package backup

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/audit"
	"gongdi/service/county"
)

// overdueAfter is the age of the last verified backup from which people are warned.
const overdueAfter = 26 * time.Hour

// Problems of an attempt that are no refusal's code.
const (
	interrupted = "backup_interrupted"
	otherCause  = "backup_failed"
	incomplete  = "backup_files_missing" // of a verified backup
)

var problemWords = map[string]string{
	ErrFolder.Code: ErrFolder.Detail, ErrNoRoom.Code: ErrNoRoom.Detail, interrupted: "备份期间服务停止",
	otherCause: "备份或校验出错，原因见服务器日志", incomplete: "部分上传文件在存储中已丢失，未包含在备份内",
}

// DescribeProblem says in Chinese what was wrong with an attempt; empty when nothing was.
func DescribeProblem(b model.Backup) string { return problemWords[b.Problem] }

// readLast returns the newest row that meets a condition; a zero one where there is none.
func readLast(db *gorm.DB, where string) (row model.Backup, _ error) {
	err := db.Raw("SELECT * FROM backups WHERE " + where + " ORDER BY number DESC LIMIT 1").Scan(&row).Error
	if err != nil {
		return row, fmt.Errorf("read the last backup: %w", err)
	}
	return row, nil
}

func (s *Service) newRow(last model.Backup, kind model.BackupKind, state model.BackupState) model.Backup {
	return model.Backup{Number: last.Number + 1, Kind: kind, State: state, StartedAt: s.now(), AliveAt: s.now()}
}

func auditEntry(by model.Caller, verb string, row model.Backup) audit.Entry {
	return audit.Entry{Actor: by, Right: model.ManageSystem, Verb: verb, ObjectType: "backup",
		ObjectID: strconv.FormatInt(row.Number, 10), Reason: row.Path}
}

// finish stores how an attempt ended, in its row and in the audit log.
func (s *Service) finish(ctx context.Context, tx *gorm.DB, row model.Backup, w Written, failure error) error {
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
	entry := auditEntry(console, "back_up", row)
	entry.Code = row.Problem
	if len(w.Missing) > 0 {
		row.Problem = incomplete
	}
	if err := tx.Save(&row).Error; err != nil {
		return fmt.Errorf("note how backup %d ended: %w", row.Number, err)
	}
	// The line is the street's, so that its auditor and the county's read it.
	division, err := county.ReadDivision(tx)
	if err != nil {
		return err
	}
	if len(division.Streets) > 0 {
		entry.AreaCode = division.Streets[0].Code
	}
	return s.Audit.Record(ctx, tx, entry)
}

// Record notes a backup that was made outside the schedule: by the command, or before a migration.
func (s *Service) Record(ctx context.Context, kind model.BackupKind, w Written) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		last, err := readLast(tx, "1 = 1")
		if err != nil {
			return err
		}
		row := s.newRow(last, kind, model.BackupRunning)
		row.StartedAt = w.At
		for isNew := false; !isNew; { // a server may take the number first
			if isNew, err = store.InsertNew(tx, &row); err != nil {
				return err
			} else if !isNew {
				row.Number++
			}
		}
		return s.finish(ctx, tx, row, w, nil)
	})
}

// Status is where backups stand.
type Status struct {
	Folder        string // empty when backups are switched off
	HasPassphrase bool
	Verified      model.Backup   // the last one; zero when there is none
	Recent        []model.Backup // the newest first
	// Warning says in Chinese why the office is without a recent backup; empty when it has one.
	Warning string
}

// ReadStatus returns where backups stand.
func (s *Service) ReadStatus(ctx context.Context) (st Status, _ error) {
	folder, stored, err := s.readSettings(ctx)
	if err != nil {
		return st, err
	}
	st.Folder, st.HasPassphrase = folder, stored[publicSetting] != ""
	if st.Verified, err = readLast(s.DB.Read(ctx), "state = 'verified'"); err != nil {
		return st, err
	}
	err = s.DB.Read(ctx).Raw("SELECT * FROM backups ORDER BY number DESC LIMIT 30").Scan(&st.Recent).Error
	if err != nil {
		return st, fmt.Errorf("list backups: %w", err)
	}
	for i := range st.Recent {
		if b := &st.Recent[i]; b.State == model.BackupRunning && !s.isUnderWay(*b) {
			b.State, b.Problem = model.BackupFailed, interrupted
		}
	}
	st.Warning = s.describeGap(st)
	return st, nil
}

func (s *Service) describeGap(st Status) string {
	age := s.Now().Sub(st.Verified.StartedAt)
	gap := "尚无校验通过的备份"
	switch {
	case st.Folder == "", age <= overdueAfter:
		return ""
	case !st.HasPassphrase:
		return ErrNoPassphrase.Detail
	case len(st.Recent) == 0 || st.Recent[0].Number == 1 && s.isUnderWay(st.Recent[0]):
		return "" // the first one is being made
	case st.Verified.Number > 0 && age < 48*time.Hour:
		gap = fmt.Sprintf("已 %d 小时未完成备份", age/time.Hour)
	case st.Verified.Number > 0:
		gap = fmt.Sprintf("已 %d 天未完成备份", age/(24*time.Hour))
	}
	if st.Recent[0].State == model.BackupFailed {
		gap += "：" + DescribeProblem(st.Recent[0])
	}
	return gap
}
