// Package opinion holds the rules of surveys (意愿调查、满意度调查): it validates questionnaires and answers, and computes
// statistics from the answers. It is pure and reads no clock.
package opinion

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Type is the type of a survey question.
type Type string

// The types of question in a survey's questionnaire.
const (
	Single       Type = "single"       // 单选
	Multiple     Type = "multiple"     // 多选, with a minimum and a maximum number of choices
	Satisfaction Type = "satisfaction" // five grades, or fewer
	Scale        Type = "scale"        // whole numbers from Min to Max
	Ranking      Type = "ranking"      // options in order of preference; not all need be ranked
	Number       Type = "number"
	Text         Type = "text"
	YesNo        Type = "yesno"
)

// Unknown is the built-in answer "don't know" (不清楚). It is counted separately from a question's choices, unless the
// question has its own such option (Question.UnknownOption).
const Unknown = "unknown"

// Option is one choice of a survey question.
type Option struct {
	Code      string `json:"code"`
	Label     string `json:"label"`
	Exclusive bool   `json:"exclusive,omitempty" doc:"for a multiple or ranking question: true if the option cannot be chosen together with another"`
}

// Grades are the five satisfaction grades with their default Chinese labels, best first.
var Grades = []Option{
	{Code: "very_satisfied", Label: "非常满意"}, {Code: "satisfied", Label: "满意"}, {Code: "fairly", Label: "基本满意"},
	{Code: "dissatisfied", Label: "不满意"}, {Code: "very_dissatisfied", Label: "非常不满意"},
}

// FourGrades is the value of Question.Grades for a satisfaction question that offers four of the five grades. The
// question's Options may name which four; otherwise the worst grade is left out.
const FourGrades = 4

// FewestGrades is the minimum number of grades that a satisfaction question may offer, such as 满意 and 不满意.
const FewestGrades = 2

// Weights are the points of each grade for the satisfaction score (满意度得分), in the order of Grades.
var Weights = []int64{100, 80, 60, 40, 20}

// Question is one survey question, as it is sent, stored and shown. Least and Most are 0 for no limit. A sensitive
// question needs separate consent (PIPL arts 28, 29).
type Question struct {
	Code      string     `json:"code"`
	Type      Type       `json:"type" enum:"@question_type"`
	Label     string     `json:"label"`
	Section   string     `json:"section,omitempty"`
	Required  bool       `json:"required,omitempty"`
	Options   []Option   `json:"options,omitempty"`
	ShowIf    *Condition `json:"show_if,omitempty"`
	Least     int        `json:"least,omitempty" minimum:"0" maximum:"1000" doc:"for a multiple or ranking question: the minimum number of options to choose"`
	Most      int        `json:"most,omitempty" minimum:"0" maximum:"1000"`
	Min       *Decimal   `json:"min,omitempty" doc:"for a number or scale question: the lowest value allowed; a scale runs from 0 to 10 by default"`
	Max       *Decimal   `json:"max,omitempty"`
	Unit      string     `json:"unit,omitempty"`
	Sensitive bool       `json:"sensitive,omitempty" doc:"true if the question asks for sensitive data, such as age, disability or 低保; it must be optional, and answering it needs a separate consent tick"`
	Wish      bool       `json:"wish,omitempty" doc:"true if the question's options are kinds of renewal work (改造内容)"`
	Consent   bool       `json:"consent,omitempty" doc:"true if the question asks whether the home agrees to the renewal, which counts as the estate's willingness. A household survey may have one such question, of type yesno, or single with the option agree"`
	Overall   *bool      `json:"overall,omitempty" doc:"true for the one satisfaction question that rates the renewal as a whole"`
	Grades    int        `json:"grades,omitempty" doc:"for a satisfaction question: the number of grades, 2 to 5 (default 5); with 2 or 3, options must list the grades; 4 without options offers the best four"`
	Matrix    string     `json:"matrix,omitempty" doc:"the stem (题干) of a matrix; consecutive questions with the same stem are the matrix's rows"`
	Inline    bool       `json:"inline,omitempty" doc:"true if this text question is the blank after an option, such as 其他, of the previous question; show_if names that option"`

	UnknownOption string `json:"unknown_option,omitempty" doc:"set by the server: the code of the question's own 不清楚 option; the built-in answer unknown is then not offered, and is counted as this option"`
}

// InvalidField is a validation error with its location.
type InvalidField struct {
	Location, Message string
	Allowed           []string // the valid codes, if an invalid one was given
}

// Limits of a questionnaire.
const (
	MostQuestions        = 100
	MostOptions          = 60
	MostConditionAnswers = widestScale + 2 // every value of the widest scale, and 不清楚
	widestScale          = 100
	longestCode          = 32
	longestLabel         = 200
)

// Check validates a questionnaire and returns the errors, located under prefix, such as "body.questions". A question
// may depend only on an earlier question and on a possible answer to it, so there are no cycles and no unreachable
// questions.
func Check(questions []Question, prefix string) []InvalidField {
	c := checker{prefix: prefix, at: map[string]int{}}
	switch {
	case len(questions) == 0:
		c.addFinding("", "请至少设置一道题")
	case len(questions) > MostQuestions:
		c.addFinding("", fmt.Sprintf("最多 %d 道题", MostQuestions))
	}
	for i, q := range questions {
		if _, again := c.at[q.Code]; !again {
			c.at[q.Code] = i
		}
	}
	for i := range questions {
		c.checkQuestion(questions, i)
	}
	return c.findings
}

type checker struct {
	prefix   string
	at       map[string]int // the index of the first question with each code
	findings []InvalidField
}

func (c *checker) addFinding(place, message string) {
	c.findings = append(c.findings, InvalidField{Location: c.prefix + place, Message: message})
}

func (c *checker) checkQuestion(all []Question, i int) {
	q, place := &all[i], fmt.Sprintf("[%d]", i)
	c.checkCode(place+".code", q.Code)
	if first := c.at[q.Code]; first != i {
		c.addFinding(place+".code", fmt.Sprintf("与第 %d 题的编码重复", first+1))
	}
	c.checkLabel(place+".label", q.Label)
	if utf8.RuneCountInString(q.Section) > longestLabel || utf8.RuneCountInString(q.Unit) > longestCode {
		c.addFinding(place+".section", "分组或单位的名称过长")
	}
	if strings.ContainsFunc(q.Section+q.Unit, isUnprintable) {
		c.addFinding(place+".section", "不能含有不可见字符")
	}
	switch q.Type {
	case Single, Multiple, Ranking:
		c.checkOptions(place, q)
	case Satisfaction:
		c.checkGrades(place, q)
	case Scale, Number, Text, YesNo:
		if len(q.Options) > 0 {
			c.addFinding(place+".options", "这种题型没有选项")
		}
	default:
		c.addFinding(place+".type", "没有这种题型；可以用单选、多选、满意度、打分、排序、数字、文字、是否")
	}
	c.checkLimits(place, q)
	if q.Sensitive && q.Required {
		c.addFinding(place+".required", "涉及敏感个人信息的题不能设为必答")
	}
	if q.Wish && q.Type != Multiple && q.Type != Ranking {
		c.addFinding(place+".wish", "改造内容应为多选题或排序题")
	}
	if q.ShowIf != nil {
		c.checkCondition(all, i)
	}
	if q.Grades != 0 && (q.Type != Satisfaction || q.Grades != len(q.gradeOptions())) {
		c.addFinding(place+".grades", "只有满意度题分级，为两到五级；两级、三级的请列出各级选项")
	}
	if j := slices.IndexFunc(q.Options, func(o Option) bool { return o.Exclusive }); j >= 0 &&
		q.Type != Multiple && q.Type != Ranking {
		c.addFinding(fmt.Sprintf("%s.options[%d].exclusive", place, j), "只有多选题和排序题有排他选项")
	}
	if q.Matrix != "" {
		c.checkMatrixRow(all, i)
	}
	if q.Inline {
		c.checkLine(all, i)
	}
	if q.Consent {
		c.checkConsent(all, i)
	}
	if q.IsOverall() {
		c.checkOverall(all, i)
	}
}

func (c *checker) checkCode(place, code string) {
	switch {
	case code == "":
		c.addFinding(place, "请填写编码")
	case utf8.RuneCountInString(code) > longestCode:
		c.addFinding(place, fmt.Sprintf("编码最长 %d 个字符", longestCode))
	case strings.ContainsFunc(code, func(r rune) bool {
		return unicode.IsSpace(r) || !unicode.IsPrint(r) ||
			r == utf8.RuneError
	}):
		c.addFinding(place, "编码不能含有空格或不可见字符")
	}
}

// isUnprintable reports whether r is a control character other than a line break or tab. Fonts and workbooks cannot
// handle these.
func isUnprintable(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\r' && r != '\t' }

func (c *checker) checkLabel(place, label string) {
	switch {
	case strings.TrimSpace(label) == "":
		c.addFinding(place, "请填写文字")
	case utf8.RuneCountInString(label) > longestLabel:
		c.addFinding(place, fmt.Sprintf("最长 %d 个字", longestLabel))
	case strings.ContainsFunc(label, isUnprintable):
		c.addFinding(place, "不能含有不可见字符")
	}
}

func (c *checker) checkOptions(place string, q *Question) {
	least := 2
	if q.Type == Multiple {
		least = 1
	}
	switch {
	case len(q.Options) < least:
		c.addFinding(place+".options", fmt.Sprintf("至少 %d 个选项", least))
	case len(q.Options) > MostOptions:
		c.addFinding(place+".options", fmt.Sprintf("最多 %d 个选项", MostOptions))
	}
	seen := map[string]bool{}
	for j, o := range q.Options {
		at := fmt.Sprintf("%s.options[%d]", place, j)
		c.checkCode(at+".code", o.Code)
		c.checkLabel(at+".label", o.Label)
		switch {
		case o.Code == Unknown:
			c.addFinding(at+".code", "“不清楚”是每道题都有的回答，不必列为选项")
		case seen[o.Code]:
			c.addFinding(at+".code", "选项编码重复")
		}
		seen[o.Code] = true
	}
}

// checkGrades validates the options of a satisfaction question, which may list some or all of the grades with custom
// labels.
func (c *checker) checkGrades(place string, q *Question) {
	seen, offered := map[string]bool{}, q.gradeOptions()
	for j, o := range q.Options {
		at := fmt.Sprintf("%s.options[%d]", place, j)
		c.checkLabel(at+".label", o.Label)
		switch {
		case o.Code != Unknown && !hasOption(Grades, o.Code):
			c.addFinding(at+".code", "满意度题的选项是固定的五级")
		case o.Code != Unknown && !hasOption(offered, o.Code):
			c.addFinding(at+".code", "四级满意度题请正好列出四个选项，或者不列选项")
		case seen[o.Code]:
			c.addFinding(at+".code", "选项编码重复")
		}
		seen[o.Code] = true
	}
}

func (c *checker) checkLimits(place string, q *Question) {
	several := q.Type == Multiple || q.Type == Ranking
	combinable := slices.DeleteFunc(slices.Clone(q.Options), func(o Option) bool { return o.Exclusive })
	switch {
	case !several && (q.Least != 0 || q.Most != 0):
		c.addFinding(place+".most", "只有多选题和排序题有最少、最多项数")
	case q.Least < 0 || q.Least > len(q.Options):
		c.addFinding(place+".least", "最少项数应在选项数之内")
	case q.Least > max(len(combinable), 1):
		c.addFinding(place+".least", "最少项数不能多于排他选项以外的选项数")
	case q.Most < 0 || q.Most > len(q.Options) || q.Most > 0 && q.Most < q.Least:
		c.addFinding(place+".most", "最多项数应在最少项数与选项数之间")
	}
	switch {
	case q.Type == Scale && q.Unit == "":
		c.checkScale(place, q)
	case q.Type != Number && (q.Min != nil || q.Max != nil || q.Unit != ""):
		c.addFinding(place+".min", "只有数字题有单位，只有数字题和打分题有范围")
	case q.Min != nil && *q.Min == NoDecimal:
		c.addFinding(place+".min", "请填写数字，最多四位小数")
	case q.Max != nil && *q.Max == NoDecimal:
		c.addFinding(place+".max", "请填写数字，最多四位小数")
	case q.Min != nil && q.Max != nil && *q.Min > *q.Max:
		c.addFinding(place+".max", "最大值不能小于最小值")
	}
}

func (c *checker) checkScale(place string, q *Question) {
	switch low, high := q.ScaleBounds(); {
	case low%DecimalUnit != 0:
		c.addFinding(place+".min", "最低分应为整数")
	case high%DecimalUnit != 0:
		c.addFinding(place+".max", "最高分应为整数")
	case high <= low:
		c.addFinding(place+".max", "最高分应大于最低分；不填时为 0 到 10 分")
	case high-low > widestScale*DecimalUnit:
		c.addFinding(place+".max", fmt.Sprintf("最高分与最低分最多相差 %d 分", widestScale))
	}
}

// ScaleBounds returns the lowest and the highest value of a scale question; the default is 0 to 10.
func (q *Question) ScaleBounds() (low, high Decimal) {
	high = 10 * DecimalUnit
	if q.Min != nil {
		low = *q.Min
	}
	if q.Max != nil {
		high = *q.Max
	}
	return low, high
}

func (c *checker) checkCondition(all []Question, i int) {
	q, place := &all[i], fmt.Sprintf("[%d].show_if", i)
	j, known := c.at[q.ShowIf.Question]
	switch {
	case !known:
		c.addFinding(place+".question", "没有这道题")
	case j == i:
		c.addFinding(place+".question", "显示条件不能是本题自己")
	case j > i:
		c.addFinding(place+".question", "显示条件只能是前面的题，不能循环")
	case all[j].Type == Text:
		c.addFinding(place+".question", "文字题不能作为显示条件")
	case len(q.ShowIf.AnyOf) > MostConditionAnswers:
		c.addFinding(place+".equals", fmt.Sprintf("显示条件最多 %d 个答案", MostConditionAnswers))
	case q.ShowIf.CanBeMet(&all[j]):
	case len(q.ShowIf.AnyOf) > 1:
		c.addFinding(place+".equals", "显示条件里有前面的题没有的答案")
	default:
		c.addFinding(place+".equals", "前面的题没有这个答案，本题永远不会显示")
	}
}

// canMeetCondition reports whether a respondent can give the answer v to the survey question q, so that a later
// question may be shown on that condition. For a multiple-choice or ranking question, v is a single choice.
func canMeetCondition(q *Question, v Value) bool {
	if q.Type == Multiple || q.Type == Ranking {
		return v.Kind == Word && (v.Text == Unknown || hasOption(q.Options, v.Text))
	}
	return whyRefused(q, v) == ""
}

func hasOption(options []Option, code string) bool {
	return slices.ContainsFunc(options, func(o Option) bool { return o.Code == code })
}

// Choices returns the options under which the question's answers are counted, including the implicit ones of
// satisfaction, yes/no and scale questions.
func (q *Question) Choices() []Option {
	switch q.Type {
	case Satisfaction:
		return q.gradeOptions()
	case YesNo:
		return []Option{{Code: "true", Label: "是"}, {Code: "false", Label: "否"}}
	case Scale:
		out := make([]Option, 0, MostColumns)
		for n, high := q.ScaleBounds(); n <= high && len(out) <= widestScale; n += DecimalUnit {
			mark := strconv.FormatInt(int64(n/DecimalUnit), 10)
			out = append(out, Option{Code: mark, Label: mark})
		}
		return out
	default:
		return q.Options
	}
}

// FormatAnswer returns an answer as display text, using the labels of the question's options.
func FormatAnswer(q *Question, v Value) string {
	codes := v.Codes
	switch v.Kind {
	case List:
	case Flag:
		codes = []string{strconv.FormatBool(v.Yes)}
	case Numeral:
		return v.Number.String() + q.Unit
	case Word, Other:
		codes = []string{v.Text}
	}
	said := make([]string, 0, len(codes))
	for _, code := range codes {
		label := code
		for _, o := range append(q.Choices(), Option{Code: Unknown, Label: "不清楚"}) {
			if o.Code == code {
				label = o.Label
			}
		}
		said = append(said, label)
	}
	return strings.Join(said, "、")
}

// gradeOptions returns the grades that a satisfaction question offers, with its custom labels.
func (q *Question) gradeOptions() []Option {
	out := slices.Clone(Grades)
	if q.HasFewerGrades() {
		out = q.namedGrades()
		if len(out) != q.Grades {
			out = slices.Clone(Grades[:FourGrades])
		}
	}
	for i := range out {
		for _, o := range q.Options {
			if o.Code == out[i].Code {
				out[i].Label = o.Label
			}
		}
	}
	return out
}
