package roster

import "slices"

// Stored labels are never rewritten, so the registry holds labels that are not normalised: unit 1门, building 1-01栋,
// room A01. A query is therefore compared in each of its spellings.

// BuildingSpellings returns the labels under which a queried building may be stored; none for a blank query.
func BuildingSpellings(text string) []string {
	return listSpellings(text, Building(text), normalizeOrdinal(text, buildingWords, "栋"))
}

// UnitSpellings returns the labels under which a queried unit may be stored; none for a blank query.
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
	slices.Sort(all)
	return slices.Compact(all)
}
