package model

import (
	"slices"
	"strings"
)

// Payer names people of one home by their ids, sorted and joined by commas. An id is an owner's, present or
// former; a resident's, for somebody who is not on the roster; or that of the pledge which holds the giver's name.
// It is empty for other contributors than households, and in rows that are older than the column.
type Payer string

// UnknownPayer stands for the home where no person can be named.
const UnknownPayer Payer = "unknown"

// NewPayer joins the ids of people.
func NewPayer(ids ...string) Payer {
	if len(ids) == 0 {
		return UnknownPayer
	}
	return Payer(strings.Join(slices.Compact(slices.Sorted(slices.Values(ids))), ","))
}

// IDs lists the people.
func (p Payer) IDs() []string {
	if p == "" || p == UnknownPayer {
		return nil
	}
	return strings.Split(string(p), ",")
}

// Has reports whether a person is one of them.
func (p Payer) Has(id string) bool { return slices.Contains(p.IDs(), id) }

// Overlaps reports whether both have a person in common.
func (p Payer) Overlaps(other Payer) bool { return slices.ContainsFunc(p.IDs(), other.Has) }

// IsGift reports whether a household's pledge is a person's gift: no lift share and no amount of a collection.
// A gift stays with its giver when the home is sold.
func (p *Pledge) IsGift() bool { return p.Gift }

// SellerAccount is a resident who was bound as an owner when that owner left a home with pledges.
type SellerAccount struct {
	PropertyID string `gorm:"primaryKey"`
	OwnerID    string `gorm:"primaryKey"`
	ResidentID string `gorm:"primaryKey"`
}
