package importing

import (
	"slices"
	"strings"

	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// compareRemarks compares a home's stored remark and spare phone numbers with those in an imported owners' list. It
// returns the differences, with the values masked.
func compareRemarks(stored, listed registry.HomeState) (found []Difference) {
	if stored.Note != listed.Note {
		found = append(found, Difference{Name: remarkName,
			Stored: stored.MaskedRemark(), Listed: listed.MaskedRemark()})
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

// readSellers returns the histories of past owners, keyed by home id, for the homes whose imported rows have extra
// phone numbers (listed under no owner's name). An old list may still show a seller's number among these, and the
// history lets the import recognise that number and leave it out.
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

// dropSellersPhones keeps an old owners' list from restoring a former owner's phone numbers. It looks at the imported
// row's spare numbers, which are stored with the home and not with an owner. It removes those that the home had in a
// former owner's time and no longer has.
func (l *line) dropSellersPhones(stored registry.HomeState, past registry.OwnerHistory) {
	l.home.SparePhones = slices.DeleteFunc(slices.Clone(l.home.SparePhones), func(phone string) bool {
		return !slices.Contains(stored.SparePhones, phone) && past.IsSellersPhone(phone)
	})
}
