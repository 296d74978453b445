package document

import (
	"io"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
)

// CaseFigures holds the statistics of one group of cases (诉求件), which are residents' complaints and requests.
type CaseFigures struct {
	Label                                    string
	Received, InTime, Late, Open, Unanswered int64 // Received is the sum of the other four.
	// Merged and Due count subsets of the cases in Received. Merged counts the cases merged into another case (并案). Due is
	// the denominator of the on-time completion rate (按期办结率): it excludes refused cases, and open cases whose deadline has
	// not passed.
	Merged, Due                         int64
	Returned, Reopened                  int64
	CalledBack, Settled                 int64
	Satisfied, Rated, Median, Ninetieth int64 // Rated is the base of Satisfied
	// Answered is the number of complaint cases that have been answered. Median and Ninetieth are computed over these
	// cases.
	Answered int64
}

// CaseFiguresNote explains how case statistics are counted. It is printed with them in the statistics workbook and in
// reports.
const CaseFiguresNote = "受理为按期办结、逾期（含逾期未办结）、在办未到期、不予受理之和。按期办结率以按期办结与逾期之和为基数。" +
	"并案的各计一件，是否按期和主办部门随所并入的一件。超期后改分类、申请延期或者解除险情的，仍计逾期。" +
	"逾期答复的，重办后仍计逾期，计在原答复的部门；其他重办的按重办后的期限计。" +
	"尚未派单、已退回和不予受理的计在街道；退回和重办计在退回和原答复的部门，合计中一件只计一次。" +
	"满意为四星以上，基数为评价数。比例向下保留两位小数。"

// daysCell returns the worksheet value for days, which is one of f's figures for the time taken to answer: f.Median or
// f.Ninetieth. It returns a dash if none of the cases counted in f has been answered.
func (f CaseFigures) daysCell(days int64) any {
	if f.Answered == 0 {
		return "—"
	}
	return days
}

// CategorySuggestions counts how often clerks changed the category that the system suggested for a case.
type CategorySuggestions struct {
	Proposed, Close, Changed int64
	Changes                  []CategoryChange
}

// CategoryChange counts the residents' cases (诉求件) whose category was changed from From to To.
type CategoryChange struct {
	From, To string
	Count    int64
}

func writeProposals(b *book, p CategorySuggestions) {
	t := b.newSheet("分类调整", Head{"系统推荐", 30}, Head{"改为", 26}, Head{"件数", 10}, Head{"占有推荐的件数", 18})
	for _, c := range p.Changes {
		t.addRow(c.From, c.To, c.Count, proportion{c.Count, p.Proposed})
	}
	t.addRow("调整合计", "", p.Changed, proportion{p.Changed, p.Proposed})
	t.addRow("已受理且有推荐（不含并案）", "", p.Proposed, "")
	t.addRow("其中推荐两个分类", "选其中之一不算调整", p.Close, proportion{p.Close, p.Proposed})
	t.finishSheet()
}

// CaseStatistics writes case statistics as .xlsx, one group per row. The total should be the last of rows. part names
// what the cases are grouped by. Percentages are rounded down.
func CaseStatistics(w io.Writer, part string, rows []CaseFigures, proposals CategorySuggestions,
	from model.Provenance) error {
	b := newBook(from)
	t := b.newSheet("诉求件统计", Head{part, 26}, Head{"受理", 10}, Head{"按期办结", 10}, Head{"逾期", 10}, Head{"在办未到期", 12},
		Head{"不予受理", 10}, Head{"退回", 10}, Head{"重办", 10},
		Head{"满意", 10}, Head{"评价数", 10}, Head{"满意率", 12}, Head{"答复天数中位数", 18}, Head{"答复天数九成分位", 18}, Head{"已回访", 10},
		Head{"应回访", 10}, Head{"按期办结率", 12}, Head{"其中并案", 10})
	for _, r := range rows {
		t.addRow(r.Label, r.Received, r.InTime, r.Late, r.Open, r.Unanswered, r.Returned, r.Reopened, r.Satisfied, r.Rated,
			proportion{r.Satisfied, r.Rated}, r.daysCell(r.Median), r.daysCell(r.Ninetieth), r.CalledBack, r.Settled,
			proportion{r.InTime, r.Due}, r.Merged)
	}
	t.finishSheet()
	writeProposals(b, proposals)
	writeAboutSheet(b, "诉求件统计（按"+part+"）", from, CaseFiguresNote)
	return b.writeFile(w)
}

// MediationAgreement holds the data of an agreement that neighbours reached in mediation (人民调解协议书).
type MediationAgreement struct {
	Number, Place string
	Committee     string        // the mediation committee (人民调解委员会) that stamps the agreement
	HeldOn, DueOn quantity.Date // DueOn may be empty
	Present       []string      // the attendees, each with their role
	Facts, Terms  string
}

// WriteMediation writes a mediation agreement for signing, as an A4 PDF.
//
// Law: 人民调解法 art. 29 lists the contents: the parties, the facts, the dispute, the terms, and how and by when they are
// carried out. Art. 31 makes the agreement binding. Art. 33 allows the parties 30 days to ask a court to confirm it.
func WriteMediation(w io.Writer, m MediationAgreement) error {
	return writeSheet(w, "人民调解协议书", func(s *sheet) {
		s.drawTitle("人民调解协议书")
		s.drawFacts(fact{"编号", m.Number}, fact{"调解时间", dayText(m.HeldOn)}, fact{"调解地点", m.Place},
			fact{"参加人", joinLabels(m.Present)})
		s.drawHeading("纠纷的主要事实、争议事项")
		s.drawPlain(m.Facts)
		s.drawHeading("协议内容")
		s.drawPlain(m.Terms)
		s.needHeight(closingHeight)
		s.drawHeading("履行")
		if m.DueOn != "" {
			s.drawPlain("履行期限：" + dayText(m.DueOn) + "。")
		}
		s.drawPlain("本协议自各方当事人签名、盖章或者按指印，人民调解员签名并加盖人民调解委员会印章之日起生效，对当事人具有法律约束力，当事人应当按照约定履行。")
		s.drawNote("依据《中华人民共和国人民调解法》第二十九条、第三十一条。双方当事人认为有必要的，可以自协议生效之日起三十日内共同向人民法院申请司法确认（第三十三条）。")
		s.skipHeight(bodyLead)
		s.needClosing(3*signatureLead + sealHeight)
		s.drawSignatures(fact{"当事人", ""}, fact{"当事人", ""}, fact{"人民调解员", ""})
		s.drawStampPlace(m.Committee, dayText(m.HeldOn))
	})
}

// CaseLine is one case's row in the exported case list, which is handed to the 12345 hotline centre or archived.
type CaseLine struct {
	Ticket, Number, Kind, Words, Category, Estate, Place, Department, Status string
	// AnsweredAt is zero until the case is answered.
	FiledAt, AnsweredAt time.Time
	// DueAt is the case's deadline as a time.Time. If the case is open and its deadline is provisional, it is a string
	// instead.
	DueAt                   any
	Answer, Rating, Overdue string
	// MainNumber and MainStatus describe the case into which this one is merged (并案), if any.
	MainNumber, MainStatus string
}

// CaseList writes cases as .xlsx, with the same filter and order as the list on screen. The main column headings are
// ones that the case import recognises.
func CaseList(w io.Writer, rows []CaseLine, from model.Provenance) error {
	b := newBook(from)
	t := b.newSheet("诉求件", Head{"工单编号", 20}, Head{"诉求编号", 12}, Head{"诉求类型", 10}, Head{"诉求内容", 50}, Head{"分类", 16},
		Head{"小区", 16}, Head{"地址", 20},
		Head{"主办部门", 20}, Head{"状态", 12}, Head{"受理时间", 24}, Head{"办结期限", 24}, Head{"答复时间", 24}, Head{"办理结果", 50},
		Head{"评价", 16}, Head{"是否逾期", 10}, Head{"并入的主件", 14}, Head{"主件进展", 16})
	for _, r := range rows {
		t.addRow(r.Ticket, r.Number, r.Kind, r.Words, r.Category, r.Estate, r.Place, r.Department, r.Status, r.FiledAt,
			r.DueAt, r.AnsweredAt, r.Answer, r.Rating, r.Overdue, r.MainNumber, r.MainStatus)
	}
	t.finishSheet()
	return b.writeFile(w)
}
