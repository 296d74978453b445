package dues

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/cache"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
)

// Sums caches what an owner's page needs of all the other homes: the total, and the shared refunds. An entry is
// used only while its ledger's version is the same, so every replica sees a change at once. No write reads it.
type Sums struct {
	totals   cache.Cache[string, versioned[*total]]
	accounts cache.Cache[string, versioned[*Account]]
}

type versioned[T any] struct {
	version int64
	value   T
}

// OutdateSums must be called by each transaction that changes the homes, amounts, stage or money of an estate's
// collections. Promises and unchecked receipts change no sum.
func OutdateSums(tx *gorm.DB, estateID string) error {
	if err := tx.Exec("UPDATE ledgers SET sums_version = sums_version + 1"+ofEstate, estateID).Error; err != nil {
		return fmt.Errorf("outdate the sums of estate %s: %w", estateID, err)
	}
	return nil
}

const ofEstate = " WHERE purpose_type = 'estate' AND purpose_id = ?"

// readCached reads the version before the value, so that a value is never older than the version it is stored with.
func readCached[T any](db *gorm.DB, from *cache.Cache[string, versioned[T]], c *model.Collection, now time.Time,
	read func() (T, error)) (value T, err error) {
	var version int64
	if err := db.Raw("SELECT sums_version FROM ledgers"+ofEstate, c.EstateID).Scan(&version).Error; err != nil {
		return value, fmt.Errorf("read the ledger version of estate %s: %w", c.EstateID, err)
	}
	entry, ticket, found := from.Get(c.ID, now)
	if found && entry.version == version {
		return entry.value, nil
	}
	if value, err = read(); err == nil {
		from.PutUntil(c.ID, versioned[T]{version, value}, ticket, now.Add(time.Hour))
	}
	return value, err
}

type total struct {
	Homes                    int
	Asked, Received, Counted quantity.Fen
}

const totalOfCollection = `SELECT COUNT(*) AS homes, COALESCE(SUM(asked), 0) AS asked,
COALESCE(SUM(paid), 0) AS received, COALESCE(SUM(CASE WHEN paid > asked THEN asked ELSE paid END), 0) AS counted
FROM (SELECT MAX(h.asked) AS asked, ` + netPayment + ` AS paid
FROM collections c JOIN collection_homes h ON h.collection_id = c.id JOIN properties p ON p.id = h.property_id
LEFT JOIN vouchers v ON v.pledge_id = h.id AND v.stage = 'booked'
WHERE c.id = ? AND ` + isStillAsked + ` GROUP BY h.property_id) homes`

// ReadOwnHome returns a home as its owner sees it: with its refunds, unless a seller has kept them.
func (s *Sums) ReadOwnHome(db *gorm.DB, c *model.Collection, propertyID string, now time.Time) (*AskedHome, error) {
	h, err := ReadAskedHome(db, c.ID, propertyID)
	switch {
	case err != nil:
		return nil, err
	case h.SellerKeeps:
		h.HomeMoney = HomeMoney{Received: h.Received, Arriving: h.Arriving}
		return h, nil
	case h.Received == 0, c.EndedAt == nil && h.Received <= h.Asked:
		return h, nil
	}
	account, err := readCached(db, &s.accounts, c, now, func() (*Account, error) {
		current, err := ReadCollection(db, c.ID) // c may be older than the version
		if err != nil {
			return nil, err
		}
		return ReadAccount(db, current, "")
	})
	if err != nil {
		return nil, err
	}
	refunds := SumPayments(account.ByPledge[h.ID])
	h.Claim = refunds.Claim
	h.RefundDue = refunds.RefundDue
	return h, nil
}

// SummarizeForOwner returns some homes of a published collection, with the sums that its public progress needs.
func (s *Sums) SummarizeForOwner(db *gorm.DB, c *model.Collection, propertyIDs []string,
	now time.Time) (*Summary, error) {
	v, err := Summarize(db, c, nil, 0)
	if err != nil {
		return nil, err
	}
	for _, id := range propertyIDs {
		h, err := s.ReadOwnHome(db, c, id, now)
		if err != nil {
			return nil, err
		}
		v.Homes = append(v.Homes, *h)
	}
	sum, err := readCached(db, &s.totals, c, now, func() (*total, error) {
		return store.One[total](db, "the total of collection "+c.ID, totalOfCollection, c.ID)
	})
	if err != nil {
		return nil, err
	}
	v.HomeCount = sum.Homes
	v.Progress = collect.Progress{Asked: sum.Asked, Received: sum.Received, Counted: sum.Counted}
	return v, nil
}
