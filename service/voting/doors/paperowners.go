package doors

import (
	"context"
	"slices"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/voting/roll"
)

// PaperOwners warns the clerk who enters a paper ballot that somebody other than the owner on the roll may have signed
// it, because that owner has died or sold.
type PaperOwners struct {
	OwnerDied   bool `json:"owner_died,omitempty" doc:"true if the death of one of the voter's owners on the roll is recorded; not returned to grid workers"`
	DeathInNote bool `json:"death_in_note,omitempty" doc:"true if a remark on a home mentions a death that is not recorded; not returned to grid workers"`
	Sold        bool `json:"sold,omitempty" doc:"true if a home has an owner who is not on the roll, such as a later buyer, whose paper or proxy does not count; not returned to grid workers"`
}

// FindOwnerChanges reports sales, and recorded or suspected deaths, among the owners of a voter's homes. It returns the
// zero value to a caller who may not read the registry.
func (s *Service) FindOwnerChanges(ctx context.Context, caller model.Caller, voteID string,
	homes []model.RollProperty) (found PaperOwners, _ error) {
	if !caller.May(model.ReadRegistry) {
		return found, nil
	}
	db := s.DB.Read(ctx)
	homeIDs := slicex.Map(homes, func(h model.RollProperty) string { return h.PropertyID })
	var ownerIDs []string
	byHome, err := roll.ListOwners(db, s.Vault, voteID, homeIDs)
	if err != nil {
		return found, err
	}
	for _, owners := range byHome {
		ownerIDs = append(ownerIDs, owners.OnRoll().IDs()...)
		found.Sold = found.Sold || len(owners.Newcomers()) > 0
	}
	for some := range slices.Chunk(ownerIDs, registry.BatchSize) {
		dead, err := registry.ListDeadAt(db, some, s.Now())
		if err != nil {
			return found, err
		}
		found.OwnerDied = found.OwnerDied || len(dead) > 0
	}
	hinted, err := registry.ReadDeathHints(db, s.Vault, homeIDs)
	found.DeathInNote = len(hinted) > 0
	return found, err
}
