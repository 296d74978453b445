package system

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/service/backup"
)

func (s *Service) checkBackup(ctx context.Context) (Check, error) {
	st, err := s.Backups.ReadStatus(ctx)
	if err != nil || st.Folder == "" {
		return Check{Level: model.CheckUnset, Summary: backup.ErrSwitchedOff.Detail}, err
	}
	c := Check{Level: model.CheckOK, Summary: "每日 02:00 自动备份", Detail: "尚无校验通过的备份"}
	if st.Verified.Number > 0 {
		c.Detail = fmt.Sprintf("最近一次校验通过：%s，%s", formatInstant(st.Verified.StartedAt),
			formatBytes(uint64(st.Verified.Size)))
	}
	if failure := st.DescribeFailure(); failure != "" {
		c.addAlarm(BackupFailed, "最近一次备份失败："+failure)
	}
	if st.Warning != "" {
		c.addAlarm(BackupOld, st.Warning)
		c.Summary = st.Warning // it says why
	} else if !st.HasPassphrase {
		c.addWarning(backup.ErrNoPassphrase.Detail)
	}
	isNew, err := s.Backups.IsDamageNew(ctx, st.Verified)
	if damage := "备份时发现" + backup.DescribeProblem(st.Verified); isNew {
		c.addAlarm(BackupDamage, damage)
		// The names stay on the status page: that of a row may hold a person's id.
		c.alarms[BackupDamage] = "备份时发现" + backup.DescribeProblem(model.Backup{Problem: st.Verified.Problem})
	} else if st.Verified.Problem != "" {
		c.addWarning(damage)
	}
	if err != nil || !st.HasPassphrase {
		return c, err
	}
	err = s.checkBackupDisk(ctx, st, &c)
	return c, err
}

func (s *Service) checkBackupDisk(ctx context.Context, st backup.Status, c *Check) error {
	folder, err := s.Backups.MeasureFolder(st.Folder)
	if errors.Is(err, backup.ErrFolder) {
		if c.Level == model.CheckOK {
			c.addWarning(backup.ErrFolder.Detail)
		}
		return nil
	} else if err != nil {
		return err
	}
	isLow, err := s.Backups.IsRoomLow(ctx, folder, st.Incremental)
	switch free := formatBytes(folder.Free); {
	case st.Verified.Displaced > 0:
		c.addAlarm(BackupDisk, fmt.Sprintf("备份磁盘空间不足，已提前删除最早的 %d 份备份，剩余 %s，请扩容", st.Verified.Displaced, free))
	case isLow:
		c.addAlarm(BackupDisk, "备份磁盘将满，剩余 "+free+"，空间不足时将提前删除最早的备份，请扩容")
	case c.Level == model.CheckOK:
		c.Summary += "，备份磁盘剩余 " + free
	}
	if folder.Shared {
		c.addWarning("备份与数据在同一磁盘，磁盘损坏时会一起丢失，请改用另一块磁盘")
	}
	return err
}

func (s *Service) checkCopy(ctx context.Context) (Check, error) {
	if s.Backups.Copy == "" || s.Backups.Folder == "" {
		return Check{Level: model.CheckUnset, Summary: "未设置本机以外的存放位置", Detail: askInstaller}, nil
	}
	st, err := s.Backups.ReadCopyStatus(ctx)
	c := Check{Level: model.CheckWarning, Summary: "尚无副本，将在备份完成后复制"}
	if len(st.Backups) > 0 {
		newest := st.Backups[0].At
		c = Check{Level: model.CheckOK, Summary: fmt.Sprintf("每次备份后自动复制，现有 %d 份", len(st.Backups)),
			Detail: fmt.Sprintf("最新副本：%s（%s）", formatInstant(newest), formatAge(s.Now().Sub(newest)))}
	}
	if st.Warning != "" {
		c.addAlarm(BackupCopy, st.Warning)
		c.Summary = st.Warning
	}
	if st.Folder.IsNearlyFull() {
		c.addAlarm(CopyDisk, "存放备份副本的磁盘将满，剩余 "+formatBytes(st.Folder.Free)+"，空间不足时将提前删除最早的副本")
	}
	if st.Folder.Shared {
		c.addWarning("副本与数据在同一磁盘，请确认网络磁盘已挂载")
	}
	return c, err
}

func formatAge(age time.Duration) string {
	switch {
	case age < time.Hour:
		return "1 小时内"
	case age < 48*time.Hour:
		return fmt.Sprintf("%d 小时前", age/time.Hour)
	}
	return fmt.Sprintf("%d 天前", age/(24*time.Hour))
}
