package roster

import (
	"regexp"
	"strings"
	"unicode"
)

// OwnerNames is the result of parsing one owners' cell (产权人) of a list.
type OwnerNames struct {
	Names        []string // includes tenants, because document numbers and phones are listed in the same order
	tenants      []int    // indexes into Names
	hasRoleWords bool

	Aside bool // a note beside a name may refer to another person: 张三（李四代）
	More  bool // further owners are implied but not named: 李四等3人, 王五夫妇
	Notes bool // text other than names was removed
}

// Patterns for text that appears beside names and is not part of them.
var (
	besideName = regexp.MustCompile(`[0-9]+\*+[0-9Xx]*|(?:\+?86[- ]?)?1[3-9][0-9][- ]?[0-9]{4}[- ]?[0-9]{4}|` +
		`0[0-9]{2,3}-?[0-9]{7,8}|[0-9]{17}[0-9Xx]|[0-9.]+[%％]|[0-9]+/[0-9]+|` +
		`[0-9]{2,4}年(?:[0-9]+月)?(?:[0-9]+日)?出?生?|[0-9]{4,}`)
	nameLabel = regexp.MustCompile(`^(?:户主|业主|产权人|共有人|权利人|房主|姓名|本人|配偶|丈夫|妻子|夫|妻|父亲?|母亲?|儿?子|女儿?)[:：]|^(?:户主|业主|` +
		`产权人|共有人|权利人|房主|已故)(\p{Han}{2,4})$`)
	shares       = regexp.MustCompile(`[0-9]+/[0-9]+`)
	andOthers    = regexp.MustCompile(`[等及]?(?:共)?[0-9一二三四五六七八九十两几多]*(?:人|户|位)(?:共有)?$`)
	sameAs       = regexp.MustCompile(`^同(?:.*[0-9]|户主|业主|房主|产权人|[左右前后下])`) // 同101 means the owner of that home
	twoNames     = regexp.MustCompile(`^(\p{Han}{2,4})(?:以及|和|与|及)(\p{Han}{2,4})$`)
	joinedNames  = regexp.MustCompile(`^\p{Han}{2,3}(?:[-&+＋＆~～—]+\p{Han}{2,3})+$`) // 张三+李四+王五
	coupleSuffix = regexp.MustCompile(`(?:夫妇|夫妻|一家|全家|两口子)$`)
	plainAside   = regexp.MustCompile(`^(?:户主|业主|产权人|房主|权利人|共有人?|本人|代表|男|女|夫|妻|丈夫|妻子|配偶|父|母|父亲|母亲|子|儿子|女儿|长子|次子|长女|` +
		`已故|故|去世|已去世|死亡|单独所有|共同共有|按份共有|汉族|电话|联系电话|手机|身份证号?码?|[-0-9Xx./%:：]*)*$`)
	namesWithoutSeparator = regexp.MustCompile(`^\p{Han}{5}\p{Han}*$`)
	// roleLabel matches a role label after a space, for an owner or anybody else: 业主：张三 联系人：李四. otherPeople matches an
	// entry for somebody who is not an owner.
	roleLabel     = regexp.MustCompile(`[\s　]+((?:` + OwnerWords + `|户主|现住|联系人|代理人|原业主|前业主)[:：])`)
	otherPeople   = regexp.MustCompile(`^(?:现住|联系人|代理人|代办人?|(?:原|前)(?:业主|房主|产权人))(?:[:：]|\p{Han}{2,4}$)`)
	tenantsNumber = regexp.MustCompile(`((?:` + occupantNouns + `)[:：])\s*([0-9])`)
	// noOwnerNote matches a note that explains why no owner is named: 无法联系, 未入住, 已搬走.
	noOwnerNote = regexp.MustCompile(`^(?:不[在详明清知愿便肯配同住]|未[联登填知找办提接出售入住确核签]|无[法人房此业主信产]|没[人有找联]|拒[绝签访不接]|` +
		`暂[无缺不未时]|待[查定补核确办联完售]|失联|联系不|打不通|外出|在外|已[搬迁拆故卖售过死去]|见备注|详见|空[置房户关挂]|` +
		`(?:家[中里]?|[屋房室][里内中]|长期|常年|经常|敲门|上门)(?:[无没]有?人|不在|在外)|(?:查无|缺失|[男是否有]|同上)$)`)
)

// ReadNames parses the owners' names in one cell of an owners' list. It removes the notes beside a person's name, in
// brackets or not: （户主）, 等3人, a door number, a telephone number. The argument count, if positive, is how many document
// numbers are listed for these owners.
func ReadNames(text string, count int) OwnerNames {
	if isPlainName(text) {
		return OwnerNames{Names: []string{text}}
	}
	var read OwnerNames
	if len(text) > cellLimit {
		text = strings.ToValidUTF8(text[:cellLimit], "")
	}
	text = StandardText(text)
	if strings.ContainsAny(text, "0123456789") {
		text = shares.ReplaceAllString(text, " ")
	}
	text = tenantsNumber.ReplaceAllString(text, "$1、$2") // preserves the colon, which SplitAtNumbers would remove
	if !sameAs.MatchString(text) {
		text, read.Notes = SplitAtNumbers(text)
	}
	if strings.ContainsAny(text, ":：") {
		text = roleLabel.ReplaceAllString(text, "、$1")
	}
	for _, part := range outsideBrackets(joinBrokenNames(text)) {
		read.addEntry(part, count)
	}
	// role words alone carry no information, and must not replace a stored remark
	if read.hasRoleWords && len(read.Names) > 0 {
		read.Notes = true
		read.Aside = read.Aside || len(read.tenants) > 0
	}
	return read
}

// addPart adds to read.Names the owners' names in part, which is one piece of a name cell that was split at its
// separators. count is how many document numbers the row lists, or 0 if unknown. It helps to decide whether a space
// separates two names.
func (read *OwnerNames) addPart(part string, count int) {
	switch {
	case isPlainName(part):
		read.Names = append(read.Names, part)
		return
	case IsBlank(part):
		return
	case joinedNames.MatchString(strings.TrimSpace(part)):
		read.Names = append(read.Names, strings.FieldsFunc(part, func(r rune) bool { return !unicode.Is(unicode.Han, r) })...)
		return
	case NameKind(part) == Organisation && !NamesNobody(part):
		read.Names = append(read.Names, bySpaces(part, count)...)
		return
	}
	for _, name := range read.withoutAsides(part) {
		if name = read.cleanName(name); name == "" {
			continue
		}
		for _, one := range bySpaces(name, count) {
			one = read.cleanName(one)
			if m := twoNames.FindStringSubmatch(one); m != nil && len([]rune(one)) > 4 {
				read.Names = append(read.Names, m[1], m[2])
			} else if one != "" {
				read.Names = append(read.Names, one)
			}
		}
	}
}

// isPlainName reports whether text is a simple name of two or three Chinese characters, such as 张三, that needs no
// cleaning. It is a fast path for ReadNames. It must return false for any text that ReadNames would change or skip, so
// it rejects role words and characters such as 无 and 租.
func isPlainName(text string) bool {
	n := 0
	for _, r := range text {
		if r < 0x4e00 || r > 0x9fff || strings.ContainsRune("无没不未暂空待失拒打外详查缺人位业主企上同等夫家口先士租现代联已见", r) {
			return false
		}
		n++
	}
	return (n == 2 || n == 3) && !NamesNobody(text)
}

// LooksLikeSeveralNames reports whether a person's name is so long that it is probably several names without a
// separator.
func LooksLikeSeveralNames(name string) bool {
	return namesWithoutSeparator.MatchString(name) && NameKind(name) == Person
}

// Names returns the owners' names in one cell (产权人) of an owners' list, without tenants. Commas and similar marks
// separate names. A space alone separates only complete Chinese names, so 张 三 and John Smith each stay one name. count
// is the number of owners expected, or 0 if unknown. If it is 1, a space alone does not separate names.
func Names(text string, count int) []string {
	read := ReadNames(text, count)
	return read.Owners()
}

// outsideBrackets splits text at the separators that are not inside brackets.
func outsideBrackets(text string) []string {
	depth := 0
	return strings.FieldsFunc(text, func(r rune) bool {
		switch r {
		case '(', '（', '[', '【', '〔':
			depth++
		case ')', '）', ']', '】', '〕':
			depth = max(depth-1, 0)
		}
		return depth == 0 && strings.ContainsRune(separators, r)
	})
}

// joinBrokenNames removes a line break that a narrow cell put before the last character of a name. It relies on no name
// being a single character.
func joinBrokenNames(text string) string {
	if !strings.ContainsAny(text, "\r\n") {
		return text
	}
	var b strings.Builder
	for line := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == '\r' || r == '\n' }) {
		if b.Len() > 0 && len([]rune(strings.TrimSpace(line))) > 1 {
			b.WriteByte('\n')
		}
		b.WriteString(line)
	}
	return b.String()
}

// withoutAsides removes bracketed notes and returns the remaining names. Text on both sides of a note is two names, as
// in 张三（夫）李四（妻）, unless only one character precedes the note.
func (read *OwnerNames) withoutAsides(part string) []string {
	part = nameBrackets.Replace(part)
	if !strings.ContainsAny(part, "(（[【〔") {
		return []string{part}
	}
	read.Notes = true
	var names []string
	var outer, inner strings.Builder
	depth := 0
	for _, r := range part {
		switch {
		case strings.ContainsRune("(（[【〔", r):
			depth++
		case strings.ContainsRune(")）]】〕", r):
			depth = max(depth-1, 0)
			read.judgeAside(inner.String())
			inner.Reset()
			if n := strings.TrimSpace(outer.String()); len([]rune(n)) > 1 {
				names = append(names, n)
				outer.Reset()
			}
		case depth > 0:
			inner.WriteRune(r)
		default:
			outer.WriteRune(r)
		}
	}
	read.judgeAside(inner.String())
	if rest := strings.TrimSpace(outer.String()); rest != "" {
		names = append(names, rest)
	}
	return names
}

func (read *OwnerNames) judgeAside(inner string) {
	s := Compact(inner)
	if strings.HasPrefix(s, "等") || andOthers.FindString(s) == s && s != "" {
		read.More = true
	} else if !plainAside.MatchString(s) {
		read.Aside = true
	}
}

// besideInWords matches an unbracketed note after a name: 郑三 女.
var besideInWords = regexp.MustCompile(`[\s　]+(?:男|女|户主|本人|已故)(?:[\s　]*[0-9]+岁)?$`)

// courtesy matches a name of two to four characters followed by a title such as 先生 (Mr), and captures the name. It does
// not match 赵先生 (Mr Zhao), because a surname alone is not a full name.
var courtesy = regexp.MustCompile(`^(\p{Han}{2,4})(?:先生|女士|同志)$`)

// cleanName removes labels, numbers and references to other people from one name. It returns "" if no owner is named.
func (read *OwnerNames) cleanName(name string) string {
	s := besideInWords.ReplaceAllString(strings.TrimSpace(name), "")
	if strings.ContainsAny(s, "0123456789") {
		s = strings.Trim(besideName.ReplaceAllString(s, " "), " -:：,.")
	}
	s = courtesy.ReplaceAllString(nameLabel.ReplaceAllString(s, "$1"), "$1")
	if short := coupleSuffix.ReplaceAllString(s, ""); short != s && len([]rune(short)) > 1 {
		s, read.More = short, true
	}
	if short := strings.TrimSuffix(andOthers.ReplaceAllString(s, ""), "等"); short != s && len([]rune(short)) > 1 &&
		strings.Contains(s, "等") {
		s, read.More = short, true
	}
	s = strings.TrimSpace(s)
	if otherPeople.MatchString(s) {
		read.Aside, read.Notes = true, true
		return ""
	}
	if sameAs.MatchString(s) || noOwnerNote.MatchString(s) && len([]rune(s)) <= 8 {
		return ""
	}
	read.Notes = read.Notes || s != strings.TrimSpace(name)
	read.Aside = read.Aside || strings.ContainsAny(s, ":：")
	if NamesNobody(s) || IsBlank(s) || strings.IndexFunc(s, unicode.IsLetter) < 0 {
		return ""
	}
	return s
}
