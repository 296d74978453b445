package registry

import (
	"fmt"
	"slices"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	"gongdi/internal/vault"
	"gongdi/model"
	rule "gongdi/model/rule/roster"
)

// MaskedRemark returns the home's remark (备注) with the names and numbers in it masked. Use it only for callers who have
// the right to read personal data.
func (h HomeState) MaskedRemark() string { return rule.MaskRemark(h.Note, h.listOwnerNames()...) }

func (h HomeState) listOwnerNames() (names []string) {
	for _, o := range h.Owners {
		if o.Kind != model.OwnerOrganisation {
			names = append(names, o.Name)
		}
	}
	return names
}

// ReadMaskedRemarks returns the masked remarks (备注) of the given homes, keyed by home id. Homes without a remark are
// omitted.
func ReadMaskedRemarks(db *gorm.DB, v *vault.Vault, ids []string) (map[string]string, error) {
	var remarked []string
	if err := db.Raw("SELECT id FROM properties WHERE id IN ? AND note <> ''", ids).Scan(&remarked).Error; err != nil {
		return nil, fmt.Errorf("read remarks: %w", err)
	}
	s := Service{Vault: v}
	remarks := make(map[string]string, len(remarked))
	for some := range slices.Chunk(remarked, BatchSize) {
		homes, err := s.readHomeStates(db, some)
		if err != nil {
			return nil, err
		}
		for id, home := range homes {
			remarks[id] = home.MaskedRemark()
		}
	}
	return remarks, nil
}

// remarkLimit is the maximum length of an edited remark, in characters. Imported remarks are shorter.
const remarkLimit = 2000

// editRemark sets the home's remark from a clerk's edit of the masked text, restoring the masked parts from the stored
// remark.
func (h *HomeState) editRemark(edited string) error {
	remark, unresolved := rule.UnmaskRemark(rule.Clean(edited, len(edited)), h.Note, h.listOwnerNames()...)
	if unresolved != "" {
		return fault.InvalidField("body.note", "无法确定带 * 的部分原来是哪个号码或姓名：请保持原样，或者删去后填写完整内容")
	}
	if len([]rune(remark)) > remarkLimit {
		return fault.InvalidField("body.note", fmt.Sprintf("备注最多 %d 个字", remarkLimit))
	}
	h.Note = remark
	return nil
}
