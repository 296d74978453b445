package roster

import (
	"regexp"
	"slices"

	rule "gongdi/model/rule/roster"
)

// A standing is what a cell says of a person. Of those in one row, the greatest counts.
type standing int

const (
	unsaid   standing = iota // an empty cell, or a class of population
	anyKind                  // 个人, 党员, 出租
	unclear                  // a word that is not known: no owner, unless another column says so
	head                     // 户主, 本人
	lodging                  // 租户 under 居住情况, which beside 业主 says that the home is let
	owning                   // 业主, 共有人
	relative                 // or anybody else who is said not to own the home
	tenant
)

// excludes reports whether the person is no owner.
func (s standing) excludes() bool { return s == unclear || s == lodging || s >= relative }

var (
	populationClass = regexp.MustCompile(`非?(?:常住|常驻|暂住|流动|流[入出]|户籍|外来|外出|实有|[本外][地市省县籍]|境外|农业|非农|城镇|农村|重点|` +
		`特殊|留守|空巢|独居|孤寡|高龄|老年|残疾|特困|优抚|五保|脱贫|育龄|退役|空挂)+(?:务工)?(?:人[口员群]?|居民|老人|妇女|儿童|军人|对象|户[口籍]?$)?|` +
		`^[^租]{2,4}人[口群]$|人户(?:一致|分离)|[人户]不?在[人户]不?在|(?:一般|普通)(?:人员|居民|住?户$)`)
	letHome     = regexp.MustCompile(`(?:房屋)?(?:已|对外|部分|未)?(?:出租|租出|外租)[中房屋人方]?|空置|空关|闲置|非?自住[户房]?|自[用购][房]?`)
	roleMarks   = regexp.MustCompile(`[-—/、,;:.()0-9]`)
	roleCode    = regexp.MustCompile(`^[0-9]+$`)
	tenantWords = regexp.MustCompile(`租|借|寄[住宿居]|房客|tenant|renter`)
	lodgerWords = regexp.MustCompile(`^(?:租[户客住房]|承租人?|房客|借住|寄住)$`)
	ownsNothing = regexp.MustCompile(`非|使用|居住人|同住|[家眷]属|家人|成员|亲|[子女儿妻夫父母孙兄弟姐妹哥嫂媳婿婆爷奶爸妈侄甥叔伯姑舅姨]|配偶|爱人|` +
		`老[伴公]|公公|朋友|保姆|护工|代[^表]|员工|经营|[前原].*[主人东]|之|的|spouse|family|relative`)
	ownsHome = regexp.MustCompile(`(?:业主|产权人?|房主|屋主|房东|权利人|共有权?人?|所有权?人|买受人|购房人|owner)` +
		`(?:本人|代表|居?住|\(.*\)|[一二三四])?$`)
	headsHome = regexp.MustCompile(`(?:户主|本人|自己)(?:\(.*\))?$`)
	// What kind of person an owner is, which says nothing against owning.
	kindOfOwner = regexp.MustCompile(`^(?:个人|私人|自然人|单位|企业|公司|法人|机构|组织|集体|机关|事业|政府|开发商|建设|个体|非?住宅|商业|` +
		`普通|一般|正式|重要|vip|中共|非?党员|团员|群众|干部|职工|工人|农民|在职|[离退]+休|低保户?|人员|自有|客户|无)*$`)
)

// parseStanding reads a cell such as 业主（出租） or 流动人口/租户.
func parseStanding(text string) standing {
	text = populationClass.ReplaceAllString(text, "")
	if text == "" {
		return unsaid
	}
	text = letHome.ReplaceAllString(text, "")
	bare := roleMarks.ReplaceAllString(text, "")
	switch {
	case kindOfOwner.MatchString(bare) && !roleCode.MatchString(text):
		return anyKind
	case tenantWords.MatchString(bare):
		return tenant
	case ownsNothing.MatchString(bare):
		return relative
	case ownsHome.MatchString(text), ownsHome.MatchString(bare):
		return owning
	case headsHome.MatchString(text), headsHome.MatchString(bare):
		return head
	}
	return unclear
}

// readStanding reads a cell under its heading.
func (t *tableReader) readStanding(c roleColumn, cell string) standing {
	text := rule.Fold(cell)
	if c.field == occupancy {
		if lodgerWords.MatchString(text) {
			return lodging
		}
		return unsaid
	}
	if asked := roleQuestion.FindStringSubmatch(c.word); asked != nil {
		if slices.Contains(yesWords, text) {
			text = asked[1]
		} else if slices.Contains(noWords, text) && ownsHome.MatchString(asked[1]) {
			return relative
		}
	}
	said, known := t.standings[text]
	if !known {
		said = parseStanding(text)
		t.standings[text] = said
	}
	if said == unclear && !c.strict {
		return unsaid
	}
	return said
}

// applyRoles takes the owners from a row whose role columns say that they own nothing.
func (t *tableReader) applyRoles(r *record) {
	greatest := unsaid
	var deciding roleColumn
	for _, c := range t.roles {
		cell, _, _ := t.cellAt(r.row, c.index)
		said := t.readStanding(c, plainText(cell))
		if said != unsaid && t.at[role] >= 0 && !c.isOfStranger() {
			r.hasRole = true
		}
		if said > greatest && t.concernsOwners(r, c, said) {
			greatest = said
			deciding = c
		}
	}
	r.ownsNothing = greatest.excludes()
	if !r.ownsNothing || len(r.owners) == 0 {
		return
	}
	t.warnOnce(OthersLeftOut, deciding.index)
	if deciding.other != nil {
		r.rentingHead = r.owners[0].names
	}
	r.nonOwners = r.owners
	r.owners = nil
}

// concernsOwners reports whether a cell counts for the row's owners. After other names it does only if it says
// tenant, of a co-owner or of the 户主 named again: a 共有人 may well be the owner's wife.
func (t *tableReader) concernsOwners(r *record, c roleColumn, said standing) bool {
	if c.other == nil {
		return true
	}
	name, _, _ := t.cellAt(r.row, c.other.index)
	if slices.Contains(t.nameColumns(), c.other.index) {
		return said == tenant || !hasContent(name)
	}
	isNamedAgain := len(r.owners) > 0 && r.owners[0].names == cellText(name)
	return said == tenant && isNamedAgain
}

// dropRentingHead removes a tenant whom the lines of his family repeat as their 户主.
func (h *listedHome) dropRentingHead() {
	if h.rentingHead != "" {
		h.owners = slices.DeleteFunc(h.owners, func(o ownerCells) bool { return o.names == h.rentingHead })
	}
}
