package cmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/config"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/evidence"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
	"gongdi/service/support/sms"
	"gongdi/service/voting"
	"gongdi/service/voting/motion"
)

// refuseUnderServer returns store.ErrInUse if it detects a running server that is using the configured database.
func refuseUnderServer(ctx context.Context, settings config.Settings) error {
	db, err := openDatabase(ctx, settings)
	if err != nil {
		return err
	}
	return errors.Join(db.CheckUnused(ctx), db.Close())
}

// upgradeVotes runs the one-time upgrade that adds integrity codes (MACs) to the published votes whose result is not
// yet final. The schema must already be migrated. It also returns the voting service that it built for this, which has
// only the parts that a command needs.
func upgradeVotes(s *environment, db *store.DB, keys *vault.Vault) (*voting.Service, error) {
	if err := db.UseVault(keys); err != nil {
		return nil, err
	}
	key, err := evidence.LoadKey(s, db, keys)
	if err != nil {
		return nil, err
	}
	votes := voting.New(&motion.Base{DB: db, Vault: keys, Key: key, Clock: s.now,
		Audit: &audit.Log{DB: db, Vault: keys, Now: s.now}})
	return votes, votes.Upgrade(s)
}

// upgradeVotesIfKeyed calls upgradeVotes if that upgrade is still due. Without a data key file, the upgrade is left to
// the server's next start.
func upgradeVotesIfKeyed(s *environment, settings config.Settings, db *store.DB) error {
	keys, err := vault.Open(settings.DataKeyFile, false)
	if errors.Is(err, vault.ErrNoKey) {
		return nil
	}
	if err != nil {
		return err
	}
	if done, err := evidence.IsUpgraded(db.Read(s), keys); err != nil || done { // a new database stays empty
		return err
	}
	_, err = upgradeVotes(s, db, keys)
	return err
}

// holdRestoredVotes postpones the final result of the votes in progress (暂缓封存) after a restore, because ballots cast
// after the backup may be missing. It does so by calling finishRestore, and prints the votes affected.
func holdRestoredVotes(s *environment, settings config.Settings, out *printer) (err error) {
	keys, err := vault.Open(settings.DataKeyFile, false)
	if err != nil {
		return err
	}
	db, err := openDatabase(s, settings)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	votes, err := upgradeVotes(s, db, keys)
	if err != nil {
		return err
	}
	held, err := finishRestore(s, votes, settings)
	if err != nil {
		return fmt.Errorf("the data is restored; the next start puts its votes on hold: %w", err)
	}
	if len(held) > 0 {
		out.printLine("以下 %d 项表决暂缓封存，备份之后的投票可能缺失；请街道在后台选择继续、延长或封存：", len(held))
	}
	for _, m := range held {
		out.printLine("  %s  %s（%s），%s 截止", m.ID, m.Title, m.ScopeLabel, shanghaiMinute(m.ClosesAt))
	}
	return out.err
}

// finishRestore does the follow-up work of restoring a backup, if the database is marked as just restored. It puts the
// unfinished votes, except practice votes, on hold (暂缓封存), so that their results are not made final automatically, and
// returns those votes. It also cancels pending bulk SMS, ends the staff's sessions and writes the audit entry. It marks
// the server as a rehearsal (演练); the last step of a restore with --replace removes that mark.
//
// Killing the restore cannot skip this work. The database is marked in the transaction that restores its rows, and a
// server calls finishRestore at every start, before it serves the application.
func finishRestore(ctx context.Context, votes *voting.Service, given config.Settings) ([]*model.Motion, error) {
	backedUpAt, err := store.ReadRestoreMark(ctx, votes.DB)
	if err != nil || backedUpAt.IsZero() {
		return nil, err
	}
	held, err := votes.HoldRestored(ctx, backedUpAt)
	if err != nil {
		return nil, err
	}
	county, _, err := config.ParseDivision(given.County, 6)
	if err != nil {
		return nil, err
	}
	// A county that was set in the console is stored only in the database.
	if err := votes.DB.Read(ctx).Raw("SELECT COALESCE(MIN(code), ?) FROM areas", county).Scan(&county).Error; err != nil {
		return nil, fmt.Errorf("read the county: %w", err)
	}
	reason := fmt.Sprintf("从 %s 的备份恢复，%d 项表决暂缓封存", shanghaiMinute(backedUpAt), len(held))
	return held, store.Tx(ctx, votes.DB, func(tx *gorm.DB) error {
		if isFirst, err := store.ClearRestoreMark(tx); err != nil || !isFirst {
			return err
		}
		if err := (&sms.Service{DB: votes.DB, Clock: votes.Clock}).CancelRestored(tx, backedUpAt); err != nil {
			return err
		}
		if err := identity.EndStaffSessions(tx); err != nil {
			return err
		}
		if err := settings.SetRehearsal(tx, votes.Vault, true); err != nil {
			return err
		}
		return votes.Audit.Record(ctx, tx, audit.Entry{Actor: identity.Console, Right: model.ManageSystem,
			Verb: "restore", ObjectType: "backup", AreaCode: county, Reason: reason})
	})
}

func shanghaiMinute(t time.Time) string { return t.In(quantity.Shanghai).Format("2006-01-02 15:04") }
