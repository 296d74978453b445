package importing

import (
	"slices"
	"strings"

	"gongdi/model"
	rule "gongdi/model/rule/roster"
	"gongdi/service/registry"
	"gongdi/service/registry/roster"
)

// The prefixes for the room numbers of imported cellars and parking spaces. These often have the same number as a flat.
// They are stored as 储藏室101 or 车位101, so that they and flat 101 do not overwrite each other.
const (
	storageWord = "储藏室"
	parkingWord = "车位"
)

func mayShareNumber(use model.Use) bool { return use == model.UseParking || use == model.UseStorage }

// apartRoom returns the room name, prefixed with 储藏室 or 车位, under which a cellar or parking space is stored when its
// number is taken.
func (l *line) apartRoom() string {
	word := storageWord
	if rule.Use(l.home.Use) == rule.Parking {
		word = parkingWord
	}
	return rule.Clean(rule.Room(word+l.place.Room), labelLimit)
}

// setAccessoriesApart keeps imported cellars and parking spaces from being mistaken for flats. It prefixes 储藏室 or 车位 to
// their room number if the row names a building and the number looks like a flat's, or if another row has the same
// address.
func setAccessoriesApart(lines []*line) {
	type place struct {
		community, estate string
		home              rule.Home
	}
	accessories := map[place][]*line{}
	for _, l := range lines {
		if at := (place{l.community, l.estate, l.place}); mayShareNumber(l.home.Use) {
			accessories[at] = append(accessories[at], l)
		}
	}
	shared := map[place]bool{}
	for _, l := range lines {
		if at := (place{l.community, l.estate, l.place}); len(accessories[at]) > 0 {
			shared[at] = shared[at] || len(accessories[at]) > 1 || !mayShareNumber(l.home.Use)
		}
	}
	for at, some := range accessories {
		for _, l := range some {
			if a := readAddress(l.place, nil); shared[at] || a.Building != "" && !l.isApart() && (a.bare || a.floor != nil) {
				l.place.Room = l.apartRoom()
			}
		}
	}
}

func (l *line) isApart() bool {
	return strings.HasPrefix(l.place.Room, storageWord) || strings.HasPrefix(l.place.Room, parkingWord)
}

// keepAccessoryApart keeps an imported cellar or parking space from overwriting another stored property, such as a
// flat, with the same number. Where needed, it returns the row with 储藏室 or 车位 prefixed to the room number, unless
// another row already has that address.
//
// If the row does not say what kind of property it is, the floor area decides. A row for 101 is normally taken to mean
// the stored 储藏室101 if it has that cellar's area and not the area of flat 101.
func (s *estateImport) keepAccessoryApart(l *line) *line {
	if l.isApart() || l.home.Use != model.UseUnknown && !mayShareNumber(l.home.Use) {
		return l
	}
	stored := s.stock.homes[l.homeKey()]
	if mayShareNumber(l.home.Use) {
		apart := l.withRoom(l.apartRoom())
		if stored != nil && stored.Use != l.home.Use && !s.site.seen[apart.homeKey()] {
			return apart
		}
		return l
	}
	if stored == nil || l.hasAreaOf(stored) {
		return l
	}
	for _, word := range []string{storageWord, parkingWord} {
		apart := l.withRoom(word + l.place.Room)
		if h := s.stock.homes[apart.homeKey()]; h != nil && l.hasAreaOf(h) && !s.site.seen[apart.homeKey()] {
			return apart
		}
	}
	return l
}

func (l *line) hasAreaOf(h *storedHome) bool {
	return h.Area != nil && registry.EqualValues(h.Area, l.home.Area)
}

// dropOtherSpaces filters the stored homes that an imported row may refer to, so that a flat is not matched with a
// cellar or parking space of the same number.
//
// A stored home of the wrong kind stays a candidate only if its kind has probably been corrected. It must be at the
// row's address, and either have the row's floor area, or have had the row's kind and area before a clerk's edit.
func (s *estateImport) dropOtherSpaces(l *openLine, candidates []*candidate) ([]*candidate, error) {
	var same, corrected []*candidate
	for _, c := range candidates {
		h := c.home
		switch {
		case h.Use == l.home.Use || !mayShareNumber(h.Use) && !mayShareNumber(l.home.Use):
			same = append(same, c)
		case !l.isAt(c):
		case l.hasAreaOf(h):
			corrected = append(corrected, c)
		case h.Edited:
			past, err := s.readHistories([]string{h.ID})
			if err != nil {
				return nil, err
			}
			if slices.ContainsFunc(past[h.ID], func(p pastChange) bool {
				return p.manual && p.Before.Use == l.home.Use && registry.EqualValues(p.Before.Area, l.home.Area)
			}) {
				corrected = append(corrected, c)
			}
		}
	}
	return append(same, corrected...), nil
}

// warnOfAccessory warns if an imported flat would overwrite a stored cellar or parking space with the same number and a
// different floor area.
func (s *estateImport) warnOfAccessory(l *line, h *storedHome) {
	if mayShareNumber(h.Use) && !mayShareNumber(l.home.Use) && !registry.EqualValues(h.Area, l.home.Area) {
		s.warn(l, string(roster.NumberOfAccessory), roster.NumberOfAccessory.Message())
	}
}
