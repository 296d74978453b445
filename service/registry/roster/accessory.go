package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	rule "gongdi/model/rule/roster"
)

var (
	accessoryWord = regexp.MustCompile(`车位|车库|泊位|[储贮]藏[室间]|储物[室间]|杂物[间房]|地下室|柴房|柴火[间房]|地下库房|煤棚`)
	// besideHomes matches words such as 住宅 (dwelling), 及 (and) and 不 (not). The import normally takes a sheet named
	// after parking spaces or cellars to list nothing else. One of these words in the name prevents that, as in 住宅及车位
	// or 名册（不含车位）.
	besideHomes = regexp.MustCompile(`住宅|住房|商铺|门面|[含及和与、+不无除]`)
)

// useOfName returns the use (parking or storage) that a sheet's name or title implies for all its rows. mixed is true
// if the name mentions parking spaces or cellars but is not only about them.
func useOfName(name, estate string) (use rule.Use, mixed bool) {
	if estate != "" {
		name = strings.ReplaceAll(rule.PlaceName(name), estate, "")
	}
	word := accessoryWord.FindString(name)
	if word == "" || besideHomes.MatchString(accessoryWord.ReplaceAllString(strings.NewReplacer("及储", "储", "和储", "储",
		"、储", "储", "与储", "储").Replace(name), "")) {
		return "", word != ""
	}
	return rule.UseOf(word), false
}

// findUse detects a table that lists only parking spaces or cellars, and makes that the default use (房屋用途) of its rows.
// It looks at the room column's heading, the worksheet's name and the lines above the table. It warns if the table has
// no use column and these texts, or the file's name, only hint at such a use.
func (t *tableReader) findUse(above []string) {
	names := []string{t.grid.name}
	if c := t.placedColumn(room); c != nil && !strings.Contains(c.word, "房号") {
		names = append([]string{c.word}, names...)
	}
	names = append(names, slices.DeleteFunc(slices.Clone(above), func(line string) bool {
		return len(line) > 120 || strings.ContainsAny(line, ":：")
	})...)
	open := false
	for _, name := range names {
		use, mixed := useOfName(name, t.place.estate)
		t.use, open = cmp.Or(t.use, use), open || mixed
	}
	ofFile, _ := useOfName(t.options.FileName, t.place.estate)
	if t.use == "" && t.at[use] < 0 && (open || ofFile != "") {
		t.warnOnce(UseUnclear, -1)
	}
}

// useOf returns the designated use (房屋用途) of the property in a row of an owners' list, such as dwelling or parking
// space. It is taken from the row's 用途 cell, or else from a word in its room cell, or else from the worksheet's
// default.
func (t *tableReader) useOf(r *record) rule.Use {
	if r.text[use] != "" {
		return rule.UseOf(r.text[use])
	}
	if said := r.text[room]; len(said) > 6 && !besideHomes.MatchString(said) {
		if word := accessoryWord.FindString(said); word != "" && word != "地下室" { // some people live in a basement
			return rule.UseOf(word)
		}
	}
	return t.use
}

// accessoryUse returns a property's use (用途) if it is a parking space or a storage room, and "" for any other use.
func accessoryUse(use rule.Use) rule.Use {
	if use == rule.Parking || use == rule.Storage {
		return use
	}
	return ""
}

// isAnotherSpace reports whether two rows of an owners' list with the same room number are different properties, such
// as a flat and its cellar. Their uses must differ, and at least one must be a cellar or parking space. If one row
// gives no use, their floor areas must differ too.
func isAnotherSpace(use, otherUse rule.Use, areaText, otherAreaText string) bool {
	if accessoryUse(use) == accessoryUse(otherUse) {
		return false
	}
	if use != "" && otherUse != "" {
		return true
	}
	a, err := rule.Area(areaText)
	b, otherErr := rule.Area(otherAreaText)
	return err == nil && otherErr == nil && a != b
}

// secondKey returns the lookup key for a second property with the same room number in an owners' list, such as a cellar
// numbered like a flat. It is the row's normal key plus "/", followed by the kind of property if that is a parking
// space or a storage room.
func secondKey(row *Row) homeKey {
	key := keyOf(row)
	key.key += "/" + string(accessoryUse(row.Use))
	return key
}

// findCommonRoom notes the words in a row's use, tenure, room or name cell that suggest a common room. If the row also
// names no owner, or only 全体业主, the home is one. Otherwise it stays a home, and is a question of the roll.
func (h *listedHome) findCommonRoom(nameCell string) {
	row := &h.row
	if row.Use == rule.Common || accessoryUse(row.Use) != "" {
		return
	}
	for _, f := range []field{use, tenure, room} {
		row.CommonRoom = cmp.Or(row.CommonRoom, rule.FindCommonRoom(h.text[f]))
	}
	if rule.IsCommonRoomName(nameCell) {
		row.CommonRoom = cmp.Or(row.CommonRoom, nameCell)
	}
	hasOwner := slices.ContainsFunc(row.Owners, func(o Owner) bool { return !rule.IsAllOwners(o.Name) })
	row.IsCommonRoom = row.CommonRoom != "" && !hasOwner && h.doubt == nil
}

// needsOwner reports whether it is an error for the row to name no owner. A common room belongs to all owners.
func (r *Row) needsOwner() bool { return !r.IsCommonRoom && r.Use != rule.Common }
