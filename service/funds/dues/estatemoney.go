package dues

import (
	"fmt"
	"time"

	"gorm.io/gorm"

	"gongdi/internal/cache"
	"gongdi/model/rule/collect"
)

// EstateSums caches the totals of estates' collections (筹资). As in Sums, an entry is used only while its ledger's
// version is unchanged.
type EstateSums struct {
	byEstate cache.Cache[string, versioned[collect.Dues]]
}

const versionsOfEstates = `SELECT l.purpose_id, l.sums_version FROM ledgers l
WHERE l.purpose_type = 'estate' AND l.purpose_id IN ?`

// Read returns the totals of the open and closed collections of the given estates, by estate id.
func (s *EstateSums) Read(db *gorm.DB, estateIDs []string, now time.Time) (map[string]collect.Dues, error) {
	var ledgers []struct {
		PurposeID   string
		SumsVersion int64
	}
	// The versions are read first, so that no cached total is older than its version.
	if err := db.Raw(versionsOfEstates, estateIDs).Scan(&ledgers).Error; err != nil {
		return nil, fmt.Errorf("read the ledger versions of %d estates: %w", len(estateIDs), err)
	}
	sums := make(map[string]collect.Dues, len(ledgers))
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
	fresh, err := SumEstates(db, stale)
	if err != nil {
		return nil, err
	}
	for _, l := range ledgers {
		if ticket, isStale := tickets[l.PurposeID]; isStale {
			sums[l.PurposeID] = fresh[l.PurposeID]
			s.byEstate.PutUntil(l.PurposeID, versioned[collect.Dues]{l.SumsVersion, fresh[l.PurposeID]}, ticket,
				now.Add(24*time.Hour))
		}
	}
	return sums, nil
}
