package cmd

import (
	"context"
	"errors"
	"log/slog"
	"time"

	"gongdi/api/server"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/service/support/backup"
	"gongdi/service/support/settings"
)

type rotateCommand struct {
	ResealOnly bool `help:"Add no key; go on sealing with the current one, as after a rotation that was cut short."`
	Retire     bool `help:"Remove the earlier keys from the file when nothing is sealed with them any more; takes some minutes."`
}

// Help returns the extra text that "gongdi rotate-key --help" prints.
func (rotateCommand) Help() string {
	return "Adds a data key, which running servers take up within seconds, and seals everything anew with it while they " +
		"work. With --retire the earlier keys go; a backup of before needs them no longer, it holds its " +
		"own.\n\nExample:\n  " +
		"gongdi rotate-key --retire"
}

// Run changes the data key.
func (c rotateCommand) Run(s *environment) (err error) {
	settings, err := s.readSettings()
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
	if err := refuseInRehearsal(s, db, keys); err != nil {
		return err
	}
	r := rotation{db: db, folder: folder, keys: keys, out: &printer{to: s.out}}
	if err := r.rotateKey(s, c); err != nil {
		return err
	}
	r.out.printLine("此前的备份和密钥抄件里没有新密钥：请在“系统状态”中确认新的备份已完成，并更新抄件。")
	if err := server.NewBackups(settings, db, folder, keys, s.now).RequestFromCommand(s); err != nil {
		slog.WarnContext(s, "the key is changed, but no backup was requested", "error", err)
	}
	return r.out.err
}

var errRehearsal = errors.New("this server is a rehearsal, and may share its uploads with the real one")

// refuseInRehearsal returns errRehearsal on a rehearsal (演练). The real server could not read uploads that a rehearsal
// had encrypted with a new key.
func refuseInRehearsal(ctx context.Context, db *store.DB, keys *vault.Vault) error {
	isRehearsal, err := settings.IsRehearsal(db.Read(ctx), keys)
	if isRehearsal {
		return errRehearsal
	}
	return err
}

type rotation struct {
	db     *store.DB
	folder files.Storage
	keys   *vault.Vault
	out    *printer
}

// The two waits during a rotation of the encryption key. keyReloadWait gives running servers time to load the new key.
// pendingWritesWait gives the servers time to finish writing data that they encrypted with the old key.
var (
	keyReloadWait     = 12 * time.Second
	pendingWritesWait = writeTimeout + readTimeout
)

func (r *rotation) rotateKey(ctx context.Context, c rotateCommand) error {
	schema, err := store.ReadSchema(ctx, r.db)
	// a newer schema may have encrypted columns that this program does not know
	if err = errors.Join(err, schema.CheckKnown()); err != nil {
		return err
	}
	if !c.ResealOnly {
		if err := r.keys.Rotate(); err != nil {
			return err
		}
		r.out.printLine("现用密钥 %s，等待运行中的服务读取", r.keys.Current())
	}
	last, err := r.reencryptAll(ctx, keyReloadWait)
	if err == nil && c.Retire {
		r.out.printLine("等待进行中的写入完成，再移除更早的密钥")
		last, err = r.reencryptAll(ctx, pendingWritesWait)
	}
	if err != nil {
		return err
	}
	r.printSkipped(last)
	if !c.Retire {
		return nil
	}
	// A missing upload may come back, and a damaged value may be repaired. Both then need an earlier key.
	if last.CountSkipped() > 0 {
		path, err := r.keys.SaveCopy()
		if err != nil {
			return err
		}
		r.out.printLine("跳过的 %d 处找回或修复后仍需更早的密钥，已另存到 %s，请移入保险柜。", last.CountSkipped(), path)
	}
	if err := r.keys.Retire(); err != nil {
		return err
	}
	r.out.printLine("已移除更早的密钥")
	return nil
}

// reencryptAll waits for the given duration, and then re-encrypts the stored data with the current key until a pass
// finds nothing more to do. It returns the result of that last pass.
func (r *rotation) reencryptAll(ctx context.Context, after time.Duration) (backup.Reencrypted, error) {
	if !sleepFor(ctx, after) {
		return backup.Reencrypted{}, ctx.Err()
	}
	for {
		pass, err := backup.Reencrypt(ctx, r.db, r.folder, r.keys)
		if err != nil {
			return pass, err
		}
		r.out.printLine("用密钥 %s 重新封存 %d 处", r.keys.Current(), pass.Count)
		if pass.Count == 0 {
			return pass, nil
		}
	}
}

func (r *rotation) printSkipped(pass backup.Reencrypted) {
	for _, name := range pass.DamagedTexts {
		r.out.printLine("加密记录 %s 已损坏，无法打开，已跳过", name)
	}
	for _, id := range pass.DamagedFiles {
		r.out.printLine("文件 %s 已损坏，无法打开，已跳过", id)
	}
	for _, id := range pass.MissingFiles {
		r.out.printLine("文件 %s 在数据库中有记载，但不在文件夹里，已跳过", id)
	}
}
