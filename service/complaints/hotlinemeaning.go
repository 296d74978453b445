package complaints

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"gongdi/internal/workbook"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
)

// ticketForms are patterns for the column headings that hotline centres word in many ways. The first match decides.
var ticketForms = []struct {
	column column
	form   *regexp.Regexp
}{
	{anonymousColumn, regexp.MustCompile(`保密|匿名|隐名|隐私|隐藏|密级|不(?:愿意?|予|同意|要求)?(?:公开|透露|留名)|anonym|confidential`)},
	{publicColumn, regexp.MustCompile(`公开|公布|实名|透露|(?:信息|姓名|电话|号码).*(?:提供|告知|转交)|(?:提供|告知|转交).*(?:信息|姓名|电话|号码)`)},
	{stateColumn, regexp.MustCompile(`^(?:12345)?(?:工单|办理|处理|处置|当前|办件|案件|事件|诉求|办结|流转|受理)*(?:状态|进度|环节)$|` +
		`^是否已?(?:办结|结案|归档)$`)},
	{estateColumn, regexp.MustCompile(`^(?:所属|所在|涉及|涉事|事发|居住|投诉|反映|相关|物业|住宅)*(?:小区|楼盘|院落)(?:名称?)?(?:[/、或].*)?$`)},
}

func guessTicketColumn(heading string) (column, bool) {
	name, _ := workbook.NormalizeHeading(heading)
	for _, f := range ticketForms {
		if f.form.MatchString(name) {
			return f.column, true
		}
	}
	return 0, false
}

var (
	yesWords = strings.Fields(`是 是的 y yes true 1 √ ✓ ✔ 要 需要 要求 同意 愿意 可以 可 允许`)
	noWords  = strings.Fields(`否 不 不是 n no false 0 × ✗ 不要 不需要 无需 不用 不要求 未要求 无要求 不同意 不愿意 不可以 不允许 拒绝`)
	// secretWords matches a cell of an imported hotline list in which the caller asks for confidentiality (保密), whatever
	// the column's heading. openWords matches a cell that declines confidentiality.
	secretWords = regexp.MustCompile(`^(?:是[,(]?)?(?:市民|来电人|诉求人)?(?:要求|需要?|请|希望)?(?:个人)?(?:信息)?` +
		`(?:保密|匿名|不(?:予|愿意?|同意)?公开)\)?$`)
	openWords = regexp.MustCompile(`^(?:否[,(]?)?(?:(?:不|非|未|无|无需|不需要?|不用|[不未]要求)(?:保密|匿名)|(?:可以?|同意|愿意)?公开|实名)\)?$`)
)

// parseSecrecyCell reports whether a cell asks for confidentiality, and whether the cell was understood. aboutPublic
// means that the heading asks about publishing instead. A cell that is not understood counts as a request for
// confidentiality.
func parseSecrecyCell(c workbook.Cell, aboutPublic bool) (secret, understood bool) {
	text := roster.Fold(c.Text)
	switch {
	case c.Kind == workbook.Fault:
		return true, false
	case strings.Trim(text, "-/\\") == "" || text == "null" || text == "nan" || text == "none",
		text == "无" && !aboutPublic:
		return false, true
	case openWords.MatchString(text):
		return false, true
	case secretWords.MatchString(text):
		return true, true
	case slices.Contains(yesWords, text):
		return !aboutPublic, true
	case slices.Contains(noWords, text):
		return aboutPublic, true
	}
	return true, false
}

// readSecrecy reports whether any cell of an imported hotline row says that the caller asked for confidentiality. If a
// cell is unclear, or only free text mentions such a wish, it assumes confidentiality and returns a warning.
func (r row) readSecrecy() (secret bool, odd []workbook.Finding) {
	for _, what := range []column{anonymousColumn, publicColumn} {
		for _, at := range r.Columns[what] {
			wish, understood := parseSecrecyCell(r.Shown(at), what == publicColumn)
			if secret = secret || wish; !understood {
				odd = append(odd, r.findingAt(what, at, "secrecy_assumed", "看不出来电人是否要求保密，已按保密处理"))
			}
		}
	}
	for at, c := range r.Cells {
		if secret || c.Kind != workbook.Text {
			continue
		}
		if secretWords.MatchString(roster.Fold(c.Text)) || asksForSecrecy(c.Text) {
			secret = true
			odd = append(odd, r.findingAt(wordsColumn, at, "secrecy_assumed", "这一格提到保密或匿名，已按保密处理"))
		}
	}
	return secret, odd
}

// refusesCalls reports whether a cell of an imported hotline row says that departments must not call the caller, by
// itself or as the answer to its heading, such as 是否同意部门联系.
func (r row) refusesCalls() bool {
	for at, c := range r.Cells {
		isAnswer := slices.Contains(noWords, roster.Fold(c.Text))
		if refusesCalls(c.Text) || (isAnswer && refusesCalls(r.HeadingAt(at)+":否")) {
			return true
		}
	}
	return false
}

var (
	closedState = regexp.MustCompile(`^(?:工单)?已?经?(?:办结|结案|结单|关闭|关单|归档|完结|撤销|撤单|撤诉|撤回|作废|取消|终止)(?:归档)?(?:[(,-].*)?$|` +
		`^已(?:完成|解决|办理|处理|办)$|^(?:办理|处理)?(?:完成|完毕)$|^closed$`)
	returnedState = regexp.MustCompile(`重办|退回|重派|再次|二次|驳回|不满意`)
	answeredState = regexp.MustCompile(`^已(?:回复|答复|反馈|回访|评价)|^待(?:回访|评价|归档)`)
)

// readState reports whether the 12345 hotline has closed the ticket or is sending it back for rework, and the index of
// the column that says so.
func (r row) readState() (closed, returned bool, at int) {
	for _, at := range r.Columns[stateColumn] {
		if returnedState.MatchString(r.Shown(at).Text) {
			return false, true, at
		}
	}
	for _, at := range r.Columns[stateColumn] {
		text := roster.Fold(r.Shown(at).Text)
		if closedState.MatchString(text) || strings.HasPrefix(r.HeadingAt(at), "是否") && slices.Contains(yesWords, text) {
			return true, false, at
		}
	}
	for _, at := range r.Unnamed() {
		if text := r.Shown(at).Text; len(text) <= 12 && strings.HasPrefix(text, "已") && closedState.MatchString(text) &&
			!r.HasValue(stateColumn) && strings.ContainsAny(text, "结关归") {
			return true, false, at
		}
	}
	return false, false, -1
}

// instantOf reads a date and time, such as the deadline, from the row's columns that have the meaning what. The date
// and the time of day may be in separate columns. A date without a year is taken as the latest such date up to limit.
// dayOnly reports that no time of day was given, and sound reports that a date could be parsed.
func (r row) instantOf(what column, limit time.Time) (at time.Time, dayOnly, sound bool) {
	for _, i := range r.Columns[what] {
		c := r.Shown(i)
		if _, clock := c.TimeOfDay(); clock || c.IsNothing() {
			continue
		}
		if at, dayOnly, sound = addYear(c, limit).Instant(quantity.Shanghai); !sound || !dayOnly {
			return at, dayOnly, sound
		}
		for _, other := range r.Columns[what] {
			if since, clock := r.Shown(other).TimeOfDay(); clock {
				return at.Add(since), false, true
			}
		}
		return at, true, true
	}
	return time.Time{}, false, false
}
