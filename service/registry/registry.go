// Package registry stores the estates of a street, their buildings, stairwells and homes, and the homes' owners. Its
// subpackages import owners' lists, bind residents and record representatives. A vote's frozen voter roll (表决名册) is a
// copy, which this package never changes.
package registry

import (
	"context"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/files"
	"gongdi/internal/store"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/support/audit"
	"gongdi/service/support/corrections"
	"gongdi/service/support/endings"
	"gongdi/service/support/identity"
)

// Service reads and changes the registry of estates, homes and owners.
type Service struct {
	DB       *store.DB
	Vault    *vault.Vault
	Audit    *audit.Log
	Identity *identity.Service
	Files    *files.Service
	Endings  *endings.Service
	store.Clock
	Corrections *corrections.Service
	Hooks
	// BuiltUntil is the server's setting for the latest year of completion that makes an estate eligible for renewal. A
	// year in the county's profile takes precedence. If both are zero, a default applies.
	BuiltUntil int
}

// Hooks holds the calls to services that this package cannot import.
type Hooks struct {
	// Voted reports whether any of the homes is on the voter roll of a vote published at or after the given time.
	Voted func(tx *gorm.DB, properties []string, since time.Time) (bool, error)
	// OwnerBound is a hook that runs in the transaction that verifies an owner's binding. It does not run when an
	// earlier binding is restored.
	OwnerBound func(tx *gorm.DB, b *model.Binding) error
	// RequestChanged is a hook that lets other packages react when a request to link an account to a home (绑定) is
	// replaced, decided or ended. It runs in the same transaction. It does not run when a request ends because the
	// resident closes their account, or because an earlier link is restored.
	RequestChanged func(tx *gorm.DB, bindingID string) error
	// NumbersChanged is a hook that runs after a transaction has stored all its changes to owners; phones holds the
	// numbers to check (see ListChangedNumbers). It approves the pending requests to link an account to a home (绑定)
	// that one of these numbers now confirms and that need no clerk. It returns the ids of those homes.
	NumbersChanged func(ctx context.Context, tx *gorm.DB, caller model.Caller, phones []string) ([]string, error)
	// HomesChanged is a hook that runs after a transaction has stored a change from which a voter roll could differ. It
	// returns the corrections that this causes in running votes.
	HomesChanged func(ctx context.Context, tx *gorm.DB, change HomesChange) ([]RollProposal, error)
	// HomesLeaving is a hook that runs before homes of an estate are deleted, and removes the rows that must not
	// prevent that.
	HomesLeaving func(tx *gorm.DB, estateID string, homes []string) error
	// EstateDated runs when an estate's year of completion or day of acceptance is entered.
	EstateDated EstateHooks
}

// The vault field names under which personal data is encrypted and indexed by HMAC.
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

// place is the id and area code of a home, estate or binding, used to check who may access it.
type place struct {
	ID       string
	AreaCode string
}

// SQL queries that read one home or estate by its id.
const (
	PropertyByID    = "SELECT * FROM properties WHERE id = ?"
	placeOfEstate   = "SELECT id, area_code FROM estates WHERE id = ?"
	placeOfProperty = "SELECT p.id, e.area_code FROM properties p JOIN estates e ON e.id = p.estate_id WHERE p.id = ?"
)

// RequireInArea returns a not-found error unless the object with the given id exists and lies in the caller's area. The
// query must select the object's id and area_code.
func (s *Service) RequireInArea(ctx context.Context, caller model.Caller, query, id string) error {
	p, err := store.One[place](s.DB.Read(ctx), "the area of "+id, query, id)
	if err != nil {
		return err
	}
	return CheckArea(caller, p.AreaCode)
}

// CheckEstateInArea returns a not-found error unless the estate lies in the caller's area.
func (s *Service) CheckEstateInArea(ctx context.Context, caller model.Caller, id string) error {
	return s.RequireInArea(ctx, caller, placeOfEstate, id)
}

// CheckPropertyInArea returns a not-found error unless the home lies in the caller's area.
func (s *Service) CheckPropertyInArea(ctx context.Context, caller model.Caller, id string) error {
	return s.RequireInArea(ctx, caller, placeOfProperty, id)
}

// Page is the offset and limit of one page of a list.
type Page struct {
	Offset, Limit int
}
