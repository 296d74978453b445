package complaints

import (
	"regexp"

	"gongdi/internal/workbook"
	"gongdi/model/rule/roster"
	"gongdi/service/registry/address"
)

// withinEstate tests whether the estate cell of an imported 12345 hotline ticket holds only a known estate's name and
// ordinary address parts, such as a road before the name and a building after it. Replace the name with "|" before
// matching. If the cell does not match, it may mean a different estate with a similar name.
var withinEstate = regexp.MustCompile(
	`^(?:.*(?:社区|街道|[路街]|号))?\|(?:[0-9a-z一二三四五六七八九十]+(?:栋|幢|号楼|单元|#|-).*)?$`)

// findEstate works out which estate a row of a 12345 hotline file is about, sets f.EstateID and returns any warnings.
// It uses the estate column if that is filled in. Otherwise it looks for an estate's name in the address, and then in
// the complaint's text. If the address seems to name an unknown estate, the complaint's text is not used.
func (r row) findEstate(estates *address.Estates, f *Filing) []workbook.Finding {
	if own := r.Shown(r.Column(estateColumn)); !own.IsNothing() {
		return r.readEstateCell(estates, roster.Fold(own.Text), f)
	}
	if found := estates.Find(roster.Fold(f.Place)); len(found) > 0 {
		return r.chooseEstate(placeColumn, found, f)
	}
	mentioned := estates.Find(roster.Fold(f.Words))
	if !address.NamesSomeEstate(f.Place) {
		return r.chooseEstate(wordsColumn, mentioned, f)
	}
	message := "地址中的小区不在名册中，未关联小区"
	if len(mentioned) > 0 {
		message += "；内容提到了" + mentioned[0].Name
	}
	return []workbook.Finding{r.newFinding(placeColumn, "estate_unknown", message)}
}

func (r row) readEstateCell(estates *address.Estates, text string, f *Filing) []workbook.Finding {
	found := estates.Find(text)
	if len(found) == 0 {
		return []workbook.Finding{r.newFinding(estateColumn, "estate_unknown", "没有这个小区，未关联小区")}
	}
	odd := r.chooseEstate(estateColumn, found, f)
	m := found[0]
	isExact := m.Fit >= address.PartOfName && withinEstate.MatchString(text[:m.Start]+"|"+text[m.End:])
	if len(found) == 1 && !isExact {
		odd = append(odd, r.newFinding(estateColumn, "estate_assumed", "小区名称不完全相同，已关联到"+m.Name+"，请核对"))
	}
	return odd
}

// chooseEstate sets f.EstateID if a cell names one estate. If it names several, it chooses none and returns a warning.
func (r row) chooseEstate(in column, found []address.EstateMention, f *Filing) []workbook.Finding {
	if len(found) == 1 {
		f.EstateID = found[0].ID
	}
	if len(found) < 2 {
		return nil
	}
	message := "可能是" + found[0].Name + "，也可能是" + found[1].Name + "，未关联小区，请核对后更正"
	return []workbook.Finding{r.newFinding(in, "estate_ambiguous", message)}
}
