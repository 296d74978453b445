package roster

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	// CommonSurnames leaves out the surnames that more often begin ordinary words, such as 房 and 路.
	CommonSurnames = "王李张刘陈杨黄赵吴周徐孙马朱胡郭何高林罗郑梁谢宋唐许韩冯邓曹彭曾肖萧田董袁潘于蒋蔡余杜叶程苏魏吕丁任" +
		"沈姚卢姜崔钟谭陆汪范金石廖贾夏韦付傅方白邹孟熊秦邱江尹薛闫阎段雷侯龙史陶黎贺顾毛郝龚邵万钱严覃武戴莫" +
		"孔向汤常温康施文牛樊葛邢安齐易乔伍庞颜倪庄聂章鲁岳翟殷詹申耿关兰焦俞左柳甘祝包宁尚符舒阮柯纪梅童凌毕" +
		"季裴霍涂苗谷盛曲翁冉骆蓝游辛靳柴蒙鲍华喻祁蒲滕屈饶牟艾穆卓古吉缪简项芦麦褚娄窦戚岑景党宫费卜冷晏席卫" +
		"米柏宗瞿桂佟臧闵苟邬卞姬仇栾隋刁沙荣巫寇桑郎甄丛仲虞敖巩佘池麻苑迟邝封谈匡鞠惠荆冀郁胥储栗燕楚鄢谌奚" +
		"粟冼蔺"
	// givenLetter matches a character of a given name: any but those that usually go on with the sentence.
	givenLetter = `(?:[^\P{Han}已未在不没无住的是系和与及等代租卖买了于去病故过电手联身持所为名之户号室楼栋层店房屋厂区街路市省县镇村]|[\p{Co}])`
	// nameLeads are the words that usually come before a name in a remark.
	nameLeads = `[` + KinLetters + `]|孙|[人员户主东客者方属偶友伴亲]|老公|[给由与和及找叫是系为故原现租卖售向跟同]|联系|委托|姓名|名字|登记`
	// nameTrails are the words that usually follow a name of two characters.
	nameTrails = `[已未在不没住的是系和与及等代租卖买于持所为之家]|去世|病故|过[世户]|死亡|电话|手机|联系|身份|名下|居住|使用|继承|` +
		`夫[妇妻]|[儿女]子|女儿|本人|长期|常年|现住|自住|出租|共有|管理|照看`
)

var (
	nameLead     = regexp.MustCompile(`(?:^|\P{Han}|` + nameLeads + `)$`)
	surnameStart = `^((?:` + strings.Join(compoundSurnames, "|") + `|[` + CommonSurnames + `])`
	// nameShapes match a name at the start of a text. The first that matches decides where the name ends.
	nameShapes = []*regexp.Regexp{
		regexp.MustCompile(`^(` + givenLetter + `{2,6}(?:·\p{Han}{3}|·\p{Han}{2})(?:·?` + givenLetter + `){0,8})`),
		regexp.MustCompile(surnameStart + givenLetter + `{2})(?:\P{Han}|$|` + nameTrails + `)`),
		regexp.MustCompile(surnameStart + givenLetter + `)(?:[^\p{Han}*＊]|$|` + nameTrails + `)`),
		regexp.MustCompile(surnameStart + givenLetter + `{2})`),
	}
	// notAName matches the ordinary words of remarks that begin with a surname, and a surname with a title.
	notAName = regexp.MustCompile(`^(?:周[一二三四五六日末围边]|高[血龄层空压温]|白[天内]|马[上路桶]|钱[款]|许[多久]|方[便案式]|常[年住常驻]|任[何职]|张贴|` +
		`严[重禁]|万元|余[下额款]|金额|毛[病坯]|孙[子女媳]|范围|夏[天季]|施工|康复|文[件化]|安[全装排置]|曾[经任用]|关[于系闭]|包[括含租]|申[请报]|尚[未无有欠]|` +
		`符合|付[款费清]|费用|简[易装]|项目|左[右边侧]|封[闭堵阳]|麻烦|储藏|党员|卫生|米[左以]|于\S|向[阳南北东西]|冷库|江[苏西]|甘肃|吉林|宁夏|安徽|苏州|温州|郑州)|` +
		`^\p{Han}(?:[某氏家姓姐哥姨叔总]$|先生|女士|师傅|阿姨|老师|大[爷妈姐哥叔]|奶奶|爷爷|婆婆|老[太板人]|主任|书记|经理|医生)`)
)

// findNames returns the personal names in a remark: the known ones wherever they stand, and others that begin with a
// common surname where a name is likely, such as after 女儿 or a comma. The results may overlap.
func findNames(remark string, known []string) (found []secret) {
	known = slices.Concat(known, readCopiedNames(remark))
	position := 0
	for at := range remark {
		if name := readNameAt(remark, at, known); name != "" {
			end := position + utf8.RuneCountInString(name)
			found = append(found, secret{start: position, end: end, mask: MaskName(Person, name), isContact: true})
		}
		position++
	}
	return found
}

// readNameAt returns the name that starts at a byte offset of a remark, or "".
func readNameAt(remark string, at int, known []string) (name string) {
	const longestLead = len("联系")
	for _, k := range known {
		if len(k) > len(name) && strings.HasPrefix(remark[at:], k) && utf8.RuneCountInString(k) > 1 {
			name = k
		}
	}
	if name != "" || !nameLead.MatchString(strings.ToValidUTF8(remark[max(at-longestLead, 0):at], "")) {
		return name
	}
	for _, shape := range nameShapes {
		m := shape.FindStringSubmatch(remark[at:])
		if m == nil {
			continue
		}
		if notAName.MatchString(m[1]) || IsRoleWord(m[1]) {
			return ""
		}
		return m[1]
	}
	return ""
}

// readCopiedNames returns the names in the text that an import copied into a remark from the list's column of owners.
func readCopiedNames(remark string) (names []string) {
	_, cell, isCopied := strings.Cut(remark, OwnerCellLead)
	if !isCopied {
		return nil
	}
	if end := strings.IndexAny(cell, "；。"); end >= 0 {
		cell = cell[:end]
	}
	for _, name := range ReadNames(cell, 0).Names {
		if name = withoutHints(name); personsName.MatchString(name) {
			names = append(names, name)
		}
	}
	return names
}
