package complaint

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"
)

// The parts of a report of an open manhole, drain or septic tank. They match the text of a passage.
const (
	shaftWord = `(?:井|粪池|[污蓄]水池|沼气池|隔油池|粪坑|集水坑|下水[道口]|[雨排]水口|[水阴地暗缆]沟|暗渠|人孔|检[查修]口)`
	// coverWord names a shaft's cover by itself, and lidWord matches from a shaftWord to its cover.
	coverWord = `(?:[井窨沟池]盖[子板儿]?|[篦箅]子|[水井雨][篦箅])`
	lidWord   = `(?:(?:[^。!?;]{0,24}?|[^。]{0,8}。[^。!?;]{0,4}?)盖[子板盖儿]?|口?(?:上面?)?的?(?:[铁石木]板|水泥板|预制板))`
	// linking may stand between a thing and its state. Any other word may be the subject of that state.
	linking = `(?:[都也又就还已早全却竟有是的上、,]|已经|一直|突然|好像|居然|竟然|仍然?|依然|至今|到?现在|目前|完全|整个|严重|直接|根本|多处|长期|` +
		`中间|当中|上面|上头|一半|老化|损坏|破损|发现|出现|存在|处于|这么|那么|露天|这样|[今昨前][天晚早年]|[早晚]上|夜里|半夜|上周|去年|最近|前[几两]天|` +
		`从[^,。!?;]{1,6}?[起就]|好?[0-9一两二三四五六七八九十几半]+个?多?(?:[个块处天周月年]|星期)[前了]?|不(?:知道?|晓得)[^,。!?;]{0,6}?|` +
		`(?:施工|[修掏清抽]|疏通)[^,。!?;]{0,4}?[后完]|[被遭让给叫][^,。!?;没不未]{0,14}?)*`
	uncovered = `(?:没有?|没得|冇|未|不|忘了?|忘记了?|没人|无人)(?:及时|给|再|东西)?(?:加盖|盖|封盖|封口|放回|复位)(?:[^章房楼被平]|$)|无盖`
	coverGone = `不见|不在了|没见了|没了|没[有得][了啦,。!?;]|没啦|丢|遗失|缺失|缺损|缺少|[缺少]了?[一两三几半][个块半边大]|失踪|不翼而飞|消失|不知去向|` +
		`去哪|哪去|找不[到着]了|被[偷盗]|失窃|[偷盗][走了]|[冲拿搬拉撬卷抬][走跑]|[冲顶掀揭撬挪移搬][开翻掉]|掀起|敞|开着|开起|打开[着了后,。]|移位|错位|` +
		`掉[进到下入了落]|落[进到下]|翻[了开倒转过]|侧翻|一踩就[翻塌]|踩翻|只(?:剩|有半|盖了?一?半|盖住一半)|` + uncovered
	coverBroken = `[压轧碾砸踩撞锈烂][碎断塌穿烂破垮透]|碎|断[了成裂开掉]|裂成|裂开了?[一个]*大|[塌垮]|烂[了掉完成得,。]|破[了裂碎](?:[^一个点]|$)|` +
		`[破烂裂缺坏]?[了出]?一?[个道条]?[很好]?大?的?(?:洞(?:[^眼]|$)|窟窿|缺口|豁口)|破洞|` +
		`严重(?:破损|损[坏毁])|(?:破损|损[坏毁])严重|坏了一?半`
	gaping = `敞|大开|开[着起的]|打开[^,。!?;]{0,4}[不没]人?管|` +
		`[张豁][着起开]|洞开|裸露|露着|露在外|暴露|塌了|塌陷|垮了|[塌破][了出]一?个|没有?(?:任何)?(?:遮[挡盖拦]|防护)|` + uncovered
	// makeshift matches what is laid over a shaft in place of its cover.
	makeshift = `[只就仅][^,。!?;]{0,8}(?:木板|纸板|纸[壳箱]|树枝|泡沫|塑料布|三合板|门板|编织袋)`
	// aside is one clause on a cover before the clause that says that it is gone: 井盖[松了半年，]昨天被车压碎了.
	aside = `(?:(?:上[个周次]|[^,。!?;旁边附周上下里的])[^,。!?;]{0,11},)??`
)

var (
	// openShaftForms match a report of an open shaft. The first group is the thing, and the second is its state.
	openShaftForms = []*regexp.Regexp{
		regexp.MustCompile(`(` + coverWord + `)` + aside + linking + `(` + coverGone + `|` + coverBroken + `)`),
		regexp.MustCompile(`(` + shaftWord + lidWord + `)` + aside + linking + `(` + coverGone + `|` + coverBroken + `)`),
		regexp.MustCompile(`(` + shaftWord + `)的?[口子]?` + linking + `(` + gaping + `|` + makeshift + `)`),
		regexp.MustCompile(`(` + shaftWord + `)[^。!?;]{0,30}?(` + uncovered + `)`),
		regexp.MustCompile(`((?:没有?|没得|[无缺少丢偷]|缺少|[偷撬拿冲搬]走|[压轧碾][碎断烂塌])了?(?:[一两二三四五几好0-9]+[个块])?)(` +
			coverWord + `)(?:[^缺丢破损松响问被坏]|$)`),
		regexp.MustCompile(`((?:没有?|未|无)盖[子板上好]?的?|敞[着开口]+的|开着口?的)[^,。!?;]{0,3}?(` + shaftWord + `)`),
		// A cover that is only said to be damaged is broken through if somebody could fall in.
		regexp.MustCompile(`(` + coverWord + `|` + shaftWord + lidWord + `)` + linking + `(?:坏|破|损|裂|开裂)[^。!?;]{0,30}?` +
			`([掉跌摔陷落踩][进下入]|踩空|危险|隐患|洞|窟窿|井口|[看望]得?[见到]井?[底下里])`),
		regexp.MustCompile(`(` + coverWord + `)[^。;]{0,20}?(?:露出|留下|剩下?)[^,。!?;]{0,6}?(洞|窟窿|井口)`),
	}
	anyShaft = regexp.MustCompile(shaftWord + `|` + coverWord)
	// noShaft matches words that hold a shaftWord or a lidWord and mean something else. They are blanked before matching.
	noShaft = regexp.MustCompile(`天井|管道井|[强弱]电井|[管风]井|井[道水冈然]|市井|沟通|[覆掩遮膝]盖|` +
		`从井盖|(?:厨房|卫生间|厕所|阳台|家里)里?的?下水[道口]|` +
		`(?:桶|箱|锅|瓶|罐|缸|地漏|插座|开关|底座|[水电气]表|车|棚|房子|楼)子?(?:的|上|都|也|还|一直|从来|总是)*(?:没有?|没得|不|无|未)?盖[子板]?`)
	// shaftCovered matches the end of a clause, up to the word that says that a shaft has its cover again.
	shaftCovered = regexp.MustCompile(`([^,。!?;]*?)(?:(?:[盖补装安换修封配][上好回]去?|换成?新的?|换过|更换|修复|恢复|处理好|解决)了|` +
		`[换装补加安]了[一个块]*(?:新|井?盖)|已经?(?:[盖补装安换修封][上好]|更换|修复|恢复|补装))`)
	notCovered = regexp.MustCompile(`[没未不说称请等]|希望|要求|能否|是否|答应|如果|要是|木板|纸板|纸[壳箱]|树枝|临时|别的|其他|其中|只|灯|管[子道]`)
	fallsInto  = regexp.MustCompile(`[掉跌摔踩栽][进到入]`)
	openAgain  = regexp.MustCompile(`又(?:被|没|丢|不见|坏|破|碎|烂|断|塌|敞|开)|还[是有]|仍|依然|其实|根本|另[一外]|木板|纸板`)

	// openShaft is the kind of danger, with the categories that can end it.
	openShaft = &term{code: "shaft,municipal_maintain,water_drain_works,safety_site"}
)

// findOpenShaft returns the first report of a manhole, drain or septic tank that stands open, or whose cover is gone or
// broken through. A cover that rattles, stands proud or has been replaced is no danger.
func (r *reading) findOpenShaft() (danger, bool) {
	text := string(r.text)
	if !anyShaft.MatchString(text) {
		return danger{}, false
	}
	text = noShaft.ReplaceAllStringFunc(text, func(word string) string {
		return strings.Repeat("某", utf8.RuneCountInString(word))
	})
	toSpan := func(start, end int) span {
		return span{utf8.RuneCountInString(text[:start]), utf8.RuneCountInString(text[:end])}
	}
	for _, form := range openShaftForms {
		for _, at := range form.FindAllStringSubmatchIndex(text, -1) {
			words := toSpan(at[2], at[5])
			if r.newMention(openShaft.kind(), words).isOpenNow() {
				return danger{openShaft, strings.Trim(r.textAt(words), ",。!?;")}, true
			}
		}
	}
	return danger{}, false
}

// isOpenNow reports whether the mentioned shaft is open here and now. Time alone does not close it.
func (m mention) isOpenNow() bool {
	near := span{max(m.before.start, m.state.start-negationReach), m.state.start}
	// 怕小孩掉进没盖的井里 fears the fall, and states that the shaft is open.
	isAttribute := fallsInto.MatchString(m.textAt(near))
	isSupposed := m.follows("@if", "@already", near) || m.follows("@fear", "@fact", near)
	if isSupposed && !isAttribute {
		return false
	}
	return !m.isDenied(near) && !m.isElsewhere() && !m.follows("@news", "@return", m.lead()) && !m.isCoveredAgain()
}

// isCoveredAgain reports whether the text goes on to say that the shaft has its cover again, and still has it.
func (m mention) isCoveredAgain() bool {
	rest := m.textAt(span{m.state.end - 1, min(len(m.text), m.state.end+frameReach)})
	return slices.ContainsFunc(shaftCovered.FindAllStringSubmatchIndex(rest, -1), func(at []int) bool {
		return !notCovered.MatchString(rest[at[2]:at[3]]) && !openAgain.MatchString(rest[at[1]:])
	})
}
