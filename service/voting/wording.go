package voting

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/service/evidence"
)

const correctionsAsStored = `SELECT reason, changes, digest_after FROM roll_corrections
WHERE motion_id = ? AND status = 'applied' ORDER BY number`

// digestWording binds what an announcement prints of scrutineers and of corrections of the roll. The
// result signs only this digest, because every voter's phone gets that text, and these name people and homes.
func (s *Service) digestWording(tx *gorm.DB, motionID string) (string, error) {
	texts, err := s.Authority.DescribeScrutineers(tx, motionID)
	if err != nil {
		return "", err
	}
	var corrections []struct{ Reason, Changes, DigestAfter string }
	if err := tx.Raw(correctionsAsStored, motionID).Scan(&corrections).Error; err != nil {
		return "", fmt.Errorf("read the corrections of motion %s: %w", motionID, err)
	}
	for _, c := range corrections {
		texts = append(texts, c.Reason, c.Changes, c.DigestAfter)
	}
	return evidence.WordingDigest(texts), nil
}

// differsFromAnnex reports whether stored rows that a result prints beside its count are not the signed ones.
func (s *Service) differsFromAnnex(db *gorm.DB, signed *signedResult, stored *records) (bool, error) {
	if signed.Annex == nil {
		return false, nil
	}
	wording, err := s.digestWording(db, signed.Motion.ID)
	return signed.Annex.Wording != wording || signed.Annex.Places != evidence.PlacesDigest(stored.voters), err
}
