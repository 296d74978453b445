package opinion

import (
	"fmt"
	"slices"
	"strconv"
)

// A matrix row and the fill-in blank after 其他 are ordinary questions, so they are answered, stored, counted and erased
// like any other. Only their presentation differs.

// MostColumns is how many choices fit across a page: in a matrix, or as the boxes of a scale.
const MostColumns = 11

// IsWideScale reports whether a scale question has too many values to print a box for each.
func (q *Question) IsWideScale() bool {
	low, high := q.ScaleBounds()
	return q.Type == Scale && high-low >= MostColumns*DecimalUnit
}

// Title returns the question's label for standalone display. For a matrix row it begins with the matrix's shared
// question text.
func (q *Question) Title() string {
	if q.Matrix == "" {
		return q.Label
	}
	return q.Matrix + "（" + q.Label + "）"
}

// continuesBlock reports whether question i is presented together with the one before it.
func continuesBlock(questions []Question, i int) bool {
	q := &questions[i]
	return i > 0 && (q.Inline || q.Matrix != "" && q.Matrix == questions[i-1].Matrix)
}

// BlockAt returns question i and the questions displayed with it: its fill-in blank, or the further rows of its matrix.
func BlockAt(questions []Question, i int) []Question {
	end := i + 1
	for end < len(questions) && continuesBlock(questions, end) {
		end++
	}
	return questions[i:end]
}

// Numbers returns each question's printed number: "3", or "3.2" for a matrix row. A fill-in blank shares its question's
// number.
func Numbers(questions []Question) []string {
	numbers, block, first := make([]string, len(questions)), 0, 0
	for i := range questions {
		if !continuesBlock(questions, i) {
			block, first = block+1, i
		}
		numbers[i] = strconv.Itoa(block)
		if questions[i].Matrix != "" {
			numbers[i] += "." + strconv.Itoa(i-first+1)
		}
	}
	return numbers
}

func (c *checker) checkMatrixRow(all []Question, i int) {
	q, place := &all[i], fmt.Sprintf("[%d].matrix", i)
	c.checkLabel(place, q.Matrix)
	switch {
	case !slices.Contains([]Type{Satisfaction, Scale, Single, YesNo}, q.Type):
		c.addFinding(place, "矩阵题只能是满意度、打分、单选或是否题")
	case len(q.Choices()) > MostColumns:
		c.addFinding(place, fmt.Sprintf("矩阵题最多 %d 个选项或分值", MostColumns))
	case q.Sensitive:
		c.addFinding(place, "涉及敏感个人信息的题须单独同意，不能放在矩阵里")
	case !continuesBlock(all, i):
	case q.Type != all[i-1].Type || !slices.Equal(q.Choices(), all[i-1].Choices()):
		c.addFinding(place, "同一矩阵各行的题型和选项应相同")
	case q.Required != all[i-1].Required || q.Section != all[i-1].Section ||
		!q.ShowIf.implies(all[i-1].ShowIf) || !all[i-1].ShowIf.implies(q.ShowIf):
		c.addFinding(place, "同一矩阵各行的分组、必答和显示条件应相同")
	}
}

func (c *checker) checkLine(all []Question, i int) {
	q, place := &all[i], fmt.Sprintf("[%d].inline", i)
	switch {
	case q.Type != Text:
		c.addFinding(place, "选项后的填空应为文字题")
	case i == 0 || len(all[i-1].Options) == 0 || all[i-1].Type == Satisfaction || all[i-1].Matrix != "":
		c.addFinding(place, "选项后的填空应紧跟在单选、多选或排序题之后，不能用于矩阵")
	case q.ShowIf == nil || q.ShowIf.Question != all[i-1].Code || !hasOption(all[i-1].Options, q.ShowIf.Equals.Text):
		c.addFinding(place, "请在显示条件里写明填空跟在上一题的哪一个选项后")
	case q.Sensitive:
		c.addFinding(place, "填空随上一题一并同意，请把上一题设为敏感信息")
	}
}
