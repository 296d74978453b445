package registry

import (
	"context"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/audit"
)

// homesRevealedADay is the most distinct homes whose contacts one account may view through RevealBuilding in 24 hours.
const homesRevealedADay = 1000

// ErrTooManyRevealed is returned when an account exceeds its daily limit for viewing whole buildings' contacts. The
// limit stops one account from copying the whole registry.
var ErrTooManyRevealed = fault.New(fault.TooMany, "too_many_revealed",
	"每个账号 24 小时内最多整栋查看 1000 户，加上本栋将超过限额；请明天再查看，急用的到房屋页面逐户查看")

// RevealedHome holds the unmasked names and phone numbers of a home's owners. It contains no ID number.
type RevealedHome struct {
	PropertyID  string            `json:"property_id"`
	Owners      []RevealedContact `json:"owners" doc:"the owners whose death is not recorded"`
	Deceased    []string          `json:"deceased,omitempty" doc:"the names of the owners whose death is recorded"`
	OtherPhones []string          `json:"other_phones,omitempty" doc:"the home's spare phone numbers, if all its owners are dead"`
	Note        string            `json:"note,omitempty" doc:"the home's remark; document and account numbers in it stay masked"`
	DeathInNote bool              `json:"death_in_note,omitempty" doc:"true if the home's remark mentions a death that is not recorded"`
}

// RevealedContact is a living owner's unmasked name and valid phone numbers. The home's spare numbers, which belong to
// no particular owner, are listed with its first living owner.
type RevealedContact struct {
	Name   string   `json:"name"`
	Phones []string `json:"phones" doc:"the owner's phone numbers, without those that are marked as wrong"`
}

// RevealBuilding returns the unmasked names and phone numbers of the owners in a building in the caller's area. It
// writes an audit entry with the reason for each home.
func (s *Service) RevealBuilding(ctx context.Context, caller model.Caller, buildingID,
	reason string) (homes []RevealedHome, _ error) {
	reason, err := CheckReason(reason)
	if err != nil {
		return nil, err
	}
	place, err := s.PlaceInArea(ctx, caller, string(model.PlaceBuilding), buildingID)
	if err != nil {
		return nil, err
	}
	line := audit.Entry{Actor: caller, Right: model.RevealPerson, Verb: "building_contacts", ObjectType: "property",
		AreaCode: place.AreaCode, Reason: reason}
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) (err error) { // not store.Do, which would store the response
		if err := s.Identity.HoldAccount(tx, caller.ID); err != nil {
			return err
		}
		if homes, err = s.readBuildingContacts(tx, place); err != nil {
			return err
		}
		return s.logWithinLimit(ctx, tx, line, homes)
	})
	if err != nil {
		return nil, err
	}
	return homes, nil
}

func (s *Service) readBuildingContacts(tx *gorm.DB, place *Place) (homes []RevealedHome, _ error) {
	var ids []string
	query := "SELECT id FROM properties p WHERE estate_id = ? AND building_id = ? AND " + NotRetired +
		" ORDER BY sort_key, id"
	if err := tx.Raw(query, place.EstateID, place.BuildingID).Scan(&ids).Error; err != nil {
		return nil, fmt.Errorf("list the homes of building %s: %w", place.BuildingID, err)
	}
	if len(ids) > homesRevealedADay {
		return nil, fault.InvalidField("path.id", fmt.Sprintf("本栋超过 %d 户，请到房屋页面逐户查看", homesRevealedADay))
	}
	states, err := s.readHomeStates(tx, ids)
	if err != nil {
		return nil, err
	}
	contacts, err := ReadContacts(tx, s.Vault, ids)
	if err != nil {
		return nil, err
	}
	hinted, err := ReadDeathHints(tx, s.Vault, ids)
	if err != nil {
		return nil, err
	}
	for _, id := range ids {
		home := RevealedHome{PropertyID: id, Note: rule.MaskRemarkDocuments(states[id].Note),
			DeathInNote: slices.Contains(hinted, id)}
		for _, o := range contacts[id].Owners {
			home.Owners = append(home.Owners, RevealedContact{Name: o.Name, Phones: o.listUnflaggedPhones()})
		}
		if err := s.addDeceased(tx, &home, states[id], contacts[id].Owners); err != nil {
			return nil, err
		}
		homes = append(homes, home)
	}
	return homes, nil
}

// listUnflaggedPhones returns the owner's phone numbers, without those that are flagged as wrong.
func (o OwnerContact) listUnflaggedPhones() (phones []string) {
	for _, n := range o.Numbers {
		if !n.Wrong {
			phones = append(phones, n.Phone)
		}
	}
	return phones
}

// addDeceased adds to h the names of the owners whose death is recorded. If all the owners are dead, it also adds the
// phone numbers that are stored for the home and not for a particular owner, except those flagged as wrong under the
// first owner.
func (s *Service) addDeceased(tx *gorm.DB, h *RevealedHome, state HomeState, living []OwnerContact) error {
	for _, o := range state.Owners {
		if !slices.ContainsFunc(living, func(c OwnerContact) bool { return c.ID == o.ID }) {
			h.Deceased = append(h.Deceased, o.Name)
		}
	}
	if len(living) > 0 || len(state.Owners) == 0 {
		return nil
	}
	holder := []OwnerContact{{ID: state.Owners[0].ID}} // the flags of spare numbers are stored under the first owner
	for _, phone := range state.SparePhones {
		holder[0].Numbers = append(holder[0].Numbers, Number{Phone: phone, Index: s.Vault.Index(OwnerPhoneField, phone)})
	}
	if err := readMarks(tx, holder); err != nil {
		return fmt.Errorf("read the marks of home %s: %w", h.PropertyID, err)
	}
	h.OtherPhones = holder[0].listUnflaggedPhones()
	return nil
}

func (s *Service) logWithinLimit(ctx context.Context, tx *gorm.DB, line audit.Entry, homes []RevealedHome) error {
	seen, err := audit.ListObjects(tx, line, s.Now().Add(-24*time.Hour))
	if err != nil {
		return err
	}
	unseen := slicex.Count(homes, func(home RevealedHome) bool { return !slices.Contains(seen, home.PropertyID) })
	if len(seen)+unseen > homesRevealedADay {
		return ErrTooManyRevealed.WithRetryAfter(time.Hour)
	}
	for _, home := range homes {
		line.ObjectID = home.PropertyID
		if err := s.Audit.Record(ctx, tx, line); err != nil {
			return err
		}
	}
	return nil
}
