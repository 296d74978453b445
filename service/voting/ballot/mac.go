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

// MAC returns the authentication code of a ballot version. The code covers the version's digest, and so every field of
// the version that is published in the evidence bundle (证据包). It also covers unpublished IDs, such as those of the
// voter and of the person who cast the ballot.
func MAC(v *vault.Vault, b *model.Ballot) string {
	return v.Index(ballotMAC,
		strings.Join([]string{b.Digest, b.VoterID, b.ResidentID, b.StaffID, b.GrantID, b.RepresentationID}, "\n"))
}

// IsAuthentic reports whether a stored ballot version's fields still have its digest, and whether its MAC is right. ref
// is the voter's reference on the voter roll.
func IsAuthentic(v *vault.Vault, b *model.Ballot, ref string) bool {
	return VersionOf(b, ref).Digest() == b.Digest && MAC(v, b) == b.MAC
}

const (
	setMAC         = "UPDATE ballots SET mac = ? WHERE motion_id = ? AND voter_id = ? AND version = ?"
	deleteVersions = "DELETE FROM ballots WHERE motion_id = ? AND voter_id = ?"
	// detachDisputes is the SQL that ends the co-owners' disputes (共有人异议) over a voter's ballot when that ballot is voided
	// (作废). It also clears the ballot version number stored in each dispute. The voter's next ballot is numbered 1 again,
	// so the old number could refer to the wrong ballot.
	detachDisputes = `UPDATE disputes SET version = 0, ended_at = COALESCE(ended_at, ?),
status = CASE WHEN status = 'open' THEN 'withdrawn' ELSE status END WHERE motion_id = ? AND voter_id = ?`
)

// AuthenticateAll computes and stores the MAC of every ballot version of a locked motion, and returns the number of
// versions. It trusts the stored rows, so only the one-time migration (voting.Service.Upgrade) may call it.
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

// Void invalidates a voter's ballot (作废), so that it no longer counts and the voter can vote again while voting is
// open. It moves all versions of the ballot to voided_ballots. If earlier versions stayed, somebody could make one of
// them count again by corrupting the latest. If onRoll is true, it also clears the ballot fields of the voter's row on
// the voter roll. The caller must have locked the motion.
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
	voided.ID, voided.Versions = store.NewID(), s.Vault.Encrypt(voidedVersions, string(text))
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

// decryptForArchive decrypts a ballot version's Comment, Proxy and Witnesses in place, before the version is archived
// as JSON. Key rotation does not re-encrypt values inside that JSON, so they would become unreadable. A field that
// cannot be decrypted is left unchanged.
func (s *Service) decryptForArchive(b *model.Ballot) {
	for field, text := range map[vault.Field]*string{
		ballotComment: &b.Comment, ballotProxy: &b.Proxy, ballotWitnesses: &b.Witnesses,
	} {
		if plain, err := s.Vault.Decrypt(field, *text); err == nil {
			*text = plain
		}
	}
}

// LastCastAt returns the time of a motion's latest ballot version that was recorded no later than until, or the zero
// time if there is none.
func LastCastAt(tx *gorm.DB, motionID string, until time.Time) (time.Time, error) {
	last, err := store.Value[model.Ballot](tx, "the last ballot of motion "+motionID,
		"SELECT cast_at FROM ballots WHERE motion_id = ? AND cast_at <= ? ORDER BY cast_at DESC LIMIT 1", motionID, until)
	return last.CastAt, err
}
