package document

import (
	"io"
	"slices"
	"strings"
	"testing"

	"gongdi/model"
)

// Owners have signed these words. Never edit them here: add an edition.
const (
	signedClauses = `三、约定
1. 电梯由出资各户按出资比例共有；房屋转让的，份额随房屋一并转让，受让人承继本协议。
2. 出资各户委托实施主体办理设计、报建、施工、安装告知、监督检验、验收和使用登记，款项存入共管账户，收支向各户公开。
3. 运行、维护、电费、保险、年检和大修费用按本协议所列比例分担；使用管理人由出资各户另行委托，未委托的由各户共同承担使用单位责任。
4. 未参加的住户以后要求使用的，按自始参加计算出资，所缴款项退还先前出资各户，并分担此后的运行费用。
5. 低层住户的补偿见补偿清单，从所筹款项中支付。
6. 因本协议发生争议的，先协商，或者由居民委员会、街道调解；不成的，向人民法院起诉。
`
	signedOverrun = "7. 方案列有财政补贴的，补贴在电梯使用登记后才拨付，金额以主管部门核定为准。" +
		"实际费用超出概算，或者补贴没有拨付、没有拨足的，差额经结算按各户出资比例分摊；" +
		"超过本户签署金额的部分，须经本户另行同意，同意以前不算欠款。" +
		"费用有结余，或者补贴在结算以后到账的，按同一比例结算，退还各户多交的款项。\n"
	signedEnding = `下列房屋的专有部分被占用，须经其产权人单独书面同意：101。
四、签署和生效
认缴是意向，签署本版协议后生效；表决未通过、方案变更或条件未满足即自动失效。
本协议只约束签署本版的住户；方案有修改的，须重新签署。单位产权的房屋由产权单位书面签署并盖章。各户签署见签字表。
本版指纹：9f3c`
)

var signedEditions = map[model.ClauseEdition]string{
	1: signedClauses + "7. " + signedEnding,
	2: signedClauses + signedOverrun + "8. " + signedEnding,
	3: signedClauses + signedOverrun + "8. 财政补贴到账以前，由出资各户按出资比例垫付，与出资一并缴纳；" +
		"本户签署金额为出资与垫付之和。补贴到账以后，经结算退还各户；补贴没有拨付、没有拨足，或者实际费用超出概算的，" +
		"差额先从应退的垫付款中扣除。\n9. " + signedEnding,
}

func TestEveryEditionKeepsItsWords(t *testing.T) {
	for edition := model.FirstEdition; edition <= model.NewestEdition; edition++ {
		p := LiftPaper{Edition: edition, Digest: "9f3c", Homes: []LiftHome{{Label: "101", Occupied: true}}}
		if edition == model.AdvanceEdition {
			p.AdvancedBy = model.AdvancedByHomes
		}
		var terms []string
		for _, block := range TranscribeAgreement(p) {
			if block.IsTerm {
				terms = append(terms, block.Text)
			}
		}
		if got := strings.Join(terms, "\n"); got != signedEditions[edition] {
			t.Errorf("edition %d reads:\n%s", edition, got)
		}
	}
}

func TestThePlainLinesSayOnlyWhatTheTextSays(t *testing.T) {
	const (
		yearly  = "每年 电费、维护估计736.84元；大修也要分摊"
		overrun = "超支 按比例请各家补；凡是补钱，都要您再同意"
		sale    = "卖房 份额和协议都跟着房子走"
		nothing = "补贴 这个方案没有算补贴"
	)
	payer := LiftHome{Joins: true, Fen: 56_491_23, Yearly: 736_84}
	for _, c := range []struct {
		name  string
		paper LiftPaper
		home  LiftHome
		want  []string
	}{
		{"the second edition says who bears a missing subsidy", LiftPaper{Edition: 2, Subsidy: 1}, payer,
			[]string{yearly, "补贴 已经减掉，装好登记后才发；没发够，会请各家补", overrun, sale}},
		{"a home that advances the subsidy reads what comes back",
			LiftPaper{Edition: 3, Subsidy: 1, AdvancedBy: model.AdvancedByHomes},
			LiftHome{Joins: true, Fen: 1, Advance: 19_608_00, Yearly: 736_84},
			[]string{yearly, "补贴 您家先垫19,608元；到了退回，没发够就少退", "超支 先从要退的钱里扣；不够再补，要您再同意", sale}},
		{"a firm's advance is named", LiftPaper{Edition: 3, Subsidy: 1, AdvancedBy: model.AdvancedByFirm}, payer,
			[]string{yearly, "补贴 已经减掉，施工单位先垫；没发够，会请各家补", overrun, sale}},
		{"the first edition promises nothing about more money", LiftPaper{Edition: 1, Subsidy: 1}, payer,
			[]string{yearly, "补贴 已经减掉，装好登记后才发；发多少，由主管部门定", "超支 协议正文没有写怎么办", sale}},
		{"a plan without subsidy or estimate says so", LiftPaper{Edition: 2, YearlyUnknown: true},
			LiftHome{Joins: true, Fen: 1}, []string{"每年 电费、维护另外出，多少还没有估算", nothing, overrun, sale}},
		{"a printed 0 is no promise, and a payer can be compensated", LiftPaper{Edition: 2},
			LiftHome{Joins: true, Fen: 1, Compensation: 3_000_00},
			[]string{"补偿 给您家补偿3,000元", "每年 协议上写您家出0元；有花费，按协议的比例分", nothing, overrun, sale}},
		{"a home that pays nothing is asked for no more",
			LiftPaper{Edition: 2, Subsidy: 1, YearlyUnknown: true, Works: model.LiftWorks{Place: "东侧"}},
			LiftHome{Joins: true, Occupied: true},
			[]string{"占用 电梯要占用您家的地方；装在：东侧", "补偿 方案里没有写给您家补偿", "每年 电费、维护还没有估算"}},
		{"a home that stays out reads how to join", LiftPaper{Edition: 2, Subsidy: 1}, LiftHome{Compensation: 2_000_50},
			[]string{"补偿 给您家补偿2,000.50元", "以后 想用电梯，按从头参加算钱，还要分摊以后的电费、维护"}},
	} {
		var got []string
		for _, line := range SummarizeAgreement(c.paper, c.home) {
			got = append(got, line.Topic+" "+strings.ReplaceAll(line.Text, "\n", ""))
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: %q", c.name, got)
		}
	}
}

func TestTheSignatureSheetOfTwelveHomesStaysOnOnePage(t *testing.T) {
	p := liftPaper(12)
	p.Clauses = []string{"一楼住户不承担电费。"}
	for _, advancer := range []model.Advancer{"", model.AdvancedByHomes, model.AdvancedByFirm} {
		p.AdvancedBy = advancer
		if pages := pagesOf(t, func(w io.Writer) error { return LiftSignatures(w, p) }); len(pages) != 1 {
			t.Errorf("advanced by %q: %d pages", advancer, len(pages))
		}
	}
}
