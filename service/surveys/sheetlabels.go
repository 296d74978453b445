package surveys

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"gongdi/model/rule/opinion"
	rule "gongdi/model/rule/roster"
)

// Tick boxes and numerals in the text of a questionnaire that was typed for paper. Gongdi adds numbers, boxes and
// limits itself.

const (
	tickBoxes = "□☐▢◻○◯"
	numerals  = `0-9０-９一二两三四五六七八九十`
)

var (
	typedNumber = regexp.MustCompile(`^(?:[(（QqＱ]?[` + numerals + `]{1,3}\s*[、.．)）]|第[` + numerals + `]{1,3}题[、.．:：]?|` +
		`[Qq]\d{1,3}[\s:：]|[①-⑳])[\s\p{Zs}]*`)
	beginsWithFigure  = regexp.MustCompile(`^[` + numerals + `]`)
	beginsWithDecimal = regexp.MustCompile(`^\d+[.．]\d{1,3}(\D|$)`)
	typedLimit        = regexp.MustCompile(`(最多|至多|不超过|限|最少|至少)(?:只?可以?|只?能|要)?(?:勾?选择?)?\s*([` + numerals +
		`]{1,3})\s*[项个条种]`)
	otherLimit  = regexp.MustCompile(`选[择出]?\s*[` + numerals + `]|[` + numerals + `]\s*项`)
	typedRemark = regexp.MustCompile(`\s*[(（【](?:可?多选题?|[，,、；;\s]|` + typedLimit.String() + `)+[)）】]`)
)

func trimTickBox(label string) string { return cmp.Or(strings.Trim(label, tickBoxes+" 　"), label) }

// dropTypedNumbers removes the typed number before each question. A number followed by another numeral, as in 1、2栋, is
// treated as part of the wording unless the whole questionnaire is numbered. Even then, a decimal such as 1.5米 is
// usually kept.
func (r *sheetReader) dropTypedNumbers() {
	isNumbered := isNumberedThroughout(r.questions)
	for i := range r.questions {
		label := &r.questions[i].Label
		if r.questions[i].Matrix != "" {
			label = &r.questions[i].Matrix
		}
		rest := typedNumber.ReplaceAllString(*label, "")
		if rest != "" && (isNumbered && !beginsWithDecimal.MatchString(*label) || !beginsWithFigure.MatchString(rest)) {
			r.isRenumbered = r.isRenumbered || !isNumbered && rest != *label
			*label = rest
		}
	}
}

func isNumberedThroughout(questions []opinion.Question) bool {
	count := 0
	for i := 0; i < len(questions); i += len(opinion.BlockAt(questions, i)) {
		count++
		typed := typedNumber.FindString(cmp.Or(questions[i].Matrix, questions[i].Label))
		if rule.Digits(strings.Trim(rule.Fold(typed), "q(第题、.):")) != strconv.Itoa(count) {
			return false
		}
	}
	return count > 1
}

// readTypedLimits sets the minimum and maximum number of choices from phrases such as 最多选2项 in a question's text.
func (r *sheetReader) readTypedLimits(q *opinion.Question, p *questionPlace) {
	location := cellLocation(p.sheet, p.at[labelColumn][0], p.row)
	limits := typedLimit.FindAllStringSubmatch(q.Label, -1)
	if len(limits) == 0 && q.Most == 0 && otherLimit.MatchString(q.Label) {
		r.warn(location, "题目似乎限定了项数，但“"+heads[mostColumn].Name+"”一栏没有填，居民可以全选")
	}
	for _, limit := range limits {
		bound := &q.Most
		if strings.HasSuffix(limit[1], "少") {
			bound = &q.Least
		}
		n, err := strconv.Atoi(rule.Digits(limit[2]))
		if err != nil || n > len(q.Options) || *bound != 0 && *bound != n {
			r.warn(location, quoteCell(limit[0])+"与选项数或所填的项数不符，没有采用")
			return
		}
		*bound = n
	}
	q.Label = cmp.Or(typedRemark.ReplaceAllString(q.Label, ""), q.Label)
}

// warnOfUngraded warns of a single-choice question whose options look like satisfaction grades, since it yields no
// satisfaction rate.
func (r *sheetReader) warnOfUngraded(q *opinion.Question, p *questionPlace) {
	_, err := opinion.ReadGrades(q.Options)
	namesIt := func(o opinion.Option) bool { return strings.Contains(o.Label, "满意") }
	if slices.ContainsFunc(q.Options, namesIt) || err == nil && strings.Contains(q.Title(), "满意") {
		r.warn(cellLocation(p.sheet, p.at[typeColumn][0], p.row), "单选题不计算满意率；要计算，请把题型改为“满意度”")
	}
}

// tidyLabels removes from the imported questions the text that is meant for paper, such as question numbers and limits
// on how many options to tick. It must run after the display conditions are read, because a condition may refer to a
// question by its original text.
func (r *sheetReader) tidyLabels() {
	r.dropTypedNumbers()
	for i := range r.questions {
		q := &r.questions[i]
		if q.Type == opinion.Multiple || q.Type == opinion.Ranking {
			r.readTypedLimits(q, &r.places[i])
		}
		if q.Type == opinion.Single {
			r.warnOfUngraded(q, &r.places[i])
		}
		r.readInstructions(i)
	}
	opinion.MarkUnknownOptions(r.questions)
}
