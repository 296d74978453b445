package demo

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/service/registry"
)

// seedAbsentOwners marks every fifth home among each estate's first 60 as let or empty, and gives most of their owners
// a postal address elsewhere.
func (s *Street) seedAbsentOwners(ctx context.Context) error {
	for _, estate := range s.estates {
		homes, _, err := s.Registry.HomesOf(ctx, s.clerk,
			registry.HomeFilter{EstateID: estate, Page: registry.Page{Limit: 60}})
		if err != nil {
			return err
		}
		for i := 3; i < len(homes); i += 5 {
			owners, err := s.Registry.ListContacts(ctx, homes[i].ID)
			if err != nil {
				return err
			}
			occupancy := []model.Occupancy{model.OccupancyLet, model.OccupancyLet, model.OccupancyEmpty}[i%3]
			change := registry.ContactChange{Occupancy: &occupancy}
			if len(owners) > 0 && i%4 != 0 {
				change.Addresses = []registry.OwnerAddress{
					{OwnerID: owners[0].ID, Address: fmt.Sprintf("贵州省贵阳市示例路%d号2栋301", i)},
				}
			}
			if err := s.Registry.SetContacts(ctx, s.clerk, homes[i].ID, change); err != nil {
				return err
			}
		}
	}
	return nil
}
