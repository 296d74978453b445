package importing

import (
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// compareRemarks returns the differences between two states of a home in the remark and the spare phone numbers,
// masked.
func compareRemarks(stored, listed registry.HomeState) (found []Difference) {
	if stored.Note != listed.Note {
		found = append(found, Difference{Name: remarkName,
			Stored: rule.MaskRemark(stored.Note), Listed: rule.MaskRemark(listed.Note)})
	}
	if !slices.Equal(stored.SparePhones, listed.SparePhones) {
		found = append(found, Difference{Name: "其他电话",
			Stored: strings.Join(stored.MaskedSparePhones(), "、"), Listed: strings.Join(listed.MaskedSparePhones(), "、")})
	}
	return found
}

const remarkName = "备注"

// withoutRemarks returns a copy of the report without the text of any home's remark. Reports are stored unencrypted,
// and a remark may contain personal data.
func (r Report) withoutRemarks() Report {
	r.Warnings = slices.Clone(r.Warnings)
	for i, w := range r.Warnings {
		if w.Code == string(roster.RemarkDeath) || w.Code == string(roster.RemarkSale) {
			r.Warnings[i].Value = ""
		}
	}
	r.Estates = slices.Clone(r.Estates)
	for i := range r.Estates {
		homes := slices.Clone(r.Estates[i].Homes)
		for j, home := range homes {
			if at := slices.IndexFunc(home.Differences, func(d Difference) bool { return d.Name == remarkName }); at >= 0 {
				homes[j].Differences = slices.Clone(home.Differences)
				homes[j].Differences[at] = Difference{Name: remarkName}
			}
		}
		r.Estates[i].Homes = homes
	}
	return r
}

// readSellers returns the ownership histories of homes in an imported owners' list, keyed by home id. It reads them
// only for rows that have extra phone numbers assigned to no owner.
func (s *estateImport) readSellers(lines []match) (map[string]registry.OwnerHistory, error) {
	var ids []string
	for _, l := range lines {
		if len(l.home.SparePhones) > 0 {
			ids = append(ids, l.stored.ID)
		}
	}
	if len(ids) == 0 {
		return nil, nil
	}
	return s.ReadOwnerHistories(s.tx, ids)
}

// dropSellersPhones removes from an imported row the spare phone numbers that were deleted when the home was sold.
func (l *line) dropSellersPhones(stored registry.HomeState, past registry.OwnerHistory) {
	l.home.SparePhones = slices.DeleteFunc(l.home.SparePhones, func(phone string) bool {
		return !slices.Contains(stored.SparePhones, phone) && past.IsSellersPhone(phone)
	})
}
