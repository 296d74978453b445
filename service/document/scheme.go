package document

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"time"

	"gongdi/model/quantity"
)

// Scheme holds the data for printing one version of a renewal scheme (改造方案).
type Scheme struct {
	Place, Title              string
	PublishedTitle            string        // the title as it was published; empty unless the title was corrected later
	CorrectedOn               quantity.Date // the day of the latest title correction
	Version                   int
	WrittenAt                 time.Time
	PublishedAt               *time.Time
	VoteEnded                 string
	Withdrawn, Approved       bool
	Coverage, Focus, Measures string
	StartsOn, EndsOn          quantity.Date
	Classes                   []SchemeClass
	Estimate, Funds           quantity.Fen
	Money                     []SchemeMoney
	ResidentsPart             string // a sentence on the residents' contribution, with the average per home; empty if none
	Drawings                  []string
	Warning, Digest, Reason   string
	Issuer                    string // the body in whose name the scheme is issued
	PartsBy                   string // citation of the policy clause that defines the six groups of works; may be empty
}

// SchemeClass is one class of works in a renewal scheme (such as 基础类, 完善类 or 提升类), with its work items.
type SchemeClass struct {
	Name  string
	Lines []SchemeLine
}

// SchemeLine is one work item (改造内容) of a renewal scheme.
type SchemeLine struct {
	Name, State, Quantity, Note string
	Planned                     bool
	Estimate                    quantity.Fen
}

// SchemeMoney is the amount that one funding source contributes, to one work item or to the whole scheme.
type SchemeMoney struct {
	Source, For, Note string
	Amount            quantity.Fen
}

// AddLine appends a work item to a class of works (such as 基础类) of the renewal scheme. A class that the scheme does not
// have yet is added at the end.
func (p *Scheme) AddLine(class string, l SchemeLine) {
	at := slices.IndexFunc(p.Classes, func(c SchemeClass) bool { return c.Name == class })
	if at < 0 {
		p.Classes = append(p.Classes, SchemeClass{Name: class})
		at = len(p.Classes) - 1
	}
	p.Classes[at].Lines = append(p.Classes[at].Lines, l)
}

// WriteScheme writes a renewal scheme (改造方案) as a PDF, with its work items by class, its funding and its list of
// drawings.
func WriteScheme(w io.Writer, p Scheme) error {
	return writeSheet(w, p.Place+"改造方案", func(s *sheet) {
		s.drawTitle(p.Place, "改造方案")
		if words := p.statusText(); words != "" {
			s.drawVerdict(words)
		}
		s.drawHeading("基本情况")
		s.drawFacts(fact{"方案", fmt.Sprintf("%s（第 %d 版）", p.Title, p.Version)},
			fact{"名称更正", p.correctionText()},
			fact{"编制", dayText(quantity.DateOf(p.WrittenAt))},
			fact{"公布", p.publicationText()}, fact{"修改原因", p.Reason}, fact{"改造范围", p.Coverage}, fact{"改造重点", p.Focus},
			fact{"计划工期", quantity.PeriodWords(p.StartsOn, p.EndsOn)}, fact{"推进措施", p.Measures})
		s.drawHeading("改造内容")
		s.drawContents(p)
		words := ""
		if p.Digest != "" {
			words = "本版指纹：" + p.Digest
		}
		if p.Estimate != 0 || len(p.Money) > 0 {
			s.drawHeading("资金")
			s.drawMoney(p, s.sealedHeight(words))
		}
		if len(p.Drawings) > 0 {
			s.drawHeading("图纸目录")
			t := table{columns: []column{{"序号", 1, centred}, {"图纸", 9, flushLeft}}, below: s.sealedHeight(words)}
			for i, name := range p.Drawings {
				t.rows = append(t.rows, []string{fmt.Sprint(i + 1), name})
			}
			s.drawTable(t)
		}
		s.endingSealed(words, p.Issuer, cmp.Or(p.publicationText(), dayText(quantity.DateOf(p.WrittenAt))))
	})
}

func (p Scheme) statusText() string {
	switch {
	case p.Withdrawn:
		return "本方案已经撤回"
	case p.VoteEnded != "":
		return p.VoteEnded
	case p.Approved:
		return "业主表决已通过本版方案"
	case p.PublishedAt == nil:
		return "草案，尚未公布"
	}
	return ""
}

func (p Scheme) correctionText() string {
	if p.PublishedTitle == "" {
		return ""
	}
	return fmt.Sprintf("公布时为“%s”，%s更正", p.PublishedTitle, dayText(p.CorrectedOn))
}

func (p Scheme) publicationText() string {
	if p.PublishedAt == nil {
		return ""
	}
	return dayText(quantity.DateOf(*p.PublishedAt))
}

const notEstimated = "未估算"

func lacksEstimate(l SchemeLine) bool { return l.Planned && l.Estimate == 0 }

// estimateText formats an estimated amount. If incomplete is true, part of the amount is unknown, and the text says so.
func estimateText(sum quantity.Fen, incomplete bool) string {
	switch {
	case !incomplete:
		return sum.String()
	case sum == 0:
		return notEstimated
	}
	return "至少 " + sum.String()
}

func (s *sheet) drawContents(p Scheme) {
	if p.Warning != "" {
		s.drawParagraph("提示：" + p.Warning)
	}
	for _, c := range p.Classes {
		s.drawSubheading(c.Name)
		t := table{columns: []column{{"改造内容", 4, flushLeft}, {"数量", 3.2, centred}, {"估算（元）", 2.8, flushRight},
			{"安排", 2.8, centred}, {"说明", 3, flushLeft}}}
		sum := quantity.Fen(0)
		for _, l := range c.Lines {
			quantityWords, estimate := l.Quantity, estimateText(l.Estimate, l.Estimate == 0)
			if !l.Planned {
				quantityWords, estimate = "—", "—"
			} else {
				sum += l.Estimate
			}
			t.rows = append(t.rows, []string{l.Name, quantityWords, estimate, l.State, l.Note})
		}
		t.rows = append(t.rows, []string{"小计", "", estimateText(sum, slices.ContainsFunc(c.Lines, lacksEstimate)), "", ""})
		s.drawTable(t.withoutEmptyColumns())
	}
	note := "估算只计纳入本次改造的内容。"
	if p.PartsBy != "" {
		note += "内容按" + p.PartsBy + "的六项，"
	}
	s.drawNote(note + "分类按国办发〔2020〕23号。")
}

// drawMoney draws a scheme's estimated cost and its funding sources. below is the height to reserve under the table for
// the closing block.
func (s *sheet) drawMoney(p Scheme, below float64) {
	gap := p.Estimate - p.Funds
	incomplete := slices.ContainsFunc(p.Classes, func(c SchemeClass) bool {
		return slices.ContainsFunc(c.Lines, lacksEstimate)
	})
	total := notEstimated
	if p.Estimate > 0 {
		total = estimateText(p.Estimate, incomplete) + " 元"
	}
	facts := []fact{{"估算合计", total}, {"计划资金", p.Funds.String() + " 元"}}
	if gap > 0 {
		facts = append(facts, fact{"资金缺口", estimateText(gap, incomplete) + " 元"})
	}
	if p.ResidentsPart != "" {
		facts = append(facts, fact{"居民出资", p.ResidentsPart})
	}
	s.drawFacts(facts...)
	t := table{columns: []column{{"资金来源", 3, flushLeft}, {"用于", 3, flushLeft}, {"金额（元）", 3, flushRight},
		{"说明", 4, flushLeft}}}
	for _, m := range p.Money {
		use := cmp.Or(m.For, "整个方案")
		t.rows = append(t.rows, []string{m.Source, use, m.Amount.String(), m.Note})
	}
	t.below = below
	s.drawTable(t.withoutEmptyColumns())
}
