package registry

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// OwnerHistory lists the changes of one home's owners, the oldest first.
type OwnerHistory []ownerChange

type ownerChange struct{ before, after HomeState }

// ReadOwnerHistories returns the histories of at most BatchSize homes, by home.
func (s *Service) ReadOwnerHistories(db *gorm.DB, ids []string) (map[string]OwnerHistory, error) {
	var rows []model.PropertyChange
	if err := db.Raw(changesOfOwners, ids).Scan(&rows).Error; err != nil {
		return nil, fmt.Errorf("read the changes of owners: %w", err)
	}
	histories := map[string]OwnerHistory{}
	for _, row := range slices.Backward(rows) {
		c, err := s.decryptChange(&row)
		if err != nil {
			return nil, err
		}
		histories[row.PropertyID] = append(histories[row.PropertyID], c)
	}
	return histories, nil
}

func (s *Service) decryptChange(row *model.PropertyChange) (c ownerChange, err error) {
	if c.before, err = s.DecryptState(row.BeforeState); err != nil {
		return c, err
	}
	c.after, err = s.DecryptState(row.AfterState)
	return c, err
}

// hasOwnerLeft reports whether somebody who owned the home before the first matching change is no longer an owner.
func (h OwnerHistory) hasOwnerLeft(matches func(ownerChange) bool) bool {
	first := slices.IndexFunc(h, func(c ownerChange) bool { return len(c.before.Owners) > 0 && matches(c) })
	return first >= 0 && len(RemovedOwners(h[first].before, h[len(h)-1].after)) > 0
}

// hasOwnerLeftSince reports whether an owner has left since a keyword (hint) such as 已过户 appeared in the home's remark;
// if so, the keyword concerns a former owner. A keyword about a sale also counts if the same change added both it and
// the buyer.
func (h OwnerHistory) hasOwnerLeftSince(hint rule.Hint) bool {
	hasHint := func(state HomeState) bool { return slices.Contains(rule.FindHints(state.Note), hint) }
	return h.hasOwnerLeft(func(c ownerChange) bool {
		return hasHint(c.before) || hint.Kind == rule.HintSale && hasHint(c.after)
	})
}

// IsSellersPhone reports whether phone may belong to a seller: it was already one of the home's extra phone numbers
// under an owner who has since left.
func (h OwnerHistory) IsSellersPhone(phone string) bool {
	return h.hasOwnerLeft(func(c ownerChange) bool { return slices.Contains(c.before.SparePhones, phone) })
}
