package funds

import (
	"context"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/service/support/access"
)

// LedgerCounts counts what an estate's ledger holds besides booked money.
type LedgerCounts struct {
	WaitingVouchers  int `json:"waiting_vouchers" doc:"the vouchers that await their second check, those of collections included"`
	WaitingAccounts  int `json:"waiting_accounts" doc:"1 if a receiving bank account awaits its second check"`
	WaitingOffers    int `json:"waiting_offers" doc:"the households' voluntary offers that await a clerk's confirmation"`
	OfferingHomes    int `json:"offering_homes" doc:"the homes with a voluntary offer that is not withdrawn"`
	Pledges          int `json:"pledges" doc:"the pledges outside collections that are not withdrawn"`
	DraftCollections int `json:"draft_collections"`
}

const (
	ofEstateLedger = "purpose_type = 'estate' AND purpose_id = @estate"
	ownPledges     = "FROM pledges p WHERE p.estate_id = @estate AND p.stage <> 'withdrawn' AND "
	countsOfLedger = `SELECT
(SELECT COUNT(*) FROM vouchers WHERE ` + ofEstateLedger + ` AND stage = 'entered') AS waiting_vouchers,
(SELECT COUNT(*) FROM pay_account_changes WHERE ` + ofEstateLedger + `) AS waiting_accounts,
(SELECT COUNT(*) ` + ownPledges + IsWaitingOffer + `) AS waiting_offers,
(SELECT COUNT(DISTINCT p.property_id) ` + ownPledges + isOffer + `) AS offering_homes,
(SELECT COUNT(*) ` + ownPledges + `p.collection_id = '' AND p.purpose_id = p.estate_id) AS pledges,
(SELECT COUNT(*) FROM collections WHERE estate_id = @estate AND stage = 'draft') AS draft_collections`
)

// CountLedger returns the counts of an estate's ledger.
func (s *Service) CountLedger(ctx context.Context, estateID string) (LedgerCounts, error) {
	return store.Value[LedgerCounts](s.DB.Read(ctx), "the counts of the ledger of estate "+estateID, countsOfLedger,
		map[string]any{"estate": estateID})
}

const (
	// activeLedgers leaves out the pledges to lifts, whose validity depends on the state of their plan.
	activeLedgers = `SELECT purpose_id FROM vouchers WHERE area_code BETWEEN ? AND stage IN ('entered', 'booked')
UNION SELECT estate_id FROM collections WHERE area_code BETWEEN ? AND stage IN ('draft', 'open')
UNION SELECT purpose_id FROM pledges WHERE collection_id = '' AND area_code BETWEEN ? AND purpose_id = estate_id
AND stage <> 'withdrawn'`
	pledgedLifts = `SELECT DISTINCT purpose_id FROM pledges WHERE collection_id = '' AND area_code BETWEEN ?
AND purpose_id <> estate_id AND stage <> 'withdrawn' AND lapse = ''`
	openLiftPlans = "SELECT * FROM lift_plans WHERE area_code BETWEEN ? AND stage = 'open'"
)

// AddActiveLedgers appends an empty total for each estate and lift plan in the area that has no money booked, but
// expects some: it has a waiting voucher, a valid pledge, a collection (筹资) that has not ended, or an agreement in
// force. booked holds the area's totals by purpose.
func (s *Service) AddActiveLedgers(ctx context.Context, area string, booked []Total) ([]Total, error) {
	db := s.DB.Read(ctx)
	within := access.Area(area)
	ids, err := store.All[string](db, "the ledgers in use", activeLedgers, within, within, within)
	if err != nil {
		return nil, err
	}
	planIDs, err := s.listActiveLifts(db, area)
	if err != nil {
		return nil, err
	}
	ids = append(ids, planIDs...)
	slices.Sort(ids)
	hasTotal := slicex.ToMap(booked, func(t Total) (string, bool) { return t.Key, true })
	for _, id := range slices.Compact(ids) {
		if !hasTotal[id] {
			booked = append(booked, Total{Key: id})
		}
	}
	return booked, nil
}

// listActiveLifts returns the ids of the area's lift plans that are in force, or that have a pledge and have not ended.
func (s *Service) listActiveLifts(db *gorm.DB, area string) ([]string, error) {
	plans, err := store.All[model.LiftPlan](db, "the open lift plans", openLiftPlans, access.Area(area))
	if err != nil || len(plans) == 0 {
		return nil, err
	}
	pledged, err := store.All[string](db, "the lifts with pledges", pledgedLifts, access.Area(area))
	if err != nil {
		return nil, err
	}
	states, err := s.Lifts.ReadStates(db, plans)
	var ids []string
	for _, state := range states {
		id := state.Plan.Plan.ID
		hasValidPledge := !state.HasEnded() && slices.Contains(pledged, id)
		if hasValidPledge || state.VersionInForce() != nil {
			ids = append(ids, id)
		}
	}
	return ids, err
}
