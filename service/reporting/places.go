package reporting

import (
	"context"
	"fmt"

	"gongdi/internal/store"
)

const placesOfObjects = `SELECT id, estate_id AS place FROM motions WHERE id IN @ids
UNION ALL SELECT id, audience_id FROM notices WHERE id IN @ids
UNION ALL SELECT id, audience_id FROM surveys WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM complaints WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM lift_plans WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM collections WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM pledges WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM bindings WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM grants WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM doubts WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM representations WHERE id IN @ids
UNION ALL SELECT id, estate_id FROM project_days WHERE id IN @ids
UNION ALL SELECT id, property_id FROM data_requests WHERE id IN @ids
UNION ALL SELECT id, property_id FROM waiting_answers WHERE id IN @ids`

// FindPlaces returns, by ID, where each of some votes, notices, cases or similar objects belongs. A place is the ID of
// an estate, building, stairwell or home, or an area's code. Other IDs are left out.
func (s *Service) FindPlaces(ctx context.Context, ids []string) (map[string]string, error) {
	places, err := store.ReadNames(s.DB.Read(ctx), placesOfObjects, map[string]any{"ids": ids})
	if err != nil {
		return nil, fmt.Errorf("find the places of some objects: %w", err)
	}
	return places, nil
}
