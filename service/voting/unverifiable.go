package voting

import (
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/service/registry"
)

// countUnverifiable counts the homes on a draft motion's voter roll whose residents cannot vote by phone until a clerk
// verifies their identity.
func (s *Service) countUnverifiable(db *gorm.DB, m *model.Motion, homes []model.RollProperty) (total int64, _ error) {
	if m.TakesWaitingAnswers() {
		return 0, nil
	}
	ids := slicex.Map(homes, func(home model.RollProperty) string { return home.PropertyID })
	for some := range slices.Chunk(ids, registry.BatchSize) {
		n, err := registry.CountUnverifiable(db, s.Vault, gorm.Expr("p.id IN ?", some), m.IsOwnersVote(), s.Now())
		if err != nil {
			return 0, err
		}
		total += n
	}
	return total, nil
}
