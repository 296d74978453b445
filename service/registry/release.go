package registry

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/messages"
)

// LostOwners is a home with the owners that it no longer has.
type LostOwners struct {
	Property model.Property
	Owners   []string
}

const (
	namesNow    = "SELECT id, property_id, name FROM owners WHERE property_id IN ? ORDER BY property_id, position"
	namesBefore = `SELECT DISTINCT owner_id AS id, property_id, name FROM former_owners
WHERE property_id IN ? AND name <> ''`
	forgetNames = `UPDATE former_owners SET name = '' WHERE property_id IN (SELECT property_id FROM roll_properties
WHERE motion_id = ?)
AND property_id NOT IN (SELECT p.property_id FROM roll_properties p JOIN motions m ON m.id = p.motion_id
WHERE m.stage = 'published' AND m.id <> ?)`
)

// OwnersEver are the owners of some homes with their sealed names: those of
// today first, then those of before whom a vote under way still knows.
func OwnersEver(tx *gorm.DB, homes []string) ([]model.Owner, error) {
	var now, before []model.Owner
	if err := errors.Join(tx.Raw(namesNow, homes).Scan(&now).Error,
		tx.Raw(namesBefore, homes).Scan(&before).Error); err != nil {
		return nil, fmt.Errorf("read the owners of homes: %w", err)
	}
	return slices.Concat(now, before), nil
}

// ForgetFormerNames drops the names of former owners that were kept for the
// papers of a vote that is over.
func ForgetFormerNames(tx *gorm.DB, motionID string) error {
	if err := tx.Exec(forgetNames, motionID, motionID).Error; err != nil {
		return fmt.Errorf("forget the former owners of motion %s: %w", motionID, err)
	}
	return nil
}

const (
	tiesToGone = `SELECT * FROM bindings WHERE property_id IN ? AND status = 'verified' AND relation = 'owner'
AND (owner_id IN ? OR owner_id = '')`
	representationsOfResident = `SELECT id, property_id FROM representations
WHERE property_id IN ? AND (owner_id = '' OR owner_id IN ?) AND status = 'active' ORDER BY id`
	endTheirs   = "UPDATE representations SET status = 'ended', ended_at = ?, reason = '产权人有变动' WHERE id IN ?"
	textReopend = "名册上您房子的产权人变了，请等社区重新核实\n%s。"
)

// RemoveOwners removes the owners that homes no longer have. Who was bound as one of
// them, or as nobody by name, has to be looked at again by the community, and is told. It gives what
// ended so, by home.
func (s *Service) RemoveOwners(tx *gorm.DB, lost []LostOwners) (map[string]ReopenedTies, error) {
	labels, ended := map[string]string{}, map[string]ReopenedTies{}
	var homes, owners []string
	for _, l := range lost {
		if len(l.Owners) > 0 {
			labels[l.Property.ID] = l.Property.Label
			homes, owners = append(homes, l.Property.ID), append(owners, l.Owners...)
		}
	}
	for some := range slices.Chunk(owners, BatchSize) {
		if err := errors.Join(tx.Exec(forgetFormer, some).Error, tx.Exec(insertFormerOwners, s.Now(), s.Now(),
			some).Error); err != nil {
			return nil, fmt.Errorf("keep who votes under way belong to: %w", err)
		}
		if err := tx.Exec(dropOwners, some).Error; err != nil {
			return nil, fmt.Errorf("remove owners: %w", err)
		}
	}
	if len(homes) == 0 {
		return ended, nil
	}
	var represented []struct{ ID, PropertyID string }
	if err := tx.Raw(representationsOfResident, homes, owners).Scan(&represented).Error; err != nil {
		return nil, fmt.Errorf("find representations of former owners: %w", err)
	}
	var ids []string
	for _, r := range represented {
		ids = append(ids, r.ID)
		of := ended[r.PropertyID]
		of.Representations = append(of.Representations, r.ID)
		ended[r.PropertyID] = of
	}
	if len(ids) > 0 {
		if err := tx.Exec(endTheirs, s.Now(), ids).Error; err != nil {
			return nil, fmt.Errorf("end representations of former owners: %w", err)
		}
	}
	var ties []model.Binding
	if err := tx.Raw(tiesToGone, homes, owners).Scan(&ties).Error; err != nil {
		return nil, fmt.Errorf("find bindings of former owners: %w", err)
	}
	ids = nil
	for _, b := range ties {
		ids = append(ids, b.ID)
		of := ended[b.PropertyID]
		of.Bindings = append(of.Bindings, reopenedBinding{
			ID: b.ID, ResidentID: b.ResidentID, OwnerID: b.OwnerID, Proof: b.Proof, RepresentationID: b.RepresentationID,
			UntilAt: b.UntilAt, DecidedBy: b.DecidedBy, DecidedAt: b.DecidedAt,
		})
		ended[b.PropertyID] = of
		told := NewNotification(messageReopened, b.ID, fmt.Sprintf(textReopend, labels[b.PropertyID]))
		if err := messages.Send(tx, []string{b.ResidentID}, told, s.Now()); err != nil {
			return nil, err
		}
	}
	if len(ids) > 0 {
		if err := tx.Exec(reopenTies, ids).Error; err != nil {
			return nil, fmt.Errorf("reopen bindings of former owners: %w", err)
		}
	}
	return ended, nil
}

// ReopenedTies is what a change of owners ended at one home, so that it can be
// renewed when the change is taken back.
type ReopenedTies struct {
	Bindings        []reopenedBinding `json:"bindings,omitempty"`
	Representations []string          `json:"representations,omitempty"`
}

type reopenedBinding struct {
	ID               string      `json:"id"`
	ResidentID       string      `json:"resident_id"`
	OwnerID          string      `json:"owner_id"`
	Proof            model.Proof `json:"proof"`
	RepresentationID string      `json:"representation_id,omitempty"`
	UntilAt          *time.Time  `json:"until_at,omitempty"`
	DecidedBy        string      `json:"decided_by,omitempty"`
	DecidedAt        *time.Time  `json:"decided_at,omitempty"`
}

// ToJSON is empty when nothing ended.
func (t ReopenedTies) ToJSON() (string, error) {
	if len(t.Bindings)+len(t.Representations) == 0 {
		return "", nil
	}
	text, err := json.Marshal(t)
	if err != nil {
		return "", fmt.Errorf("write down what ended with former owners: %w", err)
	}
	return string(text), nil
}

// SaveOwners stores the owners of revised homes.
func (s *Service) SaveOwners(tx *gorm.DB, revisions ...*Revision) error {
	return s.saveOwners(tx, revisions)
}
