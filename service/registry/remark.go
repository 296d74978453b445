package registry

import (
	"fmt"

	"gongdi/internal/fault"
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

// remarkLimit is the most characters of an edited remark; an import writes fewer.
const remarkLimit = 2000

// editRemark stores what a clerk made of the masked remark.
func (h *HomeState) editRemark(edited string) error {
	remark, unresolved := rule.UnmaskRemark(rule.Clean(edited, len(edited)), h.Note)
	if unresolved != "" {
		return fault.InvalidField("body.note", "无法确定带 * 的部分原来是哪个号码或姓名：请保持原样，或者删去后填写完整内容")
	}
	if len([]rune(remark)) > remarkLimit {
		return fault.InvalidField("body.note", fmt.Sprintf("备注最多 %d 个字", remarkLimit))
	}
	h.Note = remark
	return nil
}
