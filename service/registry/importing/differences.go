package importing

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/service/registry"
)

// differences are what a list would change most in one estate: for the clerk,
// in words, and to tell the list of another estate. Parking spaces and storage
// rooms are left out of the comparison, as of a roll.
type differences struct {
	owned     int      // stored homes whose owners are known
	replaced  int      // of them, those that the list gives to other people
	standing  int      // stored homes of the buildings that the list speaks of
	added     int      // new homes in these buildings
	outline   []string // why new homes seem to be outlined ones
	sentences [kinds]group
}

// What is told of a list, the weightiest first.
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

// group is how many homes differ in one way, with the one that differs most.
type group struct {
	homes   int
	most    quantity.Area
	example string
}

// addHome takes the home that differs most for the example, of equals the first.
func (g *group) addHome(by quantity.Area, example string) {
	first := cmp.Or(cmp.Compare(len(example), len(g.example)), strings.Compare(example, g.example)) < 0
	if g.homes++; g.homes == 1 || by > g.most || by == g.most && first {
		g.most, g.example = by, example
	}
}

// The limits above which a list is taken for that of another estate, or for the
// same homes called otherwise.
const (
	// Most homes: more than half of them. In an ordinary year one home in twenty
	// is sold; a single one is never a sign, however small the estate.
	replacedNum, replacedDen = 1, 2
	fewestReplaced           = 2
	// Nearly double: four new homes for each five that stand. The same homes
	// written otherwise are as many again, less a few that happen to match. Of a
	// building with one or two homes nobody can tell.
	doubledNum, doubledDen = 4, 5
	fewestStanding         = 3
)

// whyStrange says why a list does not seem to be the estate's; nil when it does.
func (d *differences) whyStrange(estate string) *workbook.Finding {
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

// compareStock counts what the list and the registry have of an estate.
func (d *differences) compareStock(st *storedEstate, lines, fresh []*line) {
	spoken := map[string]bool{}
	for _, l := range lines {
		spoken[l.place.Building] = true
	}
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
		if len(h.numbers) > 0 {
			d.owned++
		}
		if h.said || spoken[h.Building] {
			d.standing++
		}
	}
	for _, l := range fresh {
		d.sentences[newHomes].addHome(0, labelOf(l.place))
		if st.buildings[l.place.Building] != "" && !l.home.Use.Accessory() {
			d.added++
		}
	}
}

// noteChange notes a home that the list changes.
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
	names := make([]string, 0, len(owners))
	for _, p := range owners {
		names = append(names, p.MaskedName())
	}
	if len(names) == 0 {
		return "（未知）"
	}
	return strings.Join(names, "、")
}

// largestChanges are the three weightiest differences in words, people masked.
func (d *differences) largestChanges() []string {
	told := []string{}
	for kind, g := range d.sentences {
		if g.homes > 0 {
			told = append(told, fmt.Sprintf(differenceLabels[kind], g.homes, g.example))
		}
	}
	return slices.Clip(told[:min(len(told), 3)])
}
