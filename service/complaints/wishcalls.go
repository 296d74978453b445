package complaints

import (
	"regexp"
	"slices"
	"strings"
)

// The parts of a reporter's wish that departments do not call her. They match a text after foldWish.
const (
	unwilling = `(?:不(?:太|大)?(?:愿意?|想|希望|方便|便|同意|接受|允许|喜欢|乐意)|拒绝|拒|谢绝|害怕)`
	needless  = `(?:不要|不用|不必|不需要?|无需|无须|[请切]?勿|别|莫|不得|不准|不许|禁止|不可以?|不宜)`
	offices   = `(?:部门|单位|[承主经]办[方人]?|处[理置][方人]|工作人员|施工[队方]|城管|住建|\p{Han}{1,3}局|物业|社区|任何人|别人|陌生人?)`
	theCaller = `(?:我|本人|其|[他她]|市民|服务对象|(?:来电|来话|诉求|反映|投诉|举报)人)(?:本人)?`
	// beforeCall may stand between 不要 and the word for a call.
	beforeCall = `(?:再|直接|主动|另行|随便|进行|通过|用|被|由|有人|你们|他们|[让叫]|(?:\p{Han}{0,4}?` + offices + `)(?:的人)?|[给跟和与向同对]` +
		theCaller + `)*`
	aCall = `(?:打(?:个|来)?(?:电话|手机)|拨?打` + theCaller + `的?(?:电话|手机|号码)|打给|打过?来|来电话?(?:[^人]|$)|[致去回]电|回访|回拨|` +
		`电联|电话[,。;!)]|电话$|` +
		`电话(?:联系|联络|回访|回复|答复|反馈|沟通|通知|告知|核实|打扰|骚扰|找)|(?:联系|联络)(?:` + theCaller + `|[了,。;!)]|$))`
)

var (
	// callForbidden matches a request, which is the reporter's whoever it names: 请部门不要给我打电话.
	callForbidden = regexp.MustCompile(strings.Join([]string{
		needless + beforeCall + aCall,
		`(?:电话|手机),?就?(?:千万|请)?(?:不要|不用|不必|别|免)(?:再?打(?:[了来,。;!)]|$)|了)`,
		`(?:` + needless + `|不愿意?|不同意|不想)[把将留]?(?:电话|手机号?|号码|联系方式){1,2}(?:[留转交]?给|提供|告诉)`,
		`(?:要求|希望)(?:\p{Han}{0,4}?` + offices + `)?不` + beforeCall + aCall,
		`(?:电话|手机号?|号码|联系方式)请?` + needless + `(?:给|留给|转给|交给|告诉)` + inClause + `{0,4}` + offices,
		`(?:只|仅)(?:接受|要|需要?|限|能|可|愿意?|同意|想)?(?:通过|用|以|发|收)?(?:短信|书面|微信|文字|网上|线上|邮件)(?:形式|方式)?(?:回复|答复|联系|反馈|沟通)`,
		`(?:只|仅)(?:愿意?|同意|接受|允许|想)(?:接听?|由|让|[跟和与])?(?:街道办?|热线|12345)的?(?:电话|来电|联系|回访)`,
		`(?:是否(?:愿意|同意|接受|允许|需要|可以?)|可否|能否)[^,。;!?:]{0,10}(?:电话|来电|联系|回访|回电)[:?]+(?:否|不)`,
	}, "|"))
	// callDeclined matches an unwillingness, which may be anybody's: 物业不愿接电话.
	callDeclined = regexp.MustCompile(strings.Join([]string{
		`(?:` + unwilling + `|不要)再?(?:接[听到受]?|收到)` + inClause + `{0,10}?(?:电话|来电|回访|回电|联系)`,
		unwilling + beforeCall + aCall,
		unwilling + `[跟和与同]` + inClause + `{0,4}` + offices + `(?:直接)?(?:通话|通电话|电话|联系)`,
		offices + `(?:打来)?的?(?:电话|来电)` + `(?:` + theCaller + `)?[就都也]?(?:一律|一概)?` + unwilling + `接`,
		offices + `(?:打来)?的?(?:电话|来电)` + theCaller + `[就都也]?(?:一律|一概)?不接`,
		theCaller + `(?:明确)?(?:表示|称|说)?(?:一律|一概)?不接听?` + inClause + `{0,4}(?:` + offices + `|陌生)的?(?:电话|来电)`,
	}, "|"))
	namesOffice = regexp.MustCompile(offices)
	// callerOrNobody matches the words before a wish whose subject is the reporter, or is left out.
	callerOrNobody = regexp.MustCompile(`(?:^|[\P{Han}了但且并故]|所以|因此|老人|我|本人|[她其]|` +
		`(?:市民|服务对象|(?:来电|来话|诉求|反映|投诉|举报)人)(?:` + surname + `\p{Han}{1,2})?)` +
		`(?:明确|表示|强调|称|说|自己|平时|白天|上班|时间|现在|暂时|实在|[也都就还是])*$`)
	// toldByOther precedes what somebody has told the reporter: 物业让我[别再打电话].
	toldByOther = regexp.MustCompile(`(?:[让叫要劝]我们?|(?:物业|社区|对方|他们|师傅|客服)` + inClause + `{0,2}说)(?:以后)?$`)
	// notAnswered follows the words of a call where they complain that nobody answers: [不要打电话]没人接.
	notAnswered = regexp.MustCompile(`^[也都又总老就是]*(?:不接|没人|无人|不通|打不通|给他|催|能)`)
	// atSomeHours and atOtherHours match a wish that only says when to call.
	atSomeHours  = regexp.MustCompile(`白天|上班|[上中下]午|午休|[早晚]上|夜|点`)
	atOtherHours = regexp.MustCompile(`^[^。]*(?:[后再]|白天|[上中下]午|[早晚]上|周末)(?:打|联系|来电|给我打)`)
)

// refusesCalls reports whether a text says that its reporter does not want departments to call her. A complaint that
// somebody does not answer the telephone is no such wish.
func refusesCalls(text string) bool {
	text = foldWish(text)
	isRequest := func(at []int) bool {
		clause := lastClause(text[:at[0]])
		after := text[at[1]:]
		saysWhen := atSomeHours.MatchString(clause) && atOtherHours.MatchString(after)
		isQuestion := strings.HasSuffix(clause, "要") || strings.HasSuffix(clause, "需") // 要不要打电话
		return !saysWhen && !isQuestion && !toldByOther.MatchString(clause) && !notAnswered.MatchString(after)
	}
	isOwn := func(at []int) bool {
		before := text[:at[0]]
		// In 市民反映物业不管，不愿接部门的电话 the wish is hers, although the clause before it ends with another subject.
		if namesOffice.MatchString(text[at[0]:at[1]]) {
			return isRequest(at) && !isSaidOfOther(lastClause(before))
		}
		sentences := strings.Split(before, "。")
		return isRequest(at) && callerOrNobody.MatchString(before) && !isSaidOfOther(sentences[len(sentences)-1])
	}
	return slices.ContainsFunc(callForbidden.FindAllStringIndex(text, -1), isRequest) ||
		slices.ContainsFunc(callDeclined.FindAllStringIndex(text, -1), isOwn)
}
