package cmd

import (
	"context"
	"path/filepath"
	"strings"

	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/service/support/audit"
	"gongdi/service/support/backup"
)

// announceDatabase reports whether the database that a backup is to be restored into already holds data, and prints a
// note if so. If that database is empty and the backup was made from a different MySQL database, it prints a warning
// instead. The original database may still exist, with ballots cast after the backup.
func (c restoreCommand) announceDatabase(ctx context.Context, settings config.Settings, out *printer) (bool, error) {
	inUse, err := isDatabaseInUse(ctx, settings)
	former := store.DescribeAddress(c.saved["GONGDI_DATABASE"])
	switch {
	case inUse:
		out.printLine("数据库里已有数据。替换时，先核对它是否属于这套系统；是的就保留，只取回密钥、上传文件和配置。")
	case strings.HasPrefix(former, "mysql:") && former != store.DescribeAddress(settings.Database):
		out.printLine("注意：原服务器的数据库是 %s。它如果还在，里面有备份之后的选票；要替换原服务器，"+
			"请把它填入 GONGDI_DATABASE 后重新执行。", former)
	}
	return inUse, err
}

// keepDatabase is the restore for a server that was lost while its database, such as a separate MySQL, survived. It
// takes the data key and the missing uploads from the backup, and reports the backup's settings. It does not roll the
// database back to the backup.
func (c restoreCommand) keepDatabase(s *environment, passphrase string, settings config.Settings, out *printer) error {
	got, err := applyBackup(s, c, passphrase, settings, backup.Recover)
	if err != nil {
		return err
	}
	out.printLine("数据库已保留，没有回到备份的时点：现有表决 %d 项，投票记录 %d 条。", got.Votes, got.Ballots)
	out.printLine("数据密钥已核对无误，取回上传文件 %d 个。", got.Uploads)
	if len(got.Lost) > 0 {
		out.printLine("以下 %d 个上传文件已丢失或损坏。有更晚的备份或另一处副本的，可用它再执行一次：", len(got.Lost))
	}
	for _, f := range got.Lost {
		out.printLine("  %s  %s 上传，%s %s %s", f.ID, shanghaiMinute(f.CreatedAt), f.MediaType,
			audit.ObjectWords(f.AboutType), f.AboutID)
	}
	return c.finish(s, settings, out, func(backups *backup.Service) error {
		if err := finishKilledRestore(s, backups.DB, settings, out); err != nil {
			return err
		}
		return backups.RecordRecovery(s, filepath.Base(c.From), got)
	})
}

// finishKilledRestore does the follow-up work of an earlier restore that was killed after it had filled the database.
// If that work were left to the next start, it would make this server a rehearsal.
func finishKilledRestore(s *environment, db *store.DB, settings config.Settings, out *printer) error {
	backedUpAt, err := store.ReadRestoreMark(s, db)
	if err != nil || backedUpAt.IsZero() {
		return err
	}
	return holdRestoredVotes(s, settings, out)
}
