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

// The kinds of change record (变更登记) that concern people.
const (
	KindBindingEnd = "binding_end"
	KindDeath      = "death"
	KindSale       = "sale"
	KindStrike     = "strike" // invalidates (作废) ballots or signatures given without the right to do so
)

// RefuseRevert returns the conflict error for a change event (变更登记) that cannot be reverted because later work depends
// on it. why is the message shown.
func RefuseRevert(why string) error { return fault.New(fault.Conflict, "ending_built_on", why) }

// Departure records which people lose their rights to which homes through a death, a sale or the end of a binding (绑定).
// It is computed when the change record (变更登记) is prepared and is stored with it. The steps that carry out the change,
// in this and other packages, read it.
type Departure struct {
	Homes    []string `json:"homes"`
	Owners   []string `json:"owners,omitempty"`   // ids of the owners who died or sold
	Accounts []string `json:"accounts,omitempty"` // residents who lose every right to the homes, even in open votes
	// OwnAccounts are the resident accounts that belonged to the deceased owner personally. Recording the death also
	// ends these accounts' right to vote for other homes of the estate as a proxy (委托) or as a former owner.
	OwnAccounts []string `json:"own_accounts,omitempty"`
	AsOwner     bool     `json:"as_owner,omitempty"` // the ended binding carried an owner's rights
	HadLeft     bool     `json:"had_left,omitempty"` // the deceased was already a former owner of Homes[0]
	// Doubt says why some ballots and signatures may not be the owner's own, such as that the owner was already dead.
	// It is empty if nothing is suspected. The suspicion covers whatever the accounts listed in Accounts submitted
	// between DoubtFrom and DoubtUntil. Staff may rule those ballots and signatures invalid (作废).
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
	Status           model.BindingStatus `json:"status,omitempty"` // the binding's earlier status; empty means verified
	// Ends says what the death, sale or unlinking does to this link between an account and a home (绑定). If true, it
	// ends the link. If false, it makes the link pending again, so that the resident must be verified anew.
	Ends bool `json:"ends,omitempty"`
}

// AddBinding records that a death, sale or similar change affects b, a link between an account and a home (绑定). If ends
// is true, the link is to be ended, and the account is added to d.Accounts. Otherwise the link is to be verified again.
func (d *Departure) AddBinding(b *model.Binding, ends bool) {
	d.Bindings = append(d.Bindings, PastBinding{
		ID: b.ID, ResidentID: b.ResidentID, OwnerID: b.OwnerID, Proof: b.Proof, RepresentationID: b.RepresentationID,
		UntilAt: b.UntilAt, DecidedBy: b.DecidedBy, DecidedAt: b.DecidedAt, Status: b.Status, Ends: ends,
	})
	if ends && !slices.Contains(d.Accounts, b.ResidentID) {
		d.Accounts = append(d.Accounts, b.ResidentID)
	}
}

// listOwnedHomes returns the homes that a deceased person still owned, according to the registry, when the death was
// recorded. The first of d.Homes is the home at which staff recorded the death. It is left out if it had already passed
// to another owner (d.HadLeft).
func (d *Departure) listOwnedHomes() []string {
	if d.HadLeft {
		return d.Homes[1:]
	}
	return d.Homes
}

// IsDoubted reports whether the time "at" lies between d.DoubtFrom and d.DoubtUntil, and d.Doubt is set. In that period
// somebody other than the real owner may have been using the accounts in d.Accounts, for example because the owner had
// already died. What those accounts did then is suspect (待核实).
func (d *Departure) IsDoubted(at time.Time) bool {
	return d.Doubt != "" && !at.Before(d.DoubtFrom) && !at.After(d.DoubtUntil)
}

const departureKey = "departure"

// LivingOwnersKey is the key under which the ending of a binding saves the ids of its homes' living owners.
const LivingOwnersKey = "living_owners"

// SaveTo stores d in the data of the change record (变更登记) that is being processed, for its later steps to read.
func (d *Departure) SaveTo(r *endings.Run) error { return r.Save(departureKey, d) }

// WithDeparture wraps fn as a step of a change record (变更登记, such as a sale or death). The step loads the record's
// stored Departure, which says who loses which homes, and passes it to fn.
func WithDeparture(fn func(*endings.Run, *Departure) error) func(*endings.Run) error {
	return func(r *endings.Run) error {
		var d Departure
		if err := r.Load(departureKey, &d); err != nil {
			return err
		}
		return fn(r, &d)
	}
}

// LocateAtHome attaches a change record (变更登记) to a home, so that it is listed on the home's page in the staff console.
func (s *Service) LocateAtHome(r *endings.Run, p *model.Property) error {
	var estate model.Estate
	if err := r.Tx.Take(&estate, "id = ?", p.EstateID).Error; err != nil {
		return fmt.Errorf("read the estate of home %s: %w", p.ID, err)
	}
	r.Locate(model.Object{Type: "property", ID: p.ID, AreaCode: estate.AreaCode}, p.EstateID, estate.Name+p.Label)
	return nil
}

// CheckNothingStruck returns a conflict error if ballots or signatures were invalidated (作废) all at once (KindStrike)
// because of this change record (变更登记). The record cannot be reverted until that invalidation has been reverted.
// Rulings on single disputes are not checked.
func CheckNothingStruck(r *endings.Run) error {
	var n int
	err := r.Tx.Raw("SELECT COUNT(*) FROM "+endings.Effective+" e WHERE e.subject_id = ? AND e.kind = ?", r.ID,
		KindStrike).Scan(&n).Error
	if err != nil || n > 0 {
		return cmp.Or(err, RefuseRevert("已经据此作废了表决票或签署，请街道先撤回那项作废"))
	}
	return nil
}

// EndedByOffice is the SQL condition that staff have ended a resident's binding (绑定) to a home, and that no later
// binding between the two has been verified. It reads resident_id and property_id from a row aliased o.
const EndedByOffice = `EXISTS (SELECT 1 FROM bindings x WHERE x.resident_id = o.resident_id
AND x.property_id = o.property_id AND x.ending_id <> '' AND NOT EXISTS (SELECT 1 FROM bindings n
WHERE n.resident_id = x.resident_id AND n.property_id = x.property_id AND n.id > x.id AND n.proof <> ''))`

// BarsAccount is the SQL form of model.Binding.BarsAccount, for a binding aliased x.
const BarsAccount = "(x.ending_id <> '' AND x.lost_number = 0)"

// LockHome locks a home's row until the transaction ends, so that no other transaction changes its owners or bindings.
func (s *Service) LockHome(tx *gorm.DB, id string) error {
	return s.DB.LockRows(tx, "properties", "id = ?", id)
}
