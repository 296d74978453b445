package cmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"

	"gongdi/api/server"
	"gongdi/config"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/support/backup"
)

type backupCommand struct {
	To       string `arg:"" help:"File to write; it must not exist." type:"path"`
	NoVerify bool   `help:"Do not restore it into a temporary place to see that it is whole."`
}

// Help returns the extra text for `gongdi backup --help`: how the passphrase is given, and an example command line.
func (backupCommand) Help() string {
	return "The passphrase is typed or piped in. The office works on meanwhile.\n\nExample:\n  gongdi backup " +
		"gongdi-2026-11-24.age < passphrase.txt"
}

// Run writes a backup and, unless NoVerify is set, verifies it by a trial restore. The file gets its final name only
// after that.
func (c backupCommand) Run(s *environment) (err error) {
	s.onlyReads = true
	settings, passphrase, err := s.settingsAndPassphrase(readForBackup)
	if err != nil {
		return err
	}
	if isTerminal(s.in) { // an unnoticed typo would make the backup unreadable for ever
		if again, err := s.readSecret("请再输入一遍"); err != nil || again != passphrase {
			return cmp.Or(err, errPassphrasesDiffer)
		}
	}
	lock, err := backup.PassphraseLock(passphrase)
	if err != nil {
		return err
	}
	db, folder, err := openStores(s, settings)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, folder.Close(), db.Close()) }()
	keys, err := backup.OpenDataKey(s, db, settings.DataKeyFile, false)
	if err != nil {
		return err
	}
	backups := server.NewBackups(settings, db, folder, keys, s.now)
	written, err := backup.WriteFile(s, backups.Source, lock, c.To, !c.NoVerify)
	if err != nil {
		return err
	}
	// can fail, for example on a schema that is not migrated yet
	if err := backups.Record(s, model.BackupCommand, written); err != nil {
		slog.WarnContext(s, "the backup is whole, but is not in the audit log", "error", err)
	}
	p := printSummary(s.out, "备份完成，所含时点：", written.Summary)
	p.printLine("房屋 %d 套，表决 %d 项，投票记录 %d 条", written.Homes, written.Tables["motions"].Rows,
		written.Tables["ballots"].Rows)
	if written.Homes == 0 {
		p.printLine("注意：这份备份里没有任何房屋，请确认要备份的是 %s。", store.DescribeAddress(settings.Database))
	}
	for _, name := range written.DamagedTexts {
		p.printLine("加密记录 %s 已损坏，无法打开", name)
	}
	if written.Verified {
		p.printLine("已试恢复，逐表核对无误，%d 处加密内容都能用其中的密钥打开", written.Decrypted)
	}
	return p.err
}

// readForBackup reads the settings for a backup. It returns an error only if they cannot be read or parsed. Other
// faults for which a server would reject them only cause a warning, because they should not prevent a backup.
func readForBackup(file string) (config.Settings, error) {
	settings, err := config.Parse(file)
	if err != nil {
		return settings, err
	}
	if _, err := config.ReadWithoutKey(file); err != nil {
		slog.Warn("a server would refuse these settings", "error", err)
	}
	return settings, nil
}

func openStores(ctx context.Context, settings config.Settings) (*store.DB, files.Storage, error) {
	db, err := openDatabase(ctx, settings)
	if err != nil {
		return nil, nil, err
	}
	folder, err := files.Open(ctx, settings.Files, fileKeys(settings))
	if err != nil {
		return nil, nil, errors.Join(err, db.Close())
	}
	return db, folder, nil
}

func printSummary(out io.Writer, what string, sum backup.Summary) *printer {
	var rows int64
	for _, t := range sum.Tables {
		rows += t.Rows
	}
	p := &printer{to: out}
	p.printLine("%s%s（北京时间）", what, sum.At.In(quantity.Shanghai).Format("2006-01-02 15:04:05.000"))
	p.printLine("此前已确认的记录都在其中。数据 %d 行、%d 张表，文件 %d 个", rows, len(sum.Tables), sum.Files)
	for _, id := range sum.Missing {
		p.printLine("文件 %s 在数据库中有记载，但不在文件夹里", id)
	}
	for _, id := range sum.Damaged {
		p.printLine("文件 %s 已损坏，不在这份备份里；较早的备份里可能有完好的一份", id)
	}
	return p
}

var (
	errNoPassphrase      = errors.New("the passphrase comes on standard input and has at least 12 characters")
	errPassphrasesDiffer = errors.New("the two passphrases differ")
)

func (s *environment) settingsAndPassphrase(read settingsReader) (config.Settings, string, error) {
	settings, err := s.readSettingsBy(read)
	if err != nil {
		return settings, "", err
	}
	passphrase, err := s.readSecret("请输入备份口令 (passphrase)")
	if err != nil {
		return settings, "", fmt.Errorf("read the passphrase: %w", err)
	}
	if len([]rune(passphrase)) < backup.MinPassphraseLength {
		return settings, "", errNoPassphrase
	}
	return settings, passphrase, nil
}
