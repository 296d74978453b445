package backup

import (
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/settings"
)

// replacedSetting, followed by an installation's id, stores the RestorePoint from which it was replaced.
const replacedSetting = "backup.replaced."

const (
	backUpAction  = string(model.ManageSystem) + ".back_up"
	restoreAction = string(model.ManageSystem) + ".restore"
)

// RestorePoint is the backup that a database was restored from.
type RestorePoint struct {
	Name string    `json:"name"`
	At   time.Time `json:"at"`
}

// installation is a database between two restores. Its id is a digest of the signing key or, after a
// restore, of that restore's audit line. So replicas share it, a rehearsal does not, and a database of
// an earlier release has one before it is migrated.
type installation struct {
	id        string
	ancestors []string                // those that it was restored from, the oldest first
	replaced  map[string]RestorePoint // the ancestors that it succeeds, with no rehearsal between
	recorded  map[recordedFile]string // who wrote each backup that the database knows of
	poolKeys  poolKeys
	restoring bool // a restore is unfinished, so the id is not final
}

type recordedFile struct {
	name string
	size int64
}

func (s *Service) readInstallation(ctx context.Context) (*installation, error) {
	var signingKey string
	err := s.DB.Read(ctx).Raw("SELECT public_key FROM signing_keys ORDER BY created_at LIMIT 1").Scan(&signingKey).Error
	if err != nil {
		return nil, fmt.Errorf("identify the installation: %w", err)
	}
	self := &installation{id: shortDigest(signingKey), replaced: map[string]RestorePoint{},
		recorded: map[recordedFile]string{}}
	if err := self.replayHistory(ctx, s.DB); err != nil {
		return nil, err
	}
	stored, err := settings.Load(ctx, s.DB, s.Vault)
	if err != nil {
		return nil, err
	}
	self.poolKeys, _ = readPoolKeys(stored, "")
	for _, id := range slices.Backward(self.ancestors) {
		text := stored[replacedSetting+id]
		if text == "" {
			break
		}
		var point RestorePoint
		if err := json.Unmarshal([]byte(text), &point); err != nil {
			return nil, fmt.Errorf("read how installation %s was replaced: %w", id, err)
		}
		self.replaced[id] = point
	}
	return self, nil
}

// replayHistory follows backups and restores in the audit log's order, which no clock changes.
func (n *installation) replayHistory(ctx context.Context, db *store.DB) error {
	var rows []model.Backup
	if err := db.Read(ctx).Raw("SELECT number, path, size FROM backups WHERE path <> ''").Scan(&rows).Error; err != nil {
		return fmt.Errorf("list the recorded backups: %w", err)
	}
	byNumber := map[string]recordedFile{}
	for _, row := range rows {
		byNumber[strconv.FormatInt(row.Number, 10)] = recordedFile{filepath.Base(row.Path), row.Size}
	}
	var lines []model.AuditEntry
	err := db.Read(ctx).Raw(`SELECT id, action, object_id FROM audit_log
WHERE object_type = 'backup' AND action IN (?, ?) AND outcome = 'done' ORDER BY number = 0, number, id`,
		backUpAction, restoreAction).Scan(&lines).Error
	if err != nil {
		return fmt.Errorf("list backups and restores: %w", err)
	}
	for _, line := range lines {
		if line.Action == restoreAction {
			n.addRestore(line.ID)
		} else {
			n.recorded[byNumber[line.ObjectID]] = n.id
		}
	}
	unfinished, err := store.ReadRestoreMark(ctx, db)
	if n.restoring = !unfinished.IsZero(); n.restoring {
		n.addRestore(n.id + unfinished.String())
	}
	return err
}

func (n *installation) addRestore(seed string) {
	n.ancestors = append(n.ancestors, n.id)
	n.id = shortDigest(seed)
}

// findWriter returns the id of the installation that wrote a backup; empty if that is unknown.
func (n *installation) findWriter(b Stored) string {
	if b.writer != "" {
		return b.writer
	}
	for id, point := range n.replaced {
		if point.Name == b.Name { // no backup holds the record of itself
			return id
		}
	}
	return n.recorded[recordedFile{b.Name, b.Size}]
}

// isOrReplaces reports whether an id is this installation's, or that of a server which it replaced.
func (n *installation) isOrReplaces(id string) bool {
	_, replaces := n.replaced[id]
	return id == n.id || replaces
}

// ownsBackup reports whether a backup is this installation's to copy and to remove. What a replaced
// server wrote after the restored instant is not: it holds data that is nowhere else.
func (n *installation) ownsBackup(b Stored) bool {
	writer := n.findWriter(b)
	return writer == n.id || !b.At.After(n.replaced[writer].At) || b.Size == 0
}

// SubfolderPrefix begins the name of the subfolder that an installation uses in another's folder.
const SubfolderPrefix = "installation-"

func (n *installation) subfolderIn(folder string) string {
	return filepath.Join(folder, SubfolderPrefix+n.id)
}
