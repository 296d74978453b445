package registry

import (
	"context"
	"fmt"
	"strings"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

const reasonLimit = 500

// CheckReason validates the reason that a user entered for an action, and returns it trimmed. It must be non-empty and
// at most 500 characters.
func CheckReason(reason string) (string, error) {
	reason = strings.TrimSpace(reason)
	switch {
	case reason == "":
		return "", fault.InvalidField("body.reason", "请填写理由")
	case len([]rune(reason)) > reasonLimit:
		return "", fault.InvalidField("body.reason", "理由最多 500 个字")
	}
	return reason, nil
}

// RevealedHomeData holds the unmasked owners, certificate number and remark of a home.
type RevealedHomeData struct {
	Owners      []RevealedOwner `json:"owners"`
	Certificate string          `json:"certificate"`
	Note        string          `json:"note"`
	OtherPhones []string        `json:"other_phones,omitempty" doc:"the home's additional phone numbers in the owners' list, without those of sellers"`
}

// RevealedOwner is an owner with unmasked personal data, as Reveal returns it.
type RevealedOwner struct {
	ID           string            `json:"id"`
	Kind         model.OwnerKind   `json:"kind" enum:"@owner_kind"`
	Name         string            `json:"name"`
	Document     string            `json:"document"`
	DocumentKind rule.DocumentKind `json:"document_kind" enum:"@document_kind,"`
	Phone        string            `json:"phone"`
	Share        string            `json:"share"`
	Address      string            `json:"address,omitempty" doc:"the owner's postal address"`
}

// Reveal returns the unmasked personal data of one home's owners. It records the caller and the reason in the audit
// log.
func (s *Service) Reveal(ctx context.Context, caller model.Caller,
	propertyID, reason string) (RevealedHomeData, error) {
	reason, err := CheckReason(reason)
	if err != nil {
		return RevealedHomeData{}, err
	}
	if err := s.CheckPropertyInArea(ctx, caller, propertyID); err != nil {
		return RevealedHomeData{}, err
	}
	var out RevealedHomeData
	err = store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		var p model.Property
		if err := tx.Raw(PropertyByID, propertyID).Take(&p).Error; err != nil {
			return fmt.Errorf("reveal home %s: %w", propertyID, err)
		}
		r, err := s.readRevision(tx, p)
		if err != nil {
			return err
		}
		h := r.Before
		out = RevealedHomeData{Certificate: h.Certificate, Note: h.Note, OtherPhones: h.SparePhones}
		for _, o := range h.Owners {
			out.Owners = append(out.Owners, RevealedOwner{
				ID: o.ID, Kind: o.Kind, Name: o.Name, Document: o.Document, DocumentKind: o.DocumentKind, Phone: o.Phone,
				Share: o.ShareText(), Address: o.Address,
			})
		}
		return s.AuditHome(ctx, tx, caller, model.RevealPerson, &p, "owners", reason)
	})
	return out, err
}

// AreaOf returns the area code of an estate.
func (s *Service) AreaOf(tx *gorm.DB, estateID string) (string, error) {
	var p place
	if err := tx.Raw(placeOfEstate, estateID).Take(&p).Error; err != nil {
		return "", fmt.Errorf("find the area of estate %s: %w", estateID, err)
	}
	return p.AreaCode, nil
}
