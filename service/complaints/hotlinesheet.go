package complaints

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/internal/store"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/model/rule/term"
)

// column identifies the meaning of a column in a 12345 hotline file.
type column int

const (
	ticketColumn column = iota
	wordsColumn
	titleColumn
	nameColumn
	phoneColumn
	kindColumn
	placeColumn
	estateColumn
	categoryColumn
	timeColumn
	dueColumn
	anonymousColumn
	publicColumn // 否 in this column asks for confidentiality
	stateColumn
	ignoredColumn
)

// tickets defines the recognised column headings of a 12345 hotline file, with or without the prefix 12345.
//
// Choice: these are the headings that the hotline centres of several cities use, because the centre of the local city,
// Bijie (毕节), has published no file format.
var tickets = workbook.List[column]{
	Headings: numberHeadings(map[column]string{
		ticketColumn: "工单编号 工单号 工单编码 工单id 受理编号 受理单号 受理号 工单流水号 流水号 诉求编号 诉求工单号 诉求件编号 案件编号 事件编号 事项编号 办件编号 派单编号 来电编号 热线编号 " +
			"单号 编号",
		wordsColumn: "诉求内容 工单内容 来电内容 诉求描述 问题描述 内容描述 事件描述 工单描述 受理内容 反映内容 投诉内容 问题内容 事项内容 事件内容 具体内容 主要内容 诉求详情 诉求事项 反映事项 " +
			"反映问题 来电诉求 群众诉求 市民诉求 内容 诉求",
		titleColumn: "工单标题 诉求标题 事件标题 事项标题 工单主题 诉求主题 标题 主题",
		nameColumn:  "诉求人 诉求人姓名 来电人 来电人姓名 反映人 反映人姓名 投诉人 求助人 市民姓名 群众姓名 联系人 联系人姓名 姓名",
		phoneColumn: "联系电话 诉求人电话 诉求人联系电话 反映人电话 来电人电话 市民电话 联系人电话 来电号码 来电电话 主叫号码 回访电话 联系方式 联系号码 手机号 手机号码 手机 电话号码 电话",
		kindColumn:  "诉求类型 工单类型 来电类型 受理类型 业务类型 事件类型 诉求类别 诉求性质 工单性质 类型",
		placeColumn: "事发地址 事发地点 事发位置 诉求地址 诉求地点 事件地址 事件地点 问题地址 问题地点 发生地址 发生地点 反映地址 涉及地址 具体地址 具体位置 详细地址 详细地点 所在位置 来电地址 地址 " +
			"地点 位置",
		estateColumn:   "小区 小区名称 小区名 所属小区 所在小区 涉及小区 事发小区",
		categoryColumn: "分类 诉求分类 归口类型 问题分类 问题类别 事项分类 事项类别 内容分类 三级分类 二级分类 一级分类",
		timeColumn: "受理时间 来电时间 反映时间 登记时间 诉求时间 工单时间 受理日期 来电日期 登记日期 创建时间 生成时间 派单时间 下派时间 转办时间 交办时间 " +
			"反映日期 诉求日期 创建日期 派单日期 转办日期 交办日期 日期 时间",
		dueColumn: "办结时限 办结期限 要求办结时间 要求办结日期 应办结时间 应办结日期 办结截止时间 办结截止日期 办理截止时间 办理截止日期 处理截止时间 反馈截止时间 回复截止时间 要求反馈时间 " +
			"要求回复时间 限办时间 限办日期 限办时限 办理时限 办理期限 处理时限 处理期限 处置时限 承办时限 反馈时限 回复时限 答复时限 截止时间 截止日期 到期时间 到期日期 时限 期限",
		anonymousColumn: "是否保密 是否匿名 匿名 保密",
		publicColumn:    "是否公开",
		stateColumn:     "工单状态 状态",
	}),
	Needed: [][]column{{ticketColumn}, {wordsColumn}},
	Guess:  guessTicketColumn,
}

func numberHeadings(headings map[column]string) map[column][]string {
	out := map[column][]string{}
	for what, names := range headings {
		for name := range strings.FieldsSeq(names) {
			out[what] = append(out[what], name, "12345"+name, "12345热线"+name)
		}
	}
	return out
}

var kinds = map[string]model.CaseKind{
	"投诉": model.Complaining, "投诉举报": model.Complaining, "举报": model.Complaining, "诉求": model.Complaining,
	"求助": model.HelpWanted,
	"咨询": model.Consulting, "建议": model.Suggesting, "意见建议": model.Suggesting, "意见": model.Suggesting,
	"求决": model.HelpWanted, "报修": model.HelpWanted,
}

// row is one data row of a 12345 hotline file.
type row struct{ *workbook.Record[column] }

// newFinding returns an error or warning about one cell in this row of a 12345 hotline file. what selects the column,
// code identifies the problem and message advises the clerk. The finding repeats the cell's value, with mobile and ID
// numbers masked. For privacy it omits the value if the cell holds the caller's name, the place, the title or the
// complaint's text.
func (r row) newFinding(what column, code, message string) workbook.Finding {
	return r.findingAt(what, r.Column(what), code, message)
}

// findingAt returns an error or warning about the row's cell at the given column index. Use it instead of newFinding
// for a field that has several columns.
func (r row) findingAt(what column, at int, code, message string) workbook.Finding {
	f := workbook.Finding{Sheet: r.Sheet, Row: r.Number, Column: tickets.Headings[what][0],
		Cell: workbook.CellName(at, r.Number), Heading: r.HeadingAt(at), Code: code, Message: message,
		Label: store.FitColumn(r.Text(ticketColumn), ticketMost)}
	switch text := r.Shown(at).TypedText(); what {
	case phoneColumn:
		f.Value = roster.MaskPhone(text)
	case wordsColumn, titleColumn, nameColumn, placeColumn:
	default:
		f.Value = redactReporter(text, redaction{})
	}
	f.Value = store.FitColumn(f.Value, ticketMost)
	f.Label = redactReporter(f.Label, redaction{})
	return f
}

// Maximum lengths of a hotline row's texts, in characters.
const (
	ticketMost = 64
	placeMost  = 200
	nameMost   = 50
)

// toFiling converts a row of an imported 12345 hotline file to the input for a new case (诉求件). It also returns two
// lists: the errors that prevent filing the case, and the warnings.
func (r row) toFiling(now time.Time, cal term.Calendar) (f Filing, wrong, odd []workbook.Finding) {
	f = Filing{
		Kind: model.Complaining, Channel: model.ByHotline, Ticket: r.Text(ticketColumn), Words: r.Text(wordsColumn),
		Place: r.Text(placeColumn),
		Name:  r.Text(nameColumn),
	}
	if r.Overflows() {
		shifted := r.findingAt(wordsColumn, len(r.Header.Headings), "row_overflows", workbook.OverflowMessage)
		return f, append(wrong, shifted), nil
	}
	f.Secret, odd = r.readSecrecy()
	f.NoCalls = r.refusesCalls()
	if title := r.Text(titleColumn); title != "" && !strings.Contains(f.Words, title) {
		f.Words = strings.TrimSpace(title + "\n" + f.Words)
	}
	if _, typed := r.Cell(ticketColumn).Typed(); r.Cell(ticketColumn).HasLostDigits() || !typed {
		f.Ticket = "" // The truncated number may be another ticket's.
		wrong = append(wrong, r.newFinding(ticketColumn, "number_cut",
			"工单编号被表格软件当成数字或日期保存，末尾几位已经丢失；请先把这一列设为“文本”格式，再照原工单重新填写"))
	}
	for _, limit := range []struct {
		what   column
		text   string
		most   int
		needed bool
	}{{ticketColumn, f.Ticket, ticketMost, len(wrong) == 0}, {wordsColumn, f.Words, wordsMost, true},
		{placeColumn, f.Place, placeMost, false}, {nameColumn, f.Name, nameMost, false}} {
		switch n := len([]rune(limit.text)); {
		case n == 0 && limit.needed:
			wrong = append(wrong, r.newFinding(limit.what, "missing", "没有填写，请补充后重新导入"))
		case n > limit.most:
			wrong = append(wrong, r.newFinding(limit.what, "too_long", "最多"+strconv.Itoa(limit.most)+"个字，请缩短后重新导入"))
		}
	}
	if phone := r.Text(phoneColumn); phone != "" {
		if clean, sound := roster.CleanPhone(phone); sound {
			f.Phone = clean
		} else {
			odd = append(odd, r.newFinding(phoneColumn, "phone_unreadable", "电话号码有误，未录入"))
		}
	}
	if kind := r.Text(kindColumn); kind != "" {
		known, there := kinds[strings.TrimSuffix(kind, "类")]
		if f.Kind = known; !there {
			f.Kind = model.Complaining
			odd = append(odd, r.newFinding(kindColumn, "kind_unknown", "没有这个诉求类型，按投诉录入"))
		}
	}
	return f, wrong, append(odd, r.readTimes(&f, now, cal)...)
}

// readTimes sets f.At to when the hotline received the call and f.Due to the hotline's deadline. It returns warnings
// for unusable values.
func (r row) readTimes(f *Filing, now time.Time, cal term.Calendar) (odd []workbook.Finding) {
	if !r.Shown(r.Column(timeColumn)).IsNothing() {
		took, _, sound := r.instantOf(timeColumn, now)
		if sound && !took.After(now) && took.After(now.AddDate(-1, 0, 0)) {
			f.At = took.UTC()
		} else {
			odd = append(odd, r.newFinding(timeColumn, "time_unreadable", "受理时间有误或者不在一年之内，期限从导入时起算"))
		}
	}
	if r.HasValue(dueColumn) {
		from := f.At
		if from.IsZero() {
			from = now
		}
		due, sound := deadlineIn(r.Cell(dueColumn), from, cal)
		if at, dayOnly, dated := r.instantOf(dueColumn, latestDeadline(from)); dated && !dayOnly {
			due, sound = at, true
		}
		if sound && due.After(f.At) && due.Before(now.AddDate(1, 0, 0)) {
			f.Due = due.UTC()
		} else {
			odd = append(odd, r.newFinding(dueColumn, "deadline_unreadable", "办结时限有误，按本系统的期限办理；请写明日期，例如 2026-12-31 18:00"))
		}
	}
	return odd
}

var (
	periodForm  = regexp.MustCompile(`^([0-9]{1,3}|[一二三四五六七八九十])个?(工作日|小时|天|日)(?:以内|之内|内)?$`)
	dayWithin   = regexp.MustCompile(`^[0-9]{1,2}(?:月[0-9]|[-/.][0-9]+:)`) // 3-5 alone may be a duration
	dayMark     = strings.NewReplacer("日", "日 ", "号", "日 ")
	beforeWords = regexp.MustCompile(`(?:以前|之前|前)$`)
)

// deadlineIn parses the deadline of a hotline (热线) case from a cell of an imported spreadsheet. The cell holds a time,
// a date (meaning the end of that day), or a duration such as 5个工作日. A duration counts from the argument from, the time
// of the call.
func deadlineIn(c workbook.Cell, from time.Time, cal term.Calendar) (due time.Time, sound bool) {
	text := beforeWords.ReplaceAllString(roster.Fold(c.Text), "")
	if m := periodForm.FindStringSubmatch(text); m != nil && c.Kind == workbook.Text {
		n, err := strconv.Atoi(m[1])
		if err != nil {
			n = slices.Index([]rune("零一二三四五六七八九十"), []rune(m[1])[0])
		}
		day := quantity.DateOf(from)
		switch m[2] {
		case "小时":
			return from.Add(time.Duration(n) * time.Hour), true
		case "工作日":
			day = cal.WorkingDays(day, n).Date
		default:
			day = cal.PublicityEnd(day, n).Date
		}
		return day.AddDays(1).Start().Add(-time.Second), true
	}
	if c.Kind == workbook.Text {
		c.Text = beforeWords.ReplaceAllString(strings.TrimSpace(c.Text), "")
	}
	due, day, sound := addYear(c, latestDeadline(from)).Instant(quantity.Shanghai)
	if day {
		due = due.AddDate(0, 0, 1).Add(-time.Second)
	}
	return due, sound
}

// latestDeadline returns the latest date that a 12345 hotline deadline written without a year, such as 3月5日, can mean,
// given the time of the call. That date is 11 months after a call in January or February. The distance shrinks by one
// month for each later month, down to 6 months for a call in July or later.
func latestDeadline(call time.Time) time.Time {
	monthsLeft := int(time.December-call.In(quantity.Shanghai).Month()) + 1
	return call.AddDate(0, min(max(monthsLeft, 6), 11), 0)
}

// addYear completes a date without a year, such as 12月30日, to the latest such date up to limit. It looks back only one
// year, so 29 February may remain unparsable.
func addYear(c workbook.Cell, limit time.Time) workbook.Cell {
	if c.Kind != workbook.Text || !dayWithin.MatchString(roster.Fold(c.Text)) {
		return c
	}
	last := limit.In(quantity.Shanghai).Year()
	for _, year := range []int{last, last - 1} {
		dated := c
		dated.Text = strconv.Itoa(year) + "年" + dayMark.Replace(strings.TrimSpace(c.Text))
		if at, _, sound := dated.Instant(quantity.Shanghai); sound && quantity.DateOf(at) <= quantity.DateOf(limit) {
			return dated
		}
	}
	return c
}
