package registry

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/service/support/endings"
)

// The kinds of ending that concern people.
const (
	KindBindingEnd = "binding_end"
	KindDeath      = "death"
	KindSale       = "sale"
	KindStrike     = "strike" // of what was cast or signed without a right
)

// RefuseRevert refuses to take back an ending that later work rests on.
func RefuseRevert(why string) error { return fault.New(fault.Conflict, "ending_built_on", why) }

// Departure is who loses which homes through an ended binding, a death or a sale. The event's Prepare works it out,
// and the consequences of all packages read it. It is stored with the ending.
type Departure struct {
	Homes    []string `json:"homes"`
	Owners   []string `json:"owners,omitempty"`   // who died or sold
	Accounts []string `json:"accounts,omitempty"` // residents who lose every right to the homes, in running votes too
	// OwnAccounts are the deceased's own: they also stop acting for other homes of the estate.
	OwnAccounts []string `json:"own_accounts,omitempty"`
	AsOwner     bool     `json:"as_owner,omitempty"` // the ended account had an owner's say
	HadLeft     bool     `json:"had_left,omitempty"` // the deceased had left the list of the first home before
	// Doubt says why what Accounts cast or signed between the two instants may be struck; empty if it stands.
	// A vote's result prints it.
	Doubt      string    `json:"doubt,omitempty"`
	DoubtFrom  time.Time `json:"doubt_from,omitzero"`
	DoubtUntil time.Time `json:"doubt_until,omitzero"`

	Bindings        []PastBinding `json:"bindings,omitempty"`
	Representations []string      `json:"representations,omitempty"`
}

// PastBinding is a binding as it was before it was ended or sent back for verification.
type PastBinding struct {
	ID               string              `json:"id"`
	ResidentID       string              `json:"resident_id"`
	OwnerID          string              `json:"owner_id"`
	Proof            model.Proof         `json:"proof"`
	RepresentationID string              `json:"representation_id,omitempty"`
	UntilAt          *time.Time          `json:"until_at,omitempty"`
	DecidedBy        string              `json:"decided_by,omitempty"`
	DecidedAt        *time.Time          `json:"decided_at,omitempty"`
	Status           model.BindingStatus `json:"status,omitempty"` // verified if empty
	Ends             bool                `json:"ends,omitempty"`   // else it waits for verification again
}

// AddBinding notes a binding that ends, or else has to be verified again.
func (d *Departure) AddBinding(b *model.Binding, ends bool) {
	d.Bindings = append(d.Bindings, PastBinding{
		ID: b.ID, ResidentID: b.ResidentID, OwnerID: b.OwnerID, Proof: b.Proof, RepresentationID: b.RepresentationID,
		UntilAt: b.UntilAt, DecidedBy: b.DecidedBy, DecidedAt: b.DecidedAt, Status: b.Status, Ends: ends,
	})
	if ends && !slices.Contains(d.Accounts, b.ResidentID) {
		d.Accounts = append(d.Accounts, b.ResidentID)
	}
}

// listOwnedHomes leaves out the home that the deceased had left before.
func (d *Departure) listOwnedHomes() []string {
	if d.HadLeft {
		return d.Homes[1:]
	}
	return d.Homes
}

// IsDoubted reports whether an act of that instant may be struck.
func (d *Departure) IsDoubted(at time.Time) bool {
	return d.Doubt != "" && !at.Before(d.DoubtFrom) && !at.After(d.DoubtUntil)
}

const departureKey = "departure"

// SaveTo stores the departure with its ending.
func (d *Departure) SaveTo(r *endings.Run) error { return r.Save(departureKey, d) }

// WithDeparture makes a step of an event from a function that needs its departure.
func WithDeparture(fn func(*endings.Run, *Departure) error) func(*endings.Run) error {
	return func(r *endings.Run) error {
		var d Departure
		if err := r.Load(departureKey, &d); err != nil {
			return err
		}
		return fn(r, &d)
	}
}

// LocateAtHome puts an ending into the history of a home.
func (s *Service) LocateAtHome(r *endings.Run, p *model.Property) error {
	var estate model.Estate
	if err := r.Tx.Take(&estate, "id = ?", p.EstateID).Error; err != nil {
		return fmt.Errorf("read the estate of home %s: %w", p.ID, err)
	}
	r.Locate(model.Object{Type: "property", ID: p.ID, AreaCode: estate.AreaCode}, p.EstateID, estate.Name+p.Label)
	return nil
}

// RefuseStruck refuses to take back an ending while ballots or signatures are struck because of it.
func RefuseStruck(r *endings.Run) error {
	var n int
	err := r.Tx.Raw("SELECT COUNT(*) FROM "+endings.Effective+" e WHERE e.subject_id = ? AND e.kind = ?", r.ID,
		KindStrike).Scan(&n).Error
	if err != nil || n > 0 {
		return cmp.Or(err, RefuseRevert("已经据此作废了表决票或签署，请街道先撤回那项作废"))
	}
	return nil
}

// EndedByOffice is the condition on a row o, with resident_id and property_id, that the office has ended that
// resident's binding to that home and verified none since.
const EndedByOffice = `EXISTS (SELECT 1 FROM bindings x WHERE x.resident_id = o.resident_id
AND x.property_id = o.property_id AND x.ending_id <> '' AND NOT EXISTS (SELECT 1 FROM bindings n
WHERE n.resident_id = x.resident_id AND n.property_id = x.property_id AND n.id > x.id AND n.proof <> ''))`

// HoldHome keeps others from a home's owners and bindings until the transaction ends.
func (s *Service) HoldHome(tx *gorm.DB, id string) error {
	return s.DB.HoldRows(tx, "properties", "id = ?", id)
}
