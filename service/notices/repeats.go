package notices

import (
	"regexp"
	"strings"

	"gongdi/model"
)

var (
	officeLine = regexp.MustCompile(`^(发布单位：|发文单位：|落款：)?[\p{Han}\d]{0,30}` +
		`(社区|居民委员会|居委会|街道办?|办事处|人民政府|办公室)([（(].{1,2}[）)]|宣)?$`)
	closingDate = regexp.MustCompile(`((发布)?日期[：:])?([\d〇○零一二三四五六七八九]{4}年[\d一二三四五六七八九十元]{1,2}月` +
		`([\d一二三四五六七八九十]{1,3}[日号])?|\d{4}[-./]\d\d?[-./]\d\d?|\d\d?月\d\d?日)$`)
	request     = regexp.MustCompile(`请|联系|咨询|交到|感谢`)
	sentenceEnd = regexp.MustCompile(`[。！!\d]$|^特此`)
)

// listLines returns the non-empty lines of a text, without white space and without the heading mark #.
func listLines(text string) (lines []string) {
	for line := range strings.Lines(text) {
		if line = strings.TrimLeft(strings.Join(strings.Fields(line), ""), "#"); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// CheckRepeats warns of a title at the top of a notice's body, and of an issuer or date at its foot. Pages and
// printouts usually add these by themselves.
func CheckRepeats(n *model.Notice) (out []Warning) {
	lines := listLines(n.Body)
	title := strings.Join(listLines(n.Title), "")
	for count := 1; count < len(lines) && count <= 3; count++ {
		before, isTitle := strings.CutSuffix(strings.Join(lines[:count], ""), title)
		if isTitle && title != "" && (before == "" || officeLine.MatchString(before)) {
			out = append(out, Warning{Code: "repeats_title", Message: "正文开头重复了标题，会显示两次，请删去"})
			break
		}
	}
	issuer, date := findSignature(lines, n.Issuer)
	if issuer != "" {
		out = append(out, Warning{Code: "repeats_issuer", Message: "发布时会写上发布单位，正文里的“" + issuer + "”会重复，请删去"})
	}
	if date != "" {
		out = append(out, Warning{Code: "repeats_date", Message: "发布时会写上当天的日期，正文里的“" + date + "”会重复，请删去"})
	}
	return out
}

// findSignature returns the issuing office's name and the date at the foot of a notice's text (落款). A name alone or a
// date alone is recognised only on the last line. A name together with a date is also recognised earlier, because a
// list of attachments may follow. A date under a signer that is not an office is usually ignored.
func findSignature(lines []string, knownIssuer string) (issuer, date string) {
	for i := len(lines) - 1; i > 0; i-- {
		isLast := i == len(lines)-1
		date = closingDate.FindString(lines[i])
		issuer = strings.TrimSuffix(lines[i], date)
		before := lines[i-1]
		if issuer == "" && isLast && sentenceEnd.MatchString(before) {
			return "", date
		}
		if issuer == "" && i > 1 {
			issuer = before
			before = lines[i-2]
		}
		isOffice := issuer != "" && (issuer == knownIssuer || officeLine.MatchString(issuer) && !request.MatchString(issuer))
		if isOffice && (isLast || date != "") && !strings.HasSuffix(before, "：") {
			return issuer, date
		}
	}
	return "", ""
}
