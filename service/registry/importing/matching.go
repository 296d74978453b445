package importing

import (
	"fmt"
	"slices"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
)

// match is an imported row together with the stored home that it refers to.
type match struct {
	*line
	stored *storedHome
}

// formerPlaces holds the former labels of an estate's homes, buildings and stairwells.
type formerPlaces struct {
	homes  map[string][]*storedHome // the homes that had each address, the latest first
	blocks map[string]rule.Home     // the current labels of renamed buildings and stairwells, keyed by former label
	places map[*storedHome][]rule.Home
}

func buildingKey(p rule.Home) string { return rule.Building(p.Building) }
func unitKey(p rule.Home) string     { return rule.Key(p.Building, p.Unit, "") }

// readFormerPlaces loads the labels that the estate's buildings, stairwells and homes had before they were renumbered,
// so that an imported list may still use them. The former label of a building or stairwell is ignored in two cases:
//   - another building or stairwell now has that label;
//   - the imported list also uses the current label, so the former one must mean a new place.
func (s *estateImport) readFormerPlaces() (formerPlaces, error) {
	former := formerPlaces{homes: map[string][]*storedHome{}, blocks: map[string]rule.Home{},
		places: map[*storedHome][]rule.Home{}}
	labels, err := registry.FormerLabelsIn(s.tx, s.site.estate.ID)
	if err != nil || len(labels) == 0 {
		return former, err
	}
	taken, listed, present := map[string]bool{}, map[string]bool{}, map[string]rule.Home{}
	for _, h := range s.stock.homes {
		p := h.place()
		taken[buildingKey(p)], taken[unitKey(p)], present[h.BuildingID], present[h.UnitID] = true, true, p, p
	}
	for _, l := range s.site.lines {
		listed[buildingKey(l.place)], listed[unitKey(l.place)] = true, true
	}
	for _, f := range labels {
		if h := s.stock.byID[f.PlaceID]; h != nil {
			key := rule.Key(f.Building, f.Unit, f.Room)
			former.homes[key] = append(former.homes[key], h)
			former.places[h] = append(former.places[h], rule.Home{Building: f.Building, Unit: f.Unit, Room: f.Room})
			continue
		}
		keyOf := unitKey
		if f.PlaceType == model.PlaceBuilding {
			keyOf = buildingKey
		}
		key := keyOf(rule.Home{Building: f.Building, Unit: f.Unit})
		if now, ok := present[f.PlaceID]; ok && !taken[key] && !listed[keyOf(now)] {
			former.blocks[key], taken[key] = now, true
		}
	}
	return former, nil
}

// relabel replaces a former building or stairwell name in an address with the current one.
func (f formerPlaces) relabel(p rule.Home) rule.Home {
	if len(f.blocks) == 0 {
		return p
	}
	if now, ok := f.blocks[unitKey(p)]; ok {
		p.Building, p.Unit = now.Building, now.Unit
	} else if now, ok := f.blocks[buildingKey(p)]; ok {
		p.Building = now.Building
	}
	return p
}

// findHolders returns the stored homes that have or had an imported row's address, the current one first.
func (s *estateImport) findHolders(l *line, former formerPlaces) (holders []*storedHome) {
	for _, p := range slices.Compact([]rule.Home{l.place, former.relabel(l.place)}) {
		key := rule.Key(p.Building, p.Unit, p.Room)
		for _, h := range append([]*storedHome{s.stock.homes[key]}, former.homes[key]...) {
			if h != nil && !slices.Contains(holders, h) {
				holders = append(holders, h)
			}
		}
	}
	return holders
}

// matchLines splits the estate's imported rows into those that match stored homes and those for new homes. It skips an
// ambiguous row, a row for a retired home and a second row for the same home, and reports each as a warning or an
// error.
func (s *estateImport) matchLines() (known []match, fresh []*line, _ error) {
	if len(s.stock.homes) == 0 {
		return nil, s.site.lines, nil
	}
	former, err := s.readFormerPlaces()
	if err != nil {
		return nil, nil, err
	}
	s.findStoredSites()
	if err := s.keepShortenedBuildings(former); err != nil {
		return nil, nil, err
	}
	if err := s.identifyLines(former); err != nil {
		return nil, nil, err
	}
	var relabelled []match // handled after the rows that use a current label
	added := map[string]bool{}
	for _, l := range s.site.lines {
		h, err := s.chooseHolder(l, s.findHolders(l, former))
		switch {
		case err != nil:
			return nil, nil, err
		case h == nil:
			l = l.movedTo(former.relabel(l.place))
			if added[l.homeKey()] {
				s.skipRepeated(l, l.place.Label())
				continue
			}
			fresh, added[l.homeKey()] = append(fresh, l), true
		case h.Retired:
			s.changes.Skipped++
			s.warn(l, registry.ErrPropertyRetired.Code, h.label()+"已经注销，这一行不导入；注销有误的，请在房屋页面撤回")
		case len(former.homes)+len(former.blocks) == 0 || h == s.stock.homes[l.homeKey()]:
			known, h.said = append(known, match{l, h}), true
		default:
			relabelled = append(relabelled, match{l, h})
		}
	}
	return s.matchRelabelled(relabelled, known, fresh, added)
}

// matchRelabelled sorts out relabelled, the imported rows that give the old address of a renumbered home. Such a row is
// appended to known (rows for stored homes) if no other row has matched that home. It is appended to fresh (rows for
// new homes) if it describes a different, new home at the old address. Otherwise it is skipped as a duplicate. The
// function returns both lists. The set "added" holds the addresses of the new homes found so far.
func (s *estateImport) matchRelabelled(relabelled, known []match, fresh []*line,
	added map[string]bool) ([]match, []*line, error) {
	for _, m := range relabelled {
		if !m.stored.said {
			s.warn(m.line, "former_label", fmt.Sprintf("这一户已改为%s，按改后的房屋核对", m.stored.label()))
			known, m.stored.said = append(known, m), true
			continue
		}
		likeness, err := s.measureLikeness(m.line, m.stored)
		if err != nil {
			return nil, nil, err
		}
		if likeness > 0 || s.stock.homes[m.homeKey()] != nil || added[m.homeKey()] {
			s.skipRepeated(m.line, m.stored.label())
		} else { // a new home has taken over the label
			fresh = append(fresh, m.line)
		}
	}
	return known, fresh, nil
}

func (s *estateImport) skipRepeated(l *line, label string) {
	s.changes.Skipped++
	s.warn(l, "former_label_repeated", "这是"+label+"原来的编号，表格里另有它的一行，这一行不导入")
}

// movedTo returns the row with the address p, as a copy if its address differs. The original is not changed, because
// the import may be retried.
func (l *line) movedTo(p rule.Home) *line {
	if p == l.place {
		return l
	}
	moved := *l
	moved.place, moved.printed = p, p.Label()
	return &moved
}

// chooseHolder picks the home that an imported row means, among the homes that have or once had the row's address. It
// prefers the home that has the address now, unless the row's owners match another of these homes better. This matters
// when two homes have swapped door numbers: importing an older list must not swap their owners.
func (s *estateImport) chooseHolder(l *line, holders []*storedHome) (chosen *storedHome, _ error) {
	if len(holders) == 1 {
		return holders[0], nil
	}
	best := -1
	for _, h := range holders {
		likeness, err := s.measureLikeness(l, h)
		if err != nil {
			return nil, err
		}
		if likeness > best {
			chosen, best = h, likeness
		}
	}
	return chosen, nil
}

// measureLikeness scores how well a row of an imported owners' list matches a stored home, using the home's whole
// history. The score is 0 if none of the row's owners ever owned the home. It is 1 if one of them did, and 2 if the
// home also had the row's floor area at that time.
func (s *estateImport) measureLikeness(l *line, h *storedHome) (likeness int, _ error) {
	homes, owners, err := s.lockHomes([]string{h.ID})
	if err != nil {
		return 0, err
	}
	now, err := s.DecryptHome(homes[h.ID], owners[h.ID])
	if err != nil {
		return 0, err
	}
	past, err := s.readHistories([]string{h.ID})
	if err != nil {
		return 0, err
	}
	for _, c := range append(past[h.ID], pastChange{StateChange: registry.StateChange{Before: now}}) {
		if sharePerson(l.home.Owners, c.Before.Owners) {
			if likeness = 1; registry.EqualValues(l.home.Area, c.Before.Area) {
				return 2, nil
			}
		}
	}
	return likeness, nil
}
