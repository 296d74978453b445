package roll

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/evidence"
	"gongdi/service/voting/motion"
)

const (
	dropHome  = "DELETE FROM roll_properties WHERE motion_id = ? AND property_id = ?"
	dropVoter = "DELETE FROM roll_voters WHERE motion_id = ? AND id = ?"
	// placeOfHome selects the position at which a home is inserted into a voter roll (表决名册): directly after the homes that
	// precede it in door-to-door order.
	placeOfHome = `SELECT COALESCE(MAX(h.position), 0) + 1 FROM roll_properties h JOIN properties p ON p.id = h.property_id
JOIN properties own ON own.id = ? WHERE h.motion_id = ? AND p.sort_key < own.sort_key`
	moveHomes = "UPDATE roll_properties SET position = position + 1 WHERE motion_id = ? AND position >= ?"
	// placeOfVoter selects the position at which a voter is inserted into a voter roll (表决名册). That is directly after the
	// last voter who has a home that sorts before the given home.
	placeOfVoter = `SELECT COALESCE(MAX(v.position), 0) + 1 FROM roll_voters v
JOIN roll_properties h ON h.motion_id = v.motion_id AND h.voter_id = v.id
JOIN properties p ON p.id = h.property_id JOIN properties own ON own.id = ?
WHERE v.motion_id = ? AND p.sort_key < own.sort_key`
	makeRoom   = "UPDATE roll_voters SET position = position + 1 WHERE motion_id = ? AND position >= ?"
	renewVoter = `UPDATE roll_voters SET building = ?, unit = ?, owners_masked = ?, area = ?, incomplete = ?
WHERE motion_id = ? AND id = ?`
	endDisputes = `UPDATE disputes SET status = 'withdrawn', ended_at = ?
WHERE motion_id = ? AND voter_id = ? AND status = 'open'`
)

// releasePapers retracts the papers of each voter who leaves the roll while one of her homes stays on it.
func (s *Service) releasePapers(tx *gorm.DB, p *correctionPlan, staffID string) error {
	remains := map[string]bool{}
	for _, h := range p.standing {
		remains[h.VoterID] = true
	}
	var replaced []string
	for _, h := range p.before {
		if _, isOnRoll := p.standing[h.PropertyID]; isOnRoll && !remains[h.VoterID] {
			replaced = append(replaced, h.VoterID)
		}
	}
	for _, id := range slicex.SortUnique(replaced) {
		row, err := FindVoter(tx, p.motion.ID, id)
		if err != nil {
			return err
		}
		if err := s.RetractPapers(tx, staffID, row); err != nil {
			return err
		}
	}
	return nil
}

// applyPlan updates the voter roll's rows according to a correction plan: first the homes, then the affected voters.
func (s *Service) applyPlan(tx *gorm.DB, p *correctionPlan, correctionID string) error {
	made := p.assignVoterIDs()
	for _, c := range p.changes {
		if err := tx.Exec(dropHome, p.motion.ID, c.PropertyID).Error; err != nil {
			return fmt.Errorf("redraw home %s: %w", c.PropertyID, err)
		}
		home, on := p.standing[c.PropertyID]
		if !on {
			continue
		}
		home.MotionID, home.Position = p.motion.ID, p.placeOf(c.PropertyID)
		if home.Position == 0 {
			if err := makePlace(tx, p, &home); err != nil {
				return fmt.Errorf("place home %s: %w", c.PropertyID, err)
			}
		}
		p.standing[c.PropertyID] = home
		if err := tx.Create(&home).Error; err != nil {
			return fmt.Errorf("redraw home %s: %w", c.PropertyID, err)
		}
	}
	for _, id := range p.touchedVoters() {
		if err := s.redrawVoter(tx, p, id, correctionID, slices.Contains(made, id)); err != nil {
			return fmt.Errorf("redraw voter %s: %w", id, err)
		}
	}
	return nil
}

// makePlace assigns an added home its position in door-to-door order, and shifts the later homes.
func makePlace(tx *gorm.DB, p *correctionPlan, home *model.RollProperty) error {
	if err := tx.Raw(placeOfHome, home.PropertyID, home.MotionID).Scan(&home.Position).Error; err != nil {
		return err
	}
	for i := range p.before {
		if p.before[i].Position >= home.Position {
			p.before[i].Position++
		}
	}
	for id, other := range p.standing {
		if other.Position >= home.Position {
			other.Position++
			p.standing[id] = other
		}
	}
	return tx.Exec(moveHomes, home.MotionID, home.Position).Error
}

func (s *Service) redrawVoter(tx *gorm.DB, p *correctionPlan, id, correctionID string, isNew bool) error {
	own := p.homesOf(id)
	if len(own) == 0 {
		return s.strikeVoter(tx, p.motion.ID, id, correctionID)
	}
	row := model.RollVoter{MotionID: p.motion.ID, ID: id}
	describeVoter(&row, own, p.owners)
	if !isNew {
		return tx.Exec(renewVoter, row.Building, row.Unit, row.OwnersMasked, row.Area, row.Incomplete, row.MotionID, id).Error
	}
	place := 0
	if err := tx.Raw(placeOfVoter, own[0].PropertyID, row.MotionID).Scan(&place).Error; err != nil {
		return err
	}
	if err := tx.Exec(makeRoom, row.MotionID, place).Error; err != nil {
		return err
	}
	row.Position, row.Ref = place, evidence.NewRef()
	return tx.Create(&row).Error
}

// strikeVoter removes a voter who has no homes left from the voter roll. The voter's ballots stay stored.
func (s *Service) strikeVoter(tx *gorm.DB, motionID, id, correctionID string) error {
	struck := model.StruckVoter{MotionID: motionID, ID: id, CorrectionID: correctionID}
	if err := tx.Raw("SELECT ref FROM roll_voters WHERE motion_id = ? AND id = ?", motionID,
		id).Scan(&struck.Ref).Error; err != nil {
		return err
	}
	if err := tx.Create(&struck).Error; err != nil {
		return err
	}
	if err := tx.Exec(endDisputes, s.Now(), motionID, id).Error; err != nil {
		return err
	}
	return tx.Exec(dropVoter, motionID, id).Error
}

// saveCorrection stores an applied correction with the roll lines that changed, and updates the motion's roll digest
// and totals.
func (s *Service) saveCorrection(tx *gorm.DB, caller model.Caller, m *model.Motion, c *model.RollCorrection, before,
	after []evidence.RollLine) error {
	var applied int
	var incomplete int
	err := errors.Join(
		tx.Raw("SELECT COUNT(*) FROM roll_corrections WHERE motion_id = ? AND status = 'applied'", m.ID).Scan(&applied).Error,
		tx.Raw("SELECT COUNT(*) FROM roll_properties WHERE motion_id = ? AND incomplete <> ''", m.ID).Scan(&incomplete).Error,
	)
	if err != nil {
		return fmt.Errorf("count the corrections of motion %s: %w", m.ID, err)
	}
	struck, errBefore := json.Marshal(linesNotIn(before, after))
	placed, errAfter := json.Marshal(linesNotIn(after, before))
	if err := errors.Join(errBefore, errAfter); err != nil {
		return fmt.Errorf("write correction %s: %w", c.ID, err)
	}
	now := s.Now()
	c.Number, c.Status, c.DecidedBy, c.DecidedAt = applied+1, model.CorrectionApplied, caller.ID, &now
	c.LinesBefore, c.LinesAfter = string(struck), string(placed)
	c.DigestBefore, c.DigestAfter = m.RollDigest, evidence.RollDigest(m.ID, after)
	m.RollDigest, m.RollHeads, m.RollArea, m.RollIncomplete, m.UpdatedAt = c.DigestAfter, int64(len(after)), 0, incomplete,
		now
	for _, l := range after {
		m.RollArea += quantity.Area(l.Area)
	}
	return errors.Join(saveCorrection(tx, c), motion.Save(tx, m))
}

// linesNotIn returns the lines that have no identical line in others.
func linesNotIn(lines, others []evidence.RollLine) []evidence.RollLine {
	known := slicex.Set(others)
	return slices.DeleteFunc(slices.Clone(lines), func(l evidence.RollLine) bool { return known[l] })
}
