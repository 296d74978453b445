// Package registry knows the estates of a street, their buildings, stairwells
// and homes, and who owns them. Its subpackages import owners' lists, bind
// residents and record representatives. A roll that a vote has frozen is a copy
// and is never touched.
package registry

import (
	"context"
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/corrections"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
)

// Service keeps the registry.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Identity *identity.Service
	Files    *files.Service
	Endings  *endings.Service
	store.Clock
	Corrections *corrections.Service
	// Voted reports whether one of the homes is on the roll of a vote that was
	// published at an instant or later.
	Voted func(tx *gorm.DB, properties []string, since time.Time) (bool, error)
	// OwnerBound runs in the transaction that verifies an owner's binding.
	OwnerBound func(tx *gorm.DB, b *model.Binding) error
	// RequestChanged runs in the transaction that replaces, decides or ends a request for a home.
	RequestChanged func(tx *gorm.DB, bindingID string) error
	// NumbersChanged runs once a transaction has stored all its changes to owners, with their ListChangedNumbers.
	// It verifies the pending requests that these numbers prove, and returns their homes.
	NumbersChanged func(ctx context.Context, tx *gorm.DB, caller model.Caller, phones []string) ([]string, error)
	// BuiltUntil is the last year of completion within the scope of the
	// renovation; zero is what the importer takes by itself.
	BuiltUntil int
}

// What personal data is sealed and looked up as.
const (
	ownerName       vault.Field = "owner.name"
	ownerNumber     vault.Field = "owner.document"
	OwnerTailField  vault.Field = "owner.document_tail"
	ownerNumberEnd  vault.Field = "owner.document_end"
	OwnerPhoneField vault.Field = "owner.phone"
	ownerPhoneEnd   vault.Field = "owner.phone_end"
	ownerAddress    vault.Field = "owner.address"
	certificate     vault.Field = "property.certificate"
	propertyNote    vault.Field = "property.note"
	PastStateField  vault.Field = "property.state"
	ListLineField   vault.Field = "roster.line"
	BoundNameField  vault.Field = "binding.name"
	BoundPhoneField vault.Field = "binding.phone"
)

// place is where a home or a binding lies, for judging who may see it.
type place struct {
	ID       string
	AreaCode string
}

// Queries by one id.
const (
	PropertyByID    = "SELECT * FROM properties WHERE id = ?"
	placeOfEstate   = "SELECT id, area_code FROM estates WHERE id = ?"
	placeOfProperty = "SELECT p.id, e.area_code FROM properties p JOIN estates e ON e.id = p.estate_id WHERE p.id = ?"
)

// RequireInArea finds a thing by its id in the caller's area; elsewhere it is not there.
func (s *Service) RequireInArea(ctx context.Context, caller model.Caller, query, id string) error {
	var p place
	err := s.DB.Read(ctx).Raw(query, id).Take(&p).Error
	if err != nil {
		return fmt.Errorf("find where %s lies: %w", id, store.NotFound(err))
	}
	if !caller.Covers(p.AreaCode) {
		return fault.ErrNotFound
	}
	return nil
}

// HasEstate refuses with not found unless an estate lies in the caller's area.
func (s *Service) HasEstate(ctx context.Context, caller model.Caller, id string) error {
	return s.RequireInArea(ctx, caller, placeOfEstate, id)
}

// HasProperty refuses with not found unless a home lies in the caller's area.
func (s *Service) HasProperty(ctx context.Context, caller model.Caller, id string) error {
	return s.RequireInArea(ctx, caller, placeOfProperty, id)
}

// Page is a part of a list.
type Page struct {
	Offset, Limit int
}
