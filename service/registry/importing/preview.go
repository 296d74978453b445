package importing

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// HomeChange is the effect that importing an owners' list has on one home. A home can appear in two entries: "updated"
// for the values that the import changes, and "kept" for values that were entered by hand and are not overwritten.
type HomeChange struct {
	Kind         string       `json:"kind" enum:"created,updated,missing,kept,removed" doc:"the import's effect on the home. kept: a value set by hand stays, unless overruled; removed: a home that was generated from a building outline is deleted"`
	PropertyID   string       `json:"property_id,omitempty" doc:"the id of the home; omitted if kind is created or removed"`
	Label        string       `json:"label"`
	Differences  []Difference `json:"differences,omitempty"`
	Consequences []string     `json:"consequences,omitempty" doc:"sentences that describe the effects of a change of owners or of an owner's phone number"`
}

// The values of HomeChange.Kind: the effects that an import can have on a home.
const (
	HomeCreated = "created"
	HomeUpdated = "updated"
	HomeMissing = "missing"
	HomeKept    = "kept"
	HomeRemoved = "removed"
)

// Difference is a value that differs between the imported list and the registry. Personal data is masked, but a remark
// may still show names.
type Difference struct {
	Name   string `json:"name" doc:"the Chinese name of the value that differs"`
	Stored string `json:"stored"`
	Listed string `json:"listed"`
	Codes  string `json:"codes,omitempty" enum:"area_source,use,tenure" doc:"if stored and listed are codes: the name of the field that the codes belong to"`
}

// homesListed is the maximum number of homes that an import report lists individually for one kind of change, such as
// new, changed or missing. It does not apply to the kind HomeKept. The report's counts include all homes.
const homesListed = 2000

// listHome adds a changed home to the import report. The report lists at most homesListed homes for each kind of
// change. The exception is homes where the import kept values that staff had entered by hand. These are all listed,
// because the clerk can choose to overwrite those values.
func (s *estateImport) listHome(kind, id, label string, stored, listed registry.HomeState) {
	if s.listed[kind]++; kind == HomeKept || s.listed[kind] <= homesListed {
		s.homes = append(s.homes, HomeChange{Kind: kind, PropertyID: id, Label: label,
			Differences: compareStates(stored, listed), Consequences: s.describeSale(id, stored, listed)})
	}
}

// describeSale returns sentences that tell the clerk what follows when the import removes owners from a home, as after
// a sale or an inheritance. It returns nil if no owner is removed, or if the list calls her a tenant.
func (s *estateImport) describeSale(homeID string, stored, listed registry.HomeState) []string {
	sellers := registry.RemovedOwners(stored, listed)
	isOfHome := func(n NonOwner) bool { return n.PropertyID == homeID }
	switch {
	case len(sellers) == 0, slices.ContainsFunc(s.report.NonOwners, isOfHome):
		return nil
	case slices.ContainsFunc(sellers, func(id string) bool { return s.dead[id] == "" }):
		return []string{registry.SaleSummary}
	}
	return []string{"原产权人已登记去世：新产权人按继承人对待，绑定后可以参加正在进行的表决；原有的代表资格结束，相关绑定须重新核实"}
}

func (e *importRun) warn(l *line, code, message string) {
	e.report.Warnings = append(e.report.Warnings, workbook.Finding{
		Sheet: l.sheet, Row: l.number, Code: code, Message: message, Estate: l.estate, Label: l.place.Label(),
	})
}

// reportUpdated counts a changed home and lists it in the import report, up to the limit homesListed. The home's entry
// warns of residents who were verified by a phone number that the import replaces.
func (s *estateImport) reportUpdated(r *registry.Revision) error {
	s.changes.Updated++
	s.told.noteChange(r)
	s.listHome(HomeUpdated, r.Property.ID, r.Property.Label, r.Before, r.After)
	if s.listed[HomeUpdated] > homesListed || len(r.ListOwnersLosingNumber()) == 0 {
		return nil
	}
	sentences, err := s.DescribeOldPhones(s.tx, r)
	home := &s.homes[len(s.homes)-1]
	home.Consequences = append(home.Consequences, sentences...)
	return err
}

// reportKept adds a warning if values of an imported row were ignored in favour of values entered by hand.
func (s *estateImport) reportKept(l *line, r *registry.Revision) {
	listed := mergeHome(r.Before, l.home)
	names := slicex.Map(compareStates(r.After, listed), func(d Difference) string { return d.Name })
	if len(names) == 0 {
		return
	}
	s.changes.Kept++
	s.listHome(HomeKept, r.Property.ID, r.Property.Label, r.After, listed)
	s.warn(l, "manual_value_kept", strings.Join(names, "、")+"已经手工登记过，表格里是此前的内容，不予覆盖")
}

// compareStates lists the differences between a home's data in the registry (stored) and in an imported owners' list
// (listed).
func compareStates(stored, listed registry.HomeState) []Difference {
	found := append(compareOwners(stored.Owners, listed.Owners), listNewAddresses(stored, listed)...)
	for _, d := range []Difference{
		{"面积", areaText(stored), areaText(listed), ""},
		{"面积来源", string(stored.AreaSource), string(listed.AreaSource), "area_source"},
		{"楼层", floorText(stored), floorText(listed), ""},
		{"用途", string(stored.Use), string(listed.Use), "use"},
		{"产权性质", string(stored.Tenure), string(listed.Tenure), "tenure"},
		{"居住情况", registry.OccupancyWords[stored.Occupancy], registry.OccupancyWords[listed.Occupancy], ""},
	} {
		if d.Stored != d.Listed {
			found = append(found, d)
		}
	}
	if stored.Certificate != listed.Certificate {
		found = append(found, Difference{Name: "产权证号",
			Stored: rule.MaskCertificate(stored.Certificate), Listed: rule.MaskCertificate(listed.Certificate)})
	}
	return append(found, compareRemarks(stored, listed)...)
}

func compareOwners(stored, listed []registry.Person) (found []Difference) {
	if len(stored) == 0 && len(listed) > 0 {
		return []Difference{{Name: "产权人", Listed: namesOf(listed)}}
	}
	if !samePeople(listed, stored) {
		found = append(found, Difference{Name: "产权人", Stored: namesOf(stored), Listed: namesOf(listed)})
	}
	for i, was := range matchPeople(listed, stored) {
		if was == nil {
			continue
		}
		is := listed[i]
		add := func(differs bool, name, before, after string) {
			if differs {
				found = append(found, Difference{Name: was.MaskedName() + "的" + name, Stored: before, Listed: after})
			}
		}
		add(was.Name != is.Name, "姓名", was.MaskedName(), is.MaskedName())
		add(was.Document != is.Document, "证件号码", rule.MaskDocument(was.Document), rule.MaskDocument(is.Document))
		add(was.Phone != is.Phone, "电话", rule.MaskPhone(was.Phone), rule.MaskPhone(is.Phone))
		add(was.Address != is.Address, "通讯地址", registry.MaskAddress(was.Address), registry.MaskAddress(is.Address))
		add(was.ShareText() != is.ShareText(), "份额", was.ShareText(), is.ShareText())
	}
	return found
}

// listNewAddresses returns, for an import's preview, the masked postal address of each owner that the imported list
// adds to a home. If a new owner has the same address as an owner whom the list removes, the text asks the clerk to
// check that address.
func listNewAddresses(stored, listed registry.HomeState) (found []Difference) {
	sellers := registry.RemovedOwners(stored, listed)
	for i, was := range matchPeople(listed.Owners, stored.Owners) {
		is := listed.Owners[i]
		if was != nil || is.Address == "" {
			continue
		}
		d := Difference{Name: is.MaskedName() + "的通讯地址", Listed: registry.MaskAddress(is.Address)}
		if slices.ContainsFunc(sellers, func(id string) bool { return findOwner(stored.Owners, id).Address == is.Address }) {
			d.Listed += "（与原产权人的相同，请核对）"
		}
		found = append(found, d)
	}
	return found
}

func areaText(h registry.HomeState) string {
	if h.Area == nil {
		return ""
	}
	return h.Area.String() + " ㎡"
}

func floorText(h registry.HomeState) string {
	if h.Floor == nil {
		return h.FloorPrinted
	}
	return strconv.Itoa(*h.Floor)
}

// reportMissing counts and lists in the report the active stored homes that the imported list lacks. It leaves out the
// generated placeholder homes that the import deletes.
func (s *estateImport) reportMissing() {
	var missing []*storedHome
	for _, h := range s.stock.homes {
		if !h.said && !h.Retired && !h.replaced {
			missing = append(missing, h)
		}
	}
	slices.SortFunc(missing, func(a, b *storedHome) int { return cmp.Compare(a.SortKey, b.SortKey) })
	for _, h := range missing {
		s.changes.Missing++
		s.count.addStocked(h)
		s.listHome(HomeMissing, h.ID, h.label(), registry.HomeState{}, registry.HomeState{})
	}
}
