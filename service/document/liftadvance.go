package document

import (
	"fmt"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
)

// advanceClauses is the clause that the third edition adds, by who advances the subsidy. People have signed this text,
// so it must never change.
var advanceClauses = map[model.Advancer]string{
	model.AdvancedByHomes: "财政补贴到账以前，由出资各户按出资比例垫付，与出资一并缴纳；本户签署金额为出资与垫付之和。" +
		"补贴到账以后，经结算退还各户；补贴没有拨付、没有拨足，或者实际费用超出概算的，差额先从应退的垫付款中扣除。",
	model.AdvancedByFirm: "财政补贴到账以前，由施工单位垫付，各户不必先交；补贴到账以后，付给施工单位。" +
		"补贴没有拨付或者没有拨足的，按前条办理。",
}

const advanceLead = "补贴到账以前由出资各户垫付。各户先交的金额如下："

func (h LiftHome) bill() quantity.Fen { return h.Fen + h.Advance }

// describeTotal returns what the homes share, with who advances the subsidy if the plan says so.
func (p LiftPaper) describeTotal() string {
	switch p.AdvancedBy {
	case model.AdvancedByHomes:
		return fmt.Sprintf("%s 元，另垫付补贴 %s 元，共先交 %s 元", p.ToShare, p.Subsidy, p.ToShare+p.Subsidy)
	case model.AdvancedByFirm:
		return fmt.Sprintf("%s 元；补贴 %s 元由施工单位垫付", p.ToShare, p.Subsidy)
	}
	return p.ToShare.String() + " 元"
}

// signedColumns returns the signature sheet's columns of sums, which signedSums fills.
func (p LiftPaper) signedColumns() []column {
	if p.AdvancedBy == model.AdvancedByHomes {
		return []column{{"先交（元）", 2.6, flushRight}, {"实出（元）", 2.6, flushRight}}
	}
	return []column{{"出资（元）", 2.4, flushRight}}
}

func (p LiftPaper) signedSums(h LiftHome) []string {
	if p.AdvancedBy == model.AdvancedByHomes {
		return []string{h.bill().String(), h.Fen.String()}
	}
	return []string{h.Fen.String()}
}

// sumHomes returns the row of totals.
func (p LiftPaper) sumHomes() LiftHome {
	advances := slicex.Sum(p.Homes, func(h LiftHome) quantity.Fen { return h.Advance })
	return LiftHome{Label: "合计", Fen: p.ToShare, Advance: advances}
}

// listAdvances returns the homes that pay, followed by their total.
func (p LiftPaper) listAdvances() []LiftHome {
	paying := slicex.Filter(p.Homes, func(h LiftHome) bool { return h.bill() > 0 })
	return append(paying, p.sumHomes())
}

func (p LiftPaper) advanceTable() table {
	t := table{columns: []column{{"房屋", 4, flushLeft}, {"先交（元）", 3, flushRight}, {"补贴到了退回（元）", 3.4, flushRight},
		{"最后实出（元）", 3, flushRight}}}
	for _, h := range p.listAdvances() {
		t.rows = append(t.rows, []string{h.Label, h.bill().String(), h.Advance.String(), h.Fen.String()})
	}
	return t
}

func (p LiftPaper) writeAdvanceSheet(b *book) {
	t := b.newSheet("垫付补贴", Head{"房屋", 24}, Head{"先交（元）", 16}, Head{"补贴到了退回（元）", 20}, Head{"最后实出（元）", 18})
	for _, h := range p.listAdvances() {
		t.addRow(h.Label, yuan(h.bill()), yuan(h.Advance), yuan(h.Fen))
	}
	t.finishSheet()
}
