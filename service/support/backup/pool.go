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
	"gongdi/internal/store"
	"gongdi/service/support/settings"
)

// PoolFolder lies beside the nightly files and holds each upload once, as a blob: an age file of its id
// and its content. A blob does not depend on the data key or the passphrase, so it outlives both.
const PoolFolder = "gongdi-uploads"

// poolKeySetting begins the name of a stored pool key; the data key of its time and its tag follow.
// Each data key gets a new one, so that whoever knew the old keys reads no later upload.
const poolKeySetting = "backup.pool_key."

// errBlobDamaged says that a blob does not decrypt, or holds another upload.
var errBlobDamaged = errors.New("the upload's copy in the backup is damaged")

// blob is an upload in the pool.
type blob struct {
	ID   string `json:"id"`
	Key  string `json:"key"` // the tag of its pool key
	Size int64  `json:"size"`
	// Stamp holds the sizes and modification times of upload and blob when both were last checked.
	Stamp string `json:"stamp,omitempty"`
}

func (b blob) name() string { return path.Join(PoolFolder, files.PathOf(b.ID)+"."+b.Key) }

// Uploads and blobs are read again in turn: about recheckBytes a night, and each within recheckDays.
var recheckBytes int64 = 4 << 20

const recheckDays = 30

// isDueForCheck reports whether it is the blob's turn, in a pool of so many bytes.
func (b blob) isDueForCheck(poolBytes int64, now time.Time) bool {
	days := min(poolBytes/recheckBytes+1, recheckDays)
	return int64(crc32.ChecksumIEEE([]byte(b.ID)))%days == now.Unix()/(24*60*60)%days
}

func sumSizes(blobs []blob) (total int64) {
	for _, b := range blobs {
		total += b.Size
	}
	return total
}

// poolKeys are age identities by their tags.
type poolKeys map[string]string

// poolEntry is what a backup holds instead of its uploads.
type poolEntry struct {
	Keys  poolKeys `json:"keys"`
	Blobs []blob   `json:"uploads"`
}

func shortDigest(text string) string {
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:6])
}

// readPoolKeys returns the stored pool keys, and the tag of a data key's own, if it has one.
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

// ensurePoolKey is readPoolKeys for the current data key; it makes and stores a missing pool key.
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

// readBlob returns the content of a blob's upload; fs.ErrNotExist or errBlobDamaged where it is lost.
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
