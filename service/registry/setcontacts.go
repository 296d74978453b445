package registry

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry/roster"
)

// OccupancyWords maps each kind of occupancy to the Chinese label shown to staff.
var OccupancyWords = map[model.Occupancy]string{
	model.OccupancyOwner: "自住", model.OccupancyLet: "出租", model.OccupancyEmpty: "空置",
}

var addressRegion = regexp.MustCompile(`^\p{Han}{2,3}?[省市县]`)

// MaskAddress masks a postal address. It keeps only a leading name of two or three characters followed by 省, 市 or 县.
func MaskAddress(address string) string {
	if address == "" {
		return ""
	}
	return addressRegion.FindString(address) + "****"
}

func cleanAddress(text, location string) (string, error) {
	address := rule.Clean(text, roster.LongestAddress)
	if address != "" && (len([]rune(address)) < roster.ShortestAddress || strings.Contains(address, "**")) {
		return "", fault.InvalidField(location, "请填写能收到信的完整地址，写到门牌号")
	}
	return address, nil
}

// ContactChange is a clerk's change to a home's occupancy, postal addresses and spare phone numbers. Omitted fields are
// left unchanged.
type ContactChange struct {
	Occupancy *model.Occupancy `json:"occupancy,omitempty" enum:"@occupancy," doc:"how the home is occupied; an empty string means unknown"`
	Addresses []OwnerAddress   `json:"addresses,omitempty" maxItems:"200"`
	Version   *int             `json:"version,omitempty" doc:"the version of the home that the client read; returns 409 if the home has changed since then"`

	AddPhones    string `json:"add_other_phones,omitempty" maxLength:"400" doc:"the spare phone numbers to add, written as in a cell of the owners' list, for example separated by 、"`
	RemovePhones []int  `json:"remove_other_phones,omitempty" maxItems:"200" doc:"the indexes in other_phones_masked, from 0, of the numbers to remove; requires version"`
}

// OwnerAddress is an owner's postal address.
type OwnerAddress struct {
	OwnerID string `json:"owner_id" maxLength:"64"`
	Address string `json:"address" maxLength:"200" doc:"the owner's postal address; an empty string removes the address"`
}

// SetContacts stores a home's occupancy, its spare phone numbers and its owners' postal addresses.
func (s *Service) SetContacts(ctx context.Context, caller model.Caller, id string, c ContactChange) error {
	return store.Perform(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := s.LockRevision(tx, id, c.Version)
		if err != nil {
			return err
		}
		if err := c.applyTo(&r.After); err != nil {
			return err
		}
		return s.saveContacts(ctx, tx, caller, model.EditRegistry, r, "登记居住与联系信息")
	})
}

func (c *ContactChange) applyTo(h *HomeState) (err error) {
	if c.Occupancy != nil {
		h.Occupancy = *c.Occupancy
	}
	if h.SparePhones, err = c.editSparePhones(h.SparePhones); err != nil {
		return err
	}
	h.Owners = slices.Clone(h.Owners)
	for i, a := range c.Addresses {
		location := fmt.Sprintf("body.addresses[%d]", i)
		at := slices.IndexFunc(h.Owners, func(p Person) bool { return p.ID == a.OwnerID })
		if at < 0 {
			return fault.InvalidField(location+".owner_id", "没有找到这位产权人")
		}
		if h.Owners[at].Address, err = cleanAddress(a.Address, location+".address"); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) saveContacts(ctx context.Context, tx *gorm.DB, caller model.Caller, right model.Right, r *Revision,
	reason string) error {
	if len(ChangedFields(r.Before, r.After)) == 0 {
		return nil
	}
	if err := s.ReviseHome(r); err != nil {
		return err
	}
	r.Entry.StaffID, r.Entry.Reason = caller.ID, reason
	if err := s.saveOwners(tx, []*Revision{r}); err != nil {
		return err
	}
	if err := saveRevision(tx, r); err != nil {
		return err
	}
	return s.AuditHome(ctx, tx, caller, right, &r.Property, "set_contacts", "")
}

// DoorContacts holds the occupancy and postal address that staff learnt on a home visit. Omitted fields are left
// unchanged.
type DoorContacts struct {
	Occupancy *model.Occupancy `json:"occupancy,omitempty" enum:"@occupancy," doc:"how the home is occupied; an empty string means unknown"`
	Address   string           `json:"address,omitempty" maxLength:"200" doc:"the postal address to store for the first living owner, and for living co-owners who have no different address"`
	At        *time.Time       `json:"at,omitempty" doc:"the time of the visit, if the request is sent later; returns 409 if somebody else has changed the home's occupancy, addresses or owners since then"`
}

const changedSinceVisit = `SELECT COUNT(*) > 0 FROM property_changes WHERE property_id = ? AND at > ? AND staff_id <> ?
AND INSTR(fields, 'occupancy') + INSTR(fields, 'address') + INSTR(fields, 'owners') > 0`

// SetDoorContacts stores the occupancy and postal address that staff learnt on visiting a home on a voter roll. It
// reveals none of the previously stored data to the caller.
func (s *Service) SetDoorContacts(ctx context.Context, caller model.Caller, home *model.RollProperty,
	d DoorContacts) error {
	address, err := cleanAddress(d.Address, "body.address")
	if err != nil {
		return err
	}
	return store.Tx(ctx, s.DB, func(tx *gorm.DB) error {
		r, err := s.LockRevision(tx, home.PropertyID, nil)
		if err != nil {
			return err
		}
		var outdated bool
		if d.At != nil {
			err = tx.Raw(changedSinceVisit, home.PropertyID, store.Millisecond(*d.At), caller.ID).Scan(&outdated).Error
		}
		if err != nil {
			return fmt.Errorf("read the history of home %s: %w", home.PropertyID, err)
		}
		if outdated {
			return fault.New(fault.Conflict, ErrPropertyChanged.Code, "走访以后已有人修改过这一户的资料，请与社区核对")
		}
		c := ContactChange{Occupancy: d.Occupancy}
		if c.Addresses, err = listAddressees(tx, home, r.Before.Owners, address); err != nil {
			return err
		}
		if err := c.applyTo(&r.After); err != nil {
			return err
		}
		return s.saveContacts(ctx, tx, caller, model.VisitDoors, r, "入户走访")
	})
}

// listAddressees decides for which of a home's owners to store a postal address that staff learnt on a home visit
// during a vote. Only living owners who are on that vote's voter roll qualify, because they are the people whose
// address the visitor asked for. So the address is never stored for somebody who bought the home later.
func listAddressees(tx *gorm.DB, home *model.RollProperty, owners []Person, address string) ([]OwnerAddress, error) {
	dead, err := ReadDeaths(tx, []string{home.PropertyID})
	if err != nil || address == "" {
		return nil, err
	}
	owners = slices.DeleteFunc(slices.Clone(owners), func(p Person) bool {
		return dead[p.ID] != "" || !strings.Contains(home.OwnerIDs, p.ID)
	})
	if len(owners) == 0 {
		return nil, fault.InvalidField("body.address", "这一户的产权人需要核实，请把地址交给社区登记")
	}
	var list []OwnerAddress
	for _, p := range owners {
		if p.Address == "" || p.Address == owners[0].Address {
			list = append(list, OwnerAddress{p.ID, address})
		}
	}
	return list, nil
}
