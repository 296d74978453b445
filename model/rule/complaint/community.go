package complaint

import (
	"regexp"
	"slices"
	"strings"
)

// The parts of a complaint against the community committee (社区居委会). They match the text of a passage.
const (
	committee = `(?:社区的?)?(?:居民委员会|村民委员会|[居村]委会?|两委|党群(?:服务)?中心)|社区(?:党委|党支部|党总支|工作站|服务[站中]心?)`
	officials = `副?(?:书记|主任|站长)|支书|干部|领导|负责人|委员|专干|干事|会计|出纳|社工|工作人员|工作者|办事员|办事人员|窗口|前台`
	// manner matches the adverbs that may stand between a subject and what it does.
	manner = `一直|始终|长期|至今|迟迟|根本|压根|从来|从|总是|老是|经常|天天|每次|多次|一再|再三|完全|就是|居然|竟然?|故意|严重|互相|相互|来回|` +
		`存在|涉嫌|什么都|啥都|啥也|[也都就却还又只光总老太很真更在]`
	// misconduct is said of an office or an official, and hardly of a thing.
	misconduct = `[不乱慢]作为|不履[职行]|不负责|不像话|表面文章|来回跑|白跑|拖拉|拖沓|太黑|心黑|无故|` +
		`失职|渎职|[懒怠]政|推诿|推[脱卸]|推三阻四|推来推去|踢皮球|敷衍|搪塞|糊弄|刁难|官僚|形式主义|摆架子|` +
		`(?:态度|脾气|服务|作风|素质|效率|口气|语气)\p{Han}{0,4}?(?:差|恶劣|不好|蛮横|粗暴|傲慢|冷[漠淡]|生硬|嚣张|恶|凶|横|低|有问题|不行)|` +
		`骂(?:[人我了]|业主|居民|老人)|辱骂|打人|殴打|动手|威胁|恐吓|吼[人我]|凶[人我得]|爱[理答]不理|不耐烦|甩脸|脸难看|挂[了断]?(?:我的?)?电话|` +
		`玩手机|打游戏|打麻将|喝酒|脱岗|不在岗|早退|不办事|不[干做]事|不理[人我睬]|不闻不问|置之不理|不管不[问顾]`
	dishonesty = `贪[污了钱腐]|[受索]贿|腐败|挪用|侵[占吞]|私[吞分]|克扣|截留|冒领|[虚瞒谎]报|套取|回扣|吃拿卡要|以权谋私|滥用职权|中饱私囊|` +
		`[收拿要][了取受过]?\p{Han}{0,6}?(?:红包|好处|黑钱)|收了?[钱礼]|收了\p{Han}{1,6}?[钱礼]|乱收|乱摊派|[造作]假|伪造|代签|冒签|欺[骗压负]|骗[人我]|` +
		`包庇|偏[袒心向]|袒护|护着|勾结|串通|一伙|穿一条裤子|徇私|优亲厚友|关系户|给了?(?:自己|自家|[他她])家?的?亲戚|是亲戚|(?:钱|款|收益|补贴)[都给]?(?:拿走|分了|吞了|扣了)|` +
		`走后门|暗箱|操[纵控]|内定|` +
		`不公[平正道]|报复|穿小鞋|泄[露漏]\p{Han}{0,6}?(?:信息|隐私|电话|名字)|(?:信息|电话|名字)(?:泄[露漏]|透露|告诉)|` +
		`违[规法纪](?:[^搭建停装用充养]|$)|擅自|私自|强[迫制行]|逼[着我迫]|阻[挠拦]`
	neglect = `不(?:管|理|处理|解决|受理|答复|回复|公[开示布]|上门|露面|接电话|上班|开门|盖章|同意盖章)|(?:不给|不予|不肯|拒绝|拒不)\p{Han}|` +
		`[没无]有?人(?:管|理|上班|值班|接)|找不到人|见不[到着]人|没[来见]过|拖着|拖了|拖延|卡着|压着|扣着|不来|说话不算`
	wrongdoing = `(?:` + misconduct + `|` + dishonesty + `|` + neglect + `)`
)

var (
	// communityActor matches the committee or one of its staff. Its group is set for the bare word 社区, which more often
	// names a place.
	communityActor = regexp.MustCompile(`(?:` + committee + `|社区)里?的?(?:那个|那位|一[个名位]|有个|个别|某些?)?` +
		`(?:[^\P{Han}请找让叫和跟与向对说把给医院警校]{0,2}?(?:` + officials + `)|(?:的人|人员)|[小老][王李张刘陈杨赵黄周吴])|` +
		committee + `|网格[员长]|(社区)`)
	// asPlace follows an actor's name where that only says where something is.
	asPlace = regexp.MustCompile(`^的?(?:办公[楼室]|大[楼院])?(?:大?门[口前外]|旁|对面|附近|隔壁|[后前][面边头]|楼[下上]|[东南西北][边侧面]|那条)`)
	// asSubject follows the bare word 社区 where that means the committee.
	asSubject = regexp.MustCompile(`^(?:方面|这边|那边)?的?(?:[,。!?;:]|` + manner + `|` + wrongdoing +
		`|不[^少]|[没未把将对以给拿收发让逼说]|一点|办事|办理|服务态度|工作|上班|处理|做法|答复|账目|财务|选举|换届|评|[和跟与、](?:物业|街道|开发商|业委会|施工))`)
	// turnedTo precedes an actor that is asked, told or thanked.
	turnedTo = regexp.MustCompile(`(?:请|请求|恳求|求|希望|盼|麻烦|建议|要求|拜托|感谢|谢谢|多亏|表扬|如果|要是|万一|是不是|冒充|假冒|老旧)` +
		`(?:一下|你们|咱们|我们|街道[和或、]?)?$`)
	// asObject precedes an actor that is not the subject of its clause.
	asObject = regexp.MustCompile(`(?:[向跟给找问住在到去骂打]|联系|告诉|通知|反映[给到]|配合|听)[了过]?(?:我们)?$`)
	accuses  = regexp.MustCompile(`(?:投诉|举报|控告|状告|检举|揭发|[要想]告|批评|曝光|查处|调查|严查|查一?查|问责|追究|处分|撤换|罢免|不满|要反映)` +
		`(?:一下|的是|的就是|对象[:是为]?|[人方]:|单位:)?[^,。!?;到给至过了后但请向找和跟与]{0,10}$`)
	// endsName follows an actor where it is the whole of what is accused.
	endsName  = regexp.MustCompile(`^(?:[,。!?;:]|的(?:问题|责任|工作|做法|行为|账)|[和及与、])`)
	aboutWhom = regexp.MustCompile(`对[^,。!?;]{0,6}$`)
	dislike   = regexp.MustCompile(`^[^,。!?;]{0,10}(?:不满|有意见|的意见|意见很大|失望|寒心)`)

	isWrong = regexp.MustCompile(wrongdoing)
	// otherActor takes a wrongdoing for itself where it stands between the community and that word.
	otherActor = regexp.MustCompile(`(?:物业|保安|业委会|开发商|施工|工人|邻居|楼[上下]|隔壁|对方|有人|老板|商[户家]|租[户客]|房东|城管)` +
		`[队方的人家]{0,2}(?:` + manner + `)*$|说|告诉|通知|提醒|宣传|劝|调解|协调|制止|帮|查处|整治|能不能|能否|可以|是否|管不?$`)
	deniesWrong = regexp.MustCompile(`(?:没有?|[并从绝毫]?不|未|无|不会|不要|别|不是)$`)
	// sameActorWrong matches a later clause that has no subject of its own.
	sameActorWrong = regexp.MustCompile(`^(?:结果|但是?|可是?|而且)?(?:那里|那边|里面|里头|那个)?的?(?:[他她]们?|` + officials + `)?的?` +
		`(?:` + manner + `|服务|工作|办事|说话|上班时间|对[我老居群]\p{Han}?)*(?:` + misconduct + `|` + dishonesty + `)`)
	otherParty = regexp.MustCompile(`物业|保安|业委会|开发商|施工|邻居|楼[上下]|隔壁|对方|老板|公司|医院|[一这那]家|调解|劝`)
	clauseMark = regexp.MustCompile(`[,;:]`)
)

// AccusesCommunity reports whether a text complains of the community committee (社区居委会) or its staff themselves. It is
// false where the community is only a place, or is asked for help, or was told of the matter.
func AccusesCommunity(text string) bool {
	text = string(readPassage(strings.ReplaceAll(text, "\n", "。")).text)
	return slices.ContainsFunc(communityActor.FindAllStringSubmatchIndex(text, -1), func(at []int) bool {
		before := text[:at[0]]
		after := text[at[1]:]
		isBareWord := at[2] >= 0
		if asPlace.MatchString(after) || turnedTo.MatchString(before) {
			return false
		}
		isWhole := !isBareWord || endsName.MatchString(after)
		if isWhole && accuses.MatchString(before) {
			return true
		}
		mayAct := !isBareWord || asSubject.MatchString(after)
		if !mayAct {
			return asObject.MatchString(before) && isWrongLater(after)
		}
		isDisliked := aboutWhom.MatchString(before) && dislike.MatchString(after)
		return isDisliked || isWrongAtOnce(after, asObject.MatchString(before)) || isWrongLater(after)
	})
}

// isWrongAtOnce reports whether the rest of an actor's clause says that it does wrong. isObject means that the actor
// follows a word such as 找, so that only what follows it directly is said of it: 找社区也不管.
func isWrongAtOnce(after string, isObject bool) bool {
	clause := after[:strings.IndexAny(after, ",。!?;")]
	return slices.ContainsFunc(isWrong.FindAllStringIndex(clause, -1), func(at []int) bool {
		between := clause[:at[0]]
		if isObject && strings.ContainsAny(between, "反投举") { // 向社区反映楼上乱收费
			return false
		}
		isJoint := strings.IndexAny(between, "和跟与、") == 0
		isOthers := otherActor.MatchString(between) && !isJoint
		return !isOthers && !deniesWrong.MatchString(between)
	})
}

// isWrongLater reports whether a later clause of an actor's sentence says that it does wrong, before anybody else is
// named: 去社区开证明，工作人员态度很差.
func isWrongLater(after string) bool {
	sentence := after[:strings.IndexAny(after, "。!?")]
	for i, clause := range clauseMark.Split(sentence, -1) {
		if i > 0 && sameActorWrong.MatchString(clause) {
			return true
		}
		if otherParty.MatchString(clause) {
			return false
		}
	}
	return false
}
