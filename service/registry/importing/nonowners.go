package importing

import (
	"slices"

	"gongdi/service/registry"
)

// NonOwner is a stored owner whom the list calls a tenant or relative.
type NonOwner struct {
	PropertyID string `json:"property_id"`
	Label      string `json:"label" doc:"of the home, with its estate"`
	NameMasked string `json:"name_masked"`
}

// reportNonOwners names the stored owners whom their home's line calls tenants or relatives. It reads unchanged
// homes too: a line without an owner removes nobody, so they remain until a clerk corrects them.
func (s *siteEntry) reportNonOwners(known []match) error {
	known = slices.DeleteFunc(slices.Clone(known), func(m match) bool { return len(m.nonOwners) == 0 })
	for some := range slices.Chunk(known, registry.BatchSize) {
		homes, owners, err := s.lockHomes(storedIDs(some))
		if err != nil {
			return err
		}
		for _, m := range some {
			id := m.stored.ID
			stored, err := s.OpenHome(homes[id], owners[id])
			if err != nil {
				return err
			}
			matched := registry.MatchPeople(slices.Concat(m.home.Owners, m.nonOwners), stored.Owners)
			for _, p := range matched[len(m.home.Owners):] {
				if p == nil {
					continue
				}
				found := NonOwner{PropertyID: id, Label: s.site.estate.Name + m.stored.label(), NameMasked: p.MaskedName()}
				s.report.NonOwners = append(s.report.NonOwners, found)
				s.warn(m.line, "stored_non_owner",
					found.NameMasked+"已登记为产权人，表格里却是租户、家属等：请核实后到房屋页面更正产权人，再解除其绑定")
			}
		}
	}
	return nil
}
