package notices

import (
	"fmt"
	"regexp"
	"slices"

	"gongdi/internal/fault"
	"gongdi/service/document"
)

// Warning says that something of a notice will not reach its reader as it was meant.
type Warning struct{ Code, Message string }

var relativeDate = regexp.MustCompile(`[今明后昨]天|[本下]周`)

// templateBlank is a place that the console's templates leave to the writer, such as 【请填写：停水原因】.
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
	missing, err := document.MissingWarning("标题或正文", title+body)
	if err != nil {
		return nil, err
	}
	if missing != "" {
		out = append(out, Warning{"glyph_missing", missing})
	}
	if word := relativeDate.FindString(title + "\n" + body); word != "" {
		out = append(out, Warning{"relative_date", "文中有“" + word + "”，居民在其他日期阅读时会误解，请写明年月日"})
	}
	if slices.ContainsFunc(document.ParseText(body), func(b document.Block) bool { return b.WideTable }) {
		out = append(out, Warning{"table_too_wide",
			fmt.Sprintf("表格超过 %d 列，将按普通文字显示。请拆分表格，或作为附件上传", document.MaxTableColumns)})
	}
	return out, nil
}
