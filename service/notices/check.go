package notices

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"time"
	"unicode/utf8"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
	"gongdi/service/document"
)

// Warning describes a problem in a notice that could keep readers from seeing or understanding it as intended.
type Warning struct {
	Code, Message string

	// Only DeadlineDiffers sets these: the text's words, and the days of publicity that agree with them, if any do.
	Quote string
	Days  int

	Phones []string // Only OwnerPhone sets it: the numbers, whether or not their holders agree.
}

var (
	relativeDate = regexp.MustCompile(`[今明后昨]天|[本下]周|今明两[天日]|[今明昨](?:[日早晨晚夜]|[上中下]午)`)
	// noDate matches phrases that look like a relative date, such as 明日 or 明晚, but are not: 注明日期, 楼道照明晚上关闭. They are left
	// out when a notice is checked for relative dates.
	noDate = regexp.MustCompile(`[注写标载列证声照文透清]明|说明[日早晨晚夜上中下]|明日期|今日头条`)
)

// templateBlank matches a placeholder that the console's templates leave for the writer to fill in, such as 【请填写：停水原因】.
var templateBlank = regexp.MustCompile(`【请(填写|选择)：[^【】\n]*】`)

// refuseBlanks returns a field error if the title or the body still has a template's blank.
func refuseBlanks(title, body string) error {
	if blank := templateBlank.FindString(title); blank != "" {
		return fault.InvalidField("body.title", "标题中还有待填写的地方："+blank)
	}
	if blank := templateBlank.FindString(body); blank != "" {
		return fault.InvalidField("body.body", "正文中还有待填写的地方："+blank)
	}
	return nil
}

// CheckText returns the warnings about a notice's title and body. None of them forbids publishing.
func CheckText(title, body string) ([]Warning, error) {
	var out []Warning
	if text := title + "\n" + body; roster.MaskNumbersIn(text) != text {
		out = append(out, Warning{Code: "id_number", Message: "文中有完整的身份证号码，请删去。居民的手机和张贴的打印件上会遮住号码，图片和 PDF 里的不会"})
	}
	missing, err := document.MissingWarning("标题或正文", title+body)
	if err != nil {
		return nil, err
	}
	if missing != "" {
		out = append(out, Warning{Code: "glyph_missing", Message: missing})
	}
	if word := relativeDate.FindString(noDate.ReplaceAllString(title+"\n"+body, " ")); word != "" {
		out = append(out, Warning{Code: "relative_date", Message: "文中有“" + word + "”，居民在其他日期阅读时会误解，请写明年月日"})
	}
	if slices.ContainsFunc(document.ParseText(body), func(b document.Block) bool { return b.WideTable }) {
		out = append(out, Warning{Code: "table_too_wide",
			Message: fmt.Sprintf("表格超过 %d 列，将按普通文字显示。请拆分表格，或作为附件上传", document.MaxTableColumns)})
	}
	return out, nil
}

// CheckTime returns warnings if the works, outage or meeting that a notice announces are already over at publication,
// or if the notice's text seems to name a different time (see findOtherTime).
func CheckTime(n *model.Notice, now time.Time) []Warning {
	if n.HappensFrom == nil {
		return nil
	}
	published := *cmp.Or(n.PublishedAt, &now)
	isOver := quantity.DateOf(*n.HappensFrom) < quantity.DateOf(published)
	if end := n.HappeningEnd(); end != nil {
		isOver = !end.After(published)
	}
	out := warnOfOtherTimes(n, quantity.DateOf(published))
	if !isOver {
		return out
	}
	return append(out,
		Warning{Code: "time_past", Message: "所填时间（" + quantity.InstantWords(*n.HappensFrom) + "起）已经过去，居民的首页不会提醒。请核对年份和日期"})
}

// longestBody is the maximum length, in characters, of a notice's body as staff enter it.
const longestBody = 20000

// TidyBody returns a notice's body in the form in which it is stored. Pasted rows become a table, unless that would
// make the body too long.
func TidyBody(typed string) string {
	if tidy := document.TidyText(typed); utf8.RuneCountInString(tidy) <= longestBody {
		return tidy
	}
	return typed
}
