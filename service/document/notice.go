package document

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongdi/model/quantity"
)

// NoticeText is what a printed notice says beyond a poster.
type NoticeText struct {
	Body        string // see ParseText
	Reference   string // 文号
	Remark      string // under the title
	Attachments int
	Drawings    int      // of a lift
	Pictures    [][]byte // those of them that are JPEG or PNG; the PDF gives each a page
	IssuedOn    quantity.Date
	From, Until *time.Time // of works, an outage or a meeting
	Period      []string   // how long a publicity period runs
	Objections  []string   // where to object while it does
	Draft       bool       // every page says so
	Result      *Result    // of a result's notice, which is printed as the result's sheet instead
}

// salutation matches a first line such as 各位居民：, which is not indented.
var salutation = regexp.MustCompile(`^[^，。]{0,60}(居民|业主|住户|商户|朋友|邻居|同志|们)[：:]$`)

func newNoticeSheet(p PosterText) *wallSheet {
	n := p.Notice
	w := &wallSheet{title: p.Title, isDraft: n.Draft, code: p.Code, codeToCome: p.CodeToCome, caption: "微信扫一扫查看",
		telephone: p.Telephone, issuer: p.Issuer, day: dayText(n.IssuedOn), drawings: n.Pictures}
	if n.Reference != "" {
		w.subtitles = append(w.subtitles, n.Reference)
	}
	if n.Remark != "" {
		w.subtitles = append(w.subtitles, n.Remark)
	}
	opening, _, _ := strings.Cut(strings.TrimSpace(n.Body), "\n")
	if n.From != nil {
		w.banner = append([]string{p.Where}, describeHappening(*n.From, n.Until)...)
	} else if !strings.Contains(p.Title+opening, p.Where) {
		w.subtitles = append(w.subtitles, p.Where)
	}
	w.addText(n.Body)
	w.blocks = slices.DeleteFunc(w.blocks, p.isPrintedAnyway)
	if len(w.blocks) > 0 && salutation.MatchString(w.blocks[0].text) {
		w.blocks[0].style = flush
	}
	if len(n.Period) > 0 {
		w.add(subhead, "公示时间")
		w.add(indented, n.Period...)
	}
	if len(n.Objections) > 0 {
		w.add(subhead, "意见反馈")
		w.add(indented, n.Objections...)
		w.caption = "微信扫一扫提意见"
	}
	if n.Drawings > 0 {
		w.add(indented, fmt.Sprintf("图纸 %d 份，可向发布单位查阅。", n.Drawings))
	}
	if n.Attachments > 0 {
		w.add(indented, fmt.Sprintf("附件 %d 份，可向发布单位查阅。", n.Attachments))
	}
	return w
}

// labelledLine is a line such as 停气时间：….
var labelledLine = regexp.MustCompile(`^\s*([^：:，。]{1,12})[：:]\s*(.+?)[。；\s]*$`)

// SplitLabel returns a line's short label and what follows it. Both are empty for any other line, and for one such as
// 原定时间：…, which tells what no longer holds.
func SplitLabel(line string) (label, value string) {
	found := labelledLine.FindStringSubmatch(line)
	if found == nil || strings.HasPrefix(found[1], "原") {
		return "", ""
	}
	return found[1], found[2]
}

// isPrintedAnyway reports whether a line says exactly what the banner or the foot says.
func (p PosterText) isPrintedAnyway(b wallBlock) bool {
	n := p.Notice
	values := []string{p.Telephone}
	if n.From != nil {
		values = append(values, p.Where)
	}
	if n.From != nil && n.Until != nil {
		from := instantText(*n.From)
		asInCall := from + " 至 " + n.Until.In(quantity.Shanghai).Format("1月2日 15:04")
		values = append(values, from+"至"+instantText(*n.Until), asInCall)
	}
	_, value := SplitLabel(b.text)
	return value != "" && slices.Contains(values, value)
}

// addText appends a typed text with its headings and tables.
func (w *wallSheet) addText(text string) {
	for _, b := range ParseText(text) {
		switch {
		case b.Rows != nil:
			w.blocks = append(w.blocks, wallBlock{style: grid, rows: b.Rows})
		case b.Heading > 0:
			w.add(subhead, b.Text)
		default:
			w.add(indented, b.Text)
		}
	}
}

// describeHappening words a period in two lines, as people say it.
func describeHappening(from time.Time, until *time.Time) []string {
	switch {
	case until == nil:
		return []string{sayDay(from), sayClock(from) + "起"}
	case quantity.DateOf(from) == quantity.DateOf(*until):
		return []string{sayDay(from), sayClock(from) + "至" + sayClock(*until)}
	}
	return []string{sayDay(from) + " " + sayClock(from), "至" + sayDay(*until) + " " + sayClock(*until)}
}

func sayDay(t time.Time) string {
	return quantity.DateOf(t).Words() + " 星期" + string([]rune("日一二三四五六")[t.In(quantity.Shanghai).Weekday()])
}

func sayClock(t time.Time) string {
	hour, minute, _ := t.In(quantity.Shanghai).Clock()
	part := [...]string{"凌晨", "上午", "下午", "晚上"}[hour/6]
	if hour == 12 {
		part = "中午"
	} else {
		hour %= 12
	}
	if minute == 0 {
		return fmt.Sprintf("%s%d点", part, hour)
	}
	return fmt.Sprintf("%s%d点%02d分", part, hour, minute)
}
