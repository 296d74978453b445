package opinion

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"gongdi/internal/slicex"
)

// Answers maps question codes to the answers of one household or person.
type Answers map[string]Value

// LongestText is the maximum length of a free-text answer, in characters.
const LongestText = 500

// CheckAnswers validates a complete response to a survey, and returns the valid non-empty answers and the errors. It
// rejects an answer to an unknown or hidden question, an invalid value and a missing required answer. It also rejects
// an answer to a sensitive question unless the resident consented separately. ticked lists the codes of the questions
// with that consent, and may name only sensitive ones. Errors about answers are located under "body.answers".
func CheckAnswers(questions []Question, answers Answers, ticked []string) (Answers, []InvalidField) {
	findings := refuseUnasked(questions, answers)
	add := func(code, message string) {
		findings = append(findings, InvalidField{Location: "body.answers." + code, Message: message})
	}
	for i, code := range ticked {
		if j := slices.IndexFunc(questions, func(q Question) bool { return q.Code == code }); j < 0 ||
			!questions[j].Sensitive {
			findings = append(findings, InvalidField{Location: fmt.Sprintf("body.sensitive_consents[%d]", i),
				Message: "这道题不需要单独同意", Allowed: listSensitiveCodes(questions)})
		}
	}
	answers = foldUnknown(questions, answers)
	kept, shown := Answers{}, Shown(questions, answers)
	for i := range questions {
		q := &questions[i]
		v, given := answers[q.Code]
		given = given && !v.Empty()
		switch {
		case !shown[i] && given:
			add(q.Code, "根据前面的回答，这道题不应作答")
		case shown[i] && !given && q.Required:
			add(q.Code, "这道题必须回答")
		case !given:
		case whyRefused(q, v) != "":
			findings = append(findings, refuseValue(q, v))
		case q.Sensitive && !slices.Contains(ticked, q.Code):
			add(q.Code, "这道题涉及敏感个人信息，需要单独勾选同意")
		default:
			kept[q.Code] = v
		}
	}
	return kept, findings
}

// CheckDraftAnswers validates a draft response to a survey, and returns the valid non-empty answers and the errors.
// ticked lists the codes of the sensitive questions that the resident has separately consented to answer. It rejects an
// unknown question, an invalid value, and an answer to any other sensitive question. Missing answers, too few choices
// and answers to hidden questions are allowed.
func CheckDraftAnswers(questions []Question, answers Answers, ticked []string) (Answers, []InvalidField) {
	findings := refuseUnasked(questions, answers)
	kept := Answers{}
	for _, q := range questions {
		v, given := answers[q.Code]
		q.Least = 0
		switch {
		case !given || v.Empty():
		case whyRefused(&q, v) != "":
			findings = append(findings, refuseValue(&q, v))
		case q.Sensitive && !slices.Contains(ticked, q.Code):
			findings = append(findings, InvalidField{Location: "body.answers." + q.Code,
				Message: "这道题涉及敏感个人信息，需要单独勾选同意"})
		default:
			kept[q.Code] = v
		}
	}
	return kept, findings
}

func refuseUnasked(questions []Question, answers Answers) (findings []InvalidField) {
	asked := slicex.Map(questions, func(q Question) string { return q.Code })
	for _, code := range slices.Sorted(maps.Keys(answers)) {
		if !slices.Contains(asked, code) {
			findings = append(findings, InvalidField{Location: "body.answers." + truncateCode(code), Message: "没有这道题",
				Allowed: asked})
		}
	}
	return findings
}

// refuseValue returns the error for an invalid answer to q, with the codes of its options if it has any.
func refuseValue(q *Question, v Value) InvalidField {
	finding := InvalidField{Location: "body.answers." + q.Code, Message: whyRefused(q, v)}
	if slices.Contains([]Type{Single, Satisfaction, Multiple, Ranking}, q.Type) {
		finding.Allowed = slicex.Map(q.Choices(), func(o Option) string { return o.Code })
	}
	return finding
}

func listSensitiveCodes(questions []Question) []string {
	sensitive := slicex.Filter(questions, func(q Question) bool { return q.Sensitive })
	return slicex.Map(sensitive, func(q Question) string { return q.Code })
}

func truncateCode(code string) string {
	if r := []rune(code); len(r) > longestCode {
		return string(r[:longestCode]) + "…"
	}
	return code
}

// Shown returns, for each question, whether it is displayed given these answers.
func Shown(questions []Question, answers Answers) []bool {
	return markShown(make([]bool, len(questions)), questions, parentsOf(questions), answers)
}

func markShown(shown []bool, questions []Question, parents []int, answers Answers) []bool {
	for i := range questions {
		q := &questions[i]
		if q.ShowIf == nil {
			shown[i] = true
			continue
		}
		v, given := answers[q.ShowIf.Question]
		shown[i] = parents[i] != i && shown[parents[i]] && given && q.ShowIf.isMetBy(v)
	}
	return shown
}

// parentsOf returns, for each question, the index of the earlier question that it depends on, or its own index if there
// is none.
func parentsOf(questions []Question) []int {
	parents, at := make([]int, len(questions)), make(map[string]int, len(questions))
	for i := range questions {
		parents[i] = i
		if q := &questions[i]; q.ShowIf != nil {
			if j, earlier := at[q.ShowIf.Question]; earlier {
				parents[i] = j
			}
		}
		at[questions[i].Code] = i
	}
	return parents
}

func meetsCondition(v, wanted Value) bool {
	if v.Kind == List {
		return wanted.Kind == Word && slices.Contains(v.Codes, wanted.Text)
	}
	return v.Kind == wanted.Kind && v.Text == wanted.Text && v.Number == wanted.Number && v.Yes == wanted.Yes &&
		v.Kind != Other
}

// whyRefused returns the message that explains why v is not a valid answer to q, or "" if it is valid.
func whyRefused(q *Question, v Value) string {
	if v.isUnknown() && q.Type != Text {
		return ""
	}
	switch q.Type {
	case Single, Satisfaction:
		if v.Kind != Word || !hasOption(q.Choices(), v.Text) {
			return "请选择列出的一项"
		}
	case Multiple, Ranking:
		return wrongList(q, v)
	case Scale:
		low, high := q.ScaleBounds()
		if v.Kind != Numeral || v.Number < low || v.Number > high || v.Number%DecimalUnit != 0 {
			return fmt.Sprintf("请填写 %s 到 %s 的整数", low, high)
		}
	case Number:
		return wrongNumber(q, v)
	case YesNo:
		if v.Kind != Flag {
			return "请回答是或否"
		}
	case Text:
		if v.Kind != Word || utf8.RuneCountInString(v.Text) > LongestText {
			return fmt.Sprintf("请填写文字，最长 %d 字", LongestText)
		}
		if strings.ContainsFunc(v.Text, isUnprintable) {
			return "不能含有不可见字符"
		}
	}
	return ""
}

func wrongList(q *Question, v Value) string {
	if v.Kind != List {
		return "请选择列出的选项"
	}
	seen := map[string]bool{}
	for _, code := range v.Codes {
		if !hasOption(q.Options, code) {
			return "请选择列出的选项"
		}
		if seen[code] {
			return "同一选项不能重复"
		}
		seen[code] = true
	}
	exclusive := slices.IndexFunc(q.Options, func(o Option) bool { return o.Exclusive && seen[o.Code] })
	switch {
	case exclusive >= 0 && len(v.Codes) > 1:
		return "选了“" + q.Options[exclusive].Label + "”就不能再选别的"
	case exclusive < 0 && len(v.Codes) < q.Least:
		return fmt.Sprintf("至少选择 %d 项", q.Least)
	case q.Most > 0 && len(v.Codes) > q.Most:
		return fmt.Sprintf("最多选择 %d 项", q.Most)
	}
	return ""
}

func wrongNumber(q *Question, v Value) string {
	switch {
	case v.Kind != Numeral:
		return "请填写数字，最多四位小数"
	case q.Min != nil && v.Number < *q.Min:
		return "不能小于 " + q.Min.String()
	case q.Max != nil && v.Number > *q.Max:
		return "不能大于 " + q.Max.String()
	}
	return ""
}
