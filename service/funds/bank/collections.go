package bank

import (
	"maps"
	"slices"

	"gorm.io/gorm"
	"gorm.io/gorm/clause"

	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
)

// payableCollections maps ids to the collections (筹资) that can still receive payments.
type payableCollections map[string]*model.Collection

func (c payableCollections) listIDs() []string { return slices.Sorted(maps.Keys(c)) }

// readCollections returns the fund-raising collections (筹资) of some estates that a bank transfer may pay into: the
// running ones, and any other for which a home has reported a payment.
func readCollections(db *gorm.DB, estateIDs []string) (payableCollections, error) {
	const query = `SELECT * FROM collections WHERE estate_id IN ?
AND (stage = 'open' OR id IN (SELECT collection_id FROM pledges WHERE said_paid_on > ''))`
	rows, err := store.All[*model.Collection](db, "the collections that take payments", query, estateIDs)
	return slicex.KeyBy(rows, func(c *model.Collection) string { return c.ID }), err
}

// addAskedHomes extends o, the index against which bank transfers are matched, with the homes that are asked to pay
// into fundraising collections (筹资). A transfer can then be matched to such a home even if the home has made no pledge.
// The argument where is an SQL condition on collection_homes h.
func (o *openPledges) addAskedHomes(db *gorm.DB, collections payableCollections, where clause.Expr) error {
	homes, err := dues.ListHomesWhere(db, where)
	if err != nil {
		return err
	}
	for i := range homes {
		h := &homes[i]
		c := collections[h.CollectionID]
		if c.EndedAt != nil && !h.MayPayLate() {
			continue
		}
		open := max(h.Asked-h.Received+h.Reversing-h.Arriving, 0)
		p := &openPledge{PledgeView: funds.NewHomePledge(c, h.ID, h.PropertyID, h.Label), whole: open,
			left: map[model.Source]quantity.Fen{}, home: readLabel(h.Label)}
		p.Parts = []model.PledgePart{{Source: model.Cash, Amount: h.Asked}}
		o.addPledge(p)
	}
	return nil
}
