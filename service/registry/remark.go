package registry

import (
	"fmt"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// MaskedRemark returns a home's remark (备注) with its numbers masked. It is only for callers who may read people.
func (s *Service) MaskedRemark(p *model.Property) (string, error) {
	remark, err := s.Vault.Reveal(propertyNote, p.Note)
	if err != nil {
		return "", fmt.Errorf("read the remark of home %s: %w", p.ID, err)
	}
	return rule.MaskRemark(remark), nil
}
