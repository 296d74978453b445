package projects

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/project"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/way"
	"gongdi/service/document"
	"gongdi/service/surveys"
)

// column describes a column of the project ledger (项目台账) in Excel: its heading and alternative headings, how a cell is
// exported, and how it is imported. read is nil for a computed column.
type column struct {
	head  string
	also  []string
	width float64
	show  func(v *View) any
	read  func(r *rowImport, text string) string // imports a non-empty cell; returns an error message, or ""
}

// rowImport holds the state for importing one Excel row of the project ledger (项目台账). The field "register" holds the
// estate's size (such as buildings, households and floor area) from the registry of homes. The field "stands" holds the
// size that the ledger showed before the import, in which staff may have overridden some values.
type rowImport struct {
	entry    *Entry
	register Register
	stands   Register
	cell     workbook.Cell    // the cell being read
	unit     workbook.Unit    // the unit of the cell's column
	doubt    workbook.Finding // the code and message of a warning about the cell
	parties  map[string]string
}

func (r *rowImport) warn(code, message string) {
	r.doubt = workbook.Finding{Code: code, Message: message}
}

const (
	yearHead     = "批次年份"
	builtHead    = "建成年份"
	paidHead     = "支付进度(%)"
	zonePaidHead = "片区支付进度(%)"
	numberHead   = "项目编号"
	estateHead   = "小区"
	zoneHead     = "片区"
	totalHead    = "总投资(元)"
)

// section is a group of project ledger columns under one heading.
type section struct {
	name    string
	columns []column
}

// sections lists the columns of the project ledger (项目台账) in order.
//
// Choice: the names are those that other offices use; the county has published no form.
var sections = slices.Concat([]section{{"基本情况", []column{
	{numberHead, []string{"编号", "项目编码", "项目代码"}, 14, func(v *View) any { return v.Number },
		func(*rowImport, string) string { return "" }},
	{yearHead, []string{"批次", "年度", "年度批次", "改造年度", "年份"}, 10,
		func(v *View) any { return int64(v.BatchYear) }, readBatch},
	{estateHead, []string{"小区名称", "老旧小区名称"}, 18, func(v *View) any { return v.Estate },
		func(*rowImport, string) string { return "" }},
	{"社区", []string{"所属社区", "社区名称"}, 14, func(v *View) any { return v.Community },
		func(*rowImport, string) string { return "" }},
	textColumn("项目名称", 30, 100, func(e *Entry) *string { return &e.Name }),
	textColumn("地址", 24, 200, func(e *Entry) *string { return &e.Address }, "小区地址", "坐落"),
	{builtHead, nil, 10, func(v *View) any { return valueOrNil(v.EffectiveRegister().BuiltYear) }, readBuilt},
	countColumn("楼栋数", func(g *Register) *int { return &g.Buildings }, func(e *Entry) **int { return &e.Buildings }, "栋数",
		"楼栋"),
	countColumn("单元数", func(g *Register) *int { return &g.Units }, func(e *Entry) **int { return &e.Units }, "单元"),
	countColumn("户数", func(g *Register) *int { return &g.Households }, func(e *Entry) **int { return &e.Households },
		"涉及户数", "总户数"),
	{"建筑面积(m²)", []string{"建筑面积", "总建筑面积"}, 14, func(v *View) any { return v.EffectiveRegister().Area }, readArea},
	textColumn("数据更正理由", 20, 500, func(e *Entry) *string { return &e.OverrideReason }),
	{"产权性质", nil, 10, func(v *View) any { return model.Natures[v.Nature] }, func(r *rowImport, text string) string {
		return readWord(text, model.Natures, func(n model.Nature) { r.entry.Nature = n })
	}},
	textColumn("原产权单位", 20, 100, func(e *Entry) *string { return &e.OriginalUnit }, "产权单位"),
	{"有无维修资金", []string{"维修资金"}, 10, func(v *View) any { return fundWords[v.Fund] },
		func(r *rowImport, text string) string {
			return readWord(text, fundWords, func(f model.FundState) { r.entry.Fund = f })
		}},
	degreeColumn("经度", func(e *Entry) **quantity.Degree { return &e.Longitude }),
	degreeColumn("纬度", func(e *Entry) **quantity.Degree { return &e.Latitude }),
	textColumn("改造前管理方式", 16, 100, func(e *Entry) *string { return &e.ManagedBefore }),
	textColumn("改造后管理方式", 16, 100, func(e *Entry) *string { return &e.ManagedAfter }),
}}, {"资金来源", append([]column{{totalHead,
	[]string{"总投资", "项目总投资", "投资额", "计划投资", "计划总投资", "计划投资额", "总投资额", "投资总额", "概算总投资", "总投资概算"}, 16,
	func(v *View) any { return v.Total },
	func(r *rowImport, _ string) string {
		return readMoney(r, func(f quantity.Fen) { r.entry.Total = f })
	}}}, plannedColumns()...)}, {"到位资金", receivedColumns()}, {"责任分工", []column{
	textColumn("责任单位", 18, 100, func(e *Entry) *string { return &e.ResponsibleUnit }),
	textColumn("责任人", 10, 50, func(e *Entry) *string { return &e.ResponsiblePerson }),
}}}, dateSections(), []section{{"进度", []column{
	{"形象进度(%)", []string{"形象进度", "工程进度"}, 10, (*View).showWorksDone,
		func(r *rowImport, _ string) string {
			return readProgress(r, &r.entry.WorksDone)
		}},
	{paidHead, []string{"支付进度", "资金支付进度"}, 10, func(v *View) any { return showPaid(v.FindPaid(), "") }, readPaid},
}}, {"参建单位", []column{
	{"代建单位", []string{"实施单位"}, 18, func(v *View) any { return v.PartyName }, readParty},
	textColumn("施工单位", 20, 100, func(e *Entry) *string { return &e.Contractor }),
	textColumn("监理单位", 20, 100, func(e *Entry) *string { return &e.Supervisor }),
	textColumn("设计单位", 20, 100, func(e *Entry) *string { return &e.Designer }),
}}, {"居民意见", consentColumns}, {"验收和问题", []column{
	{"验收结论", nil, 10, func(v *View) any { return ResultWords[v.Result] }, nil},
	{"未销号问题", nil, 10, func(v *View) any { return int64(v.OpenProblems) }, nil},
	{"当前步骤", nil, 14, func(v *View) any { return v.StatusWords() }, nil},
	{"县级放行", nil, 30, func(v *View) any { return describeWaivers(v) }, nil},
}}, {"片区共用", zoneColumns()}})

var columns = func() (all []column) {
	for _, part := range sections {
		all = append(all, part.columns...)
	}
	return all
}()

// isMoney reports whether a column holds amounts of money.
func (c column) isMoney() bool { return strings.HasSuffix(c.head, "(元)") }

// measure returns the kind of quantity that a column's heading indicates, such as money or area, or 0 if it indicates
// none.
func (c column) measure() workbook.Measure {
	switch {
	case c.isMoney():
		return workbook.Money
	case strings.HasSuffix(c.head, "(m²)"):
		return workbook.Area
	case strings.HasSuffix(c.head, "(%)"):
		return workbook.Percent
	case strings.HasSuffix(c.head, "数"):
		return workbook.Count
	}
	return 0
}

// isNothing reports whether a cell counts as empty in this column. In the column 有无维修资金, 无 is a real answer.
func (c column) isNothing(cell workbook.Cell) bool {
	return cell.IsNothing() && (c.head != "有无维修资金" || cell.Text != "无") ||
		c.measure() != 0 && cell.Text == document.NotGiven
}

var (
	fundWords = map[model.FundState]string{model.HasFund: "有", model.HasNoFund: "无"}
	// ResultWords maps each result of an acceptance (验收) to its Chinese label.
	ResultWords = map[model.AcceptanceResult]string{model.Qualified: "合格", model.ToRectify: "整改后复验"}
)

// consentColumns are the project ledger's (项目台账) columns for the results of residents' votes and surveys. For a running
// vote they show only that it is running.
var consentColumns = slices.Concat(
	[]column{
		surveyColumn("入户调查户数", func(e *surveys.EstateSurvey) int64 { return e.Homes }),
		surveyColumn("入户调查答复", func(e *surveys.EstateSurvey) int64 { return e.Answered }),
	},
	agreementColumns("意愿调查", "户数", func(c *Consents) project.Consent { return c.Willing }),
	agreementColumns("方案表决", "人数", func(c *Consents) project.Consent { return c.Scheme }),
	[]column{
		rateColumn("满意度调查户数", 10, func(r *Rate) any { return r.Homes }),
		rateColumn("满意度调查答复", 10, func(r *Rate) any { return r.Answered }),
		rateColumn("满意率(%)", 10, rateCell),
		rateColumn("满意率口径", 30, func(r *Rate) any {
			return cmp.Or(r.DescribeLack(), strings.TrimSuffix(SumRates(r).Describe()+"，"+r.DescribeSource(), "，"))
		}),
	},
)

func rateColumn(head string, width float64, show func(*Rate) any) column {
	return consentColumn(head, width, func(c *Consents) any {
		if c.Satisfaction == nil {
			return ""
		}
		return show(c.Satisfaction)
	})
}

func rateCell(r *Rate) any {
	percent := SumRates(r).Percent()
	switch {
	case r.GradeConflict != "":
		return r.DescribeLack()
	case percent == nil:
		return ""
	case r.Record != nil:
		return quantity.BasisPoints(*percent).String() + "（" + way.OutsideMark + "）"
	}
	return quantity.Fen(*percent)
}

// consentColumn returns a read-only column that is empty unless the project's vote and survey results are loaded.
func consentColumn(head string, width float64, show func(*Consents) any) column {
	return column{head, nil, width, func(v *View) any {
		if v.Consents == nil {
			return ""
		}
		return show(v.Consents)
	}, nil}
}

func surveyColumn(head string, count func(*surveys.EstateSurvey) int64) column {
	return consentColumn(head, 10, func(c *Consents) any {
		if c.Survey == nil {
			return ""
		}
		return count(c.Survey)
	})
}

func agreementColumns(name, unit string, of func(*Consents) project.Consent) []column {
	counted := func(head string, heads func(project.Consent) int64) column {
		return consentColumn(head, 10, func(c *Consents) any {
			if !of(c).HasCount() {
				return ""
			}
			return heads(of(c))
		})
	}
	return []column{
		consentColumn(name+"结果", 10, func(c *Consents) any { return of(c).DescribeOutcome() }),
		counted(name+"参与"+unit, func(c project.Consent) int64 { return c.Participating }),
		counted(name+"同意"+unit, func(c project.Consent) int64 { return c.Agree }),
	}
}

// describeWaivers returns the steps whose conditions the county waived (放行), each with the reason, as one text.
func describeWaivers(v *View) string {
	waivers := slicex.Map(v.ListWaivers(), func(d model.ProjectStep) string {
		return project.StepNames[d.Step] + "：" + d.PassReason
	})
	return strings.Join(waivers, "；")
}

func valueOrNil(n *int) any {
	if n == nil {
		return ""
	}
	return int64(*n)
}

func textColumn(head string, width float64, most int, of func(*Entry) *string, also ...string) column {
	return column{head, also, width, func(v *View) any { return *of(&v.Entry) }, func(r *rowImport, text string) string {
		if len([]rune(text)) > most {
			return "太长"
		}
		*of(r.entry) = text
		return ""
	}}
}

func (r *rowImport) readWhole(what string, set func(int)) string {
	n, err := r.cell.Whole(r.unit)
	if err != nil {
		return workbook.ExplainNumber(err, r.unit, what+"应为整数")
	}
	set(n)
	return ""
}

// countColumn returns a project ledger column that holds a count, such as the number of buildings. The count comes from
// the registry of homes, unless the project overrides it; an import can set or clear the override (see setOverride).
// The function "of" selects the count, and "override" the project's field that overrides it. The argument "also" lists
// other headings accepted on import.
func countColumn(head string, of func(*Register) *int, override func(*Entry) **int, also ...string) column {
	return column{head, also, 8, func(v *View) any { r := v.EffectiveRegister(); return int64(*of(&r)) },
		func(r *rowImport, _ string) string {
			return r.readWhole(head, func(n int) { setOverride(n, *of(&r.register), *of(&r.stands), override(r.entry)) })
		}}
}

// setOverride imports a figure such as an estate's number of buildings. A project normally takes such a figure from the
// registry of homes, but staff can store another value in *override.
//
// The argument said is the imported figure, register is the registry's figure, and stands is the figure shown before
// the import. If said equals stands, nothing changes. Otherwise *override is cleared if said equals register, and set
// to said if not.
func setOverride[T comparable](said, register, stands T, override **T) {
	switch said {
	case stands:
	case register:
		*override = nil
	default:
		*override = &said
	}
}

func readArea(r *rowImport, _ string) string {
	n, err := r.cell.Hundredths(workbook.Area, r.unit)
	if err != nil || n < 0 {
		return workbook.ExplainNumber(err, r.unit, "面积应为最多两位小数的数字")
	}
	setOverride(quantity.Area(n), r.register.Area, r.stands.Area, &r.entry.Area)
	return ""
}

func degreeColumn(head string, of func(*Entry) **quantity.Degree) column {
	return column{head, nil, 12, func(v *View) any {
		if at := *of(&v.Entry); at != nil {
			return at.String()
		}
		return ""
	}, func(r *rowImport, text string) string {
		d, err := quantity.ParseDegree(roster.Compact(text))
		if err != nil {
			return "经纬度应为 106.223456 这样的度数"
		}
		*of(r.entry) = &d
		return ""
	}}
}

func readWord[K comparable](text string, words map[K]string, set func(K)) string {
	for k, w := range words {
		if w == roster.Compact(text) {
			set(k)
			return ""
		}
	}
	return "没有这一项"
}

func readMoney(r *rowImport, set func(quantity.Fen)) string {
	n, err := r.cell.Hundredths(workbook.Money, r.unit)
	if err != nil || n < 0 || quantity.Fen(n) > quantity.MaxFen {
		return workbook.ExplainNumber(err, r.unit, "金额应为最多两位小数的数字")
	}
	set(quantity.Fen(n))
	return ""
}

func readProgress(r *rowImport, into *int) string {
	n, err := r.cell.Hundredths(workbook.Percent, r.unit)
	if err != nil || n < 0 || n > project.AllDone {
		return workbook.ExplainNumber(err, r.unit, "进度应为 0 至 100")
	}
	*into = int(n)
	return ""
}

// showWorksDone returns the cell for a project's progress (形象进度). It is empty if the works have begun and nobody has
// entered their progress.
func (v *View) showWorksDone() any {
	begunOn := cmp.Or(v.Dates[model.Started].Actual, v.Dates[model.Finished].Actual, v.Dates[model.Accepted].Actual)
	if v.WorksDone == 0 && begunOn != "" {
		return ""
	}
	return quantity.Fen(v.WorksDone)
}

func readPaid(r *rowImport, _ string) string {
	wrong := readProgress(r, &r.entry.Paid)
	if wrong == "" && r.entry.Paid == 0 {
		r.entry.PaidGiven = true
	}
	return wrong
}

func readParty(r *rowImport, text string) string {
	code, known := r.parties[text]
	if !known {
		return "没有这个部门，代建单位应为责任部门的名称或者代码"
	}
	r.entry.Party = code
	return ""
}

func plannedColumns() (out []column) {
	for _, s := range model.InvestedSources {
		out = append(out, column{s.Name + "资金(元)", []string{s.Name + "资金", s.Name, s.Name + "出资", s.Name + "补助"}, 14,
			func(v *View) any { return v.Money[s.Source] }, func(r *rowImport, _ string) string {
				return readMoney(r, func(f quantity.Fen) { r.entry.Money[s.Source] = f })
			}})
	}
	return out
}

// zoneColumns returns the project ledger's columns for a renewal zone (片区): its name and the budget that its projects
// share. On import the amounts are only validated here; groupZones reads them for all the zone's rows together.
func zoneColumns() []column {
	read := func(r *rowImport, _ string) string {
		if r.entry.Zone == "" {
			return "有共用投资的，请填写片区名称"
		}
		return readMoney(r, func(quantity.Fen) {})
	}
	shared := func(v *View) *Budget { return cmp.Or(v.Shared, &Budget{}) }
	out := []column{
		textColumn(zoneHead, 18, longestName, func(e *Entry) *string { return &e.Zone }, "片区名称", "所属片区"),
		{zoneHead + totalHead, nil, 16, func(v *View) any { return shared(v).Total }, read},
	}
	for _, s := range model.InvestedSources {
		out = append(out, column{zoneHead + s.Name + "资金(元)", nil, 14,
			func(v *View) any { return shared(v).Money[s.Source] }, read})
	}
	return append(out, column{zonePaidHead, nil, 14, func(v *View) any { return showPaid(shared(v).Paid, "") },
		func(r *rowImport, _ string) string { return readProgress(r, new(int)) }})
}

func showPaid(paid *int, unknown string) any {
	if paid == nil {
		return unknown
	}
	return quantity.Fen(*paid)
}

// isShared reports whether a column holds an amount of the budget shared by the projects of a renewal zone (片区).
func (c column) isShared() bool { return c.isMoney() && strings.HasPrefix(c.head, zoneHead) }

// receivedColumns returns the project ledger's export-only columns for the money received (到位资金). Money received is
// recorded per estate, so all projects of one estate show the same amounts. The last column lists the estate's other
// projects to make that clear.
func receivedColumns() (out []column) {
	for _, g := range model.MoneyGroups {
		out = append(out, column{g.Name + "到位(元)", nil, 14, func(v *View) any { return v.showReceived(g.Group) }, nil})
	}
	return append(out, column{"到位资金共用项目", nil, 16, func(v *View) any { return strings.Join(v.SharedWith, "、") }, nil})
}

// showReceived returns the project ledger's cell for the money received from one group of funding sources, such as the
// government or the residents. If the funds ledger has no entry for the group, it returns 未填 (not entered) where money
// was planned, and "" otherwise.
func (v *View) showReceived(group model.MoneyGroup) any {
	if takings, isBooked := v.Takings[group]; isBooked {
		return takings.Unrefunded()
	}
	if v.Planned(group) > 0 {
		return document.NotGiven
	}
	return ""
}

func dateSections() (out []section) {
	for _, m := range model.Milestones {
		one := func(head string, also []string, of func(*model.ProjectDate) *quantity.Date) column {
			return column{head, also, 16, func(v *View) any { d := v.Dates[m.Milestone]; return *of(&d) },
				func(r *rowImport, _ string) string {
					day, monthOnly, sound := r.cell.Day()
					if !sound {
						return r.refuseDay(strings.HasSuffix(head, "计划") && vagueDay.MatchString(r.cell.Text))
					}
					d := r.entry.Dates[m.Milestone]
					// A stored day in the same month is more precise, so keep it.
					if !monthOnly || !strings.HasPrefix(string(*of(&d)), day[:len("2026-03")]) {
						r.setDay(of(&d), day, monthOnly)
					}
					r.entry.Dates[m.Milestone] = d
					return ""
				}}
		}
		n := m.Name
		out = append(out, section{n, []column{
			one(n+"计划", []string{"计划" + n, "计划" + n + "时间", "计划" + n + "日期", n + "计划时间", n + "计划日期"},
				func(d *model.ProjectDate) *quantity.Date { return &d.Planned }),
			one(n+"实际", []string{"实际" + n, "实际" + n + "时间", "实际" + n + "日期", n + "实际时间", n + "实际日期", n + "时间", n + "日期"},
				func(d *model.ProjectDate) *quantity.Date { return &d.Actual }),
		}})
	}
	return out
}

// vagueDay matches a planned date without a day, such as 2027, 2027年底 or 三季度.
var vagueDay = regexp.MustCompile(`^\d{4}$|^[^日号]*\p{Han}[^日号]*$`)

// refuseDay returns the error message for an imported cell that is not a valid date. If mayBeVague is true, an inexact
// date such as 2027年底 is tolerated: it records a warning instead, and returns "".
func (r *rowImport) refuseDay(mayBeVague bool) string {
	if !mayBeVague {
		return "日期应为 2021-03-05 这样的格式"
	}
	r.warn("day_vague", "不是 2021-03-05 或 2021年3月 这样确定的日期，这一格未录入")
	return ""
}

func (r *rowImport) setDay(into *quantity.Date, day string, monthOnly bool) {
	*into = quantity.Date(day)
	if monthOnly {
		r.warn("day_assumed", "只写了月份，按当月 1 日录入")
	}
}
