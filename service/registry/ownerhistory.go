package registry

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// OwnerHistory lists the changes of one home's owners, the oldest first.
type OwnerHistory []StateChange

// StateChange is a decrypted entry of a home's change history.
type StateChange struct{ Before, After HomeState }

// ReadOwnerHistories returns the histories of at most BatchSize homes, by home.
func (s *Service) ReadOwnerHistories(db *gorm.DB, ids []string) (map[string]OwnerHistory, error) {
	var rows []model.PropertyChange
	if err := db.Raw(changesOfOwners, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the changes of owners: %w", err)
	}
	histories := map[string]OwnerHistory{}
	for _, row := range slices.Backward(rows) {
		c, err := DecryptChange(s.Vault, &row)
		if err != nil {
			return nil, err
		}
		histories[row.PropertyID] = append(histories[row.PropertyID], c)
	}
	return histories, nil
}

// DecryptChange decrypts the two states in an entry of a home's change history.
func DecryptChange(v *vault.Vault, row *model.PropertyChange) (c StateChange, err error) {
	if c.Before, err = DecryptState(v, row.BeforeState); err != nil {
		return c, err
	}
	c.After, err = DecryptState(v, row.AfterState)
	return c, err
}

// hasOwnerLeft finds the oldest change in the history for which matches returns true. It reports whether somebody who
// owned the home just before that change is no longer an owner today. Changes made while the home had no recorded
// owners are skipped.
func (h OwnerHistory) hasOwnerLeft(matches func(StateChange) bool) bool {
	first := slices.IndexFunc(h, func(c StateChange) bool { return len(c.Before.Owners) > 0 && matches(c) })
	return first >= 0 && len(RemovedOwners(h[first].Before, h[len(h)-1].After)) > 0
}

// hasOwnerLeftSince reports whether an owner has been removed from the home since its remark (备注) began to suggest a
// sale or a death. The argument hint is the phrase that suggests it, such as 已过户. If the result is true, that sale or
// death is taken as already recorded. For a sale, the result is also true if a single edit both wrote the phrase and
// removed the owner.
func (h OwnerHistory) hasOwnerLeftSince(hint rule.Hint) bool {
	hasHint := func(state HomeState) bool { return slices.Contains(rule.FindHints(state.Note), hint) }
	return h.hasOwnerLeft(func(c StateChange) bool {
		return hasHint(c.Before) || hint.Kind == rule.HintSale && hasHint(c.After)
	})
}

// IsSellersPhone reports whether phone may belong to a former owner of the home. It finds the first change of owners
// before which the number was among the home's extra phone numbers (listed under no owner's name). The result is true
// if one of the owners from just before that change no longer owns the home.
func (h OwnerHistory) IsSellersPhone(phone string) bool {
	return h.hasOwnerLeft(func(c StateChange) bool { return slices.Contains(c.Before.SparePhones, phone) })
}
