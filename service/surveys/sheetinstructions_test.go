package surveys

import (
	"strings"
	"testing"
)

func TestAnInstructionInAnOptionWorksOrIsWarnedOf(t *testing.T) {
	const head = "题型,题目,选项,显示条件：题号,显示条件：答案#单选,有车吗,有#,,"
	const plain, branched = "#是否,好停吗#文字,意见", "#是否,好停吗,,q1,有#文字,意见"
	for _, c := range []struct {
		options, rest string
		warns         bool
	}{
		{"没有（请跳至第3题）|没有(转第三题)|没有→Q3|没有，直接回答第３题|没有（跳过第2题）|没有（问卷到此结束）", plain, true},
		{"否（跳答Q3）|否（请答Q3）|否(转问Ｑ３)|否（至第3题）|否（go to Q3）|否->q3|否（跳第3问）", plain, true},
		{"没有（请跳至第3题）|没有(转第三题)|没有→Q3|否（跳答Q3）", branched, false},
		{"没有（请跳至第4题）|没有（结束调查）", branched + "#文字,建议", true},
		{"其他（请注明）____|其它：|其他＿＿|其他（ ）|不想买，请说明原因", plain, true},
		{"其他（请注明）____", "#文字,是什么,,q1,o2", false},
		{"其他|经常跳闸|跳广场舞|施工结束后再买|转给了子女|有（含电动车）|1—2辆|3至5年|奥迪Q5|至少问过一次", plain, false},
	} {
		for option := range strings.SplitSeq(c.options, "|") {
			if got := describeSheet(t, head+option+c.rest); strings.HasSuffix(got, "!C3") != c.warns || !strings.HasPrefix(got, "单选") {
				t.Errorf("%s: %s", option+c.rest, got)
			}
		}
	}
	for table, want := range map[string]string{
		head + "其他（请注明）____#其他填空,请写明":                           "单选 有 其他 其他填空 第 1 题答“其他”",
		"题型,题目#是否,有车吗（没有的跳至第3题）" + plain:                        "是否 是否 文字 !B2",
		"题型,题目#是否,有车吗 □是 □否（跳答Q3）" + plain:                      "是否 是否 文字 !B2",
		"题型,题目,选项#文字,门牌#单选,Q1.有车吗,是;否（跳答Q3）#是否,Q2.好停吗#文字,Q3.意见": "文字 单选 是 否（跳答Q3） 是否 文字 !C3",
	} {
		if got := describeSheet(t, table); got != want {
			t.Errorf("%s:\n got %s\nwant %s", table, got, want)
		}
	}
}

func TestAConsentQuestionHasOneYes(t *testing.T) {
	for options, isYes := range map[string]bool{
		"非常同意 基本同意 完全赞成 坚决支持 无条件同意 同意，但不出钱 没意见，同意":  true,
		"不同意 非常不同意 不太同意 不完全同意 难以同意 坚决反对 无所谓 同不同意都行": false,
	} {
		for option := range strings.FieldsSeq(options) {
			got := describeSheet(t, "题型,题目,选项,改造意愿题#单选,改吗,同意,是#,,"+option)
			if (got == "refused C3") != isYes {
				t.Errorf("%s: %s", option, got)
			}
		}
	}
}
