package complaints

import (
	"regexp"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model/rule/roster"
	"gongdi/service/registry/address"
)

var (
	// doorAlone matches what may follow an estate's name in a cell that holds only that estate: nothing, or a door.
	doorAlone = regexp.MustCompile(`^\)?(?:[0-9a-z一二三四五六七八九十]+(?:栋|幢|号楼|单元|#|-).*)?$`)
	// toAddress matches a sentence up to the place at which an address may begin in it.
	toAddress = regexp.MustCompile(`^.*(?:[,。;:!?]|反映|投诉|举报|咨询|建议|求助|来电|表示|关于|位于|家住|居住|我们|[在是系称住的到从])`)
)

// findEstate works out which estate a row of a 12345 hotline file is about, sets f.EstateID and returns any warnings.
// It uses the estate column if that is filled in. Otherwise it looks for an estate's name in the address, and then in
// the complaint's text. If the address seems to name an unknown estate, the complaint's text is not used.
func (r row) findEstate(estates *address.Estates, f *Filing) []workbook.Finding {
	if own := r.Shown(r.Column(estateColumn)); !own.IsNothing() {
		return r.readEstateCell(estates, roster.Fold(own.Text), f)
	}
	place := roster.Fold(f.Place)
	if found := estates.Find(place); len(found) > 0 {
		return r.chooseEstate(placeColumn, found, beginsName(place, found[0]), f)
	}
	words := roster.Fold(strings.ReplaceAll(f.Words, "\n", "。")) // the title is a sentence of its own
	mentioned := estates.Find(words)
	if !address.NamesSomeEstate(f.Place) {
		isSure := len(mentioned) > 0 && beginsName(words, mentioned[0])
		return r.chooseEstate(wordsColumn, mentioned, isSure, f)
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
	isWhole := func(m address.EstateMention) bool { return roster.Fold(m.Name) == text }
	if named := slicex.Filter(found, isWhole); len(named) > 0 {
		return r.chooseEstate(estateColumn, named, true, f)
	}
	m := found[0]
	isSure := m.Fit >= address.PartOfName && beginsName(text, m) && doorAlone.MatchString(text[m.End:])
	return r.chooseEstate(estateColumn, found, isSure, f)
}

// beginsName reports whether a name begins where m does in a text. If not, the text may name another estate whose name
// ends alike, such as 热电厂家属院 for 电厂家属院.
func beginsName(text string, m address.EstateMention) bool {
	return roster.LeadsToEstate(toAddress.ReplaceAllString(text[:m.Start], ""), m.Name)
}

// chooseEstate sets f.EstateID if a cell names one estate, and returns a warning unless isSure. If the cell names
// several, it chooses none and returns a warning.
func (r row) chooseEstate(in column, found []address.EstateMention, isSure bool, f *Filing) []workbook.Finding {
	if len(found) == 0 {
		return nil
	}
	if len(found) > 1 {
		message := "可能是" + found[0].Name + "，也可能是" + found[1].Name + "，未关联小区，请核对后更正"
		return []workbook.Finding{r.newFinding(in, "estate_ambiguous", message)}
	}
	f.EstateID = found[0].ID
	if isSure {
		return nil
	}
	return []workbook.Finding{r.newFinding(in, "estate_assumed", "小区名称不完全相同，已关联到"+found[0].Name+"，请核对")}
}
