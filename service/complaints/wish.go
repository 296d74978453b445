package complaints

import (
	"regexp"
	"slices"
	"strings"

	"gongdi/model/rule/roster"
)

// The parts of a wish for secrecy that does without the word 保密. They match a text after roster.Fold.
const (
	inClause     = `[^,。;!?]`
	reportersOwn = `(?:我的|我家的?|本人的?|个人|私人|自己的|[他她]的|其|市民的?|(?:来电|诉求|反映|举报|投诉|当事)[人者]的?)`
	personalData = `(?:信息|资料|情况|电话|手机|号码|联系方式|[住地]址|门牌|房号|隐私)`
	// ownIdentity matches who the reporter is, or how to reach her.
	ownIdentity = `(?:` + reportersOwn + `(?:个人|真实)?` + personalData + `|` +
		reportersOwn + `?(?:真实)?(?:姓名|名字|身份(?:[^证]|$))|` +
		`是(?:我|谁|哪个|哪家)家?(?:[说讲报告打提写]|反映|举报|投诉|[,。;!?]|$)|` +
		`[我谁](?:[在来去]?(?:反映|举报|投诉)[的了过]|说的)|我是谁|我住哪)`
	plea     = `(?:不要|不得|不能|不可|不准|不许|不愿|不想|不希望|不方?便|不同意|不允许|拒绝|[请切]?勿|别|莫|[禁防]止|严禁|避免)`
	disclose = `(?:泄[露漏]|透[露漏]|暴露|公[开布]|告[诉知]|提供|外[传泄]|显示|转[给交告])`
	learn    = `(?:知道|知晓|知情|得知|晓得|看[到见出]|发现|查[到出]|[猜认]出来?|猜到)`
)

var (
	secrecyWord = regexp.MustCompile(`保密|匿名|保守秘密|隐名`)
	// declinedBefore and declinedAfter match what stands around the word 保密 where the caller declines it.
	declinedBefore = regexp.MustCompile(`(?:[不未无非没]有?(?:[需须用必要]|需要|必要|要求|申请|选择)?)` +
		`(?:[对为替给](?:我|其|本人)的?|对)?(?:个人|来电人)?(?:信息|姓名|身份)?(?:进行|做|作)?$`)
	declinedAfter = regexp.MustCompile(`^(?:要求|需求|标[志识记]|工单|件|处理)?[:?=(】\]]*(?:否|无|不|不需要|不用|无需|n|no|false)` +
		`(?:[^\p{Han}a-z]|$|[来市诉反投联内])`)
	stillAsking = regexp.MustCompile(`(?:能不能?|可不可以|为什么不|怎么不|不能不)$`)
	// othersSecretBefore and othersSecretAfter match what stands around the word 保密 where it is about something else.
	othersSecretBefore = regexp.MustCompile(`(?:[账帐][目本务]|收支|收益|合同|方案|费用|价格|名单|结果|明细)` +
		`(?:[都也还却是要全]|一直|始终|对业主|对居民|对外|属于|需要|严格)*$|(?:收到|接到)[^,。;]{0,4}$`)
	othersSecretAfter = regexp.MustCompile(`^(?:为由|为借口|为名|协议|条款|局|法|单位|问卷|投票|调查|表决)`)

	otherWishes = regexp.MustCompile(strings.Join([]string{
		`(?:` + plea + `|不予?|怕|担心)` + `(?:[向对给跟让被]` + inClause + `{1,8})?` + disclose + inClause + `{0,8}` + ownIdentity,
		plea + `(?:[跟对给和向]` + inClause + `{1,8})?(?:说出?|讲|提到?|写上?|留下?|报|出现)` + ownIdentity,
		`(?:` + plea + `|怕|担心)` + inClause + `{0,8}` + learn + ownIdentity,
		ownIdentity + inClause + `{0,4}` + plea + `[让给被]` + inClause + `{1,6}` + learn,
		plea + `[把将]` + inClause + `{0,3}(?:` + ownIdentity + `|我说出|我供出)`,
		plea + `(?:[向对]` + inClause + `{1,8})?(?:泄[露漏]|透[露漏]|暴露)(?:我|` + personalData + `|` + reportersOwn + `)`,
		plea + `(?:公[开布]|提供)(?:电话|手机|号码|联系方式)`,
		ownIdentity + inClause + `{0,8}(?:` + plea + `|不予?)(?:对外|[向对给让]` + inClause + `{1,6})?(?:` + disclose + `|说出)`,
		`(?:[请切]勿|不要|别)(?:对外)?(?:泄露|透露|外传|声张)(?:[,。;!)]|$)`,
		`(?:隐[去藏瞒匿]|保护|屏蔽)好?(?:一下)?(?:` + ownIdentity + `|(?:举报|投诉|反映|来电)人)`,
		`[(【\[](?:个人)?(?:信息)?不予?公开[)】\]]`,
		`(?:是否|可否)(?:同意|愿意)?公开(?:个人)?(?:信息|姓名)?[:?](?:否|不)`,
		`(?:要求|希望|申请)(?:信息)?不予?公开(?:[,。;!)]|$)`,
		`不(?:愿意?|想|便)?[留具署]名|不(?:愿意?|想)实名`,
		`(?:怕|担心|以免|避免)` + inClause + `{0,8}报复`,
	}, "|"))

	// keepFrom matches a wish that somebody does not learn of the report at all, such as 不要让社区知道.
	keepFrom = regexp.MustCompile(`(?:` + strings.Join([]string{
		`(?:` + plea + `|不敢|怕|担心|免得|以免)再?[让给被叫]?` + outsider + `(?:那边|的人)?` + learn,
		outsider + `(?:那边)?(?:最好|千万|也|就)*(?:不要|不能|别)(?:让他们)?(?:` + learn + `|告诉|通知|说)`,
		plea + `再?去?(?:[把将]` + inClause + `{1,6})?(?:告诉|告知|通知|惊动|透露给|泄[露漏]给|反馈给|[转交派发]给|转到|[经通]过)` + outsider +
			`(?:处理|办理?)?`,
		plea + `[跟和对向给同]` + outsider + `(?:说|讲|提起?|透露)`,
		plea + `(?:[对往]外[说讲传]|说出去|说是` + inClause + `{1,8}(?:说|反映|举报|投诉)的)`,
		`(?:请|麻烦|要求|希望)(?:避开|绕开|瞒着)` + outsider,
	}, "|") + `)(?:[了啊哈呀哦]|这[件个]?(?:事情?|情况)|此事)*(?:[,。;!?)]|$|是?[我她他其]|谢谢)`)
)

// outsider matches those from whom a reporter may want to keep her report.
const outsider = `(?:(?:\p{Han}{0,4}?(?:社区|居委会?|村委会?|村里|小区里|院里|物业|物管|业委会|网格员|楼[栋组]?长|书记|主任|邻居|楼[上下]|隔壁|对[方门]|房东|` +
	`施工[队方]|开发商|老板|部门|单位|被(?:投诉|举报|反映)[人方]|当事人|[别外]人|任何人|其他人|人家)(?:公司|工作人员|干部|那家|的人?)?|` +
	`[他她]们?|人)[和或跟、]?){1,3}`

var (
	// lastParty matches, in the words before a wish, the last mention of the reporter or, in its group, of somebody else.
	lastParty = regexp.MustCompile(`^.*(?:[^给让叫跟和对]我|^我|本人|市民|服务对象|(?:来电|来话|诉求|反映|投诉|举报)[人者]|请|希望|要求|麻烦|(` +
		`物业|物管|社区|居委|业委会|街道|部门|单位|公司|施工|开发商|师傅|工人|工作人员|客服|对方|房东|楼[上下]|邻居|老板|主任|书记|网格员|经理|他们))`)
	// asksOther matches the words before a wish that address it to somebody: 请承办单位[不要…].
	asksOther = regexp.MustCompile(`请|希望|要求|麻烦|拜托|求`)
)

// lastClause returns what follows the last punctuation mark of a folded text.
func lastClause(text string) string {
	return text[len(strings.TrimRightFunc(text, func(r rune) bool { return !strings.ContainsRune(",。;!?(", r) })):]
}

// isSaidOfOther reports whether the words before a wish make it somebody else's, as in 物业[不想让人知道].
func isSaidOfOther(before string) bool {
	m := lastParty.FindStringSubmatch(before)
	return m != nil && m[1] != "" && !asksOther.MatchString(lastClause(before))
}

// notPleas removes the words in which 别 does not mean "do not".
var notPleas = strings.NewReplacer("特别", "", "分别", "", "个别", "", "区别", "")

// foldWish prepares a text for the patterns of a wish.
func foldWish(text string) string {
	return notPleas.Replace(roster.Fold(strings.ReplaceAll(text, "\n", "。")))
}

// asksForSecrecy reports whether a text asks that its reporter stay secret (保密). The words 保密 and 匿名 count unless the
// text declines them or says them of something else, because a missed wish does more harm than an assumed one.
func asksForSecrecy(text string) bool {
	text = foldWish(text)
	isWish := func(at []int) bool {
		before := text[:at[0]]
		after := text[at[1]:]
		isDeclined := declinedBefore.MatchString(before) && !stillAsking.MatchString(before)
		isOthers := othersSecretBefore.MatchString(before) || othersSecretAfter.MatchString(after)
		return !isDeclined && !isOthers && !declinedAfter.MatchString(after)
	}
	isOwn := func(at []int) bool { return !isSaidOfOther(lastClause(text[:at[0]])) }
	return slices.ContainsFunc(secrecyWord.FindAllStringIndex(text, -1), isWish) || otherWishes.MatchString(text) ||
		slices.ContainsFunc(keepFrom.FindAllStringIndex(text, -1), isOwn)
}
