package registry

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/endings"
)

// Household holds all present and former owners of a home and all residents ever bound to it, since the home entered
// the registry.
type Household struct {
	Members  []Member
	Accounts []Account   // all bindings (绑定) to the home, the oldest first
	periods  []ownership // the periods of ownership, the current one first
	replaced []ownership // the owners before each change, the latest first; includes reverted sales
}

// Member is a person of a household: a present or former owner, under the latest recorded name, or a resident with a
// binding (绑定) to the home. An owner who has an account appears twice, under the owner's id and under the resident's
// id.
type Member struct {
	ID, Name, Masked string
	IsOwner          bool // ID is that of a present or former owner, not of a resident
	DiedOn           quantity.Date
}

// Account is the link between a resident's account and a home (绑定), in any status.
type Account struct {
	model.Binding
	Active bool
	// Barred is true if the account is closed. It is also true if staff ended its binding for a reason other than
	// moving out, and it has not been verified for the home again since.
	Barred bool
}

// MemberID returns the id that identifies this person within the household. For an account that was matched to an owner
// on the owners' list, it is that owner's id. For a tenant, relative, representative or unmatched owner, it is the
// resident's id.
func (a *Account) MemberID() string {
	if a.Relation != model.RelationOwner || a.RepresentationID != "" {
		return a.ResidentID
	}
	return cmp.Or(a.OwnerID, a.ResidentID)
}

// ownership is a period during which a home had the same owners, and holds their ids. In Household.periods, "from" is
// the date on which the period began and "change" is the entry in the home's change history that began it; the earliest
// period has neither. In Household.replaced, "change" is the entry that ended it.
type ownership struct {
	owners []string
	change model.PropertyChange
	from   quantity.Date
}

// HomesEverBound is the SQL query for the homes to which a resident has or had a binding. It must not be used to grant
// rights.
const HomesEverBound = "SELECT property_id FROM bindings WHERE resident_id = ?"

const (
	changesOfOwners = `SELECT * FROM property_changes WHERE property_id IN ? AND INSTR(fields, 'owners') > 0
ORDER BY property_id, version DESC`
	accountsOfHomes = `SELECT o.*, r.left_at IS NOT NULL OR ` + EndedByOffice + ` AND EXISTS (SELECT 1 FROM bindings m
JOIN ` + endings.Effective + ` e ON e.id = m.ending_id WHERE m.resident_id = o.resident_id
AND m.property_id = o.property_id AND e.cause <> 'moved_out') AS barred
FROM bindings o LEFT JOIN residents r ON r.id = o.resident_id WHERE o.property_id IN ? ORDER BY o.id`
)

// ReadHouseholds returns the households of at most BatchSize homes, keyed by home id.
func ReadHouseholds(tx *gorm.DB, v *vault.Vault, homes []string, now time.Time) (map[string]*Household, error) {
	var history []model.PropertyChange
	var accounts []Account
	owners, errOwners := ReadOwners(tx, homes)
	dead, errDead := ReadDeaths(tx, homes)
	if err := errors.Join(errOwners, errDead, tx.Raw(changesOfOwners, homes).Scan(&history).Error,
		tx.Raw(accountsOfHomes, homes).Scan(&accounts).Error); err != nil {
		return nil, fmt.Errorf("read the people of homes: %w", err)
	}
	changes := slicex.GroupBy(history, func(c model.PropertyChange) string { return c.PropertyID })
	out := make(map[string]*Household, len(homes))
	for _, id := range homes {
		h := &Household{}
		if err := errors.Join(h.addOwners(v, owners[id], dead), h.addHistory(v, changes[id])); err != nil {
			return nil, fmt.Errorf("read the owners of home %s: %w", id, err)
		}
		out[id] = h
	}
	for _, a := range accounts {
		a.Active = a.ActiveAt(now)
		if err := out[a.PropertyID].addAccount(v, a); err != nil {
			return nil, fmt.Errorf("read binding %s: %w", a.ID, err)
		}
	}
	return out, nil
}

func (h *Household) addOwners(v *vault.Vault, owners []model.Owner, dead map[string]quantity.Date) error {
	h.periods = []ownership{{}}
	for _, o := range owners {
		name, err := v.Decrypt(ownerName, o.Name)
		if err != nil {
			return err
		}
		h.Members = append(h.Members, Member{ID: o.ID, Name: name, Masked: o.NameMasked, IsOwner: true, DiedOn: dead[o.ID]})
		h.periods[0].owners = append(h.periods[0].owners, o.ID)
	}
	return nil
}

// addHistory adds the home's former owners and their periods of ownership to h. It derives them from the home's change
// history, which must be ordered latest first.
func (h *Household) addHistory(v *vault.Vault, changes []model.PropertyChange) error {
	overwritten := map[string]string{} // early releases let a buyer be typed over the seller, under the same id
	for _, c := range changes {
		states, err := DecryptChange(v, &c)
		if err != nil {
			return err
		}
		var ids []string
		for _, was := range states.Before.Owners {
			if now, stays := states.After.findOwner(was.ID); stays && was.Sound && now.differsInBoth(was) {
				overwritten[was.ID] = fmt.Sprintf("%s-%d", was.ID, c.Version)
			}
			id := cmp.Or(overwritten[was.ID], was.ID)
			if ids = append(ids, id); h.Member(id) == nil {
				h.Members = append(h.Members, Member{ID: id, Name: was.Name, Masked: was.MaskedName(), IsOwner: true})
			}
		}
		h.addPeriodBefore(c, ids)
		h.replaced = append(h.replaced, ownership{owners: ids, change: c})
	}
	return nil
}

// addPeriodBefore adds an earlier entry to h.periods, which lists who owned the home during which period, the latest
// first. c is a change of owners from the home's history, and ids are the owners just before it. Call it for each
// change, from the latest to the oldest.
//
// If a home was sold and later returned to exactly the same owners, the sale is taken to be a mistake that was undone.
// The buyers' period is then dropped.
func (h *Household) addPeriodBefore(c model.PropertyChange, ids []string) {
	last := &h.periods[len(h.periods)-1]
	same := slices.IndexFunc(h.periods, func(p ownership) bool {
		return model.NewPayer(p.owners...) == model.NewPayer(ids...)
	})
	switch {
	case model.NewPayer(last.owners...) == model.NewPayer(ids...):
	case same >= 0 && slices.ContainsFunc(ids, func(id string) bool { return !slices.Contains(last.owners, id) }):
		h.periods = append(h.periods[:same], ownership{owners: ids})
	default:
		last.change, last.from = c, dayOfChange(&c)
		h.periods = append(h.periods, ownership{owners: ids})
	}
}

// dayOfChange returns the date of a change in a home's history. For a transfer of ownership (过户), that is the date that
// TransferHome wrote at the start of c.Reason. Otherwise it is the date on which the change was entered.
func dayOfChange(c *model.PropertyChange) quantity.Date {
	head, _, _ := strings.Cut(c.Reason, "：")
	if day, err := time.Parse("过户（2006年1月2日）", head); err == nil {
		return quantity.Date(day.Format(time.DateOnly))
	}
	return quantity.DateOf(c.At)
}

func (h *Household) addAccount(v *vault.Vault, a Account) error {
	h.Accounts = append(h.Accounts, a)
	name, err := v.Decrypt(BoundNameField, a.Name)
	m := Member{ID: a.ResidentID, Name: name, Masked: rule.MaskName(rule.Person, name)}
	if known := h.Member(m.ID); known == nil {
		h.Members = append(h.Members, m)
	} else if a.Proof != model.ProofNone && name != "" {
		*known = m
	}
	return err
}

// Member returns the household member with the given id, or nil if there is none.
func (h *Household) Member(id string) *Member {
	if at := slices.IndexFunc(h.Members, func(m Member) bool { return m.ID == id }); at >= 0 {
		return &h.Members[at]
	}
	return nil
}

// AccountOf returns the most relevant of a resident's links to the home (绑定), or nil if there is none. In order of
// preference, it returns:
//   - an active link as an owner;
//   - the latest active link;
//   - the latest link that has a proof of identity;
//   - the oldest link.
//
// The last case arises after a sale, because a sale clears a link's proof of identity.
func (h *Household) AccountOf(residentID string) (found *Account) {
	for i := range h.Accounts {
		switch a := &h.Accounts[i]; {
		case a.ResidentID != residentID:
		case a.Active && a.Relation == model.RelationOwner:
			return a
		case found == nil || a.Active || a.Proof != model.ProofNone && !found.Active:
			found = a
		}
	}
	return found
}

// Owners returns the ids of the home's current owners, including deceased ones.
func (h *Household) Owners() []string { return h.periods[0].owners }

// OwnersOn returns the ids of the home's owners on the given day, less those whom LivingOn leaves out as dead. It is
// used to decide who made a pledge or payment of that day. "entered" is the time at which that record was entered, and
// "id" is its ID, which breaks ties. If the home was sold on that same day, the record is the sellers' if it was
// entered before the sale was, and otherwise the buyers'. The result is nil (unknown) if a sale was entered after the
// record but is dated before day.
func (h *Household) OwnersOn(day quantity.Date, entered time.Time, id string) []string {
	for _, p := range h.periods {
		switch later := cmp.Or(p.change.At.Compare(entered), cmp.Compare(p.change.ID, id)) > 0; {
		case later && p.from < day:
			return nil
		case !later && p.from <= day:
			return h.LivingOn(day, p.owners)
		}
	}
	return nil
}

// OwnersListedAt returns the ids of the owners that the registry showed just before the given time, even if a later
// sale was backdated. A sale that was later undone is ignored.
func (h *Household) OwnersListedAt(at time.Time) []string {
	for _, p := range h.periods {
		if p.change.At.Before(at) {
			return p.owners
		}
	}
	return nil
}

// IsNewOwnerSince reports whether the resident acquired the home after the time "at". That is assumed if the resident
// is not known to have owned it then, and somebody who owned it then no longer does.
//
// It goes by what the registry showed at that time, even if that was a mistake. Suppose that staff record a sale on
// Monday and undo it on Wednesday. The restored owner then counts as new since Tuesday.
func (h *Household) IsNewOwnerSince(residentID string, at time.Time) bool {
	then := h.Owners()
	for _, p := range h.replaced {
		if !p.change.At.Before(at) {
			then = p.owners
		}
	}
	if a := h.AccountOf(residentID); a != nil && a.OwnerID != "" {
		if slices.Contains(then, a.OwnerID) || slices.Contains(h.UnlistedAt(at), a) {
			return false
		}
	}
	return slices.ContainsFunc(then, func(id string) bool { return !slices.Contains(h.Owners(), id) })
}

// LivingOn filters a list of household members' ids. It leaves out each current owner who is recorded as having died
// before the given day.
func (h *Household) LivingOn(day quantity.Date, ids []string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		m := h.Member(id)
		return m != nil && m.DiedOn != "" && m.DiedOn < day
	})
}
