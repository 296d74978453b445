package surveys

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"gongdi/internal/fault"
	"gongdi/model/rule/opinion"
)

// In each scale, + marks a satisfied answer, - another valid one, and ? one outside the base.
var markedScales = []string{
	"+非常满意 +满意 -一般 -不满意 -非常不满意", "+满意 -基本满意 -不满意", "+满意 -不满意 ?说不清",
	"+很满意 +比较满意 -一般 -不太满意 -很不满意 ?不了解 ?不适用", "+满意 +较满意 -一般 -较不满意 -不满意",
	"+满意 +比较满意 -不满意", "+非常满意 +满意 -基本满意 -不满意 ?不了解", "+优 +良 -中 -差", "+好 +较好 -一般 -较差 -差",
	"+满意 -基本满意 -一般 -不满意", "+A.十分满意（5分） +B、满意 -③还行 -2分不满意 -□极不满意",
}

func TestShuffledLabelsGiveTheSameSatisfactionRate(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		scale := strings.Fields(rapid.SampledFrom(markedScales).Draw(t, "scale"))
		answers := rapid.SliceOfN(rapid.SampledFrom(scale), 0, 30).Draw(t, "answers")
		answers = append(answers, scale[1])
		marks := map[byte]int64{}
		for _, answer := range answers {
			marks[answer[0]]++
		}
		want := opinion.Percent(marks['+'], marks['+']+marks['-'])
		inOrder := countByLabel(t, scale, answers)
		shuffled := countByLabel(t, rapid.Permutation(scale).Draw(t, "order"), answers)
		if *inOrder.Rate != want || *shuffled.Rate != want || *shuffled.Score != *inOrder.Score {
			t.Fatalf("rates %d and %d, want %d; scores %d and %d", *inOrder.Rate, *shuffled.Rate, want,
				*inOrder.Score, *shuffled.Score)
		}
	})
}

func countByLabel(t *rapid.T, scale, answers []string) opinion.Figure {
	sheet := "题型,题目,选项\n满意度,问,"
	for _, label := range scale {
		sheet += label[1:] + "\n,,"
	}
	questions, err := read(t, []byte(sheet))
	if err != nil || questions[0].GradeConflict() != "" {
		t.Fatalf("%+v: %+v", questions, err)
	}
	tally := opinion.NewTally(questions, false)
	for _, answer := range answers {
		code := opinion.Unknown
		for _, o := range questions[0].Choices() {
			if o.Label == trimTickBox(answer[1:]) {
				code = o.Code
			}
		}
		tally.Add(opinion.Answers{"q1": {Kind: opinion.Word, Text: code}})
	}
	return tally.Figures()[0]
}

// describeSheet reads a table whose rows are parted by #, and words the questions and warnings, or the refusal.
func describeSheet(t *testing.T, table string) string {
	file := strings.NewReader(strings.ReplaceAll(table, "#", "\n"))
	questions, warnings, err := ReadQuestionnaire(t.Context(), file, file.Size())
	cell := func(location string) string { return location[strings.Index(location, "!")+1:] }
	if refusal := new(fault.Error); errors.As(err, &refusal) && len(refusal.Fields) > 0 {
		return "refused " + cell(refusal.Fields[0].Location)
	} else if err != nil {
		t.Fatal(err)
	}
	var words []string
	for i, q := range questions {
		words = append(words, typeWord(&q), opinion.FormatCondition(questions, i))
		if len(q.Options) > 0 {
			for _, o := range q.Choices() {
				words = append(words, o.Label)
			}
		}
		if q.Required || q.Sensitive || q.Most > 0 {
			words = append(words, fmt.Sprintf("required=%t sensitive=%t most=%d", q.Required, q.Sensitive, q.Most))
		}
	}
	for _, w := range warnings {
		words = append(words, "!"+cell(w.Location))
	}
	return strings.Join(strings.Fields(strings.Join(words, " ")), " ")
}

func TestEveryCellIsReadOrNamed(t *testing.T) {
	for table, want := range map[string]string{
		"选项#满意度,问,不满意#,,基本满意#,,满意":          "三级满意度 满意 基本满意 不满意",
		"选项#满意度,问,不满意、满意、不了解":               "两级满意度 满意 不满意 !C2",
		"选项,矩阵题干#满意度,路,差/好,各项#,树,,各项":       "两级满意度 好 差 两级满意度 好 差",
		"选项#满意度,问,满意#,,蓝色":                  "refused C3",
		"选项#满意度,问,满意#,,满意":                  "refused C3",
		"选项#满意度,问,很满意、满意、基本满意、一般、不满意、很不满意":  "refused C2",
		"选项#四级满意度,问,满意、一般、不满意":              "refused A2",
		"是否必答,最多可选,选项A,选项B#多项选择,问,✔,2项,甲,乙": "多选 甲 乙 required=true sensitive=false most=2",
		"是否必填,是否敏感#填空题,问,选填,是的":             "文字 required=false sensitive=true most=0",
		"是否敏感#问答,问,看情况":                     "refused C2",
		"选项#单项选择,问,甲；乙#判断,问,对/错#评分,问":       "单选 甲 乙 是否 打分",
		"选项#多选,问,甲#多选,问,乙":                  "多选 甲 乙",
		`最小值,最大值#数字,问,12000,"12,000"`:       "数字",
		`最小值#数字,问,"0,5"`:                    "refused C2",
		"跳题,#文字,问,3,另见":                     "文字 !C1 !D2",
		"选项,敏感信息#单选,问,甲#,,乙,是":              "单选 甲 乙 !D3",
		"必答,是否必答#文字,问,否,是":                  "文字 !D2",

		"选项编码,选项,显示条件：题号,显示条件：答案#满意度,问,satisfied,差#,,dissatisfied,好#文字,为何,,,q1,satisfied": "两级满意度 好 差 文字 第 1 题答“差” !D2 !D3",
	} {
		if got := describeSheet(t, "题型,题目,"+table); got != want {
			t.Errorf("%s:\n got %s\nwant %s", table, got, want)
		}
	}
}
