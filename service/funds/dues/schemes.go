package dues

import (
	"time"

	"gorm.io/gorm"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/service/schemes"
)

// EstateCollection is a collection (筹资) that is not cancelled, with the fields needed to compute an estate's progress
// (进展).
type EstateCollection struct {
	ID, EstateID, ScopeID string
	BuildingID            string // set if the collection's scope is a stairwell
	Stage                 model.CollectionStage
	DueOn                 quantity.Date
	EndedAt               *time.Time
	WholeYuan             bool
	// Standard is the total that the collection (筹资) asked of its homes when it was published, before exemptions and
	// corrections. It is left at 0 if the collection covers the whole estate, because FindFor adds up only the
	// collections for single buildings or stairwells.
	Standard quantity.Fen
	Homes    int
}

// EstateCollections lists the collections of one estate, newest first.
type EstateCollections []EstateCollection

// collectionsOfEstates selects the collections (筹资) of some estates, except cancelled ones, as rows of
// EstateCollection. For a building or stairwell, it also counts the homes and adds up their amounts before exemptions
// and corrections. For a whole estate these two figures are not needed, and are 0.
const collectionsOfEstates = `SELECT c.id, c.estate_id, c.scope_id, c.stage, c.due_on, c.ended_at, c.whole_yuan,
COALESCE((SELECT u.building_id FROM units u WHERE u.id = c.scope_id), '') AS building_id,
CASE WHEN c.scope_id = c.estate_id THEN 0
  ELSE (SELECT COALESCE(SUM(h.standard), 0) FROM collection_homes h WHERE h.collection_id = c.id) END AS standard,
CASE WHEN c.scope_id = c.estate_id THEN 0
  ELSE (SELECT COUNT(*) FROM collection_homes h WHERE h.collection_id = c.id) END AS homes
FROM collections c WHERE c.estate_id IN ? AND c.stage <> 'cancelled' ORDER BY c.created_at DESC, c.id`

// ListEstateCollections returns the collections of some estates by the estates' ids, in one statement. Cancelled
// collections are left out.
func ListEstateCollections(db *gorm.DB, estateIDs []string) (map[string]EstateCollections, error) {
	rows, err := store.All[EstateCollection](db, "the collections of estates", collectionsOfEstates, estateIDs)
	byEstate := map[string]EstateCollections{}
	for _, row := range rows {
		byEstate[row.EstateID] = append(byEstate[row.EstateID], row)
	}
	return byEstate, err
}

// FindFor reports whether published collections (筹资) already ask the residents for their part of the cost of the
// renewal scheme version v. If they do not, draftID is the id of a draft collection for the scheme's own scope or its
// whole estate, or "" if there is none.
//
// Choice: a collection is matched to a scheme by its dates and its scope. A collection that ended or was due before the
// scheme was created is ignored. One collection for the scheme's own scope or its whole estate is enough, whatever its
// amount. Collections for single buildings or stairwells of the scheme are enough if their amounts add up to the
// residents' part.
func (all EstateCollections) FindFor(v *schemes.EstateVersion) (published bool, draftID string) {
	var inParts quantity.Fen
	for _, c := range all {
		isOver := c.DueOn < quantity.DateOf(v.SchemeCreatedAt) || c.EndedAt != nil && c.EndedAt.Before(v.SchemeCreatedAt)
		covers := c.ScopeID == v.ScopeID || c.ScopeID == v.EstateID
		isPart := v.ScopeID == v.EstateID || c.BuildingID == v.ScopeID
		switch {
		case isOver:
		case c.Stage == model.CollectionDraft:
			if covers && draftID == "" {
				draftID = c.ID
			}
		case covers:
			return true, ""
		case isPart && c.WholeYuan:
			inParts += c.Standard + quantity.Fen(c.Homes)*collect.OneYuan/2 // each may be rounded down by half a yuan
		case isPart:
			inParts += c.Standard + quantity.Fen(c.Homes) // each home's amount may be rounded down by a fen
		}
	}
	if inParts > 0 && inParts >= v.ResidentsFen {
		return true, ""
	}
	return false, draftID
}
