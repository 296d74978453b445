package reporting

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/collect"
	"gongdi/model/rule/vote"
	"gongdi/service/complaints"
	"gongdi/service/document"
	"gongdi/service/funds"
	"gongdi/service/funds/dues"
	"gongdi/service/projects"
	"gongdi/service/support/access"
	"gongdi/service/waiting/answercount"
)

// ReportFormat is the file format of a report.
type ReportFormat string

// The file formats of a report.
const (
	AsPDF  ReportFormat = "pdf"
	AsBook ReportFormat = "xlsx"
)

// Month is a calendar month in the form "2026-11".
type Month string

// ReadMonth parses a month such as "2026-11". It returns the current month if text is empty.
func (s *Service) ReadMonth(text string) (Month, error) {
	if text == "" {
		return Month(quantity.DateOf(s.Now())[:7]), nil
	}
	if _, err := time.Parse("2006-01", text); err != nil || text < "1970-01" {
		return "", fault.ErrInvalid.At("query.month", "应为月份，如 2026-09")
	}
	return Month(text), nil
}

func (m Month) firstDay() quantity.Date { return quantity.Date(m + "-01") }

func (m Month) lastDay() quantity.Date {
	return quantity.DateOf(m.firstDay().Start().AddDate(0, 1, -1))
}

func (m Month) monthText() string {
	return string(m[:4]) + "年" + strings.TrimPrefix(string(m[5:]), "0") + "月"
}

// isPast reports whether a month has ended.
func (s *Service) isPast(m Month) bool { return m.lastDay() < quantity.DateOf(s.Now()) }

func workHeads(names ...string) []document.WorkHead {
	out := make([]document.WorkHead, 0, len(names))
	for i, name := range names {
		share := 8.0
		switch {
		case i == 0:
			share = 16
		case strings.Contains(name, "面积"), name == "规则":
			share = 12
		case strings.HasSuffix(name, "率"):
			share = 10
		}
		out = append(out, document.WorkHead{Name: name, Share: share})
	}
	return out
}

// recordReport records a report's export in the audit log, and returns the time and author to print on it.
func (s *Service) recordReport(ctx context.Context, caller model.Caller, verb, area, about string,
	form ReportFormat) (model.Provenance, error) {
	from, err := s.newProvenance(ctx, caller)
	if err != nil {
		return from, err
	}
	return from, s.recordExport(ctx, caller, model.ExportReports, verb+"_"+string(form), area, about)
}

// writeReport sets a report's time and author, records the export in the audit log, and writes the report in the given
// format.
func (s *Service) writeReport(ctx context.Context, caller model.Caller, verb, area, about string, r document.Report,
	form ReportFormat, w io.Writer) error {
	var err error
	if r.From, err = s.recordReport(ctx, caller, verb, area, about, form); err != nil {
		return err
	}
	if form == AsBook {
		return document.ReportBook(w, r)
	}
	return document.ReportPDF(w, r)
}

type stockRow struct {
	Name                           string
	Estates, Buildings, Households int64
	Area                           quantity.Area
	DoneEstates, DoneHouseholds    int64
	WithoutArea                    int64 // number of homes whose area is unknown
}

// readTally reads the projects of an area's estates. It leaves out retired estates and the trial estate.
func (s *Service) readTally(ctx context.Context, all []*figures) (tally projectTally, err error) {
	tally.registered = map[string]int64{}
	for _, f := range all {
		if f.Estate != nil && f.Estate.Name != TrialEstate {
			tally.registered[f.subject.ID] = int64(f.Estate.Households)
		}
	}
	tally.courses, err = s.Projects.ListCourses(ctx, tally.listEstateIDs())
	return tally, err
}

// countStock returns, for the monthly report, each community's totals of the estates that were due for renewal (应改造) at
// the month's end, and of those completed.
func (s *Service) countStock(ctx context.Context, area string, all []*figures, tally projectTally,
	month Month) (rows []stockRow, _ error) {
	at := month.lastDay().AddDays(1).Start().Add(-time.Millisecond).UTC()
	if !s.isPast(month) {
		at = s.Now()
	}
	verdicts, err := s.Projects.FindVerdictsAt(ctx, tally.listEstateIDs(), at)
	if err != nil {
		return nil, err
	}
	courses := slicex.GroupBy(tally.courses, func(c projects.Course) string { return c.EstateID })
	byArea := map[string]stockRow{}
	for _, f := range all {
		verdict, isCounted := verdicts[f.subject.ID]
		if f.Estate == nil || !isCounted {
			continue
		}
		isDue, renewedOn := projects.FindRenewal(verdict, courses[f.subject.ID], month.lastDay()).Counts()
		if !isDue {
			continue
		}
		r := byArea[f.Area]
		r.Estates++
		r.Buildings += int64(f.Estate.Buildings)
		r.Households += int64(f.Estate.Households)
		r.Area += f.Estate.Area
		r.WithoutArea += f.Estate.WithoutArea
		if renewedOn != "" {
			r.DoneEstates++
			r.DoneHouseholds += int64(f.Estate.Households)
		}
		byArea[f.Area] = r
	}
	names, err := store.ReadNames(s.DB.Read(ctx), "SELECT code, name FROM areas WHERE code BETWEEN ?", access.Area(area))
	if err != nil {
		return nil, fmt.Errorf("name the parts of area %s: %w", area, err)
	}
	for _, code := range slices.Sorted(maps.Keys(byArea)) {
		r := byArea[code]
		r.Name = cmp.Or(names[code], code)
		rows = append(rows, r)
	}
	return rows, nil
}

// WriteMonthly writes an area's monthly statistics under the headings of the national statistics (住建月报). Investment
// and quantities of works are cumulative only, because a ledger that is entered late does not tell their months.
func (s *Service) WriteMonthly(ctx context.Context, caller model.Caller, area model.Area, month Month,
	form ReportFormat,
	w io.Writer) error {
	present, err := s.readFigures(ctx, area.Code)
	if err != nil {
		return err
	}
	tally, err := s.readTally(ctx, present)
	if err != nil {
		return err
	}
	rows, err := s.countStock(ctx, area.Code, present, tally, month)
	if err != nil {
		return err
	}
	stock := document.ReportPart{Title: "小区与户数", Heads: workHeads("社区", "小区数", "楼栋数", "户数", "建筑面积（㎡）", "完工小区", "完工户数",
		"完成率")}
	all := stockRow{Name: "合计"}
	for _, r := range rows {
		all.Estates, all.Buildings, all.Households, all.Area = all.Estates+r.Estates, all.Buildings+r.Buildings,
			all.Households+r.Households, all.Area+r.Area
		all.DoneEstates, all.DoneHouseholds = all.DoneEstates+r.DoneEstates, all.DoneHouseholds+r.DoneHouseholds
		all.WithoutArea += r.WithoutArea
		stock.Bars = append(stock.Bars, document.ReportBar{Label: r.Name,
			Share: document.Share{Part: r.DoneHouseholds, Base: r.Households}})
	}
	for _, r := range append(rows, all) {
		stock.Rows = append(stock.Rows, []any{r.Name, r.Estates, r.Buildings, r.Households,
			document.AreaCell(r.Households, r.Area), r.DoneEstates,
			r.DoneHouseholds, document.Share{Part: r.DoneHouseholds, Base: r.Households}})
	}
	stock.Note = "完成率为应改造户数累计完成率：验收合格并已移交的应改造小区户数除以应改造户数，向下保留两位小数。应改造小区为按摸底排查不属于政策排除、也没有不符合条件的小区；" +
		"尚未排查的按房屋档案的建成年份，年份未登记的计入。户数只计住宅，进展表的房屋另含商铺、车位等。图为各社区完工户数及完成率。"
	if all.WithoutArea > 0 {
		stock.Note += fmt.Sprintf("有 %d 户的面积未填，没有计入建筑面积。", all.WithoutArea)
	}
	index, err := s.monthlyIndex(ctx, area, month, all, tally)
	if err != nil {
		return err
	}
	money, err := s.readMonthlyMoney(ctx, area.Code, month, present, tally.listEstateIDs())
	if err != nil {
		return err
	}
	return s.writeReport(ctx, caller, "monthly", area.Code, area.Code,
		document.Report{Title: month.monthText() + "老旧小区改造统计月报", Scope: area.Name,
			Parts: []document.ReportPart{stock, index, money}}, form, w)
}

// monthlyIndex returns the monthly report's table of indicators (统计指标), with the month's and the cumulative figures.
func (s *Service) monthlyIndex(ctx context.Context, area model.Area, month Month, all stockRow,
	tally projectTally) (document.ReportPart, error) {
	index := document.ReportPart{Title: "统计指标", Heads: workHeads("指标", "单位", "本月", "累计")}
	doneInMonth, done := tally.countMonth(projects.Course.RenewedOn, "", month)
	startedInMonth, started := tally.countMonth(projects.Course.StartedOn, "", month)
	index.Rows = [][]any{
		{"完工小区", "个", doneInMonth.estates, done.estates},
		{"完工户数", "户", doneInMonth.households, done.households},
		{"开工项目", "个", startedInMonth.projects, started.projects},
	}
	ledger, err := s.Projects.StatisticsOf(ctx, area.Code, month.firstDay(), month.lastDay())
	if err != nil {
		return index, err
	}
	cumulative := newLedgerRows(&ledger)
	index.Rows = append(index.Rows, cumulative.rows...)
	index.Note = "开工、投资和工程量取自项目台账。完成投资为各项目总投资乘以支付进度，片区共用的投资只计一次，不含未填总投资的项目；" +
		"投资和工程量只有累计数，不含月底以后的进度和台账修改。" + cumulative.note
	built, err := s.countBuiltLifts(ctx, area.Code, month.lastDay())
	if err != nil {
		return index, err
	}
	if built > 0 {
		index.Note += fmt.Sprintf("加装电梯只计列入项目台账的；按单元办理的加装电梯累计完工 %d 部。", built)
	}
	if ledger.Stopped > 0 {
		index.Rows = append(index.Rows, []any{"终止项目", "个", ledger.StoppedInMonth, ledger.Stopped})
		index.Note += "终止项目在终止前的开工、投资和工程量仍然计入。"
	}
	index.Rows = append(index.Rows, tally.listStarts(month)...)
	index.Note += startsNote
	if done.estates != all.DoneEstates || done.households != all.DoneHouseholds {
		index.Note += "本表含不符合条件而列入台账的小区，户数按台账；“小区与户数”只计应改造小区，户数按名册，所以两表的完工数不同。"
	}
	return index, nil
}

// readMonthlyMoney returns the monthly report's table of money. A past month has the ledger's totals at its end, and
// neither pledges nor rates, because those are known only as they stand today.
func (s *Service) readMonthlyMoney(ctx context.Context, area string, month Month, present []*figures,
	estateIDs []string) (document.ReportPart, error) {
	if !s.isPast(month) {
		part := monthlyMoney(sumFigures(present, s.Now()).Money)
		err := s.addCollections(ctx, &part, estateIDs)
		return part, err
	}
	part := document.ReportPart{Title: "资金（分来源，截至月底）", Heads: workHeads("来源", "到账（元）", "退还（元）", "支出（元）"),
		Note: "按凭证日期统计，含加装电梯的款项，不含捐物、投工投劳。支出只含经本系统记账的，不等于完成投资。到账未扣除退还。"}
	totals, err := s.Funds.Totals(ctx, funds.Filter{Area: area, Until: month.lastDay()}, funds.BySource)
	var sums Sums
	for _, t := range totals {
		sums.Money = append(sums.Money,
			Money{Source: model.Source(t.Key), Received: t.In, Refunded: t.Refunded, Spent: t.Out})
	}
	for _, m := range sums.withTotals().Money {
		name := cmp.Or(model.Sources[m.Source], "合计")
		part.Rows = append(part.Rows, []any{name, m.Received, m.Refunded, m.Spent})
	}
	return part, err
}

// monthlyMoney returns the current month's table of money. The residents' sources get no rate: a payment to a
// collection (筹资) makes its own pledge, so the rate would be 100 % whatever is missing.
func monthlyMoney(bySource []Money) document.ReportPart {
	part := document.ReportPart{Title: "资金（分来源，截至数据日）", Heads: workHeads("来源", "认缴（元）", "到账（元）", "退还（元）", "支出（元）")}
	for _, m := range bySource {
		name := model.Sources[m.Source]
		if m.Source == "" {
			name = "合计"
		} else if m.Pledged > 0 && model.MoneyGroupOf(m.Source) != model.FromResidents {
			part.Bars = append(part.Bars, document.ReportBar{Label: name + "到账率", Money: true,
				Share: document.Share{Part: int64(m.Paid), Base: int64(m.Pledged)}})
		}
		part.Rows = append(part.Rows, []any{name, m.Pledged, m.Received, m.Refunded, m.Spent})
	}
	part.Note = "含加装电梯的款项，不含捐物、投工投劳。支出只含经本系统记账的，不等于完成投资。认缴为仍然有效的认缴，不是到账；到账未扣除退还；已冲销的凭证不计入。"
	if len(part.Bars) > 0 {
		part.Note += "到账率为有效认缴中已到账、未退还的比例。"
	}
	return part
}

// addCollections adds to the monthly report the payment rate (出资率) of the estates' fund-raising collections (筹资): the
// amount paid divided by the amount asked.
func (s *Service) addCollections(ctx context.Context, part *document.ReportPart, ids []string) error {
	var all collect.Dues
	for some := range slices.Chunk(ids, waysAtOnce) {
		sums, err := dues.SumEstates(s.DB.Read(ctx), some)
		if err != nil {
			return err
		}
		for _, sum := range sums {
			all = all.Plus(sum)
		}
	}
	if all.Asked > 0 {
		part.Bars = append(part.Bars, document.ReportBar{Label: "小区筹资出资率", Money: true,
			Share: document.Share{Part: int64(all.Counted()), Base: int64(all.Asked)}})
		part.Note += "小区筹资" + all.Describe() + "；出资率以应收为基数，含折价，不含多交。"
	}
	return nil
}

// WriteCaseBulletin writes the report on how each department handled the cases filed in a month (部门通报), from the
// complaints service's statistics.
func (s *Service) WriteCaseBulletin(ctx context.Context, caller model.Caller, area model.Area, month Month,
	form ReportFormat,
	w io.Writer) error {
	everywhere := caller
	everywhere.AreaCode = area.Code
	rows, err := s.Complaints.Figures(ctx, everywhere, complaints.Filter{From: month.firstDay(), Until: month.lastDay()},
		complaints.ByDepartment)
	if err != nil {
		return err
	}
	part := document.ReportPart{Title: "诉求办理", Heads: workHeads("主办部门", "受理", "按期办结", "逾期", "在办未到期", "不予受理", "退单",
		"重办", "满意", "评价数", "满意率", "按期办结率")}
	for i := 1; i < len(part.Heads)-2; i++ { // Narrow the count columns, to leave room for 100.00% in the rate columns.
		part.Heads[i].Share = 6.5
	}
	for i := range rows {
		r := rows[i].ToDocument()
		inTime := document.Share{Part: r.InTime, Base: r.Due}
		part.Rows = append(part.Rows, []any{r.Label, r.Received, r.InTime, r.Late, r.Open, r.Unanswered, r.Returned,
			r.Reopened, r.Satisfied, r.Rated, document.Share{Part: r.Satisfied, Base: r.Rated}, inTime})
		part.Bars = append(part.Bars, document.ReportBar{Label: r.Label + "按期办结", Share: inTime})
	}
	part.Note = "按受理日期在当月的诉求统计。" + document.CaseFiguresNote + "图为按期办结件数和按期办结率。"
	if merged := rows[len(rows)-1].Merged; merged > 0 {
		part.Note = fmt.Sprintf("受理的诉求中有%d件并案办理。", merged) + part.Note
	}
	earlier := complaints.Filter{Until: month.firstDay().AddDays(-1), Work: complaints.WorkOverdue}
	backlog, err := s.Complaints.Figures(ctx, everywhere, earlier, complaints.ByMonth)
	if err != nil {
		return err
	}
	if n := backlog[len(backlog)-1].Received; n > 0 {
		part.Note = fmt.Sprintf("另有此前各月受理、至今逾期未办结的%d件，不在表中。", n) + part.Note
	}
	return s.writeReport(ctx, caller, "departments", area.Code, area.Code,
		document.Report{Title: month.monthText() + "诉求办理情况通报", Scope: area.Name, Parts: []document.ReportPart{part}}, form, w)
}

// WriteConsentSummary writes the summary of an estate's polls and votes, motion by motion (意愿与表决汇总). Votes in favour
// are included only for sealed motions.
func (s *Service) WriteConsentSummary(ctx context.Context, caller model.Caller, at *Estate, form ReportFormat,
	w io.Writer) error {
	report, err := s.consentReport(ctx, at)
	if err != nil {
		return err
	}
	return s.writeReport(ctx, caller, "consent", at.AreaCode, at.ID, report, form, w)
}

var (
	// MotionKindWords maps each kind of motion to its Chinese label.
	MotionKindWords = map[model.MotionKind]string{model.Special: "业主表决（四分之三）", model.Ordinary: "业主表决（过半数）",
		model.Willingness: "意愿征询"}
	// MotionStatusWords maps each status of a motion to its Chinese label.
	MotionStatusWords = map[model.Status]string{model.StatusDraft: "草稿", model.StatusCancelled: "已取消",
		model.StatusScheduled: "未开始", model.StatusOpen: "进行中", model.StatusCounting: "计票中", model.StatusClosed: "已结束"}
	// OutcomeWords maps each outcome of a motion's count, such as passed, to its Chinese label.
	OutcomeWords = map[string]string{string(vote.Passed): "通过", string(vote.NotPassed): "未通过",
		string(vote.Undetermined): "待定", string(vote.PartlyElected): "部分当选",
		string(vote.PartlyPassed): "部分通过"}
)

func (s *Service) consentReport(ctx context.Context, at *Estate) (document.Report, error) {
	report := document.Report{Title: "意愿与表决汇总", Scope: at.Name}
	rows, err := s.readFigures(ctx, at.AreaCode)
	if err != nil {
		return report, err
	}
	rows = slices.DeleteFunc(rows, func(f *figures) bool { return f.Motion == nil || f.Motion.EstateID != at.ID })
	slices.SortFunc(rows, func(a, b *figures) int {
		return cmp.Or(a.Motion.OpensAt.Compare(b.Motion.OpensAt), cmp.Compare(a.Motion.MotionID, b.Motion.MotionID))
	})
	people := document.ReportPart{Title: "参与与同意（户数、人数）", Heads: workHeads("事项", "规则", "状态", "名册", "送达", "参与", "参与率", "同意",
		"同意率", "结果")}
	areas := document.ReportPart{Title: "参与与同意（面积，㎡）", Heads: workHeads("事项", "名册", "送达", "参与", "参与率", "同意", "同意率")}
	for i := range rows {
		f := rows[i].Motion.funnelAt(s.Now())
		phoned, err := s.describePhoneAnswers(ctx, f.Title, answercount.Filter{MotionID: rows[i].Motion.MotionID})
		if err != nil {
			return report, err
		}
		struck, err := s.describeStruck(ctx, rows[i].Motion.MotionID)
		if err != nil {
			return report, err
		}
		people.Note += phoned + struck
		agreed, agreedRate, agreedArea, areaRate := any("—"), any("—"), any("—"), any("—")
		if f.Agree != nil {
			agreed, agreedRate = f.Agree.Heads, document.Share{Part: f.Agree.Heads, Base: f.Part.Heads}
			agreedArea = document.AreaCell(f.Agree.Heads, f.Agree.Area)
			areaRate = document.Share{Part: int64(f.Agree.Area), Base: int64(f.Part.Area)}
		}
		result := cmp.Or(f.Caveat.Words(), OutcomeWords[f.Outcome], "—")
		if f.Outcome != "" && f.Agree == nil { // The signed result failed verification, so its count is unknown.
			people.Rows = append(people.Rows, []any{f.Title, MotionKindWords[f.Kind], MotionStatusWords[f.Status],
				f.Roll.Heads, f.Reached.Heads, "—", "—", "—", "—", result})
			continue
		}
		people.Rows = append(people.Rows, []any{f.Title, MotionKindWords[f.Kind], MotionStatusWords[f.Status], f.Roll.Heads,
			f.Reached.Heads, f.Part.Heads, document.Share{Part: f.Part.Heads, Base: f.Roll.Heads}, agreed, agreedRate, result})
		areas.Rows = append(areas.Rows, []any{f.Title, document.AreaCell(f.Roll.Heads, f.Roll.Area),
			document.AreaCell(f.Reached.Heads, f.Reached.Area), document.AreaCell(f.Part.Heads, f.Part.Area),
			document.Share{Part: int64(f.Part.Area), Base: int64(f.Roll.Area)}, agreedArea, areaRate})
		people.Bars = append(people.Bars, document.ReportBar{Label: f.Title,
			Share: document.Share{Part: f.Part.Heads, Base: f.Roll.Heads}})
	}
	people.Note += "同意率以参与者为基数；结果封存以前不列同意数。选择和选举以作出选择的为同意，业主大会按同意人数最少的议题计。图为参与人数占名册的比例。"
	records, err := s.ListOutsideRecords(ctx, at.ID)
	if err != nil {
		return report, err
	}
	said, err := s.Projects.ConsentsOf(ctx, at.ID)
	if err != nil {
		return report, err
	}
	cancelled, err := s.readCancelledPart(ctx, at.ID)
	if err != nil {
		return report, err
	}
	agreement, err := s.readAgreementPart(ctx, &said)
	if err != nil {
		return report, err
	}
	ofSurvey, err := s.describeSurvey(ctx, at.ID, &said)
	if err != nil {
		return report, err
	}
	agreement.Note = ofSurvey + agreement.Note
	entries, err := s.readEntriesPart(ctx, rows)
	report.Parts = []document.ReportPart{people, areas, entries, cancelled, agreement, newOutsidePart(records)}
	return report, err
}
