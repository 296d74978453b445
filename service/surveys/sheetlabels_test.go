package surveys

import (
	"cmp"
	"strings"
	"testing"
)

func TestWhatTheAuthorTypedForPaperIsShownOnce(t *testing.T) {
	for table, want := range map[string]string{
		"多选,最想改哪些（最多选2项）,□屋面#,,□ 外墙#,,路灯": "多选 屋面 外墙 路灯 required=false sensitive=false most=2",
		"多选,哪些(可多选，限选两项),□甲 □乙 □丙":        "多选 甲 乙 丙 required=false sensitive=false most=2",
		"多选,请选出3个,甲；乙；丙；丁":                "多选 甲 乙 丙 丁 !B2",
		"多选,哪些（最多选5项）,甲；乙":                "多选 甲 乙 !B2",
		"单选,问,非常满意；满意；一般；不满意":             "单选 非常满意 满意 一般 不满意 !A2",
		"单选,问,愿意；不愿意":                     "单选 愿意 不愿意",
	} {
		if got := describeSheet(t, "题型,题目,选项#"+table); got != want {
			t.Errorf("%s:\n got %s\nwant %s", table, got, want)
		}
	}
	for typed, want := range map[string]string{
		"1、您满意吗#（二）为何#Q3.何时#4、2026年修过吗":   "您满意吗#为何#何时#2026年修过吗",
		"1、2栋之间的路#1.5米宽够吗#60岁以上几人#一、二楼潮吗": "",
		"1.5米宽够吗#2.5米呢": "",
		"哪些（多选，最多选2项）":  "哪些",
	} {
		questions, err := read(t, []byte("题型,选项,题目"+strings.ReplaceAll("#"+typed, "#", "\n多选,甲；乙,")))
		var labels []string
		for _, q := range questions {
			labels = append(labels, q.Label)
		}
		if got := strings.Join(labels, "#"); err != nil || got != cmp.Or(want, typed) {
			t.Errorf("%s becomes %s: %v", typed, got, err)
		}
	}
}
