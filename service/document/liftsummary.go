package document

import "gongdi/model"

// PlainLine is one point of a lift's cost-sharing agreement, summarised in everyday language.
type PlainLine struct {
	Topic string `json:"topic" doc:"the topic of the line" example:"卖房"`
	Text  string `json:"text" doc:"plain text, which may have line breaks" example:"份额和协议都跟着房子走"`
}

// SummarizeAgreement returns a plain-language summary of what a lift's cost-sharing agreement means for home h, apart
// from its cost share. It states only what the agreement and its compensation list (补偿清单) say when printed from p. It
// leaves out the supplementary clauses.
func SummarizeAgreement(p LiftPaper, h LiftHome) []PlainLine {
	var lines []PlainLine
	if h.Occupied {
		lines = append(lines, PlainLine{"占用", p.sayOccupied()})
	}
	if h.Compensation > 0 {
		lines = append(lines, PlainLine{"补偿", "给您家补偿" + h.Compensation.Words()})
	} else if h.Occupied {
		lines = append(lines, PlainLine{"补偿", "方案里没有写给您家补偿"})
	}
	if !h.Joins {
		return append(lines, PlainLine{"以后", "想用电梯，按从头参加算钱，\n还要分摊以后的电费、维护"})
	}
	lines = append(lines, PlainLine{"每年", p.sayYearly(h)})
	if h.bill() == 0 {
		return lines
	}
	return append(lines, PlainLine{"补贴", p.saySubsidy(h)}, PlainLine{"超支", p.sayOverrun(h)},
		PlainLine{"卖房", "份额和协议都跟着房子走"})
}

func (p LiftPaper) sayOccupied() string {
	const words = "电梯要占用您家的地方"
	if p.Works.Place == "" {
		return words
	}
	return words + "；\n装在：" + p.Works.Place
}

func (p LiftPaper) sayYearly(h LiftHome) string {
	switch {
	case p.YearlyUnknown && h.bill() == 0:
		return "电费、维护还没有估算"
	case p.YearlyUnknown:
		return "电费、维护另外出，\n多少还没有估算"
	case h.Yearly == 0:
		return "协议上写您家出0元；\n有花费，按协议的比例分"
	}
	return "电费、维护估计" + h.Yearly.Words() + "；\n大修也要分摊"
}

func (p LiftPaper) saySubsidy(h LiftHome) string {
	const afterwards = "已经减掉，装好登记后才发；\n"
	switch {
	case p.Subsidy == 0:
		return "这个方案没有算补贴"
	case h.Advance > 0:
		return "您家先垫" + h.Advance.Words() + "；\n到了退回，没发够就少退"
	case p.AdvancedBy == model.AdvancedByFirm:
		return "已经减掉，施工单位先垫；\n没发够，会请各家补"
	case p.hasOverrunClause():
		return afterwards + "没发够，会请各家补"
	}
	return afterwards + "发多少，由主管部门定"
}

func (p LiftPaper) sayOverrun(h LiftHome) string {
	if h.Advance > 0 {
		return "先从要退的钱里扣；\n不够再补，要您再同意"
	}
	if p.hasOverrunClause() {
		return "按比例请各家补；\n凡是补钱，都要您再同意"
	}
	return "协议正文没有写怎么办"
}
