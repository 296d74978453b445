package funds

import (
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/model/quantity"
)

const receivedByEstate = `SELECT l.purpose_id AS estate_id, l.source, SUM(l.credit - l.debit) AS fen FROM ledger_lines l
WHERE l.account = 'funds' AND l.purpose_type = 'estate' AND l.purpose_id IN ?
GROUP BY l.purpose_id, l.source`

// Received is what has come in for the works of some estates, less
// what went back, by estate and source.
func Received(tx *gorm.DB, estateIDs []string) (map[string]map[model.Source]quantity.Fen, error) {
	var rows []struct {
		EstateID string
		Source   model.Source
		Fen      quantity.Fen
	}
	if err := tx.Raw(receivedByEstate, estateIDs).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("add up what has come in: %w", err)
	}
	out := map[string]map[model.Source]quantity.Fen{}
	for _, r := range rows {
		if out[r.EstateID] == nil {
			out[r.EstateID] = map[model.Source]quantity.Fen{}
		}
		out[r.EstateID][r.Source] = r.Fen
	}
	return out, nil
}
