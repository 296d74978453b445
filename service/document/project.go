package document

import (
	"cmp"
	"fmt"
	"io"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/model"
	"gongdi/model/quantity"
)

// ProjectPaper holds a renewal project's data for its acceptance (验收) and handover (移交接管) documents.
type ProjectPaper struct {
	ZoneMoney string // a sentence on the budget shared by the project's zone (片区); empty if none

	Number, Name, Estate, Community, Address string
	Office, County                           string // names of the street office and the county
	Policy                                   string // the policy document, as cited in the report
	Issuer                                   string // the body that issues the acceptance report
	Buildings, Units, Households             int
	Area                                     quantity.Area
	WithoutArea                              int64 // number of homes whose area is unknown and so missing from Area
	Works                                    []ProjectWork
	Money                                    []ProjectMoney
	Total                                    quantity.Fen
	// Paid is the share of Total that has been paid. It is nil if nobody entered it.
	Paid                                    *quantity.BasisPoints
	Party, Contractor, Supervisor, Designer string
	Started, Finished, Accepted, HandedOver quantity.Date
	Qualified                               bool
	Opinion, Receiver                       string
	// Review describes, without names, how residents took part in the project's final inspection (验收). It is empty if this
	// is unknown.
	Review                   string
	Waterproofing, Equipment quantity.Date // last days of the two warranties
	OpenProblems             int
	// SharedWith lists the numbers of the estate's other projects. Money received is totalled for the estate, not by
	// project.
	SharedWith  []string
	Papers      []string
	CountyWords []CountyWaiver
	WrittenOn   quantity.Date
	From        model.Provenance
}

// CountyWaiver is the county's permission (放行) to complete a step of a renewal project although its conditions are not
// met. It holds the reason and the unmet conditions.
type CountyWaiver struct {
	Step, Reason string
	On           quantity.Date
	Lacked       []string
}

// ProjectWork is one work item of a project, with its planned and completed quantities.
type ProjectWork struct {
	Class, Item   string
	Planned, Done quantity.Amount // both in the same unit
}

// ProjectMoney holds a project's planned and received amounts from one group of funding sources.
type ProjectMoney struct {
	Name              string
	Planned, Received quantity.Fen
	IsBooked          bool // whether the funds ledger (资金台账) has an entry for these sources
}

// NotGiven is printed in documents in place of a figure that nobody has entered.
const NotGiven = "未填"

func quantityText(a quantity.Amount) string {
	if a.Hundredths == 0 {
		return NotGiven
	}
	return a.String()
}

// moneyColumn totals a table column of amounts, some of which may be unknown.
type moneyColumn struct {
	sum            quantity.Fen
	known, lacking int
}

// add adds an amount to the column's total, and returns the text for its cell.
func (c *moneyColumn) add(fen quantity.Fen, isKnown bool) string {
	if !isKnown {
		c.lacking++
		return NotGiven
	}
	c.known++
	c.sum += fen
	return fen.String()
}

func (c *moneyColumn) totalText() string {
	switch {
	case c.known == 0:
		return NotGiven
	case c.lacking > 0:
		return fmt.Sprintf("%s（%d项未填）", c.sum, c.lacking)
	}
	return c.sum.String()
}

// AcceptanceReport writes the report of a project's final inspection (验收) to the county government office (县政府办公室), as
// an A4 PDF.
//
// Law: 金府办〔2021〕140号 三(四): 「验收合格后，向县人民政府办公室上报验收情况」.
func AcceptanceReport(w io.Writer, p ProjectPaper) error {
	about, what := "关于"+p.Name, "验收情况的报告"
	return writeSheet(w, about+what, func(s *sheet) {
		s.drawTitle(about, what)
		s.drawPlain(p.County + "人民政府办公室：")
		s.drawParagraph("按照" + p.Policy + "要求，" + p.Name + "已经完成建设并组织了工程验收，现将验收情况报告如下。")
		p.drawOverview(s)
		s.drawHeading("改造内容完成情况")
		p.drawFinishedWorks(s)
		s.drawHeading("资金")
		p.drawMoney(s)
		s.drawHeading("验收结论")
		s.drawVerdict(map[bool]string{true: "验收合格", false: "未通过验收，整改后复验"}[p.Qualified])
		s.drawFacts(fact{"验收日期", dayText(p.Accepted)}, fact{"验收意见", p.Opinion},
			fact{"居民参与", cmp.Or(p.Review, "未登记")})
		then := "整改完成后另行组织验收，并再次报告。"
		if p.Qualified {
			p.drawWarranty(s)
			then = "验收合格的小区交付" + p.Office + "接管，建立长效管理机制。"
		}
		p.drawCountyWords(s)
		s.needHeight(3*bodyLead + s.sealedHeight(provenanceText(p.From)))
		s.drawParagraph(then)
		s.endingSealed(provenanceText(p.From), p.Issuer, dayText(p.WrittenOn))
	})
}

// WriteReviewSheet writes the form on which residents' representatives sign their opinion of the finished works
// (居民代表验收意见表), as an A4 PDF. It is not part of the acceptance report that goes to the county.
func WriteReviewSheet(w io.Writer, p ProjectPaper, names []string, opinion string) error {
	const title = "居民代表验收意见表"
	return writeSheet(w, p.Name+title, func(s *sheet) {
		s.drawTitle(p.Name, title)
		s.drawFacts(fact{"项目编号", p.Number}, fact{"小区", p.Estate}, fact{"社区", p.Community},
			fact{"居民参与", p.Review}, fact{"具体意见", opinion})
		s.drawNote("本表有居民姓名，由街道和社区留存，不随验收报告上报，不张贴。")
		s.drawNote(provenanceText(p.From))
		signatories := slicex.Map(names, func(name string) fact { return fact{"居民代表", name} })
		s.skipHeight(bodyLead / 2)
		s.drawSignatures(signatories...)
	})
}

// HandoverRecord writes the record of the street office taking over a finished project (移交接管记录), as an A4 PDF for
// signing.
//
// Law: 金府办〔2021〕140号 三(四): 「验收完成的小区应及时交付鼓场街道办事处接管，以便建立长效管理机制」.
func HandoverRecord(w io.Writer, p ProjectPaper) error {
	return writeSheet(w, p.Name+"移交接管记录", func(s *sheet) {
		s.drawTitle(p.Name, "移交接管记录")
		p.drawOverview(s)
		s.drawHeading("移交内容")
		p.drawFinishedWorks(s)
		s.drawHeading("移交资料")
		if len(p.Papers) == 0 {
			s.drawPlain("没有登记的资料。")
		}
		for i, title := range p.Papers {
			s.drawPlain(fmt.Sprintf("%d. %s", i+1, title))
		}
		s.drawHeading("验收和保修")
		s.drawFacts(fact{"验收日期", dayText(p.Accepted)}, fact{"验收结论",
			map[bool]string{true: "合格", false: "整改后复验"}[p.Qualified]})
		p.drawWarranty(s)
		s.drawParagraph("保修期内出现质量问题的，由施工单位负责维修，" + cmp.Or(p.Party, "代建单位") + "负责督促。")
		p.drawCountyWords(s)
		s.needHeight(14 * bodyLead)
		s.drawHeading("移交")
		handed := "　　年　　月　　日"
		if p.HandedOver != "" {
			handed = dayText(p.HandedOver)
		}
		s.drawFacts(fact{"移交日期", handed}, fact{"接管单位", p.Office}, fact{"接管人", p.Receiver},
			fact{"遗留问题", openProblems(p.OpenProblems)})
		s.drawLastNotes(bodyLead/2+3*signatureLead, provenanceText(p.From))
		s.skipHeight(bodyLead / 2)
		s.drawSignatures(fact{"移交单位（建设、代建）", p.Party}, fact{"施工单位", p.Contractor}, fact{"接管单位", p.Office})
	})
}

func openProblems(count int) string {
	if count == 0 {
		return "无"
	}
	return fmt.Sprintf("%d 个", count)
}

func (p ProjectPaper) drawCountyWords(s *sheet) {
	if len(p.CountyWords) == 0 {
		return
	}
	s.drawHeading("县级放行的事项")
	for _, w := range p.CountyWords {
		s.drawParagraph(fmt.Sprintf("“%s”一步于%s经%s同意放行，理由：%s。当时的情况：%s。", w.Step, dayText(w.On), p.County,
			strings.TrimSuffix(w.Reason, "。"), strings.Join(w.Lacked, "；")))
	}
}

func (p ProjectPaper) drawOverview(s *sheet) {
	area := formatHomeArea(p.Area)
	if p.Area > 0 && p.WithoutArea > 0 {
		area += fmt.Sprintf("（%d 户面积%s）", p.WithoutArea, NotGiven)
	}
	s.drawHeading("项目概况")
	s.drawFacts(
		fact{"项目编号", p.Number}, fact{"小区", p.Estate}, fact{"社区", p.Community}, fact{"地址", p.Address},
		fact{"规模", fmt.Sprintf("%d 栋、%d 个单元、%d 户，建筑面积 %s", p.Buildings, p.Units, p.Households, area)},
		fact{"代建单位", p.Party}, fact{"施工单位", p.Contractor}, fact{"监理单位", p.Supervisor}, fact{"设计单位", p.Designer},
		fact{"工期", dateRange(p.Started, p.Finished)})
}

func dateRange(from, until quantity.Date) string {
	switch {
	case from == "" && until == "":
		return ""
	case until == "":
		return dayText(from) + "开工"
	case from == "":
		return dayText(until) + "完工"
	}
	return dayText(from) + "至" + dayText(until)
}

func (p ProjectPaper) drawFinishedWorks(s *sheet) {
	if len(p.Works) == 0 {
		s.drawPlain("台账没有登记改造内容。")
		return
	}
	t := table{columns: []column{{"类别", 2, centred}, {"内容", 5, flushLeft}, {"单位", 1.6, centred}, {"计划", 2.4, centred},
		{"完成", 2.4, centred}}}
	for _, work := range p.Works {
		t.rows = append(t.rows, []string{work.Class, work.Item, work.Planned.Unit, quantityText(work.Planned),
			quantityText(work.Done)})
	}
	s.drawTable(t)
}

func (p ProjectPaper) drawMoney(s *sheet) {
	t := table{columns: []column{{"来源", 3, flushLeft}, {"计划（元）", 4, centred}, {"到位（元）", 4, centred}}}
	var planned, received moneyColumn
	for _, m := range p.Money {
		t.rows = append(t.rows, []string{m.Name, planned.add(m.Planned, m.Planned > 0), received.add(m.Received, m.IsBooked)})
	}
	paid := NotGiven
	if p.Paid != nil {
		paid = " " + p.Paid.String()
	}
	if p.Total == 0 {
		s.drawPlain(cmp.Or(p.ZoneMoney, "总投资"+NotGiven+"。"))
	} else {
		s.drawPlain("总投资 " + p.Total.String() + " 元，支付进度" + paid + "。" + p.ZoneMoney)
	}
	if len(t.rows) > 0 {
		t.rows = append(t.rows, []string{"合计", planned.totalText(), received.totalText()})
		s.drawTable(t)
		s.drawNote("支付进度为项目台账登记的比例；到位为资金台账的已收减已退，不含折价，截至" + dayText(p.WrittenOn) +
			"；台账中没有记录的为“未填”。")
		if len(p.SharedWith) > 0 {
			s.drawNote("本小区还有项目 " + strings.Join(p.SharedWith, "、") + "，到位金额为全小区合计，没有按项目区分。")
		}
	}
}

func (p ProjectPaper) drawWarranty(s *sheet) {
	s.drawFacts(fact{"防水工程保修至", dayText(p.Waterproofing)}, fact{"设备、管线、装修保修至", dayText(p.Equipment)})
	s.drawNote("依据《建设工程质量管理条例》第四十条：防水工程五年，电气管线、给排水管道、设备安装和装修工程两年，自竣工验收合格之日起计算。")
}
