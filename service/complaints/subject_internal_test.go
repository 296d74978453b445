package complaints

import (
	"testing"
	"time"

	"gongdi/model"
	"gongdi/model/quantity"
)

func TestTheSubjectIsTheClauseThatStatesTheMatter(t *testing.T) {
	now := time.Date(2027, 1, 3, 10, 0, 0, 0, quantity.Shanghai)
	c := &model.Complaint{CategoryCode: "water_drain_works", FiledAt: now}
	for report, want := range map[matter]string{
		{words: "下水道堵了，很臭！"}:                 "下水道堵了，很臭",
		{words: "领导你好，我是三栋的住户，厨房下水道堵了，请来看看"}: "厨房下水道堵了",
		{words: "我们小区三栋二单元一楼的下水道堵了"}:         "下水道堵了",
		{words: "下水道堵了一个多星期都没有人来管"}:          "下水道堵了一个多星期都…",
		{words: "你好，有件事想麻烦你们一下，谢谢"}:          "有件事想麻烦你们一下",
		{words: "路灯不亮\n（留的电话号码有误：1990）"}:     "路灯不亮",
		{words: voiceOnlyText}: "您1月3日说的事",
		{words: voiceOnlyText, summary: "井盖松了，车一过就响个不停"}: "井盖松了",
	} {
		if got := nameSubject(c, report, now); got != want {
			t.Errorf("%+v: %q, want %q", report, got, want)
		}
	}
}
