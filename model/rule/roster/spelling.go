package roster

import "gongdi/internal/slicex"

// The registry may hold labels that are not normalised, such as stairwell 1门, building 1-01栋 or room A01. A query is
// therefore compared in each of its spellings.

// BuildingSpellings returns the spellings to look for in the registry when a user types a building's label: the text as
// typed, and its normalised forms, such as 1栋 for 1号楼. It returns nil for a blank text.
func BuildingSpellings(text string) []string {
	return listSpellings(text, Building(text), normalizeOrdinal(text, buildingWords, "栋"))
}

// UnitSpellings returns the spellings to look for in the registry when a user types a stairwell's label (单元): the text
// as typed, and its normalised forms, such as 1单元 for 1门. It returns nil if the text is blank or means "no stairwell".
func UnitSpellings(text string) []string {
	return listSpellings(text, Unit(text), normalizeOrdinal(text, unitWords, "单元"))
}

// RoomSpellings returns the labels under which a queried room may be stored; none for a blank query.
func RoomSpellings(text string) []string { return listSpellings(text, Room(text), roomWithZeros(text)) }

func listSpellings(typed, normal, withZeros string) []string {
	if normal == "" {
		return nil
	}
	all := []string{normal, withZeros, foldLabel(typed), typed}
	return slicex.SortUnique(all)
}
