package roll

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
)

const motionsOfHome = `SELECT m.* FROM roll_properties p JOIN motions m ON m.id = p.motion_id
WHERE p.property_id = ? AND m.stage <> 'cancelled' ORDER BY m.published_at DESC, m.id DESC LIMIT ?`

const votersOfHome = `SELECT v.* FROM roll_properties p JOIN roll_voters v ON v.motion_id = p.motion_id
AND v.id = p.voter_id WHERE p.property_id = ?`

// HomeMotion is a motion whose voter roll includes a given home, with that home's voter.
type HomeMotion struct {
	model.Motion
	Voter model.RollVoter
}

// OfHome returns up to limit motions whose voter roll includes a home, newest first, except cancelled ones.
func (s *Service) OfHome(ctx context.Context, propertyID string, limit int) ([]HomeMotion, error) {
	db := s.DB.Read(ctx)
	var motions []model.Motion
	if err := db.Raw(motionsOfHome, propertyID, limit).Scan(&motions).Error; err != nil {
		return nil, fmt.Errorf("list the motions of home %s: %w", propertyID, err)
	}
	var voters []model.RollVoter
	if err := db.Raw(votersOfHome, propertyID).Scan(&voters).Error; err != nil {
		return nil, fmt.Errorf("find home %s on the rolls: %w", propertyID, err)
	}
	out := make([]HomeMotion, 0, len(motions))
	for _, m := range motions {
		at := slices.IndexFunc(voters, func(v model.RollVoter) bool { return v.MotionID == m.ID })
		if at >= 0 {
			out = append(out, HomeMotion{Motion: m, Voter: voters[at]})
		}
	}
	return out, nil
}

const onRollsSince = `SELECT COUNT(*) FROM roll_properties r JOIN motions m ON m.id = r.motion_id
WHERE r.property_id IN ? AND m.published_at >= ?`

// HasHomeSince reports whether one of the homes is on the voter roll of a motion published at or after since.
func HasHomeSince(tx *gorm.DB, properties []string, since time.Time) (bool, error) {
	for some := range slices.Chunk(properties, 500) {
		var n int64
		if err := tx.Raw(onRollsSince, some, since).Scan(&n).Error; err != nil {
			return false, fmt.Errorf("find homes on rolls: %w", err)
		}
		if n > 0 {
			return true, nil
		}
	}
	return false, nil
}

const votesThatStay = `SELECT m.* FROM roll_properties p JOIN motions m ON m.id = p.motion_id
WHERE p.property_id = ? AND m.stage = 'published' AND (m.count_until > ? OR m.hold_reason <> '')
ORDER BY m.closes_at, m.id`

// ListRunningVotesOfHome returns the running votes whose voter roll includes a home. In these votes, the owners at the
// time of publication keep the right to vote after a sale, unless the roll is corrected (名册更正).
func (s *Service) ListRunningVotesOfHome(ctx context.Context, propertyID string) ([]model.Motion, error) {
	return store.All[model.Motion](s.DB.Read(ctx), "the votes under way of home "+propertyID, votesThatStay, propertyID,
		s.Now())
}

const votesThatStayAfterImport = `SELECT * FROM motions WHERE stage = 'published' 
AND (count_until > ? OR hold_reason <> '') AND id IN (
  SELECT p.motion_id FROM roster_import_homes h
  JOIN property_changes c ON c.property_id = h.property_id AND c.import_id = h.import_id AND c.fields LIKE '%owners%'
  JOIN roll_properties p ON p.property_id = h.property_id WHERE h.import_id = ? AND h.changed = 1
  AND NOT EXISTS (SELECT 1 FROM roll_corrections k WHERE k.motion_id = p.motion_id AND k.status = 'proposed'
  AND INSTR(k.changes, p.property_id) > 0))
ORDER BY closes_at, id`

// ListRunningVotesOfImport returns the running votes whose voter roll includes a home whose owners were changed by the
// given import of the owners' list (业主名册). In these votes, the owners at the time of publication keep the right to
// vote. It ignores homes for which a correction is proposed.
func (s *Service) ListRunningVotesOfImport(ctx context.Context, importID string) ([]model.Motion, error) {
	return store.All[model.Motion](s.DB.Read(ctx), "the votes under way that import "+importID+" leaves as they are",
		votesThatStayAfterImport, s.Now(), importID)
}

const voterByID = "SELECT * FROM roll_voters WHERE motion_id = ? AND id = ?"

// FindVoter reads a voter of a motion's roll.
func FindVoter(tx *gorm.DB, motionID, voterID string) (*model.RollVoter, error) {
	return store.One[model.RollVoter](tx, "voter "+voterID, voterByID, motionID, voterID)
}

// LockVoter reads a voter and locks the row until the transaction ends.
func LockVoter(db *store.DB, tx *gorm.DB, motionID, voterID string) (*model.RollVoter, error) {
	return store.One[model.RollVoter](tx, "voter "+voterID, db.Locked(voterByID), motionID, voterID)
}

const homesOfVoter = "SELECT * FROM roll_properties WHERE motion_id = ? AND voter_id = ? ORDER BY position"

// HomesOf returns a voter's homes, in voter roll order.
func HomesOf(tx *gorm.DB, motionID, voterID string) ([]model.RollProperty, error) {
	return store.All[model.RollProperty](tx, "the homes of voter "+voterID, homesOfVoter, motionID, voterID)
}

const propertiesOfVoters = "SELECT * FROM roll_properties WHERE voter_id IN ? ORDER BY position"

// HomesByVoter returns the homes of the given voters, keyed by voter id. The voters may belong to different motions.
func HomesByVoter(db *gorm.DB, voters []model.RollVoter) (map[string][]model.RollProperty, error) {
	if len(voters) == 0 {
		return nil, nil
	}
	ids := slicex.Map(voters, func(v model.RollVoter) string { return v.ID })
	rows, err := store.All[model.RollProperty](db, fmt.Sprintf("the properties of %d voters", len(voters)),
		propertiesOfVoters, ids)
	return slicex.GroupBy(rows, func(p model.RollProperty) string { return p.VoterID }), err
}
