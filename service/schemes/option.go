package schemes

import (
	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
)

const versionOnBallot = `SELECT v.* FROM schemes s JOIN scheme_versions v ON v.scheme_id = s.id
WHERE s.id = ? AND s.estate_id = ? AND s.stage = 'open' AND v.digest <> ''
AND v.version = COALESCE(NULLIF(?, 0), s.published)`

// FindForOption returns the number and digest of a published version that an option of a vote names.
func FindForOption(db *gorm.DB, estateID, id string, version int) (int, string, error) {
	v, err := store.One[model.SchemeVersion](db, "a version of scheme "+id, versionOnBallot, id, estateID, version)
	if err != nil {
		return 0, "", err
	}
	return v.Version, v.Digest, nil
}
