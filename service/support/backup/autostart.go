package backup

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/durable"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/identity"
	"gongdi/service/support/settings"
)

const (
	// passphraseFile is the file beside the data key that holds a generated backup passphrase.
	passphraseFile = "backup-passphrase.txt"
	// passphraseFileSetting names the setting that holds the path of that file, until an administrator sets a passphrase.
	passphraseFileSetting = "backup.passphrase_file"
	// generatedWorkFactor replaces WorkFactor for a generated passphrase. Its 120 random bits cannot be guessed, so the
	// server need not spend scrypt's 256 MiB on it.
	generatedWorkFactor = 10
)

// EnsurePassphrase generates a passphrase where RunDue would, but makes no backup.
func (s *Service) EnsurePassphrase(ctx context.Context) error {
	folder, stored, err := s.readSettings(ctx)
	if err != nil || folder == "" || stored[publicSetting] != "" {
		return err
	}
	return s.autostart(ctx, stored)
}

// autostart turns automatic backups on in an installation that has accounts but no backup passphrase, because it was
// set up by command. It generates the passphrase. The next call of RunDue then makes the first backup.
func (s *Service) autostart(ctx context.Context, stored map[string]string) error {
	if !s.Autostart {
		return nil
	}
	if isSetUp, err := identity.HasAccounts(s.DB.Read(ctx)); err != nil || !isSetUp {
		return err
	}
	path, err := filepath.Abs(filepath.Join(filepath.Dir(s.KeyFile), passphraseFile))
	if err != nil {
		return err
	}
	passphrase, err := readOrCreatePassphrase(path)
	if err != nil {
		return err
	}
	values, err := newKey(passphrase, generatedWorkFactor)
	if err != nil {
		return err
	}
	values[passphraseFileSetting] = path
	if stored[IncrementalSetting] == "" { // Nobody relies on self-contained nightly files yet.
		values[IncrementalSetting] = "true"
	}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		if err := settings.Add(tx, s.Vault, publicSetting, values[publicSetting]); err != nil {
			return err
		}
		if err := settings.Save(tx, s.Vault, values); err != nil {
			return err
		}
		return s.Audit.Record(ctx, tx, audit.Entry{Actor: identity.Console, Right: model.ManageSystem,
			Verb: "set_backup_passphrase"})
	})
	if errors.Is(err, gorm.ErrDuplicatedKey) { // An administrator or another replica was first.
		return nil
	}
	if err == nil {
		slog.WarnContext(ctx, "generated a backup passphrase: copy it off this machine, or set one in the console",
			"path", path)
	}
	return err
}

// readOrCreatePassphrase returns the passphrase in the file at path, and generates one if there is no such file. It
// never replaces the file, because earlier backups may need it.
func readOrCreatePassphrase(path string) (string, error) {
	const characters = 24 // as in the passphrases that the console generates
	err := durable.WriteSecret(path, []byte(formatAsGenerated(rand.Text()[:characters])+"\n"), os.Link)
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return "", fmt.Errorf("write the backup passphrase: %w", err)
	}
	content, err := os.ReadFile(path)
	if err != nil {
		return "", fmt.Errorf("read the backup passphrase: %w", err)
	}
	passphrase := strings.TrimSpace(string(content))
	if !generated.MatchString(strings.ReplaceAll(passphrase, "-", "")) {
		return "", fmt.Errorf("%s does not hold a generated passphrase: move it away", path)
	}
	return passphrase, nil
}
