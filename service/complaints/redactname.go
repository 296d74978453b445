package complaints

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/model/rule/roster"
)

const (
	// surname matches the common Chinese surnames. It leaves out surnames that more often begin ordinary words, such as 房
	// (房屋) and 路 (路灯). nameForms accepts a name with such a surname only if the text shows clearly where the name ends.
	surname      = `(?:欧阳|司马|上官|诸葛|皇甫|令狐|司徒|慕容|夏侯|[` + roster.CommonSurnames + `])`
	signerLabels = `(?:反映|反应|投诉|举报|来电|来信|来访|诉求|申请|报修|建议|提议|留言|写信|求助|联系|联络|信访|当事|提交|填表|落款|署名|签名|` +
		`来话|来函|致电|呼叫|呼入|主叫|咨询|[报爆]料|报[警案告事]|上报|发帖|提问|委托|代理)[人者]|服务对象|(?:诉求|投诉|来电|反映)方|事主|` +
		`落款|署名|签名|签字|姓名|名字`
	selfLabels = `本人|我本人|我是|我叫|我系|名叫|市民|居民|业主|住户|户主|房主|产权人|租户|租客|群众|网友|网民|村民|用户|客户|—{2}|-{2}`
	// kinLabels introduce a member of the reporter's family, whose name gives her away as her own does.
	kinLabels = `儿子|女儿|儿媳妇?|女婿|老伴|丈夫|老公|妻子|老婆|爱人|孙子|孙女|外孙女?|父亲|母亲|我[爸妈哥姐弟妹]{1,2}`
	// afterName matches the words that typically follow a person's name in a report.
	afterName = `反映|反应|投诉|举报|来电|来访|致电|表示|要求|电话|手机|[家现居]?住|[称说是系的]`
	nameEnd   = `(?:\P{Han}|$)`
)

var (
	ownSurname = regexp.MustCompile(`((?:我|本人|免贵)姓)(?:` + surname + `|[^名\P{Han}])`)
	// firmLabel matches a label that is almost always followed by a name, such as 反映人：. That name need not have a
	// common surname.
	firmLabel = regexp.MustCompile(`(?:(?:` + signerLabels + `)\s*[:：]|我叫|名叫|(?:姓名|名字)[是叫]?)[\s　]*`)
	anyLabel  = regexp.MustCompile(`(?:` + signerLabels + `|` + selfLabels + `|` + kinLabels + `)` +
		`(?:代表)?(?:名?叫|[是系为])?[\s　:：,，(（]*`)
	ownPlace = regexp.MustCompile(`(?:我是|本人[是系])[^，,。]{1,20}?的`)
	ownDoor  = regexp.MustCompile(`(?:我是|本人[是系])[^，,。]{0,20}[0-9][室号]?`)

	anyName = regexp.MustCompile(`^(\p{Han}{2,3}?)(?:` + afterName + `|` + nameEnd + `)`)
	// nameForms match a person's name at the start of a text, so that it can be masked. They are tried in order, and the
	// first pattern that matches decides where the name ends.
	nameForms = []*regexp.Regexp{
		regexp.MustCompile(`^(\p{Han}{1,6}(?:[·•]\p{Han}{1,6}?)+)(?:` + afterName + `|` + nameEnd + `)`),
		regexp.MustCompile(`^((?:` + surname + `|[房单解路管连成全明车时])[\p{Han}*?]{1,2}?)(?:` + afterName + `|[^\p{Han}*?]|$)`),
		regexp.MustCompile(`^(` + surname + `\p{Han}{2})`),
	}
	nameAtStart = regexp.MustCompile(`^` + surname + `\p{Han}{1,2}(?:[(（]要求|反映|来电|投诉)`)
	// ordinaryStart matches ordinary words whose first character is also a surname, such as 周末 or 高血压, so that they are
	// not mistaken for a person's name.
	ordinaryStart = regexp.MustCompile(`^(?:周[一二三四五六日末围边]|高[血龄层空兴度峰压温考中]|白[天内]|马[上路桶]|钱[包财款]|许[多久可]|何[时处]|` +
		`方[便面案向式法]|常[年住常驻去在]|任[何由职意凭]|张贴|陈[述旧]|谢[谢绝]|严[重禁格正]|万[分一般]|余[下额款]|黄[金昏线]|石[头子板块]|金[额属]|程[度序]|` +
		`顾[虑及]|毛[病坯]|孙[子女]|范围|夏[天季]|胡[乱同]|杜绝|施[工救]|康复|温[度馨]|文[明件化]|安[全装排置检静]|郑重|曾经|向来|关[于注心闭门窗系]|` +
		`包[括含裹]|申[请报诉]|尚[未无]|符合|付[款费出]|费[用劲]|简[单直]|项目|宁[愿可]|易[燃发]|左[右边侧腿脚手]|齐[心声]|莫名|雷[雨电]|龙头|` +
		`封[闭堵阳]|迟迟|麻烦|冷[水气]|沙[发子]|储[藏物]|游[玩泳]|党员|纪[律委]|章程|辛苦|盛[夏行]|蒙受|舒[服适]|景观|谈[话判]|于[是今昨本上去前近]|` +
		`房[屋子顶间产门内]|单[位独身]|解[决释]|路[面灯口边上]|管[理道线]|连[续日夜]|成[天本]|全[体家部天]|明[天确白显年]|车[辆位子库棚]|时[常间]|` +
		`安置|车主|房[东主]|曾(?:于|[来致]电|拨打)|向(?:[贵你您我其]|[有相]关|城管|部门|政府|热线))`)
	inNoName = regexp.MustCompile(`保密|匿名|要求|[了过他她们这那很都也不没被把]|[多两几]次|反映|投诉|物业|社区|街道|小区|居委|电话|手机|工人|漏水|单元`)
)

// findIntroducedNames returns the personal names that follow labels such as 反映人 or 我叫 in a text, or that open it as in
// 周试兰反映, the longest first. It skips ordinary words after such a label.
func findIntroducedNames(text string) (names []string) {
	for _, label := range []*regexp.Regexp{firmLabel, anyLabel, ownPlace, ownDoor} {
		for _, at := range label.FindAllStringIndex(text, -1) {
			names = append(names, readNamesAfter(text[at[0]:at[1]], text[at[1]:], label == firmLabel)...)
		}
	}
	if nameAtStart.MatchString(text) {
		names = append(names, readNamesAfter("", text, false)...)
	}
	slices.SortFunc(names, func(a, b string) int { return len(b) - len(a) })
	return names
}

// readNamesAfter returns the names with which the text after a label begins. If it begins with an estate instead, it
// returns the name that directly follows the estate, if any: 我是金园小区周试兰.
func readNamesAfter(label, text string, isFirm bool) []string {
	names := readNamesAt(text, isFirm)
	isPlace := saysWhere(label) && shortPlace.MatchString(text)
	if len(names) == 0 || isPlace {
		return nil
	}
	estate, isEstate := readEstateAt(text, names[len(names)-1])
	if !isEstate || !estate.isLikelierThanName(label, isFirm) {
		return names
	}
	rest := text[estate.end:]
	rest = rest[len(withinEstateWords.FindString(rest)):]
	if !nameForms[1].MatchString(rest) {
		return nil
	}
	return readNamesAfter("", rest, false)
}

// readNamesAt returns the personal names at the start of a text, such as 周试兰、吴试明. isFirm means that the text follows a
// label that almost always introduces a name, such as 反映人：. The first name then need not have a common surname.
func readNamesAt(text string, isFirm bool) []string {
	forms := nameForms
	if isFirm {
		forms = append(slices.Clone(forms), anyName)
	}
	for _, form := range forms {
		m := form.FindStringSubmatch(text)
		if m == nil {
			continue
		}
		// A signature may begin like an ordinary word: 反映人：周一鸣.
		isSigned := isFirm && form != nameForms[len(nameForms)-1] && ordinaryStart.FindString(m[1]) != m[1]
		isOrdinary := ordinaryStart.MatchString(m[1]) && !isSigned
		if isOrdinary || !mayBeName(m[1]) {
			return nil
		}
		rest := text[len(m[1]):]
		if next := strings.TrimLeft(rest, "、和 　"); next != rest {
			return append(readNamesAt(next, false), m[1])
		}
		return []string{m[1]}
	}
	return nil
}

func mayBeName(word string) bool {
	return !inNoName.MatchString(word) && len(roster.Names(word, 1)) == 1
}
