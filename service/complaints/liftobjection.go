package complaints

import (
	"context"
	"fmt"

	"gongdi/model"
	"gongdi/service/registry"
)

// FileLiftObjection files an owner's objection to the lift plan of a filing (有意见). It is a dispute that has the
// owner's name and home, so that the community can mediate.
func (s *Service) FileLiftObjection(ctx context.Context, caller model.Caller, home *registry.BoundHome,
	f Filing) (_ Filed, err error) {
	if f.Name, err = s.Vault.Reveal(registry.BoundNameField, home.Name); err != nil {
		return Filed{}, fmt.Errorf("read the name of an objecting owner: %w", err)
	}
	f.Category = model.DisputeCategory
	f.EstateID = home.EstateID
	f.Place = home.Label
	return s.FileCase(ctx, caller, f)
}

// isPrivate reports whether neighbours must not learn of a case. An objection stays private under any category.
func isPrivate(c *model.Complaint) bool {
	return c.CategoryCode == model.DisputeCategory || c.LiftPlanID != ""
}
