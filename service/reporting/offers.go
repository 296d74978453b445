package reporting

import (
	"context"
	"fmt"

	"gongdi/internal/slicex"
	"gongdi/service/funds"
	"gongdi/service/support/access"
)

const offersWaiting = `SELECT e.id AS estate_id, e.name AS estate, COUNT(*) AS count FROM pledges p
CROSS JOIN estates e ON e.id = p.estate_id WHERE p.area_code BETWEEN @area AND ` + funds.IsWaitingOffer + `
GROUP BY e.id, e.name ORDER BY e.name, e.id`

// addWaitingOffers sets on each board row the number of households' voluntary offers (自愿出资出力) that await a clerk's
// confirmation.
func (s *Service) addWaitingOffers(ctx context.Context, area string, rows []*BoardRow) error {
	var places []Waiting
	err := s.DB.Read(ctx).Raw(offersWaiting, map[string]any{"area": access.Area(area)}).Scan(&places).Error
	if err != nil {
		return fmt.Errorf("count the offers that wait in area %s: %w", area, err)
	}
	counts := slicex.ToMap(places, func(place Waiting) (string, int64) { return place.EstateID, place.Count })
	for _, row := range rows {
		row.WaitingOffers = counts[row.EstateID]
	}
	return nil
}
