package ballot

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
)

const (
	ballotMAC      vault.Field = "ballot.mac"
	voidedVersions vault.Field = "voided_ballot.versions"
)

// MAC authenticates a version: its digest, which binds all that the evidence says of it, and
// whose ballot it is and who cast it, which the evidence leaves out.
func MAC(v *vault.Vault, b *model.Ballot) string {
	return v.Index(ballotMAC,
		strings.Join([]string{b.Digest, b.VoterID, b.ResidentID, b.StaffID, b.GrantID, b.RepresentationID}, "\n"))
}

const (
	setMAC         = "UPDATE ballots SET mac = ? WHERE motion_id = ? AND voter_id = ? AND version = ?"
	deleteVersions = "DELETE FROM ballots WHERE motion_id = ? AND voter_id = ?"
	// A dispute names its version, and versions count from 1 again.
	detachDisputes = `UPDATE disputes SET version = 0, ended_at = COALESCE(ended_at, ?),
status = CASE WHEN status = 'open' THEN 'withdrawn' ELSE status END WHERE motion_id = ? AND voter_id = ?`
)

// AuthenticateAll gives every stored version of a locked motion its MAC, whoever wrote it, and
// returns how many there are. It is for the upgrade alone.
func (s *Service) AuthenticateAll(tx *gorm.DB, motionID string) (int64, error) {
	var versions []model.Ballot
	if err := tx.Raw("SELECT * FROM ballots WHERE motion_id = ?", motionID).Scan(&versions).Error; err != nil {
		return 0, fmt.Errorf("read the ballots of motion %s: %w", motionID, err)
	}
	for i := range versions {
		b := &versions[i]
		if err := tx.Exec(setMAC, MAC(s.Vault, b), motionID, b.VoterID, b.Version).Error; err != nil {
			return 0, fmt.Errorf("authenticate a ballot of motion %s: %w", motionID, err)
		}
	}
	return int64(len(versions)), nil
}

// Void moves all versions of a voter's ballot out of the count into voided_ballots, so that the
// voter can vote anew. The caller has locked the motion. An earlier version does not
// count again: whoever spoils a later one must not bring it back.
func (s *Service) Void(tx *gorm.DB, voided model.VoidedBallot, onRoll bool) error {
	motionID, voterID := voided.MotionID, voided.VoterID
	versions, err := readBallots(tx, motionID, voterID)
	if err != nil {
		return err
	}
	for i := range versions {
		s.decryptForArchive(&versions[i])
	}
	text, err := json.Marshal(versions)
	if err != nil {
		return fmt.Errorf("write the voided ballot of voter %s: %w", voterID, err)
	}
	voided.ID, voided.Versions = store.NewID(), s.Vault.Seal(voidedVersions, string(text))
	err = errors.Join(
		tx.Create(&voided).Error,
		tx.Exec(deleteVersions, motionID, voterID).Error,
		tx.Exec(detachDisputes, voided.VoidedAt, motionID, voterID).Error,
	)
	if err != nil {
		return fmt.Errorf("void the ballot of voter %s: %w", voterID, err)
	}
	if !onRoll {
		return nil
	}
	blank := store.RowUpdate{ParentID: motionID, ID: voterID, Values: []any{"", "", "", false, 0, 0, 0, 0}}
	if err := store.UpdateRows(tx, "roll_voters", "motion_id", voterColumns, []store.RowUpdate{blank}); err != nil {
		return fmt.Errorf("reset voter %s: %w", voterID, err)
	}
	return s.updateAnswers(tx, &model.RollVoter{MotionID: motionID, ID: voterID})
}

// decryptForArchive opens a version's encrypted texts, because key rotation does not look into the
// archive's JSON. A text that does not open stays as it was found.
func (s *Service) decryptForArchive(b *model.Ballot) {
	for field, text := range map[vault.Field]*string{
		ballotComment: &b.Comment, ballotProxy: &b.Proxy, ballotWitnesses: &b.Witnesses,
	} {
		if plain, err := s.Vault.Reveal(field, *text); err == nil {
			*text = plain
		}
	}
}

// LastCastAt returns when the latest version of a motion was recorded, up to an instant; zero for none.
func LastCastAt(tx *gorm.DB, motionID string, until time.Time) (time.Time, error) {
	var last model.Ballot
	err := tx.Raw("SELECT cast_at FROM ballots WHERE motion_id = ? AND cast_at <= ? ORDER BY cast_at DESC LIMIT 1",
		motionID, until).Scan(&last).Error
	if err != nil {
		return time.Time{}, fmt.Errorf("find the last ballot of motion %s: %w", motionID, err)
	}
	return last.CastAt, nil
}
