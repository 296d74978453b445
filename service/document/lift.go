package document

import (
	"fmt"
	"io"
	"slices"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
)

// LiftPaper holds the data for printing one version of a lift plan (加装电梯方案). It names homes but no persons.
type LiftPaper struct {
	Unit, Title string
	// SignedTitle is the title as it appears in the text that the owners signed. It is empty unless the title was
	// corrected later.
	SignedTitle                        string
	CorrectedOn                        quantity.Date // the day on which the title was corrected
	Works                              model.LiftWorks
	Version                            int
	Edition                            model.ClauseEdition
	Digest                             string
	WrittenAt                          time.Time
	VoteEnded                          string
	Joining                            string // for a version that only adds homes, the sentence on what remains valid
	Outside                            string // the sentence on votes or signatures that took place outside Gongdi (线下登记)
	Withdrawn                          bool
	Items                              []LiftItem
	Cost, Compensation, Subsidy, Other quantity.Fen
	ToShare                            quantity.Fen
	AdvancedBy                         model.Advancer // empty if there is no subsidy, or the plan does not say
	YearlyUnknown                      bool
	Sharing                            string
	FloorParts                         string   // the sentence on each floor's share, if costs are first divided by floor
	Clauses                            []string // supplementary clauses added by the office
	Homes                              []LiftHome
}

// LiftItem is one line of a lift's cost estimate.
type LiftItem struct {
	Name string
	Fen  quantity.Fen
}

// LiftHome is one home's row in a printed lift plan: its cost share and its signature.
type LiftHome struct {
	Label                     string
	Floor                     *int
	Area                      *quantity.Area
	Joins                     bool
	Weight                    string
	Fen, Yearly, Compensation quantity.Fen
	Advance                   quantity.Fen // the part of the subsidy that the home pays on top of Fen
	Occupied, Organisation    bool
	SignedOn                  quantity.Date // empty until the home has signed
	SignedVersion             int           // the earlier version whose signature is still valid; otherwise 0
	OnPhone                   bool
	IsDenied                  bool // an owner denies the signature, and the ruling is pending
}

// lapseWords is the sentence, printed on lift documents, that says when a pledge (认缴) takes effect and when it lapses.
const lapseWords = "认缴是意向，签署本版协议后生效；表决未通过、方案变更或条件未满足即自动失效。"

// WriteLiftAgreement writes a lift's cost-sharing agreement (费用分摊协议) as a PDF.
//
// Law: its content follows 济南市既有住宅增设电梯规定 arts 10, 15–18. It binds only those who sign; Civil Code art. 283 obliges
// nobody to pay for a lift.
func WriteLiftAgreement(w io.Writer, p LiftPaper) error {
	return p.writePaper(w, agreementName, func(s *sheet) {
		p.drawAgreedSums(s)
		p.drawTerms(s)
	})
}

const agreementName = "加装电梯费用分摊协议"

func (p LiftPaper) drawAgreedSums(s surface) {
	s.drawHeading("方案和概算")
	s.drawFacts(p.variantFacts()...)
	s.drawTable(p.costTable())
	s.drawHeading("分摊办法和各户出资")
	s.drawParagraph(p.Sharing + "分摊。楼层为入口以上的自然楼层。" + p.FloorParts + "各户出资如下：")
	s.drawTable(p.shareTable())
	if p.AdvancedBy == model.AdvancedByHomes {
		s.drawParagraph(advanceLead)
		s.drawTable(p.advanceTable())
	}
	if p.YearlyUnknown {
		s.drawParagraph("每年的运行费用尚未估算，不含在以上出资中。")
	}
}

func (p LiftPaper) drawTerms(s surface) {
	s.drawHeading("约定")
	for i, words := range p.agreementClauses() {
		s.drawParagraph(fmt.Sprintf("%d. %s", i+1, words))
	}
	if len(p.Clauses) > 0 {
		s.drawHeading("补充条款")
	}
	for i, words := range p.Clauses {
		s.drawParagraph(fmt.Sprintf("%d. %s", i+1, words))
	}
	s.needHeight(bodyLead * 12) // Keep the signatures on the same page as some text.
	s.drawHeading("签署和生效")
	s.drawParagraph(lapseWords)
	if p.Joining != "" {
		s.drawParagraph(p.Joining)
	}
	s.drawParagraph("本协议只约束签署本版的住户；方案有修改的，须重新签署。单位产权的房屋由产权单位书面签署并盖章。各户签署见签字表。")
	s.end(closingBlock{words: []string{p.fingerprint()}, offices: []string{"受委托的建设单位（实施主体）", "见证（居民委员会）"}})
}

// fingerprint returns the printed line with the digest that identifies this version of the plan.
func (p LiftPaper) fingerprint() string { return "本版指纹：" + p.Digest }

// variantFacts returns the labelled values that identify the lift plan and describe the works. Some may be
// empty, which drawFacts skips.
func (p LiftPaper) variantFacts() []fact {
	title := fmt.Sprintf("%s（第 %d 版，%s编制）", p.Title, p.Version, dayText(quantity.DateOf(p.WrittenAt)))
	out := []fact{{"单元", p.Unit}, {"方案", title}}
	if p.SignedTitle != "" {
		out = append(out, fact{"名称更正", fmt.Sprintf("签署文本中为“%s”，%s更正", p.SignedTitle, dayText(p.CorrectedOn))})
	}
	w := p.Works
	return append(out, fact{"安装位置", w.Place}, fact{"规格尺寸", w.Size}, fact{"图纸", w.Drawings},
		fact{"电梯供应单位", w.Supplier})
}

// costTable returns the table that derives the amount to be shared from the cost items.
func (p LiftPaper) costTable() table {
	t := table{columns: []column{{"项目", 5, flushLeft}, {"金额（元）", 3, flushRight}}}
	for _, item := range slices.Concat(p.Items, p.sums()) {
		t.rows = append(t.rows, []string{item.Name, item.Fen.String()})
	}
	return t
}

// sums returns the table rows that lead from a lift's total cost to the amount that the homes share: total cost, plus
// compensation for low floors, minus subsidy, minus other funds, and the result. Rows with a zero amount are left out.
func (p LiftPaper) sums() []LiftItem {
	return slices.DeleteFunc([]LiftItem{
		{"造价合计", p.Cost}, {"加：低层住户补偿", p.Compensation}, {"减：财政补贴（使用登记后拨付，以主管部门核定为准）", p.Subsidy}, {"减：其他资金",
			p.Other}, {"由出资各户分摊", p.ToShare},
	}, func(i LiftItem) bool { return i.Fen == 0 })
}

// writePaper writes a PDF that begins with the head of the lift's paper and continues with what draw adds.
func (p LiftPaper) writePaper(w io.Writer, name string, draw func(s *sheet)) error {
	return writeSheet(w, p.Unit+name, func(s *sheet) {
		p.drawHead(s, name)
		draw(s)
	})
}

func (p LiftPaper) drawHead(s surface, name string) {
	s.drawTitle(p.Unit, name)
	if p.Withdrawn {
		s.drawVerdict("本方案已经撤回，本协议不得签署")
	} else if p.VoteEnded != "" {
		s.drawVerdict(p.VoteEnded + "，不得签署")
	}
	if p.Outside != "" {
		s.drawParagraph(p.Outside)
	}
}

func (p LiftPaper) shareTable() table {
	t := table{columns: []column{{"房屋", 4, flushLeft}, {"楼层", 1.2, centred}, {"面积（㎡）", 2, centred},
		{"权重", 2.2, flushRight}, {"出资（元）", 2.6, flushRight}, {"年运行费（元）", 2.6, flushRight}}}
	sum, yearly := quantity.Fen(0), quantity.Fen(0)
	for _, h := range p.Homes {
		area, weight := "—", h.Weight
		if h.Area != nil {
			area = h.Area.Grouped()
		}
		if !h.Joins {
			weight = "不参加"
		}
		t.rows = append(t.rows, []string{h.Label, floorText(h.Floor), area, weight, h.Fen.String(), p.yearlyText(h.Yearly)})
		sum, yearly = sum+h.Fen, yearly+h.Yearly
	}
	t.rows = append(t.rows, []string{"合计", "", "", "", sum.String(), p.yearlyText(yearly)})
	return t
}

func (p LiftPaper) yearlyText(f quantity.Fen) string {
	if p.YearlyUnknown {
		return notEstimated
	}
	return f.String()
}

func (p LiftPaper) yearlyCell(f quantity.Fen) any {
	if p.YearlyUnknown {
		return notEstimated
	}
	return yuan(f)
}

func floorText(floor *int) string {
	if floor == nil {
		return "未填"
	}
	return fmt.Sprint(*floor)
}

// LiftShares writes the table of each home's cost share under one version of a lift plan (分摊表), as an A4 PDF.
func LiftShares(w io.Writer, p LiftPaper, from model.Provenance) error {
	return p.writePaper(w, "加装电梯费用分摊表", func(s *sheet) {
		s.drawFacts(fact{"方案", fmt.Sprintf("%s（第 %d 版，%s编制）", p.Title, p.Version,
			dayText(quantity.DateOf(p.WrittenAt)))}, fact{"分摊办法", p.Sharing})
		s.drawHeading("概算")
		s.drawTable(p.costTable())
		s.drawHeading("各户出资")
		if p.FloorParts != "" {
			s.drawParagraph(p.FloorParts)
		}
		last := p.shareTable()
		if p.AdvancedBy == model.AdvancedByHomes {
			s.drawTable(last)
			s.drawParagraph(advanceLead)
			last = p.advanceTable()
		}
		s.tableAndEnd(last, closingBlock{
			words: []string{"楼层为入口以上的自然楼层。各户出资合计等于由出资各户分摊的总额，尾差按最大余额法分到各户。",
				lapseWords, p.fingerprint(), provenanceText(from)},
			offices: []string{"制表", "复核"},
		})
	})
}

// LiftSharesBook writes the table of each home's cost share under one version of a lift plan, as .xlsx.
func LiftSharesBook(w io.Writer, p LiftPaper, from model.Provenance) error {
	b := newBook(from)
	t := b.newSheet("费用分摊表", Head{"房屋", 24}, Head{"楼层", 8}, Head{"面积（㎡）", 12}, Head{"参加", 8}, Head{"权重", 14},
		Head{"出资（元）", 16}, Head{"年运行费（元）", 16}, Head{"补偿（元）", 16}, Head{"签署协议", 16})
	sum := LiftHome{}
	for _, h := range p.Homes {
		area := any("—")
		if h.Area != nil {
			area = squareMetres(*h.Area)
		}
		signed := any(h.SignedOn)
		if h.SignedOn == "" {
			signed = "未签署"
		}
		t.addRow(h.Label, floorText(h.Floor), area, yesNo(h.Joins), h.Weight, yuan(h.Fen), p.yearlyCell(h.Yearly),
			yuan(h.Compensation), signed)
		sum.Fen, sum.Yearly, sum.Compensation = sum.Fen+h.Fen, sum.Yearly+h.Yearly, sum.Compensation+h.Compensation
	}
	t.addRow("合计", "", "", "", "", yuan(sum.Fen), p.yearlyCell(sum.Yearly), yuan(sum.Compensation), "")
	t.finishSheet()
	if p.AdvancedBy == model.AdvancedByHomes {
		p.writeAdvanceSheet(b)
	}
	t = b.newSheet("概算", Head{"项目", 50}, Head{"金额（元）", 18})
	for _, item := range slices.Concat(p.Items, p.sums()) {
		t.addRow(item.Name, yuan(item.Fen))
	}
	t.finishSheet()
	writeAboutSheet(b, fmt.Sprintf("%s加装电梯费用分摊表：%s（第 %d 版）", p.Unit, p.Title, p.Version), from, "分摊办法："+p.Sharing,
		lapseWords, p.fingerprint())
	return b.writeFile(w)
}

// LiftCompensation writes the list of homes that are compensated for a lift, with the amounts (补偿清单), as a PDF.
func LiftCompensation(w io.Writer, p LiftPaper) error {
	return p.writePaper(w, "加装电梯补偿协议（补偿清单）", func(s *sheet) {
		s.drawFacts(fact{"方案", fmt.Sprintf("%s（第 %d 版）", p.Title, p.Version)},
			fact{"补偿总额", p.Compensation.String() + " 元"})
		s.skipHeight(6)
		t := table{columns: []column{{"房屋", 4, flushLeft}, {"楼层", 1, centred}, {"补偿（元）", 3, flushRight},
			{"产权人签收", 4, centred}, {"日期", 2, centred}}}
		named := quantity.Fen(0)
		for _, h := range p.Homes {
			if h.Compensation > 0 {
				t.rows = append(t.rows, []string{h.Label, floorText(h.Floor), h.Compensation.String(), "\n", ""})
				named += h.Compensation
			}
		}
		switch {
		case len(t.rows) > 0:
			t.rows = append(t.rows, []string{"合计", "", named.String(), "", ""})
			s.drawTable(t)
		case p.Compensation > 0:
			s.drawPlain("补偿总额尚未分到各户。")
		default:
			s.drawPlain("本方案没有补偿。")
			return
		}
		s.drawParagraph(compensationTerms)
		s.drawParagraph(lapseWords)
		s.end(closingBlock{offices: []string{"经办人", "见证（居民委员会）"}})
	})
}

// LiftSignatures writes the signature sheet of a lift's cost-sharing agreement (签字表) as a PDF. Homes that have already
// signed, on the phone or on paper, are marked as signed.
func LiftSignatures(w io.Writer, p LiftPaper) error {
	return p.writePaper(w, "加装电梯费用分摊协议签字表", func(s *sheet) {
		s.drawFacts(fact{"方案", fmt.Sprintf("%s（第 %d 版）", p.Title, p.Version)},
			fact{"分摊总额", p.describeTotal()})
		read := fmt.Sprintf("本户已阅读第 %d 版《加装电梯费用分摊协议》", p.Version)
		if len(p.Clauses) > 0 {
			read += fmt.Sprintf("（含补充条款 %d 条）", len(p.Clauses))
		}
		if p.hasOverrunClause() {
			read += "，知悉其中关于超支和补贴不足的约定"
		}
		if p.AdvancedBy == model.AdvancedByHomes {
			read += "，知悉先交的金额含垫付的补贴"
		}
		s.drawParagraph(read + "，同意按下列金额出资。" + lapseWords)
		t := table{columns: slices.Concat([]column{{"房屋", 4, flushLeft}}, p.signedColumns(),
			[]column{{"产权人签名（单位盖章）", 4.4, centred}, {"日期", 3, centred}})}
		for _, h := range p.Homes {
			sign, on := "\n", ""
			switch {
			case h.IsDenied:
				sign = "（签字被否认，待核实）"
			case h.SignedVersion > 0:
				sign, on = fmt.Sprintf("已签署第 %d 版，继续有效", h.SignedVersion), dayText(h.SignedOn)
			case h.SignedOn != "" && h.OnPhone:
				sign, on = "已在手机上签署", dayText(h.SignedOn)
			case h.SignedOn != "":
				sign, on = "已书面签署", dayText(h.SignedOn)
			case h.Organisation:
				sign = "（单位产权，须盖章）\n"
			case !h.Joins:
				sign = "（不参加）"
			case h.bill() == 0:
				sign = "（不出资）\n"
			}
			t.rows = append(t.rows, slices.Concat([]string{h.Label}, p.signedSums(h), []string{sign, on}))
		}
		t.rows = append(t.rows, slices.Concat([]string{"合计"}, p.signedSums(p.sumHomes()), []string{"", ""}))
		s.tableAndEnd(t, closingBlock{words: []string{p.fingerprint()}, offices: []string{"收集人", "见证人"}})
	})
}
