package document

import (
	"slices"

	"gongdi/model"
)

// firstClauses are the standard clauses of a lift's cost-sharing agreement. People have signed this text, so it must
// never change. New wording needs a new model.ClauseEdition, and a matching plain-language summary in liftsummary.go.
var firstClauses = []string{
	"电梯由出资各户按出资比例共有；房屋转让的，份额随房屋一并转让，受让人承继本协议。",
	"出资各户委托实施主体办理设计、报建、施工、安装告知、监督检验、验收和使用登记，款项存入共管账户，收支向各户公开。",
	"运行、维护、电费、保险、年检和大修费用按本协议所列比例分担；使用管理人由出资各户另行委托，未委托的由各户共同承担使用单位责任。",
	"未参加的住户以后要求使用的，按自始参加计算出资，所缴款项退还先前出资各户，并分担此后的运行费用。",
	"低层住户的补偿见补偿清单，从所筹款项中支付。",
	"因本协议发生争议的，先协商，或者由居民委员会、街道调解；不成的，向人民法院起诉。",
}

// overrunClause is the agreement's clause on how the final settlement handles cost overruns, missing subsidy and
// surpluses; see docs/use/lift-settlement.md.
const overrunClause = "方案列有财政补贴的，补贴在电梯使用登记后才拨付，金额以主管部门核定为准。" +
	"实际费用超出概算，或者补贴没有拨付、没有拨足的，差额经结算按各户出资比例分摊；" +
	"超过本户签署金额的部分，须经本户另行同意，同意以前不算欠款。" +
	"费用有结余，或者补贴在结算以后到账的，按同一比例结算，退还各户多交的款项。"

func (p LiftPaper) hasOverrunClause() bool { return p.Edition >= model.OverrunEdition }

// agreementClauses returns the standard clauses of a lift's cost agreement. They depend on p.Edition, the edition of
// the standard wording that this version of the lift plan uses.
func (p LiftPaper) agreementClauses() []string {
	clauses := slices.Clone(firstClauses)
	if p.hasOverrunClause() {
		clauses = append(clauses, overrunClause)
	}
	if p.AdvancedBy != "" {
		clauses = append(clauses, advanceClauses[p.AdvancedBy])
	}
	var occupied []string
	for _, h := range p.Homes {
		if h.Occupied {
			occupied = append(occupied, h.Label)
		}
	}
	if len(occupied) > 0 {
		clauses = append(clauses, "下列房屋的专有部分被占用，须经其产权人单独书面同意："+joinLabels(occupied)+"。")
	}
	return clauses
}
