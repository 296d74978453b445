package surveys

import (
	"cmp"
	"errors"
	"io"
	"slices"
	"strconv"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/workbook"
	"gongdi/model"
	"gongdi/model/rule/opinion"
	"gongdi/service/document"
)

// Errors for the import of a questionnaire from a workbook.
var (
	ErrNoHeader = fault.New(fault.Invalid, "questionnaire_no_header",
		"没有找到表头：请保留一行列名，至少有“题型”和“题目”"+workbook.AdviceForNoHeader)
	ErrBadSheet  = fault.New(fault.Invalid, "questionnaire_has_errors", "问卷表格有误，没有导入；请按列出的位置修改")
	errReadBreak = errors.New("the rest of the sheet is not needed")
)

// column identifies the meaning of a column in a questionnaire's workbook.
type column int

const (
	sectionColumn column = iota
	codeColumn
	typeColumn
	labelColumn
	requiredColumn
	optionCodeColumn
	optionColumn
	leastColumn
	mostColumn
	minColumn
	maxColumn
	unitColumn
	ifColumn
	equalsColumn
	sensitiveColumn
	wishColumn
	matrixColumn
	exclusiveColumn
	consentColumn
	overallColumn
	columns
)

var heads = [columns]document.Head{
	sectionColumn: {Name: "分组", Width: 14}, codeColumn: {Name: "题号", Width: 14}, typeColumn: {Name: "题型", Width: 10},
	labelColumn:    {Name: "题目", Width: 46},
	requiredColumn: {Name: "必答", Width: 7}, optionCodeColumn: {Name: "选项编码", Width: 16},
	optionColumn: {Name: "选项", Width: 30},
	leastColumn:  {Name: "最少选几项", Width: 11}, mostColumn: {Name: "最多选几项", Width: 11}, minColumn: {Name: "最小值", Width: 9},
	maxColumn:  {Name: "最大值", Width: 9},
	unitColumn: {Name: "单位", Width: 8}, ifColumn: {Name: "显示条件：题号", Width: 15}, equalsColumn: {Name: "显示条件：答案", Width: 15},
	sensitiveColumn: {Name: "敏感信息", Width: 9}, wishColumn: {Name: "改造内容", Width: 9},
	matrixColumn: {Name: "矩阵题干", Width: 30}, exclusiveColumn: {Name: "排他选项", Width: 9},
	consentColumn: {Name: "改造意愿题", Width: 11}, overallColumn: {Name: "总体评价题", Width: 11},
}

var typeWords = map[opinion.Type]string{
	opinion.Single: "单选", opinion.Multiple: "多选", opinion.Satisfaction: "满意度", opinion.Scale: "打分",
	opinion.Ranking: "排序", opinion.Number: "数字", opinion.Text: "文字", opinion.YesNo: "是否",
}

// lineWord is the workbook's name for the question type of a fill-in blank after an option, usually "other" (其他).
const lineWord = "其他填空"

var notes = []string{
	"一、一道题占一行；有选项的，第一个选项写在同一行，其余选项写在下面各行，每行一个，题号、题型和题目不再填写。",
	"二、题型为：单选、多选、满意度（五级，选项不必填写）、四级满意度、打分、排序、数字、文字、是否、其他填空。“不清楚”是每道题都有的回答，不必列为选项。",
	"三、题号和选项编码用于统计，可以不填，系统自动编为 q1、q2……和 o1、o2……；同一问卷内题号不能重复，同一题内选项编码不能重复。",
	"四、必答、敏感信息、改造内容三列填“是”或留空。年龄、残疾、低保等填敏感信息，不能设为必答，填写时须单独勾选同意。",
	"五、最少、最多选几项用于多选题和排序题；最小值、最大值用于数字题和打分题（不填为 0—10 分）；单位用于数字题。",
	"六、只对前面某题答了某个答案的人显示的题，填写显示条件：题号是前面那道题的题号，答案是它的选项或选项编码、是或否、数字，或者“不清楚”。几个答案有一个就显示的，用分号隔开，如“不满意；非常不满意”。",
	"七、四级满意度的选项不填时为非常满意、满意、基本满意、不满意；要用别的两到五级，题型填满意度并写出各级，系统按文字定级，与先后无关。“不了解”不计入分母。",
	"八、矩阵题：每个评价项目写成一道题，上下相连，矩阵题干都填同一句话；题型、选项、必答和显示条件只需填在第一道。",
	"九、“都不需要”这类不能与别的同选的选项，在它那一行的排他选项填“是”。",
	"十、“其他”后面要留横线的，紧接着加一道题，题型填“其他填空”，题目如“请写明”；横线跟在别的选项后的，用显示条件指明。",
	"十一、问住户是否同意改造的那道题，在改造意愿题填“是”，结果才计入小区的改造意愿。它应为是否题，或者有“同意”选项的单选题（不能另有“非常同意”等）；一份问卷只能有一道。",
	"十二、问对改造总体是否满意的那道满意度题，在总体评价题填“是”，小区的满意率就按它计算；一份问卷只能有一道。都不填的，发布时按题目的文字认定；填“否”的不认定。",
	"十三、请不要改动列名；列的先后可以调整。导入只替换草稿的题目，有一处错误就不导入。",
}

// WriteQuestionnaire writes questions to w as a workbook in the layout that ReadQuestionnaire imports.
func WriteQuestionnaire(w io.Writer, questions []opinion.Question, from model.Provenance) error {
	var rows [][]string
	for i := range questions {
		first := len(rows)
		rows = append(rows, questionRow(&questions[i]))
		for j, o := range questions[i].Options {
			if j > 0 {
				rows = append(rows, make([]string, columns))
			}
			rows[first+j][optionCodeColumn], rows[first+j][optionColumn] = o.Code, o.Label
			if o.Exclusive {
				rows[first+j][exclusiveColumn] = "是"
			}
		}
	}
	return document.WriteQuestionnaire(w, heads[:], rows, notes, from)
}

func questionRow(q *opinion.Question) []string {
	row := make([]string, columns)
	row[sectionColumn], row[codeColumn], row[typeColumn], row[labelColumn], row[unitColumn] = q.Section, q.Code,
		typeWord(q), q.Label, q.Unit
	row[matrixColumn] = q.Matrix
	if q.Overall != nil {
		row[overallColumn] = valueText(opinion.Value{Kind: opinion.Flag, Yes: *q.Overall})
	}
	for at, yes := range map[column]bool{
		requiredColumn: q.Required, sensitiveColumn: q.Sensitive, wishColumn: q.Wish, consentColumn: q.Consent,
	} {
		if yes {
			row[at] = "是"
		}
	}
	for at, n := range map[column]int{leastColumn: q.Least, mostColumn: q.Most} {
		if n != 0 {
			row[at] = strconv.Itoa(n)
		}
	}
	for at, limit := range map[column]*opinion.Decimal{minColumn: q.Min, maxColumn: q.Max} {
		if limit != nil {
			row[at] = limit.String()
		}
	}
	if q.ShowIf != nil {
		answers := slicex.Map(q.ShowIf.Answers(), valueText)
		row[ifColumn], row[equalsColumn] = q.ShowIf.Question, strings.Join(answers, answerSeparator)
	}
	return row
}

// typeWord returns the Chinese name of a question's type.
func typeWord(q *opinion.Question) string {
	switch {
	case q.HasFewerGrades():
		return fewerGradesWords[q.Grades]
	case q.Inline:
		return lineWord
	}
	return cmp.Or(typeWords[q.Type], string(q.Type))
}

func valueText(v opinion.Value) string {
	switch v.Kind {
	case opinion.Flag:
		return map[bool]string{true: "是", false: "否"}[v.Yes]
	case opinion.Numeral:
		return v.Number.String()
	case opinion.Word, opinion.List, opinion.Other:
	}
	if v.Text == opinion.Unknown {
		return "不清楚"
	}
	return v.Text
}

// TemplateOf returns the built-in questionnaire with the given code.
func TemplateOf(code string) (Template, error) {
	all, err := Templates()
	if err != nil {
		return Template{}, err
	}
	i := slices.IndexFunc(all, func(t Template) bool { return t.Code == code })
	if i < 0 {
		return Template{}, fault.UnknownCode("query.code", "没有这份模板",
			slicex.Map(all, func(t Template) string { return t.Code }))
	}
	return all[i], nil
}
