package importing

import (
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// compareRemarks lists how two states of a home differ in the remark and the spare numbers.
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

// withoutRemarks returns a copy of a report that quotes no remark: reports are stored unencrypted, and a remark's
// words may be about a person.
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

// readSellers returns the owners' histories of the homes whose lines have spare numbers.
func (s *siteEntry) readSellers(lines []match) (map[string]registry.OwnerHistory, error) {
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

// dropSellersPhones removes from a line the spare numbers that a sale has cleared.
func (l *line) dropSellersPhones(stored registry.HomeState, past registry.OwnerHistory) {
	l.home.SparePhones = slices.DeleteFunc(l.home.SparePhones, func(phone string) bool {
		return !slices.Contains(stored.SparePhones, phone) && past.IsSellersPhone(phone)
	})
}
