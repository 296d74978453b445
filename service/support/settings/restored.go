package settings

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

// restoredPrefix, followed by an id, stores the server's settings that a restore found in its backup.
// They stay until this server's agree with them or are accepted.
const restoredPrefix = "restored."

// Difference is a setting that had another value in a restored backup. Secrets are hidden.
type Difference struct {
	Name   string `json:"name"`
	Backup string `json:"backup"`
	Here   string `json:"here"`
}

// EncodeRestored returns the name and the value under which a restore stores a backup's settings.
func EncodeRestored(values map[string]string) (name, value string) {
	encoded := url.Values{}
	for setting, text := range values {
		encoded.Set(setting, text)
	}
	return restoredPrefix + store.NewID(), encoded.Encode()
}

// FindRestored returns the settings of restored backups. Where a server was restored again before
// it got its settings back, the earlier values prevail, unless they are empty.
func FindRestored(stored map[string]string) map[string]string {
	values := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		if !strings.HasPrefix(name, restoredPrefix) {
			continue
		}
		encoded := (&url.URL{RawQuery: stored[name]}).Query()
		for setting := range encoded {
			values[setting] = cmp.Or(values[setting], encoded.Get(setting))
		}
	}
	return values
}

// ReplaceRestored forgets the settings of restored backups, except those that remain.
func ReplaceRestored(tx *gorm.DB, keys *vault.Vault, remain map[string]string) error {
	if err := tx.Exec("DELETE FROM settings WHERE name LIKE ?", restoredPrefix+"%").Error; err != nil {
		return fmt.Errorf("forget the settings of the backup: %w", err)
	}
	if len(remain) == 0 {
		return nil
	}
	name, value := EncodeRestored(remain)
	return Add(tx, keys, name, value)
}
