package backup

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
)

// Errors returned when a restore finds that the database still exists, but the backup cannot be used with it: the
// backup's key does not open the database, or the database holds less than the backup.
var (
	ErrOtherDatabase = errors.New("the database is not empty, and the backup's key does not open it: it is another " +
		"installation's, or its key was changed after the backup")
	ErrDatabaseBehind = errors.New("the database holds less than the backup: restore into a new one")
)

// Recovered is the result of restoring keys and uploads from a backup when the server was lost but its database
// survived. It holds that database's counts of votes and ballots, and the uploads restored or lost.
type Recovered struct {
	Votes, Ballots int64
	Uploads        int // number of uploads restored
	Lost           []model.File
}

// Recover restores the data key, the uploads and the settings for a database that survived the loss of its server. It
// overwrites no key and no upload, and may be repeated with another backup.
func Recover(ctx context.Context, from io.Reader, passphrase string, to Target) (Recovered, error) {
	opened, err := openBundle(from, passphraseIdentity(passphrase))
	if err != nil {
		return Recovered{}, err
	}
	opened.to = to
	r := &recovery{restoreRun: opened, absent: map[string]model.File{}}
	for _, step := range []func(context.Context) error{
		r.proveKey, r.findAbsent, r.readEntries, r.checkNotBehind, r.placeKey,
	} {
		if err := step(ctx); err != nil {
			return Recovered{}, err
		}
	}
	r.Lost = slices.AppendSeq(r.Lost, maps.Values(r.absent))
	slices.SortFunc(r.Lost, func(a, b model.File) int { return strings.Compare(a.ID, b.ID) })
	return r.Recovered, nil
}

type recovery struct {
	*restoreRun
	Recovered
	saved  *vault.Vault // the backup's keys
	live   *vault.Vault // the database's keys: those of an existing key file, or else the backup's
	absent map[string]model.File
}

// proveKey verifies that the database and the backup belong to the same installation. If the database's schema is up to
// date, it also verifies that no encrypted value needs a key that is unavailable.
func (r *recovery) proveKey(ctx context.Context) (err error) {
	if r.saved, err = vault.Parse(r.keys); err != nil {
		return err
	}
	r.live, err = vault.Open(r.to.KeyFile, false)
	switch {
	case errors.Is(err, vault.ErrNoKey):
		r.live = r.saved
	case err != nil:
		return err
	case !r.live.IsRelated(r.saved):
		return vault.ErrOtherKeyFile
	}
	sample, err := readSample(ctx, r.to.DB)
	if err != nil {
		return err
	}
	if _, err := r.live.Decrypt(signingKey, sample); err != nil {
		return ErrOtherDatabase
	}
	schema, err := store.ReadSchema(ctx, r.to.DB)
	if err != nil || schema.Version != schema.Known { // An older schema lacks some of the columns.
		return cmp.Or(err, schema.CheckKnown())
	}
	for _, c := range Columns { // An interrupted key rotation may have left values encrypted with a later key.
		err := c.eachEncryptedValue(ctx, r.to.DB, "1:"+r.live.Current()+":%", func(found []encryptedValue) error {
			for _, s := range found {
				if _, err := r.live.Decrypt(c.Field, s.text); errors.Is(err, vault.ErrUnknownKey) {
					return ErrOtherDatabase
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// findAbsent adds to r.absent the uploads that the database lists but the storage lacks. An upload that is in the
// storage but unreadable is added to r.Lost instead, and its file is left unchanged.
func (r *recovery) findAbsent(ctx context.Context) error {
	wanted, err := files.ListWanted(r.to.DB.Read(ctx))
	if err != nil {
		return err
	}
	for _, upload := range wanted {
		switch _, _, err := readUpload(ctx, r.to.Files, r.live, upload.ID); {
		case errors.Is(err, fs.ErrNotExist):
			r.absent[upload.ID] = upload
		case errors.Is(err, errUnreadable):
			r.Lost = append(r.Lost, upload)
		case err != nil:
			return err
		}
	}
	return nil
}

func (r *recovery) readEntries(ctx context.Context) error {
	for r.sum.Format == "" {
		name, content, err := r.nextEntry()
		if err = errors.Join(err, ctx.Err()); err != nil {
			return errors.Join(ErrCorrupt, err)
		}
		switch id, isUpload := strings.CutPrefix(name, filePrefix); {
		case isUpload:
			err = r.putBack(ctx, id, func() (string, error) { return r.saved.Decrypt(fileContent, string(content)) })
		case name == poolName:
			err = r.readPool(ctx, content)
		case name == summaryName:
			err = json.Unmarshal(content, &r.sum)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (r *recovery) readPool(ctx context.Context, content []byte) error {
	var pool poolEntry
	if json.Unmarshal(content, &pool) != nil {
		return ErrCorrupt
	}
	source, err := r.to.OpenPool()
	if err != nil {
		return err
	}
	defer source.Close()
	for _, b := range pool.Blobs {
		if err := r.putBack(ctx, b.ID, func() (string, error) { return pool.Keys.readBlob(ctx, source, b) }); err != nil {
			return err
		}
	}
	return nil
}

// putBack restores an upload if it is missing from the storage. An upload that was erased after the backup stays
// erased.
func (r *recovery) putBack(ctx context.Context, id string, read func() (string, error)) error {
	if _, isAbsent := r.absent[id]; !isAbsent {
		return nil
	}
	plain, err := read()
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, errBlobDamaged), errors.Is(err, vault.ErrUnknownKey):
		return nil // The upload stays missing and is reported as lost.
	case err != nil:
		return err
	}
	delete(r.absent, id)
	r.Uploads++
	return r.to.Files.Put(ctx, id, []byte(r.live.Encrypt(fileContent, plain)))
}

// checkNotBehind returns ErrDatabaseBehind if the database is older than the backup, as after a rollback to a snapshot.
// The database counts as older if it has fewer audit log lines, or equally many lines but fewer ballots. This works
// because the audit log only grows, and every removal of ballots adds a line to it.
func (r *recovery) checkNotBehind(ctx context.Context) error {
	var lines int64
	err := r.to.DB.Read(ctx).Raw(`SELECT (SELECT COUNT(*) FROM audit_log), (SELECT COUNT(*) FROM motions),
(SELECT COUNT(*) FROM ballots)`).Row().Scan(&lines, &r.Votes, &r.Ballots)
	if err != nil {
		return fmt.Errorf("compare the database with the backup: %w", err)
	}
	savedLines := r.sum.Tables["audit_log"].Rows
	if lines < savedLines || lines == savedLines && r.Ballots < r.sum.Tables["ballots"].Rows {
		return ErrDatabaseBehind
	}
	return nil
}

// placeKey recovers the settings and the data key from a backup. It stores the settings in the database, and then
// writes the key file if there is none. The settings come first, because a server starts as soon as the key file
// exists.
func (r *recovery) placeKey(ctx context.Context) error {
	hasTable, err := r.to.DB.HasTable(ctx, "settings")
	if err == nil && hasTable && len(r.start.Settings) > 0 {
		name, value := settings.EncodeRestored(r.start.Settings)
		err = store.Tx(ctx, r.to.DB, func(tx *gorm.DB) error { return settings.Add(tx, r.live, name, value) })
	}
	if err != nil || r.live != r.saved {
		return err
	}
	return vault.InstallKeyFile(r.to.KeyFile, r.keys)
}

// RecordRecovery writes the audit line saying that keys and uploads were restored from the named backup for an existing
// database. Unlike a full restore, this does not change the installation's ID. Like a full restore with --replace, it
// ends the staff's sessions and leaves a server that is no rehearsal.
func (s *Service) RecordRecovery(ctx context.Context, name string, r Recovered) error {
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := identity.EndStaffSessions(tx); err != nil {
			return err
		}
		if err := settings.SetRehearsal(tx, s.Vault, false); err != nil {
			return err
		}
		return s.recordForStreet(ctx, tx, audit.Entry{Actor: identity.Console, Right: model.ManageSystem,
			Verb: "restore_files", ObjectType: "backup",
			Reason: fmt.Sprintf("%s：取回文件 %d 个，丢失 %d 个", name, r.Uploads, len(r.Lost))})
	})
}
