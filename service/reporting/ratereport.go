package reporting

import (
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/model/rule/way"
	"gongdi/service/document"
	"gongdi/service/projects"
	"gongdi/service/support/access"
	"gongdi/service/waiting/answercount"
)

// WriteRates writes the satisfaction rates of some estates of an area, with their total, as a report for the county. If
// estateIDs is empty, it covers the estates whose residents have answered a satisfaction survey that has ended.
func (s *Service) WriteRates(ctx context.Context, caller model.Caller, area model.Area, estateIDs []string,
	form ReportFormat,
	w io.Writer) error {
	const inOrder = estatesOnBoard + " ORDER BY e.area_code, e.name, e.id"
	estates, err := store.All[Estate](s.DB.Read(ctx), "the estates of area "+area.Code, inOrder, access.Area(area.Code))
	if err != nil {
		return err
	}
	isAll := len(estateIDs) == 0
	var ids []string
	for _, e := range estates {
		if isAll || slices.Contains(estateIDs, e.ID) {
			ids = append(ids, e.ID)
		}
	}
	if slices.ContainsFunc(estateIDs, func(id string) bool { return !slices.Contains(ids, id) }) {
		return fault.ErrNotFound
	}
	rates, err := s.Projects.ReadRates(ctx, ids, s.Now())
	if err != nil {
		return err
	}
	if err := s.Projects.AddEntered(ctx, rates); err != nil {
		return err
	}
	unchecked, err := s.describeUnchecked(ctx, estates, rates)
	if err != nil {
		return err
	}
	table := newRateTable(slices.DeleteFunc(estates, func(e Estate) bool {
		return !rates[e.ID].HasAnswers() && !slices.Contains(estateIDs, e.ID)
	}), rates)
	table.Notes = append(unchecked, table.Notes...)
	table.Title = area.Name + "老旧小区改造满意度汇总表"
	table.Telephone = area.Telephone
	if table.From, err = s.recordReport(ctx, caller, "satisfaction", area.Code, area.Code, form); err != nil {
		return err
	}
	if form == AsBook {
		return document.WeeklyBook(w, table, nil, document.Report{Title: table.Title, From: table.From})
	}
	return document.WeeklyPDF(w, table)
}

// describeUnchecked returns a note on unverified residents' survey answers that await a clerk's check and could still
// change the satisfaction rates. It returns nil if there are none.
func (s *Service) describeUnchecked(ctx context.Context, estates []Estate,
	rates map[string]*projects.Rate) ([]string, error) {
	surveyOf := map[string]string{} // survey ID by estate ID
	for id, r := range rates {
		if r.IsNamed() {
			surveyOf[id] = r.Survey.ID
		}
	}
	counts, err := answercount.CountByEstate(s.DB.Read(ctx), slices.Collect(maps.Values(surveyOf)), s.Now())
	if err != nil {
		return nil, err
	}
	waiting := map[string]int64{}
	for _, c := range counts {
		if surveyOf[c.EstateID] == c.SurveyID {
			waiting[c.EstateID] = c.Waiting
		}
	}
	var parts []string
	for _, e := range estates {
		if n := waiting[e.ID]; n > 0 {
			parts = append(parts, fmt.Sprintf("%s%d份", e.Name, n))
		}
	}
	if len(parts) == 0 {
		return nil, nil
	}
	return []string{"尚有手机作答未核对，没有计入，核对后数字会变：" + strings.Join(parts, "、") + "。"}, nil
}

// rateHeads are the columns of the table of satisfaction rates (满意度汇总表). The last three, which hold the counts behind
// the rates, appear only in the workbook.
var rateHeads = []document.WeeklyHead{{Name: "小区", IsText: true}, {Name: "总户数"}, {Name: "作答\n户数"},
	{Name: "其中工作\n人员录入"}, {Name: "满意率", Base: "不含基本满意"}, {Name: "满意率", Base: "含基本满意"},
	{Name: "不满意\n户数"}, {Name: "有效回答"}, {Name: "满意"}, {Name: "基本满意"}}

func newRateTable(estates []Estate, rates map[string]*projects.Rate) *document.Weekly {
	table := &document.Weekly{Sheet: "满意度汇总表", IsPortrait: true, Heads: rateHeads, Printed: len(rateHeads) - 3,
		Footnote: "※ " + way.OutsideMark + "。"}
	var listed []*projects.Rate
	namesByNote := map[string][]string{}
	isOfSurveys := map[string]bool{} // by note
	for _, e := range estates {
		r := rates[e.ID]
		for _, note := range listEstateNotes(r) {
			namesByNote[note] = append(namesByNote[note], e.Name)
			isOfSurveys[note] = r.DescribeLack() == "" && r.Survey != nil
		}
		if r.DescribeLack() != "" {
			continue
		}
		name := document.WeeklyCell{Value: e.Name}
		if r.Record != nil {
			name.Below = "※线下登记"
			name.Look = document.Marked
		}
		table.Rows = append(table.Rows, newRateRow(name, r))
		listed = append(listed, r)
	}
	table.Totals = newRateRow(document.WeeklyCell{Value: "合计"}, listed...)
	for i := range table.Totals {
		table.Totals[i].Look = document.Strong
	}
	sum := projects.SumRates(listed...)
	table.Counts = []document.WeeklyCount{{Label: "共", Value: int64(sum.Estates), Unit: "个小区"}}
	if sum.Estates > 0 {
		total := newRateCell(sum, sum.Numerator())
		table.Counts = append(table.Counts, document.WeeklyCount{Label: "满意率", Value: total.Value, Unit: total.Below})
		table.Notes = append(listSumNotes(sum), describeEnds(listed))
	}
	for _, note := range slices.Sorted(maps.Keys(namesByNote)) {
		names := namesByNote[note]
		isOfEverySurvey := isOfSurveys[note] && len(names) == sum.Estates-sum.Records
		if !isOfEverySurvey {
			note += "：" + strings.Join(names, "、")
		}
		table.Notes = append(table.Notes, note+"。")
	}
	return table
}

// newRateRow returns a row of the table of satisfaction rates (满意度汇总表): for one estate if it is given one rate, or the
// total of several. Not every rate has every count. For example, the record of an offline survey (线下登记) does not say
// how many were fairly satisfied. Each cell sums only the rates that have its count, and is empty if none has.
func newRateRow(name document.WeeklyCell, rates ...*projects.Rate) []document.WeeklyCell {
	all := projects.SumRates(rates...)
	isRecord := func(r *projects.Rate) bool { return r.Record != nil }
	graded := projects.SumRates(slices.DeleteFunc(slices.Clone(rates), isRecord)...)
	var entered, fairly, dissatisfied document.WeeklyCell
	if all.Named > 0 {
		entered.Value = all.Entered
	}
	if graded.Estates > 0 {
		fairly.Value = graded.Fairly
		dissatisfied.Value = graded.Valid - graded.Satisfied - graded.Fairly
	}
	return []document.WeeklyCell{name, {Value: all.Homes}, {Value: all.Answered}, entered,
		newRateCell(all, all.Satisfied), newRateCell(graded, graded.Satisfied+graded.Fairly), dissatisfied,
		{Value: all.Valid}, {Value: all.Satisfied}, fairly}
}

func newRateCell(sum projects.RateSum, part int64) document.WeeklyCell {
	if sum.Valid == 0 {
		return document.WeeklyCell{}
	}
	rounded := document.Share{Part: int64(opinion.Percent(part, sum.Valid)), Base: 10_000}
	return document.WeeklyCell{Value: rounded, Below: sum.DescribeBase(part), Look: document.Strong}
}

func listEstateNotes(r *projects.Rate) []string {
	switch {
	case r.DescribeLack() != "":
		return []string{"未列入（" + r.DescribeLack() + "）"}
	case r.Record.IsObjected(), r.Record != nil && r.DescribeRound() != "":
		return []string{r.DescribeSource()}
	case r.Record != nil:
		return nil
	}
	notes := []string{"按“" + r.Rated.Title() + "”一题统计"}
	if round := r.DescribeRound(); round != "" {
		notes = append(notes, round)
	}
	if r.Survey.Anonymous {
		notes = append(notes, "匿名问卷不记门牌，作答为份数，同一户可能答了两次")
	}
	if papers := r.DescribePapers(); papers != "" {
		notes = append(notes, papers)
	}
	if r.PhonesLeftOut {
		notes = append(notes, "手机作答不足5份，为保护匿名没有计入")
	}
	if r.Survey.Unit == model.PerPerson {
		notes = append(notes, "按人作答，作答、录入和不满意为份数")
	}
	return notes
}

func listSumNotes(sum projects.RateSum) []string {
	notes := []string{"表头的满意率" + sum.DescribeFormula() + "；各率四舍五入。不满意户数含“非常不满意”。"}
	if uncounted := sum.Answered - sum.Valid; uncounted > 0 {
		notes = append(notes, fmt.Sprintf("有%d%s不进分母，其中选“不清楚”的%d%[2]s。", uncounted, sum.Unit(), sum.Unknown))
	}
	if sum.Accepted > 0 {
		notes = append(notes, fmt.Sprintf("工作人员录入的%d%s中，%d户是“%s”。", sum.Entered, sum.Unit(), sum.Accepted,
			model.AcceptedWords))
	}
	if sum.Named < sum.Estates {
		notes = append(notes, "没有的数字留空，每列只合计有数字的小区。")
	}
	return notes
}

// describeEnds returns a Chinese note for the report of satisfaction rates (满意率). It gives the date, or range of dates,
// on which the underlying surveys ended.
func describeEnds(rates []*projects.Rate) string {
	first := rates[0].EndedOn
	last := first
	for _, r := range rates {
		first = min(first, r.EndedOn)
		last = max(last, r.EndedOn)
	}
	days := slices.Compact([]string{first.Words(), last.Words()})
	return "所列调查于" + strings.Join(days, "至") + "截止；还在进行的调查未列入。"
}
