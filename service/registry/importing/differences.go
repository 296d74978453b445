package importing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// differences collects the largest changes that importing an owners' list would make in one estate. The changes are
// summarised for the clerk. They are also used to detect that the list really belongs to another estate; parking spaces
// and storage rooms are ignored for that purpose, as on a voter roll.
type differences struct {
	owned     int      // number of stored homes whose owners are known
	replaced  int      // number of owned homes whose owners the list replaces entirely
	standing  int      // number of stored homes in the buildings that the list mentions
	added     int      // number of new homes in existing buildings, less the stored homes that they replace
	outline   []string // reasons why new homes seem to duplicate homes generated from an outline
	sentences [kinds]group
}

// The kinds of difference reported for an import, the most important first.
const (
	otherOwners = iota
	someOwners
	otherArea
	newHomes
	filledIn
	missingHomes
	otherDetails
	kinds
)

var differenceLabels = [kinds]string{
	otherOwners:  "%d 户换成了其他产权人，如%s",
	someOwners:   "%d 户的共有人有增减，如%s",
	otherArea:    "%d 户的面积有变化，最大的是%s",
	newHomes:     "新增 %d 户，如%s",
	filledIn:     "%d 户补上了产权人或面积，如%s",
	missingHomes: "已有的 %d 户不在名册中，仍然保留，如%s",
	otherDetails: "%d 户补充或者更正了其他信息，如%s",
}

// group counts the homes for which an imported owners' list differs from the stored data in one particular way. It
// keeps the largest difference as an example.
type group struct {
	homes   int
	most    quantity.Area
	example string
}

// addHome counts one more home in a group of homes whose imported data differ from the registry. Its arguments are a
// floor area that ranks the home's difference, such as the change in area, and a text that describes the difference.
// The group keeps the text with the largest area as its example. In a tie it keeps the shorter text, and then the one
// that sorts first.
func (g *group) addHome(by quantity.Area, example string) {
	first := cmp.Or(cmp.Compare(len(example), len(g.example)), strings.Compare(example, g.example)) < 0
	if g.homes++; g.homes == 1 || by > g.most || by == g.most && first {
		g.most, g.example = by, example
	}
}

// The thresholds for suspecting that an imported list belongs to another estate, or names the same homes differently.
const (
	// replacedNum and replacedDen form a fraction, one half. An imported owners' list is suspicious if it replaces the
	// owners of a larger share of the homes, because in an ordinary year only one home in twenty is sold. A single sale is
	// never suspicious, however small the estate.
	replacedNum, replacedDen = 1, 2
	fewestReplaced           = 2
	// doubledNum and doubledDen form a fraction, four fifths. An imported owners' list is suspicious if it would add at
	// least four homes for every five that its buildings already have. Such a list probably writes the existing homes'
	// numbers differently, and would store them twice. The check is skipped if those buildings have fewer than
	// fewestStanding homes.
	doubledNum, doubledDen = 4, 5
	fewestStanding         = 3
)

// checkBelongsToEstate checks whether an imported owners' list may be the wrong file for the estate. It returns a
// finding for the import report if the list would replace the owners of most homes (at least two), would nearly double
// the homes in existing buildings, or seems to duplicate homes that were generated earlier from an outline of the
// buildings. Otherwise it returns nil.
func (d *differences) checkBelongsToEstate(estate string) *workbook.Finding {
	var why []string
	if d.replaced >= fewestReplaced && d.replaced*replacedDen > d.owned*replacedNum {
		why = append(why, fmt.Sprintf("%d 户有产权人的房屋中，%d 户会换成其他产权人", d.owned, d.replaced))
	}
	if d.standing >= fewestStanding && d.added*doubledDen >= d.standing*doubledNum {
		why = append(why, fmt.Sprintf("已有楼栋现有 %d 户，会再增加 %d 户", d.standing, d.added))
	}
	if len(d.outline) > 0 {
		why = append(why, d.outline...)
		return &workbook.Finding{Code: ErrRosterReplaces.Code, Label: estate, Message: estate + "：" + strings.Join(why, "；")}
	}
	if len(why) == 0 {
		return nil
	}
	return &workbook.Finding{
		Code: ErrRosterReplaces.Code, Label: estate,
		Message: estate + "：" + strings.Join(why, "；") + "。请核对是不是选错了小区或者文件",
	}
}

// compareStock compares an imported owners' list with an estate's stored homes, and adds the counts to d, such as how
// many homes the list omits and how many it adds. The argument lines holds all the list's rows for the estate, and
// fresh those that create a new home.
func (d *differences) compareStock(st *storedEstate, lines, fresh []*line) {
	spoken := slicex.ToMap(lines, func(l *line) (string, bool) { return l.place.Building, true })
	for _, h := range st.homes {
		if h.Retired {
			continue
		}
		if h.replaced {
			d.added--
		} else if !h.said {
			d.sentences[missingHomes].addHome(0, h.label())
		}
		if h.Use.Accessory() {
			continue
		}
		if len(h.owners) > 0 {
			d.owned++
		}
		if h.said || spoken[h.Building] {
			d.standing++
		}
	}
	for _, l := range fresh {
		d.sentences[newHomes].addHome(0, l.place.Label())
		if st.buildings[l.place.Building] != "" && !l.home.Use.Accessory() {
			d.added++
		}
	}
}

// noteChange adds a home that the import changes to the summary of differences. It files the home under one kind of
// change, such as new owners or a different floor area.
func (d *differences) noteChange(r *registry.Revision) {
	label, was, is := r.Property.Label, r.Before, r.After
	lost := registry.RemovedOwners(was, is)
	owners := func() string { return fmt.Sprintf("%s：%s 变为 %s", label, namesOf(was.Owners), namesOf(is.Owners)) }
	switch {
	case len(was.Owners) > 0 && len(lost) == len(was.Owners):
		if !r.Property.Use.Accessory() {
			d.replaced++
		}
		d.sentences[otherOwners].addHome(areaOf(is), owners())
	case len(was.Owners) == 0 && len(is.Owners) > 0, len(lost) == 0 && was.Area == nil && is.Area != nil:
		d.sentences[filledIn].addHome(0, label)
	case len(lost) > 0 || len(was.Owners) != len(is.Owners):
		d.sentences[someOwners].addHome(areaOf(is), owners())
	case areaOf(was) != areaOf(is):
		by := max(areaOf(is)-areaOf(was), areaOf(was)-areaOf(is))
		d.sentences[otherArea].addHome(by, fmt.Sprintf("%s：%s ㎡ 变为 %s ㎡", label, areaOf(was), areaOf(is)))
	default:
		d.sentences[otherDetails].addHome(0, label)
	}
}

func areaOf(h registry.HomeState) quantity.Area {
	if h.Area == nil {
		return 0
	}
	return *h.Area
}

func namesOf(owners []registry.Person) string {
	names := slicex.Map(owners, func(p registry.Person) string { return p.MaskedName() })
	if len(names) == 0 {
		return "（未知）"
	}
	return strings.Join(names, "、")
}

// largestChanges summarises how an imported owners' list differs from the estate's stored homes. It returns a sentence
// for each of at most three kinds of difference, the most important first. Owners' names are masked.
func (d *differences) largestChanges() []string {
	told := []string{}
	for kind, g := range d.sentences {
		if g.homes > 0 {
			told = append(told, fmt.Sprintf(differenceLabels[kind], g.homes, g.example))
		}
	}
	return slices.Clip(told[:min(len(told), 3)])
}
