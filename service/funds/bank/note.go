package bank

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/model"
	"gongdi/service/registry/address"
)

// note is the parsed remark (附言) of a bank transfer: the hints on whom the payment is for.
type note struct {
	coded              []*openPledge // the pledges whose remittance codes appear in the remark
	doors              []door
	estates            []address.EstateMention
	namesUnknownEstate bool
	homesNamed         []string // the homes of the owners named in the remark, other than the payer
	forAnother         bool
	forSeveral         bool
}

var (
	// notForAnother matches words that contain 代, 替, 给 or 为 but do not mean paying for somebody else.
	notForAnother = regexp.MustCompile(`代[收扣发理码表]|[现时年]代|替换|给排?水|[给为](?:了|电梯|加装|小区|改造|社区|本人|自己)`)
	forAnother    = regexp.MustCompile(`[代替帮幫]|垫[付交缴资]|委托|之托|[给为].{1,16}[交缴付出转]|` +
		`[爸妈爷奶婆哥姐弟妹叔姨舅姑]|父母|[父母]亲|岳[父母]|儿子|女儿|邻居|隔壁|对门|房东|朋友|亲戚`)
	forSeveral = regexp.MustCompile(`(?:[两俩二三四五六几多]|(?:^|[^0-9])[2-9])[户套家]`)
	hanRun     = regexp.MustCompile(`\p{Han}{2,}`)
)

// filler replaces names and other recognised text in a transfer's remark. Their characters might otherwise be misread
// as a door number, or as a word such as 代 ("on behalf of").
const filler = "某"

func removePayer(text, payer string) string {
	if name := foldNote(payer); hanRun.MatchString(name) {
		return strings.ReplaceAll(text, name, filler)
	}
	return text
}

// listPossibleNames returns up to about 120 sequences of two to four Chinese characters in a bank transfer's remark, as
// candidates for an owner's name. The payer's own name is removed from the remark first.
func listPossibleNames(payer, words string) (names []string) {
	const most = 120
	for _, run := range hanRun.FindAllString(removePayer(foldNote(words), payer), -1) {
		runes := []rune(run)
		for from := 0; from < len(runes) && len(names) < most; from++ {
			for to := from + 2; to <= min(from+4, len(runes)); to++ {
				names = append(names, string(runes[from:to]))
			}
		}
	}
	return names
}

func (o *openPledges) readNote(m *model.BankMovement, payer, words string) *note {
	const codeLength = 8
	n := &note{}
	text := foldNote(words)
	compact := strings.ReplaceAll(text, " ", "") + " " + strings.ToUpper(m.Reference)
	for i := 0; i+codeLength <= len(compact); i++ { // a code may touch a room number
		if code := compact[i : i+codeLength]; o.byCode[code] != nil {
			n.coded = append(n.coded, o.byCode[code]...)
			text = strings.ReplaceAll(text, code, filler)
		}
	}
	n.estates = o.estates.Find(text)
	withNames := text
	for _, m := range n.estates {
		text = strings.ReplaceAll(text, withNames[m.Start:m.End], filler)
	}
	text = removePayer(text, payer)
	n.namesUnknownEstate = len(n.estates) == 0 && address.NamesSomeEstate(text)
	for _, name := range listPossibleNames(payer, text) {
		n.homesNamed = append(n.homesNamed, o.homesOf[name]...)
	}
	n.doors = readDoors(text)
	n.forAnother = forAnother.MatchString(notForAnother.ReplaceAllString(text, filler))
	n.forSeveral = forSeveral.MatchString(text)
	return n
}

func (n *note) namesEstate(id string) bool {
	return slices.ContainsFunc(n.estates, func(m address.EstateMention) bool { return m.ID == id })
}

func (n *note) namesOtherEstate(id string) bool { return len(n.estates) > 0 && !n.namesEstate(id) }

// rulesOut reports whether a bank transfer's remark (附言) shows that the transfer is not for the pledge p. That is so if
// the remark names only other estates. For a home's pledge, it is also so if it names p's estate and an address, but
// not the home's current or former address. reasons lists the ways in which the transfer matches p. Of these, p's
// remittance code overrides the remark; a matching amount or payer's name does not.
func (n *note) rulesOut(p *openPledge, reasons []Reason) bool {
	if slices.Contains(reasons, WhyCode) {
		return false
	}
	isAtDoor := p.PropertyID == "" || slices.Contains(reasons, WhyFormerHome) ||
		slices.ContainsFunc(n.doors, func(d door) bool { return d.mayMean(p.home) })
	return n.namesOtherEstate(p.EstateID) || len(n.estates) > 0 && len(n.doors) > 0 && !isAtDoor
}

// findCaution checks n, the remark (附言) of a bank transfer, for signs that the transfer may not be for the pledge p,
// such as naming several homes. It returns a Chinese warning for the clerk, or "" if there is none. A pledge with a
// warning is not preselected. reasons lists the ways in which the transfer matches p, and isClear says that the
// remark's address identifies p's home unambiguously.
func (n *note) findCaution(p *openPledge, reasons []Reason, isClear bool) string {
	has := func(why Reason) bool { return slices.Contains(reasons, why) }
	otherCode := slices.ContainsFunc(n.coded, func(q *openPledge) bool { return q != p })
	isRenumbered := has(WhyFormerHome) && len(n.doors) == 1
	otherDoor := p.PropertyID != "" && !isRenumbered &&
		slices.ContainsFunc(n.doors, func(d door) bool { return !d.mayMean(p.home) })
	switch {
	case n.forSeveral, otherCode && has(WhyCode), otherDoor && has(WhyHome):
		return "附言写了不止一户"
	case otherCode, otherDoor:
		return "附言写的房号或汇款码对不上"
	case n.forAnother && has(WhyName):
		return "可能是替别人交的"
	case has(WhyCode):
		return ""
	case n.namesOtherEstate(p.EstateID):
		return "附言写的是另一个小区"
	case len(n.homesNamed) > 0 && !has(WhyNamedOwner):
		return "附言写了别户业主的姓名"
	case has(WhyName), !has(WhyHome):
		return ""
	case len(n.estates) > 1:
		return "附言写的小区不止一个对得上"
	case n.namesUnknownEstate:
		return "附言写的小区与名册对不上"
	case !isClear:
		return "房号没有写全，或与名册写法不同"
	}
	return ""
}
