package surveys

import (
	"bytes"
	"errors"
	"reflect"
	"strings"
	"testing"

	"gongdi/internal/fault"
	"gongdi/model"
	"gongdi/model/rule/opinion"
)

const clerksSheet = `题型,题目,必答,选项,排他选项,矩阵题干,最小值,最大值,显示条件：题号,显示条件：答案
四级满意度,道路,是,,,各项是否满意,,,,
,绿化,,,,各项是否满意,,,,
多选,还要改什么,,排水管网、化粪池,,,,,绿化,基本满意、不满意
,,,其他,,,,,,
,,,都不需要,是,,,,,
其他填空,请写明,,,,,,,,
打分,施工队,,,,,1,５,还要改什么,排水管网、化粪池；其他
文字,为什么,,,,,,,施工队,1或2
`

func TestAClerkWritesMatricesLinesAndSeveralAnswers(t *testing.T) {
	got, err := read(t, []byte(clerksSheet))
	if err != nil {
		t.Fatalf("%+v", err)
	}
	if len(got[1].Choices()) != 4 || !got[1].Required || !got[2].Options[2].Exclusive || len(got[4].Choices()) != 5 {
		t.Errorf("%+v", got)
	}
	for i, want := range []string{"", "", "第 1.2 题答“基本满意”或“不满意”", "第 2 题答“其他”", "第 2 题答“排水管网、化粪池”或“其他”", "第 3 题答“1”或“2”"} {
		if said := opinion.FormatCondition(got, i); said != want {
			t.Errorf("question %d: %s, want %s", i, said, want)
		}
	}
	var file bytes.Buffer
	if err := WriteQuestionnaire(&file, got, model.Provenance{}); err != nil {
		t.Fatal(err)
	}
	if again, err := read(t, file.Bytes()); err != nil || !reflect.DeepEqual(again, got) {
		t.Errorf("%v\n%+v\n%+v", err, again, got)
	}
	for cell, change := range map[string][2]string{"E6": {"多选", "单选"}, "F3": {"\n,绿化", "\n满意度,绿化"}, "G8": {",1,", ",#REF!,"}, "J9": {"1或2", "1或6"}} {
		_, err := read(t, []byte(strings.Replace(clerksSheet, change[0], change[1], 1)))
		var refusal *fault.Error
		if !errors.As(err, &refusal) || !strings.HasSuffix(refusal.Fields[0].Location, cell) {
			t.Errorf("%v: %+v, want %s", change, refusal, cell)
		}
	}
}

func TestFourGradesInOwnWordsKeepTheirSense(t *testing.T) {
	for labels, want := range map[string]string{
		"很满意 满意 一般 不满意":     "very_satisfied satisfied fairly dissatisfied",
		"很满意 满意 不太满意 很不满意":  "very_satisfied satisfied dissatisfied very_dissatisfied",
		"满意 基本满意 不满意 非常不满意": "satisfied fairly dissatisfied very_dissatisfied",
		"差 一般 不错 很好":        "dissatisfied fairly satisfied very_satisfied",
	} {
		got, err := read(t, []byte("题型,题目,选项\n四级满意度,问,"+strings.ReplaceAll(labels, " ", "\n,,")))
		if err != nil {
			t.Fatal(err)
		}
		for i, code := range strings.Fields(want) {
			if got[0].Options[i].Code != code {
				t.Errorf("%s: %v", labels, got[0].Options)
			}
		}
	}
}
