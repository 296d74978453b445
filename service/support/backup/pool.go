package backup

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"filippo.io/age"
	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/service/support/settings"
)

// PoolFolder is the name of the folder, next to the backup files, in which incremental backups store each upload once.
// Each upload is a blob: an age file that holds its ID and content. A blob depends on neither the data key nor the
// passphrase, so it stays valid when they change.
const PoolFolder = "gongdi-uploads"

// poolKeySetting is the name prefix of the settings that store pool keys, which encrypt the uploads in incremental
// backups. The rest of the name is the ID of the server's data key and a short digest of the pool key. A new pool key
// is made when the data key is rotated, so that old keys cannot decrypt later uploads.
const poolKeySetting = "backup.pool_key."

// errBlobDamaged is returned when a blob cannot be decrypted or holds a different upload.
var errBlobDamaged = errors.New("the upload's copy in the backup is damaged")

// blob is the encrypted copy of one upload in the shared pool of incremental backups.
type blob struct {
	ID   string `json:"id"`
	Key  string `json:"key"` // the tag of its pool key
	Size int64  `json:"size"`
	// Stamp is a string made from the size and modification time of this copy and, if it is on disk, of the original
	// upload. If a later backup computes a different stamp, it re-reads both files to check for damage.
	Stamp string `json:"stamp,omitempty"`
}

func (b blob) name() string { return path.Join(PoolFolder, files.PathOf(b.ID)+"."+b.Key) }

// recheckBytes is roughly how many bytes of uploaded files and their backup copies are re-read each night to detect
// damage. A different part of the files is read each night. If there are many files, more is read, so that each is
// checked within recheckDays.
var recheckBytes int64 = 4 << 20

const recheckDays = 30

// isDueForCheck reports whether this backup copy of an upload should be re-read today to detect damage. poolBytes is
// the total size of such copies; the larger it is, the more days the checks are spread over.
func (b blob) isDueForCheck(poolBytes int64, now time.Time) bool {
	days := min(poolBytes/recheckBytes+1, recheckDays)
	return int64(crc32.ChecksumIEEE([]byte(b.ID)))%days == now.Unix()/(24*60*60)%days
}

func sumSizes(blobs []blob) (total int64) {
	return slicex.Sum(blobs, func(b blob) int64 { return b.Size })
}

// poolKeys holds the age private keys for the copies of uploaded files that incremental backups share. The map key is
// the tag that identifies each private key.
type poolKeys map[string]string

// poolEntry is the archive entry that an incremental backup holds instead of the uploaded files. It lists their
// encrypted copies in PoolFolder, and holds the keys that decrypt them.
type poolEntry struct {
	Keys  poolKeys `json:"keys"`
	Blobs []blob   `json:"uploads"`
}

func shortDigest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:6])
}

// readPoolKeys finds, among the stored settings, the keys that encrypt uploads in incremental backups. It returns them
// indexed by a short digest. Each of the server's data keys has its own such key; current is the digest of the one for
// dataKey, or "" if there is none yet.
func readPoolKeys(stored map[string]string, dataKey string) (keys poolKeys, current string) {
	keys = poolKeys{}
	for _, name := range slices.Sorted(maps.Keys(stored)) {
		if rest, is := strings.CutPrefix(name, poolKeySetting); is {
			tag := shortDigest(stored[name])
			if keys[tag] = stored[name]; rest == dataKey+"."+tag {
				current = tag
			}
		}
	}
	return keys, current
}

// ensurePoolKey returns the keys that encrypt uploads in incremental backups, indexed by a short digest, and the digest
// of the key to use for new copies. It reads them from stored, the server's settings. If there is no key for the
// server's current data key yet, it generates and saves one.
func (s *Service) ensurePoolKey(ctx context.Context, stored map[string]string) (poolKeys, string, error) {
	dataKey := s.Vault.Current()
	keys, tag := readPoolKeys(stored, dataKey)
	if tag != "" {
		return keys, tag, nil
	}
	identity, err := age.GenerateX25519Identity()
	if err != nil {
		return nil, "", fmt.Errorf("make the pool's key: %w", err)
	}
	tag = shortDigest(identity.String())
	keys[tag] = identity.String()
	return keys, tag, store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		return settings.Add(tx, s.Vault, poolKeySetting+dataKey+"."+tag, keys[tag])
	})
}

func (k poolKeys) encryptBlob(b blob, plain string) ([]byte, error) {
	identity, err := age.ParseX25519Identity(k[b.Key])
	if err != nil {
		return nil, fmt.Errorf("read the pool's key: %w", err)
	}
	return encryptText(b.ID+"\n"+plain, identity.Recipient())
}

// readBlob decrypts a blob and returns the upload's content. It returns fs.ErrNotExist if the blob is missing and
// errBlobDamaged if it is damaged.
func (k poolKeys) readBlob(ctx context.Context, from files.Objects, b blob) (string, error) {
	identity, err := age.ParseX25519Identity(k[b.Key])
	if err != nil {
		return "", fmt.Errorf("read the pool's key: %w", err)
	}
	content, err := files.ReadObject(ctx, from, b.name())
	if err != nil {
		return "", err
	}
	var text strings.Builder
	text.Grow(len(content))
	opened, err := age.Decrypt(bytes.NewReader(content), identity)
	if err == nil {
		_, err = io.Copy(&text, opened)
	}
	plain, isIt := strings.CutPrefix(text.String(), b.ID+"\n")
	if err != nil || !isIt {
		return "", fmt.Errorf("%w: %s", errBlobDamaged, b.name())
	}
	return plain, nil
}
