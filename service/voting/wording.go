package voting

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/service/evidence"
	"gongdi/service/voting/roll"
)

const correctionsAsStored = `SELECT reason, changes, digest_after FROM roll_corrections
WHERE motion_id = ? AND status = 'applied' ORDER BY number`

// digestWording returns a digest of the scrutineers and voter roll corrections that the result announcement prints. The
// signed result contains only this digest, because it is sent to every voter's phone and these details name people and
// homes.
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
	refused, err := roll.RefusedIn(tx, motionID)
	if err != nil {
		return "", err
	}
	for _, c := range refused {
		texts = append(texts, c.Answer)
		for _, change := range c.Changes {
			texts = append(texts, change.PropertyID, change.Label)
		}
	}
	return evidence.WordingDigest(texts), nil
}

// differsFromAnnex reports whether the stored scrutineers, voter roll corrections or voters' locations differ from
// their digests in the signed result. It is false for an old result without those digests.
func (s *Service) differsFromAnnex(db *gorm.DB, signed *signedResult, stored *records) (bool, error) {
	if signed.Annex == nil {
		return false, nil
	}
	wording, err := s.digestWording(db, signed.Motion.ID)
	return signed.Annex.Wording != wording || signed.Annex.Places != evidence.PlacesDigest(stored.voters), err
}
