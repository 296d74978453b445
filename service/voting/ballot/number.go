package ballot

import (
	"context"
	"encoding/hex"
	"fmt"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/vote"
	"gongdi/service/voting/roll"
)

// NumberedBallot is the ballot version that a receipt number (回执号) identifies. It does not include the choice.
type NumberedBallot struct {
	VoterID string
	Version int
	Channel vote.Channel
	CastAt  time.Time            // The start of the day.
	Current bool                 // True if this version is the one that counts.
	Homes   []model.RollProperty `gorm:"-"`
}

const ballotsByNumber = `SELECT b.voter_id, b.version, b.channel, b.cast_at,
COALESCE(v.current_version = b.version, 0) AS ` + "`current`" + ` FROM ballots b
LEFT JOIN roll_voters v ON v.motion_id = b.motion_id AND v.id = b.voter_id
WHERE b.motion_id = ? AND b.digest LIKE ? ORDER BY v.position, b.version`

// FindByNumber returns the ballot versions with a receipt number (回执号), ignoring case, spaces and hyphens. Two versions
// may share a number.
func (s *Service) FindByNumber(ctx context.Context, motionID, number string) ([]NumberedBallot, error) {
	digits := strings.ToLower(strings.Join(strings.Fields(strings.ReplaceAll(number, "-", " ")), ""))
	if raw, err := hex.DecodeString(digits); err != nil || len(raw) != 4 {
		return nil, fault.InvalidField("path.number", "回执号有 8 位，由数字和字母 A 至 F 组成")
	}
	db := s.DB.Read(ctx)
	var found []NumberedBallot
	if err := db.Raw(ballotsByNumber, motionID, digits+"%").Scan(&found).Error; err != nil {
		return nil, fmt.Errorf("find a receipt number in motion %s: %w", motionID, err)
	}
	for i := range found {
		found[i].CastAt = model.HideTimeOfDay(found[i].CastAt)
		var err error
		if found[i].Homes, err = roll.HomesOf(db, motionID, found[i].VoterID); err != nil {
			return nil, err
		}
	}
	return found, nil
}
