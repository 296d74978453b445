package roster

import (
	"regexp"
	"strings"
)

// HintKind is the event, a death or a sale, that a remark suggests for a home's owner.
type HintKind string

// What a remark in an owners' list can suggest: that the owner has died, or has sold the home.
const (
	HintDeath HintKind = "death"
	HintSale  HintKind = "sale"
)

// Hint is a phrase in a remark that suggests that the listed owner has died or sold the home. It proves nothing.
type Hint struct {
	Kind    HintKind
	Words   string // such as 已故
	Several bool   // the phrase refers to more than one person: 夫妻均已故
}

// hintCharacters contains a character from each phrase of hintWords, so that most cells can skip the regular
// expression.
const hintCharacters = "故世亡死逝殁卖售过让易赠换变"

var (
	// hintWords matches phrases in a home's remark (备注) that suggest that an owner has died or the home was sold. The
	// first capture group matches a death; any other match means a sale.
	hintWords = regexp.MustCompile(`(已经?(?:故|亡|死|逝)|[去过离逝辞]世|[病亡身]故|病逝|死亡|死了|双亡|不在人?世|殁|故于|` +
		`(?:^|[(,;:])[故亡](?:$|[),;]))|` +
		`(?:已经?(?:被|办理|办|完成)?(?:法院)?|[0-9年月日])(?:出售|[转出变拍]卖|转让|转售|过户|赠[与予送])|已经?[卖售]|` +
		`(?:卖|出售|转让|过户|赠与)[给了]|卖[掉出予]|售出|易主|(?:产权人?|业主|房主)已(?:变更|更?换)|已更?换(?:业主|房主)`)
	// hintDeniedBefore and hintDeniedAfter detect false signs of an owner's death or a sale in a home's remark. They
	// match the words just before and just after a phrase such as 去世 (died) or 卖给 (sold to) that cancel its meaning.
	// Examples are 未 (not), 拟 (plans to) and 不实 (untrue).
	hintDeniedBefore = regexp.MustCompile(`(?:[未没不非无否勿拟待想要将]|没有|不是|不能|不会|不愿|不得|无法|无人|未曾|未能|` +
		`准备|打算|计划|预计|考虑|正在|误[写填传登记][为成]?)(?:办理|于|[0-9今明下年月]|[转出])*$|` +
		`(?:租客|租户|承租人|邻居|保姆|宠物|[狗猫]|(?:^|[^和及与连同带、])(?:车位|车库|储藏室|杂物间|煤棚))已?$`)
	hintDeniedAfter = regexp.MustCompile(`^(?:障|意|机|界|纪|公房|公有住房|中(?:$|[,;。)])|` +
		`出?[,(、]?但?[尚还暂]?[未没待]交[付房]|[,(]?(?:系误|有误|不实|不属实)|:否)`)
	severalPeople = regexp.MustCompile(`(?:[均都皆俩]|双双|双方|[两二]人|夫妻|夫妇|父母)已?$`)
)

// FindHints returns the phrases that suggest a death or a sale in a remark or an owners' cell.
func FindHints(text string) (hints []Hint) {
	if !strings.ContainsAny(text, hintCharacters) {
		return nil
	}
	text = Compact(text)
	for _, at := range hintWords.FindAllStringSubmatchIndex(text, -1) {
		before := text[:at[0]]
		nearby := before[max(0, len(before)-60):]
		if hintDeniedBefore.MatchString(nearby) || hintDeniedAfter.MatchString(text[at[1]:]) {
			continue
		}
		hint := Hint{Kind: HintSale, Words: strings.Trim(text[at[0]:at[1]], "(),;:0123456789年月日")}
		if at[2] >= 0 {
			hint.Kind = HintDeath
			hint.Several = severalPeople.MatchString(nearby) || strings.Contains(before, hint.Words+")")
		}
		hints = append(hints, hint)
	}
	return hints
}

// withoutHints removes a death or sale phrase written directly after a name: 张三已故.
func withoutHints(name string) string {
	if hints := FindHints(name); len(hints) > 0 {
		name, _, _ = strings.Cut(name, hints[0].Words)
	}
	return name
}
