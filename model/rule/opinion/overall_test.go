package opinion

import (
	"strings"
	"testing"
)

func TestTheQuestionAboutTheWholeRenewalIsMarked(t *testing.T) {
	for _, c := range []struct {
		title, labels string // a label may be stem/row; + says yes and - says no
		want          int
	}{
		{"问卷", "施工噪声 您对本次改造总体是否满意", 1},
		{"改造满意度调查", "施工噪声 整体评价", 1},
		{"食堂问卷", "总体是否满意", -1},
		{"改造满意度调查", "对改造是否满意", -1},
		{"改造问卷", "改造前总体如何 目前总体如何 对现状总体是否满意 改造之前整体如何", -1},
		{"改造前摸底", "总体是否满意", -1},
		{"小区现状调查", "对改造总体是否满意", 0},
		{"改造问卷", "绿化整体如何 改造后的道路整体如何 总体来说，您对改造是否满意", 2},
		{"问卷", "改造的各项总体如何/道路 改造的各项总体如何/总体", 1},
		{"改造问卷", "改造前的情况/总体", -1},
		{"问卷", "-对改造总体是否满意", -1},
		{"问卷", "-施工噪声 对改造总体是否满意", 1},
		{"问卷", "对改造总体是否满意 +施工噪声", 1},
	} {
		var questions []Question
		for label := range strings.FieldsSeq(c.labels) {
			q := Question{Type: Satisfaction, Label: strings.TrimLeft(label, "+-")}
			if q.Label != label {
				q.Overall = new(label[0] == '+')
			}
			if stem, row, isRow := strings.Cut(label, "/"); isRow {
				q.Matrix = stem
				q.Label = row
			}
			questions = append(questions, q)
		}
		MarkOverall(c.title, questions)
		if got := FindOverall(questions); got != c.want {
			t.Errorf("%s, %s: question %d, want %d", c.title, c.labels, got, c.want)
		}
	}
}
