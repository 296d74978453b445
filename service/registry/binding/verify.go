package binding

import (
	"context"
	"fmt"

	"gorm.io/gorm"

	"gongdi/model"
	"gongdi/service/messages"
	"gongdi/service/registry"
)

// Verify accepts a pending binding whose resident has shown in person who they
// are (核实).
func (s *Service) Verify(ctx context.Context, caller model.Caller, id string) (Bound, error) {
	return s.decideBinding(ctx, caller, id, func(tx *gorm.DB, b *model.Binding,
		p *model.Property) (messages.Notification, error) {
		if p.RetiredAt != nil {
			return messages.Notification{}, registry.ErrPropertyRetired
		}
		b.Status, b.Proof = model.BindingVerified, model.ProofInPerson
		text := textAdmitted
		if b.Relation == model.RelationOwner {
			text = textVerified
			owner, err := s.findNamesake(tx, b)
			if err == nil {
				err = refuseDeceased(tx, p.ID, owner)
			}
			if err != nil {
				return messages.Notification{}, err
			}
			b.OwnerID = owner
		}
		return registry.NewNotification(registry.MessageVerified, b.ID, fmt.Sprintf(text, p.Label)), nil
	})
}

// findNamesake is the one owner of the home by the name that a binding gives; none
// when there is no such owner, or are several.
func (s *Service) findNamesake(tx *gorm.DB, b *model.Binding) (string, error) {
	name, err := s.Vault.Reveal(registry.BoundNameField, b.Name)
	if err != nil {
		return "", fmt.Errorf("read binding %s: %w", b.ID, err)
	}
	owners, err := registry.ReadOwners(tx, []string{b.PropertyID})
	if err != nil {
		return "", err
	}
	index, found := s.NameIndex(name), ""
	for _, o := range owners[b.PropertyID] {
		if o.NameIndex != index {
			continue
		}
		if found != "" {
			return "", nil
		}
		found = o.ID
	}
	return found, nil
}
