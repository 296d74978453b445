package registry

import (
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/vault"
	rule "gongdi/model/rule/roster"
)

const (
	// sparePhonesField is the name under which the vault encrypts a home's spare phone numbers. The numbers are stored as
	// one text, separated by spaces.
	sparePhonesField vault.Field = "property.spare_phones"
	// mostSparePhones is the limit up to which a clerk can add spare phone numbers to a home. An import may store more.
	mostSparePhones = 20
	// sparePhonesLead is the label ("other phones") that precedes a list of extra phone numbers in a home's remark.
	// Releases up to 0.3.0 stored all such numbers there.
	sparePhonesLead = "其他电话："
)

func decryptSparePhones(v *vault.Vault, encrypted string) ([]string, error) {
	text, err := v.Decrypt(sparePhonesField, encrypted)
	if err != nil {
		return nil, fmt.Errorf("decrypt spare numbers: %w", err)
	}
	return strings.Fields(text), nil
}

// RemarkWithPhones returns a home's remark (备注) with the given entries from an imported list's phone column appended,
// after the label 其他电话.
func RemarkWithPhones(remark string, entries []string) string {
	if len(entries) == 0 {
		return remark
	}
	return strings.TrimPrefix(remark+"；"+sparePhonesLead+strings.Join(entries, "、"), "；")
}

// TakeSparePhones adds the valid phone numbers among entries to the home's extra numbers (h.SparePhones). If entries is
// empty, it takes those that the remark lists after 其他电话. An entry that is invalid or has a label such as 儿子： is kept
// in the remark, so that nothing is lost.
func (h *HomeState) TakeSparePhones(entries []string) {
	remark := h.Note
	if at := strings.LastIndex(remark, sparePhonesLead); at >= 0 && len(entries) == 0 {
		entries = strings.Split(remark[at+len(sparePhonesLead):], "、")
		remark = strings.TrimSuffix(remark[:at], "；")
	}
	var others []string
	for _, entry := range entries {
		phone, valid := rule.CleanPhone(entry)
		if valid && !slices.Contains(h.SparePhones, phone) {
			h.SparePhones = append(h.SparePhones, phone)
		}
		if !valid || strings.ContainsAny(entry, ":：") {
			others = append(others, entry)
		}
	}
	h.Note = RemarkWithPhones(remark, others)
}

// DropSellersPhones runs after a home's owners were edited; before is the home's previous state. If an owner was
// removed, as in a sale, it drops the extra phone numbers (listed under no owner's name) that the home had before,
// because they may be that owner's.
func (h *HomeState) DropSellersPhones(before HomeState) {
	if len(RemovedOwners(before, *h)) > 0 {
		h.SparePhones = slices.DeleteFunc(slices.Clone(h.SparePhones), func(phone string) bool {
			return slices.Contains(before.SparePhones, phone)
		})
	}
}

// MaskedSparePhones returns the home's spare phone numbers, masked for display.
func (h HomeState) MaskedSparePhones() (masked []string) {
	return slicex.Map(h.SparePhones, rule.MaskPhone)
}

// editSparePhones returns the stored spare phone numbers without the removed ones, followed by the added ones.
func (c *ContactChange) editSparePhones(stored []string) (phones []string, _ error) {
	if len(c.RemovePhones) > 0 && c.Version == nil {
		return nil, fault.InvalidField("body.version", "删除电话时须提供读取到的版本号")
	}
	if slices.ContainsFunc(c.RemovePhones, func(at int) bool { return at < 0 || at >= len(stored) }) {
		return nil, fault.InvalidField("body.remove_other_phones", "没有找到这个号码，请刷新后再试")
	}
	for i, phone := range stored {
		if !slices.Contains(c.RemovePhones, i) {
			phones = append(phones, phone)
		}
	}
	added, valid := rule.Phones(c.AddPhones)
	if !valid {
		return nil, fault.InvalidField("body.add_other_phones", "请填写完整的手机或者固定电话号码，几个号码用顿号分开")
	}
	phones = listValidPhones("", append(phones, added...))
	if len(phones) > max(mostSparePhones, len(stored)) {
		return nil, fault.InvalidField("body.add_other_phones", fmt.Sprintf("其他电话最多 %d 个", mostSparePhones))
	}
	return phones, nil
}
