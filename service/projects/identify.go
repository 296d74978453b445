package projects

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model/rule/roster"
	"gongdi/service/registry/address"
)

var rowNumber = regexp.MustCompile(`^\d{1,3}$`)

// identifyRows finds each imported row's estate and stored project. A project is matched by its number or, without one,
// by its year.
func (l *loader) identifyRows() {
	isNumbered := map[string]bool{} // by worksheet
	for _, r := range l.rows {
		r.number = r.cellText(numberHead) // used as the label of an error or warning
		r.place, r.fault = l.findEstate(r)
		r.number = l.readNumber(r)
		isNumbered[r.sheet] = isNumbered[r.sheet] || r.number != "" && !r.heads[numberColumn].mayCountRows()
	}
	seen := map[string]bool{}
	for _, r := range l.rows {
		if r.fault = cmp.Or(r.checkNumber(isNumbered[r.sheet]), r.fault); r.fault != nil {
			continue
		}
		key := r.number
		r.old = l.findNumbered(r.number, r.place.ID)
		if r.number == "" {
			key = fmt.Sprint(l.identifyByYear(r), "年")
		}
		if r.fault == nil && seen[r.place.ID+key] {
			r.fault = r.newFault(estateHead, "repeated", "同一文件中已有"+r.place.Name+"的这个项目")
			r.old = nil
		}
		seen[r.place.ID+key] = true
	}
	l.adoptAutomatic()
}

// readNumber returns the project number of an imported ledger row. A number typed with full-width digits or spaces is
// normalised if it then matches a stored project. It returns "" if the cell seems to hold a row number (1, 2, 3 …)
// rather than a project number.
func (l *loader) readNumber(r *ledgerRow) string {
	number := r.cellText(numberHead)
	if l.known[number] == nil && l.known[roster.Compact(number)] != nil {
		number = roster.Compact(number)
	}
	isUsed := l.findNumbered(number, r.place.ID) != nil || len(l.sheet.works[number]) > 0
	if r.heads[numberColumn].mayCountRows() && rowNumber.MatchString(roster.Compact(number)) && !isUsed {
		l.warnOnce(r, numberHead, "row_numbers", "这一列按序号处理；如果是项目编号，请把列名改为“项目编号”")
		return ""
	}
	return number
}

func (l *loader) findNumbered(number, estateID string) *View {
	for _, v := range l.known[number] {
		if v.EstateID == estateID {
			return v
		}
	}
	return nil
}

func (r *ledgerRow) checkNumber(isRequired bool) *workbook.Finding {
	switch {
	case r.overflows:
		return r.newFault(numberHead, "row_overflows", workbook.OverflowMessage)
	case r.cells[numberColumn].HasLostDigits():
		return r.newFault(numberHead, "number_cut", r.wrong[numberColumn])
	case r.wrong[numberColumn] != "":
		return r.newFault(numberHead, "unreadable", r.wrong[numberColumn])
	case isRequired && r.cellText(numberHead) == "":
		return r.newFault(numberHead, "missing", "没有填写项目编号；还没有编号的项目，请另放一张表")
	case len([]rune(r.number)) > 32:
		return r.newFault(numberHead, "too_long", "最多 32 个字")
	}
	return nil
}

// identifyByYear matches an imported row to the stored project of its estate and year, preferring a running project to
// a stopped one, and returns the year.
func (l *loader) identifyByYear(r *ledgerRow) (year int) {
	year = readBatchYear(r.cells[yearColumn])
	if text := r.cellText(yearHead); text == "" || batchAlone.MatchString(text) {
		year = l.assumeYear(r)
	}
	if year == 0 {
		r.fault = r.newFault(yearHead, "year_missing", "看不出是哪一年的项目；请在“年度”一列中写明一个年度，如 2027")
	}
	for _, v := range l.ofEstate[r.place.ID] {
		if v.BatchYear == year && (r.old == nil || v.StoppedOn == "") {
			r.old = v
		}
	}
	return year
}

// assumeYear returns the project's batch year (批次年份) for an imported ledger row that states none, and adds a warning
// that the year was assumed. The year comes from the worksheet's name, or from the title or section heading above the
// row. It returns 0 if they state no single year.
func (l *loader) assumeYear(r *ledgerRow) int {
	if r.titleYear != 0 {
		l.warnOnce(r, yearHead, "year_assumed", fmt.Sprintf("从这一行起，没有写年度的按标题录入为 %d 年", r.titleYear))
	}
	return r.titleYear
}

// findEstate finds the estate that a row of an imported project ledger names. The row's community tells estates of the
// same name apart. If no name matches exactly, a different wording of a name is accepted with a warning, provided that
// just one estate has a similar name (within the row's community, if it gives one).
func (l *loader) findEstate(r *ledgerRow) (site, *workbook.Finding) {
	typed := r.cellText(estateHead)
	found := l.places[typed]
	if len(found) == 0 {
		found = l.places[roster.PlaceName(typed)]
	}
	isExact := len(found) > 0
	if !isExact {
		found = l.listSimilar(typed)
	}
	community := strings.TrimSuffix(roster.Compact(r.cellText("社区")), "社区")
	inCommunity := slices.DeleteFunc(slices.Clone(found), func(p site) bool {
		return community != "" && strings.TrimSuffix(p.Community, "社区") != community
	})
	switch {
	case isExact && len(found) == 1:
		return found[0], nil
	case isExact && len(inCommunity) == 1:
		return inCommunity[0], nil
	case isExact:
		return site{}, r.newFault(estateHead, "estate_ambiguous", "有几个同名的小区，请写明社区")
	case len(inCommunity) == 1 && isSameWording(address.ParseName(typed), inCommunity[0].parsed):
		l.addWarning(r, estateHead, "estate_similar", "按名册中的“"+inCommunity[0].Name+"”录入；如果不是同一个小区，请不要存入")
		return inCommunity[0], nil
	case strings.ContainsAny(typed, "、，,；;"):
		return site{}, r.newFault(estateHead, "estate_unknown", "没有这个小区；一个项目有几个小区的，请每个小区写一行，片区或项目编号相同")
	}
	return site{}, r.newFault(estateHead, "estate_unknown", "没有这个小区"+describeSimilar(found))
}

func isSameWording(a, b address.Name) bool {
	return min(a.Compare(b), b.Compare(a)) != address.OtherName
}

// listSimilar returns the estates whose name resembles the name typed in an imported row.
func (l *loader) listSimilar(typed string) (similar []site) {
	name := address.ParseName(typed)
	for _, p := range l.sites {
		isListed := slices.ContainsFunc(similar, func(other site) bool { return other.ID == p.ID })
		if !isListed && max(name.Compare(p.parsed), p.parsed.Compare(name)) != address.OtherName {
			similar = append(similar, p)
		}
	}
	return similar
}

func describeSimilar(similar []site) string {
	if len(similar) == 0 {
		return ""
	}
	names := slicex.Map(similar[:min(len(similar), 5)], func(p site) string { return "“" + p.Name + "”" + p.Community })
	return fmt.Sprintf("；名册中有 %d 个相近的，如%s。请照名册填写小区和社区", len(similar), strings.Join(names, "、"))
}
