package system

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/backup"
)

func (s *Service) checkBackup(ctx context.Context) (Check, error) {
	st, err := s.Backups.ReadStatus(ctx)
	if err != nil || st.Folder == "" {
		return Check{Level: model.CheckUnset, Summary: backup.ErrSwitchedOff.Detail}, err
	}
	c := Check{Level: model.CheckOK, Summary: "每日 02:00 自动备份，有新选票时每小时一次", Detail: "尚无校验通过的备份"}
	if st.Verified.Number > 0 {
		c.Detail = fmt.Sprintf("最近一次校验通过：%s，%s", quantity.InstantWords(st.Verified.StartedAt),
			formatBytes(uint64(st.Verified.Size)))
	}
	if failure := st.DescribeFailure(); failure != "" {
		c.addAlarm(BackupFailed, "最近一次备份失败："+failure)
	}
	if st.Warning != "" {
		c.addAlarm(BackupOld, st.Warning)
		c.Summary = st.Warning // The warning already includes the reason.
	} else if !st.HasPassphrase {
		c.addWarning(backup.ErrNoPassphrase.Detail)
	}
	if err := s.checkDamage(ctx, st, &c); err != nil || !st.HasPassphrase {
		return c, err
	}
	owner, err := s.Backups.ReadFolderOwnership(ctx, st.Folder)
	if err != nil && !errors.Is(err, backup.ErrFolder) { // The backup itself reports an unreadable folder.
		return c, err
	}
	if owner.Foreign {
		c.addAlarm(FolderForeign, describeForeign(backup.FolderPlace, owner, "本系统的备份改存在其中的子目录"))
	}
	c.mentionOthers(owner)
	err = s.checkBackupDisk(ctx, st, &c)
	if st.PassphraseFile != "" {
		c.addWarning("备份口令由系统生成，只存在服务器的 " + st.PassphraseFile + "，服务器损坏时备份将无法打开。请设置备份口令并打印恢复单")
	}
	return c, err
}

// checkDamage adds to the status check c any missing or corrupt data that the last verified backup found. A new problem
// raises an alarm; an old or accepted loss is only mentioned. The alarm text names the backup that first found the
// problem. A different problem thus has a different text, so an earlier alarm does not suppress it.
func (s *Service) checkDamage(ctx context.Context, st backup.Status, c *Check) error {
	last := st.Verified
	if st.LossAccepted {
		c.Detail += "。已确认无法找回：" + last.Damaged
		return nil
	}
	isNew, err := s.Backups.IsDamageNew(ctx, last)
	if err != nil || last.Problem == "" {
		return err
	}
	damage := "备份时发现" + backup.DescribeProblem(last)
	if !isNew {
		c.addWarning(damage)
		return nil
	}
	c.addAlarm(BackupDamage, damage)
	first, err := s.Backups.FindFirstWithDamage(ctx, last)
	// Item names appear only on the status page, because a row's name may contain a person's ID.
	c.alarms[BackupDamage] = fmt.Sprintf("备份时发现%s（始于 %s 的第 %d 次备份）",
		backup.DescribeProblem(model.Backup{Problem: last.Problem}), quantity.InstantWords(first.StartedAt), first.Number)
	return err
}

// describeForeign returns a Chinese warning that a backup location belongs to another installation of Gongdi, with
// advice on what to do. The argument effect is the clause that states the consequence.
func describeForeign(place backup.Place, o backup.Ownership, effect string) string {
	const takeOver = "在“系统状态”中点“接管”"
	switch {
	case o.Displaced:
		return place.Title() + "已被另一套系统接管，" + effect + "。本机已被替换的，请停用；否则请改用其他位置，或" + takeOver
	case o.Rehearsal:
		return "本系统是按演练恢复的，" + place.Title() + "属于另一套系统，" + effect + "。演练结束请停用；转为正式使用的，请" + takeOver
	}
	return place.Title() + "属于另一套系统，" + effect + "。要找回原有数据，请按恢复单恢复；否则请改用其他位置，或" + takeOver
}

func (c *Check) mentionOthers(o backup.Ownership) {
	if len(o.Others) == 0 {
		return
	}
	if c.Detail != "" {
		c.Detail += "。"
	}
	c.Detail += fmt.Sprintf("此处有其他系统的 %d 份备份（最新：%s），本系统不会删除", len(o.Others), quantity.InstantWords(o.Others[0].At))
}

// ForeignPlace is a backup location that belongs to another installation.
type ForeignPlace struct {
	Place    backup.Place `json:"place" enum:"@backup_place"`
	Backups  int          `json:"backups" doc:"the number of other installations' backups in this location"`
	NewestAt *time.Time   `json:"newest_at" doc:"the time of the newest backup of another installation in this location"`
}

// ListForeignPlaces returns the backup locations that belong to another installation, which an administrator can take
// over. Unreadable locations are omitted.
func (s *Service) ListForeignPlaces(ctx context.Context, folder string) (places []ForeignPlace, _ error) {
	add := func(place backup.Place, o backup.Ownership) {
		p := ForeignPlace{Place: place, Backups: len(o.Others)}
		if p.Backups > 0 {
			p.NewestAt = new(o.Others[0].At)
		}
		if o.Foreign {
			places = append(places, p)
		}
	}
	owner, err := s.Backups.ReadFolderOwnership(ctx, folder)
	if err != nil && !errors.Is(err, backup.ErrFolder) {
		return nil, err
	}
	add(backup.FolderPlace, owner)
	if s.Backups.Copy == "" || folder == "" {
		return places, nil
	}
	second, err := s.Backups.ReadCopyStatus(ctx)
	add(backup.CopyPlace, second.Ownership)
	return places, err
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
	if len(st.Own) > 0 {
		newest := st.Own[0].At
		c = Check{Level: model.CheckOK, Summary: fmt.Sprintf("每次备份后自动复制，现有 %d 份", len(st.Own)),
			Detail: fmt.Sprintf("最新副本：%s（%s）", quantity.InstantWords(newest), formatAge(s.Now().Sub(newest)))}
	}
	if st.Warning != "" {
		c.addAlarm(BackupCopy, st.Warning)
		c.Summary = st.Warning
	}
	if st.Foreign {
		c = Check{Detail: c.Detail}
		c.addAlarm(CopyForeign, describeForeign(backup.CopyPlace, st.Ownership, "本系统的备份不会复制过去"))
	}
	c.mentionOthers(st.Ownership)
	if st.Folder.IsNearlyFull() {
		c.addAlarm(CopyDisk, "存放备份副本的磁盘将满，剩余 "+formatBytes(st.Folder.Free)+"，空间不足时将提前删除最早的副本")
	}
	switch {
	case st.Folder.Shared && st.BesideFirst: // a machine with a single disk, as in a trial installation
		c.addWarning("副本与数据在同一磁盘，请确认网络磁盘已挂载")
	case st.Folder.Shared:
		c.addAlarm(CopyUnmounted, "副本与数据在同一磁盘，会一起丢失，请确认网络磁盘已挂载，再点“立即备份”")
	case st.BesideFirst:
		c.addAlarm(CopyUnmounted, "副本与备份目录在同一磁盘，会一起丢失，请确认网络磁盘已挂载，再点“立即备份”")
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
