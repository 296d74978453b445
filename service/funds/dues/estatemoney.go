package dues

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/cache"
	"gongdi/model/quantity"
)

// EstateMoney is an EstateSum with the money that has come in.
type EstateMoney struct {
	EstateSum
	Received quantity.Fen // as in collect.Progress, with overpayments, but without labour and goods
}

// EstateSums caches the totals of estates' collections (筹资). As in Sums, an entry is used only while its ledger's
// version is unchanged.
type EstateSums struct {
	byEstate cache.Cache[string, versioned[EstateMoney]]
}

const (
	versionsOfEstates = `SELECT l.purpose_id, l.sums_version FROM ledgers l
WHERE l.purpose_type = 'estate' AND l.purpose_id IN ?`
	receivedOfEstates = `SELECT c.estate_id, ` + netPayment + ` AS received
FROM collections c JOIN collection_homes h ON h.collection_id = c.id JOIN properties p ON p.id = h.property_id
JOIN vouchers v ON v.pledge_id = h.id AND v.stage = 'booked' AND v.source <> 'in_kind'
WHERE c.estate_id IN ? AND c.stage IN ('open', 'closed') AND ` + isStillAsked + ` GROUP BY c.estate_id`
)

// Read returns the totals of the open and closed collections of the given estates, by estate id.
func (s *EstateSums) Read(db *gorm.DB, estateIDs []string, now time.Time) (map[string]EstateMoney, error) {
	var ledgers []struct {
		PurposeID   string
		SumsVersion int64
	}
	// The versions are read first, so that no cached total is older than its version.
	if err := db.Raw(versionsOfEstates, estateIDs).Scan(&ledgers).Error; err != nil {
		return nil, fmt.Errorf("read the ledger versions of %d estates: %w", len(estateIDs), err)
	}
	sums := make(map[string]EstateMoney, len(ledgers))
	var stale []string
	tickets := map[string]cache.Ticket{}
	for _, l := range ledgers {
		entry, ticket, found := s.byEstate.Get(l.PurposeID, now)
		if found && entry.version == l.SumsVersion {
			sums[l.PurposeID] = entry.value
			continue
		}
		stale = append(stale, l.PurposeID)
		tickets[l.PurposeID] = ticket
	}
	if len(stale) == 0 {
		return sums, nil
	}
	fresh, err := sumEstateMoney(db, stale)
	if err != nil {
		return nil, err
	}
	for _, l := range ledgers {
		if ticket, isStale := tickets[l.PurposeID]; isStale {
			sums[l.PurposeID] = fresh[l.PurposeID]
			s.byEstate.PutUntil(l.PurposeID, versioned[EstateMoney]{l.SumsVersion, fresh[l.PurposeID]}, ticket,
				now.Add(24*time.Hour))
		}
	}
	return sums, nil
}

func sumEstateMoney(db *gorm.DB, estateIDs []string) (map[string]EstateMoney, error) {
	asked, err := SumEstates(db, estateIDs)
	if err != nil {
		return nil, err
	}
	var rows []EstateMoney
	if err := db.Raw(receivedOfEstates, estateIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("add up the payments of %d estates: %w", len(estateIDs), err)
	}
	sums := make(map[string]EstateMoney, len(asked))
	for id, sum := range asked {
		sums[id] = EstateMoney{EstateSum: sum}
	}
	for _, row := range rows {
		sums[row.EstateID] = EstateMoney{EstateSum: asked[row.EstateID], Received: row.Received}
	}
	return sums, nil
}
