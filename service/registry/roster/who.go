package roster

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
)

// personRole is the role of the person whose name, ID number or phone number a column holds.
type personRole int

const (
	anyone     personRole = iota // the heading states no role, as in 姓名
	holder                       // the legal owner: 产权人, 权利人
	coHolder                     // a co-owner: 共有人
	proprietor                   // the owner in everyday words: 业主, 房主
	customer                     // an account holder, who may be the owner: 户名, 客户名称, 产权人/承租人
	household                    // a householder, who may be the owner: 户主, 住户
	somebody                     // not an owner: an occupant, payer, tenant or former owner
)

var people = map[personRole]string{
	anyone: "本人 个人 人员 联系 常用 家庭 固定 移动 主要 基本 身份 身份信息 登记 住宅 办公 单位 备用 其他 第二 第一 居民身份 有效 姓名 " +
		"房屋 房产 不动产 物业 基础 产权 权属 权利 不动产权 产权登记 不动产登记 权属登记 档案 办证 合同 购房 联系人员",
	holder: "产权人 产权所有人 产权持有人 所有权人 所有人 权利人 产权单位 产权户 产权人单位 产权个人 owner owners",
	coHolder: "共有人 共有权人 共有产权人 共同共有人 其他共有人 其他产权人 其他权利人 第二产权人 第三产权人 第二权利人 共同产权人 " +
		"共同所有人 共同权利人 产权共有人 其他业主",
	proprietor: "业主 房主 屋主 房东",
	customer:   "户名 客户 客户户名 用户 买受人 购房人 购买人 购房者 认购人",
	household:  "户主 住户 居民 户代表 户主(住户)",
}

var roles = func() map[string]personRole {
	words := map[string]personRole{}
	for w, text := range people {
		for word := range strings.FieldsSeq(text) {
			words[word] = w
		}
	}
	return words
}()

type attribute struct {
	field field
	words *regexp.Regexp
}

// attributes holds the heading patterns for a person's ID type, ID number, phone and name. The first match wins, so the
// name comes last: 证件名称 (ID type) also ends in 名称 (name).
var attributes = []attribute{
	{documentKind, regexp.MustCompile(`(有效|身份)?(证件|证照|证明)(类型|种类|类别|名称)$`)},
	{document, regexp.MustCompile(`((居民|公民)?身份(证[件明]?|(?:号|证明号))(号码?|编号|码)?|证照号码?|(有效)?(身份)?证件(号码?|编号)?|证件号|身份号码|` +
		`id(card)?(no\.?|number)|idcard|(统一)?(社会)?信用代码|组织机构代码)(/(统一社会信用代码|信用代码|证件号码))?$`)},
	{phone, regexp.MustCompile(`((联系|联络|移动|固定)?电话(号码)?|(联系|移动)?手机(号码?)?|联系方式|联系号码|座机(号码?)?|(tele|mobile|` +
		`cell)?phone(no\.?|number)?|(tel|mobile)\.?(no\.?|number)?|手机/电话|电话/手机)$`)},
	{owner, personName},
}

var forSigning = regexp.MustCompile(`签[字名章到]?$`)

var personName = regexp.MustCompile(`(姓名/名称|姓名或名称|姓名|名称|名字|全[称名]|名|name)$`)

var (
	roleEnd   = regexp.MustCompile(`(基本)?(信息|情况|资料|概况|一栏)$`)
	roleStart = regexp.MustCompile(`^(现任|现|当前|登记|证载|房屋|房产|不动产|本房|主)`)
	holding   = regexp.MustCompile(`^(?:房屋|房产|房地产|不动产)?(?:产权|所有权|权属|权利|房权|权证)(?:登记|持有|所有)?[人者]$|^(?:房屋?|房产|产权?|` +
		`不动产权?|所有权)(?:证书?|本)[上载]?(?:登记|所有|持有)?人?$`)
	formerPattern = regexp.MustCompile(`^(原|前|旧|曾|历史|上任|上手|老)`)
	// otherRight matches a heading that is not about the home's current ownership, such as 抵押情况 (mortgage) or 变更前
	// (before the transfer). A person listed under such a heading is not the owner.
	otherRight = regexp.MustCompile(`^(?:原|前任?|曾|历史|上任|上手)(?:登记|产权|权属|权利|业主|房主|所有|信息|情况|记录)|` +
		`(?:变更|过户|转让|转移|交易|继承)前|抵押|他项|查封|担保|居住权|车辆|机动车|宠物|出让方|转让方|卖方|^已故$`)
	personWord = regexp.MustCompile(`(人|者|客|户|员|长|属|偶|女|父|母|方|人口|主|代表)$|成员|家庭|居住|租赁|抵押|缴费|监护|代理|委托|紧急|租客|承租`)
)

// personMeaning interprets the headings of a column that holds a person's name, ID or phone number. last is the lowest
// heading, aside the text in brackets after it, and group the headings above it. For example, 联系电话（租客） has 联系电话 as last
// and 租客 as aside. It returns false for any other column, including one for signatures.
func personMeaning(group, last, aside string) (meaning, bool) {
	// a column such as 业主（签字） is filled in later, by hand
	if forSigning.MatchString(last) || forSigning.MatchString(aside) {
		return meaning{}, false
	}
	last = dropAttributeWords(last)
	word := trailingNumber.ReplaceAllString(last, "")
	if f := nameOf(word).field; nameOf(last).field != unknown || f != unknown && f != serial {
		return meaning{}, false
	}
	for _, a := range attributes {
		role, ok := cutEnd(word, a.words)
		if !ok || roles[word] != anyone { // 户名 is a role, not 户 plus "name"
			continue
		}
		if a.field == owner && role != "" && !canNamePerson(role) { // not a person, as in 宠物名称
			return meaning{}, false
		}
		m := meaning{field: a.field, who: whoOf(role)}
		if m.who == anyone && aside != "" && (roles[aside] != anyone || personWord.MatchString(aside)) {
			m.who = whoOf(aside)
		}
		if m.who == anyone && group != "" {
			m.who = whoOf(group)
		}
		if m.field == owner {
			m.who = adjustRoleByAside(m.who, aside)
		}
		return m, true
	}
	w := whoOf(word)
	switch {
	case w == anyone && roles[word] == anyone:
		return meaning{}, false
	case w == somebody && !canNamePerson(word):
		return meaning{}, false
	}
	return meaning{field: owner, who: adjustRoleByAside(w, aside)}, true
}

// dropAttributeWords removes the phone and ID parts from a combined column heading, so that 业主/联系电话 becomes 业主.
func dropAttributeWords(word string) string {
	var names []string
	parts := headingSeparators.Split(word, -1)
	for _, part := range parts {
		told := slices.ContainsFunc(attributes, func(a attribute) bool {
			rest, ok := cutEnd(part, a.words)
			return ok && rest == "" && a.field != owner
		})
		if !told {
			names = append(names, part)
		}
	}
	if len(names) == 0 || len(names) == len(parts) {
		return word
	}
	return strings.Join(names, "/")
}

// adjustRoleByAside corrects the role w of the people in a name column, using aside, the text in brackets after the
// column's heading. If that text says "former" or names another right, such as a mortgage, the people are not owners.
// If it names a person such as an occupant or tenant, as in 产权人（使用人）, they are only possible owners. It leaves w alone
// if the heading states no role or already denotes non-owners.
func adjustRoleByAside(w personRole, aside string) personRole {
	switch {
	case w == somebody || w == anyone || aside == "":
	case formerPattern.MatchString(aside), otherRight.MatchString(aside):
		return somebody
	case personWord.MatchString(aside) && (whoOf(aside) == somebody || whoOf(aside) == household):
		return customer
	}
	return w
}

func cutEnd(word string, end *regexp.Regexp) (string, bool) {
	at := end.FindStringIndex(word)
	if at == nil {
		return "", false
	}
	return word[:at[0]], true
}

// canNamePerson reports whether a word in a heading can denote a person.
func canNamePerson(word string) bool {
	return roles[word] != anyone || personWord.MatchString(word) || whoOf(word) != somebody
}

// whoOf returns the role that a word in a heading denotes. An unknown word denotes a non-owner. A word that lists both
// an owner and somebody else, such as 产权人/承租人, usually denotes a possible owner.
func whoOf(word string) personRole {
	word = strings.TrimSuffix(trailingNumber.ReplaceAllString(roleEnd.ReplaceAllString(strings.Trim(word, "()的"), ""),
		""), "的")
	if word == "" {
		return anyone
	}
	if w, ok := roles[word]; ok {
		return w
	}
	if formerPattern.MatchString(word) {
		return somebody
	}
	if holding.MatchString(word) {
		return holder
	}
	if role, named := cutEnd(word, personName); named && role != "" {
		return whoOf(role)
	}
	if short := roleStart.ReplaceAllString(word, ""); short != word {
		return whoOf(short)
	}
	if headingSeparators.MatchString(word) {
		return whoOfSeveral(headingSeparators.Split(word, -1))
	}
	return somebody
}

func whoOfSeveral(words []string) personRole {
	all := slicex.Map(words, whoOf)
	switch {
	case !slices.ContainsFunc(all, func(w personRole) bool { return !w.mayBeSeveral() }):
		return slices.Min(all)
	case slices.ContainsFunc(all, personRole.mayBeSeveral), slices.Contains(all, customer):
		return customer
	case slices.Contains(all, household):
		return household
	}
	return slices.Max(all)
}
