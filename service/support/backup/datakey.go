package backup

import (
	"context"
	"errors"
	"fmt"

	"gongdi/internal/store"
	"gongdi/internal/vault"
)

const whereTheKeyIs = "put your copy of the file back (mode 0600), or run gongdi restore --replace, which keeps " +
	"this database: every backup holds the key"

// Errors returned when the data key of a database in use is missing or wrong.
var (
	ErrDataKeyMissing = errors.New("the data key is missing and this database is in use, so no new one is made; " +
		whereTheKeyIs)
	ErrDataKeyOther = errors.New("the data key is not this database's; " + whereTheKeyIs)
)

// OpenDataKey opens the key file of a database. It creates a missing file only if create is set and the database holds
// nothing encrypted.
func OpenDataKey(ctx context.Context, db *store.DB, path string, create bool) (*vault.Vault, error) {
	sample, err := readSample(ctx, db)
	if err != nil {
		return nil, err
	}
	keys, err := vault.Open(path, create && sample == "")
	if errors.Is(err, vault.ErrNoKey) && sample != "" {
		err = ErrDataKeyMissing
	} else if err == nil {
		if _, wrong := keys.Decrypt(signingKey, sample); wrong != nil {
			err = ErrDataKeyOther
		}
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return keys, nil
}

// IsInUse reports whether a database has been used, that is, whether it holds an encrypted signing key.
func IsInUse(ctx context.Context, db *store.DB) (bool, error) {
	sample, err := readSample(ctx, db)
	return sample != "", err
}

const signingKey vault.Field = "signing_key.private"

// readSample returns an encrypted value against which a data key can be tested, or "" if the database is still unused.
// The value is the private signing key, because that is the first value that an installation encrypts.
func readSample(ctx context.Context, db *store.DB) (sample string, _ error) {
	if there, err := db.HasTable(ctx, "signing_keys"); err != nil || !there {
		return "", err
	}
	return store.Value[string](db.Read(ctx), "whether the database is in use",
		"SELECT private_key FROM signing_keys LIMIT 1")
}
