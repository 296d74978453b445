package importing

import (
	"slices"

	rule "gongdi/model/rule/roster"
)

// A road's number is no part of a building's label, unless the estate has that building under two numbers.

// setSitesApart prefixes the site to a building that the list also has at another site. The reader has already done
// that for every site but the first.
func setSitesApart(lines []*line) {
	type building struct{ community, estate, label string }
	isShared := map[building]bool{}
	for _, l := range lines {
		if l.withoutSite != "" {
			isShared[building{l.community, l.estate, l.withoutSite}] = true
		}
	}
	for i, l := range lines {
		if l.hasUnusedSite() && isShared[building{l.community, l.estate, l.place.Building}] {
			lines[i] = l.withSite()
		}
	}
}

func (l *line) hasUnusedSite() bool { return l.site != "" && l.withoutSite == "" }

func (l *line) withSite() *line {
	placed := l.withBuilding(rule.Clean(rule.BuildingAtSite(l.site, l.place.Building), labelLimit))
	placed.withoutSite = l.place.Building
	return placed
}

// withBuilding returns a copy of the row in another building. The original is not changed, because the import may be
// retried.
func (l *line) withBuilding(label string) *line {
	moved := *l
	moved.place.Building = label
	return &moved
}

// findStoredSites prefixes the site to a row's building where the registry shows that it is needed: the building is
// stored with that prefix, or the stored building of its number was listed at another site, and with other owners.
func (s *estateImport) findStoredSites() {
	isElsewhere := map[string]bool{}
	hasSameOwner := map[string]bool{}
	for _, l := range s.site.lines {
		h := s.stock.homes[l.homeKey()]
		if h == nil || !l.hasUnusedSite() || h.LabelPrinted == l.printed {
			continue
		}
		stored := s.readPrinted(h).Site
		if stored != "" && !rule.IsSameSite(stored, l.site) {
			isElsewhere[l.place.Building] = true
			hasSameOwner[l.place.Building] = hasSameOwner[l.place.Building] || s.sharesOwner(l, h)
		}
	}
	for i, l := range s.site.lines {
		if !l.hasUnusedSite() {
			continue
		}
		isAnother := isElsewhere[l.place.Building] && !hasSameOwner[l.place.Building]
		placed := l.withSite()
		if !isAnother && s.stock.buildings[placed.place.Building] == "" {
			continue
		}
		s.site.lines[i] = placed
		if s.site.seen[placed.homeKey()] {
			s.reportRepeat(l)
			s.site.lines[i] = nil
		}
	}
	s.site.lines = slices.DeleteFunc(s.site.lines, func(l *line) bool { return l == nil })
}

// readPrinted parses the address under which a stored home was last listed.
func (s *estateImport) readPrinted(h *storedHome) rule.Address {
	return rule.ParseAddress(s.site.lines[0].estate, "", "", h.LabelPrinted)
}
