package document

import (
	"bytes"
	"strings"
	"testing"

	"gongdi/service/document/papertest"
)

func TestAPapersNameSaysNothingTwice(t *testing.T) {
	for _, c := range []struct {
		kind        Kind
		title, want string
	}{
		{Willingness, "邮电局宿舍改造意愿征询", "邮电局宿舍改造意愿征询结果公告"},
		{Willingness, "关于邮电局宿舍改造意愿征询的公告", "关于邮电局宿舍改造的意愿征询结果公告"},
		{Willingness, "临江花园改造意愿", "临江花园改造意愿征询结果公告"},
		{Willingness, "临江花园居民改造意愿调查问卷", "临江花园居民改造意愿征询结果公告"},
		{Willingness, "临江花园改造意愿征询（第二次）", "临江花园改造意愿征询结果公告（第二次）"},
		{Willingness, "关于征询临江花园改造意愿的通知", "关于征询临江花园改造意愿的结果公告"},
		{Willingness, "3栋加装电梯意见征询表", "3栋加装电梯意愿征询结果公告"},
		{Willingness, "意愿征询：停车位改造", "关于停车位改造的意愿征询结果公告"},
		{Willingness, "您家同意改造本小区吗？", "关于改造本小区的意愿征询结果公告"},
		{Willingness, "意愿征询", "意愿征询结果公告"},
		{Ordinary, "临江花园改造方案表决", "临江花园改造方案表决结果公告"},
		{Ordinary, "临江花园改造方案业主投票表决", "临江花园改造方案业主表决结果公告"},
		{Ordinary, "关于更换电梯的表决公告", "关于更换电梯的表决结果公告"},
		{Ordinary, "关于关于更换电梯的表决的表决", "关于更换电梯的表决结果公告"},
		{Ordinary, "关于选举业委会的表决（再次投票）", "关于选举业委会的表决结果公告（再次投票）"},
		{Ordinary, "更换电梯表决结果", "更换电梯表决结果公告"},
		{Ordinary, "【业主表决】更换电梯", "关于更换电梯的表决结果公告"},
		{Ordinary, "关于表决管理规约的通知", "关于表决管理规约的结果公告"},
		{Ordinary, "改造方案（第2版）", "关于改造方案（第2版）的表决结果公告"},
		{Ordinary, "是否同意更换电梯？", "关于更换电梯的表决结果公告"},
		{Ordinary, "更换水表", "关于更换水表的表决结果公告"},
	} {
		r := Result{Kind: c.kind, Title: c.title}
		if about, what := r.paperName(resultName); about+what != c.want {
			t.Errorf("%s gives %s, want %s", c.title, about+what, c.want)
		}
	}
	for title, want := range map[string]string{
		"春晖小区首次业主大会": "春晖小区首次业主大会表决", "春晖小区业主大会书面表决": "春晖小区业主大会书面表决",
		"春晖小区业主大会表决公告": "春晖小区业主大会表决", "春晖小区业主大会投票": "春晖小区业主大会表决",
	} {
		r := Result{Kind: Ordinary, Title: title, Questions: []Result{{}}}
		about, what := r.paperName("公告")
		if ballot := (Papers{Estate: "春晖小区", Title: title}).ballotTitle(); about+what != want+"公告" || ballot != want+"票" {
			t.Errorf("%s gives %s and %s", title, about+what, ballot)
		}
	}
}

// The words of each title are written apart.
var spacedTitles = []string{
	"关于 邮电局宿舍 老旧 小区 综合 整治 改造 方案的 表决",
	"金沙县 供电局 职工 家属院 12栋 3单元 既有 住宅 加装 电梯 表决",
	"关于 使用 住宅 专项 维修 资金 更换 二次 供水 水泵的 表决",
	"关于 续聘 贵州 恒安 物业 服务 有限公司 并 调整 物业费 标准的 表决",
	"阳光 水岸 二期 2027年 第一次 临时 业主 大会 会议",
	"关于 将 闲置 锅炉房 改建为 老年 活动室 和 电动 自行车 充电棚的 表决",
	"关于 临江花园 地面 车位 实行 包月 收费 及 聘请 第三方 审计的 表决",
}

func TestNoTitleBreaksInsideAWord(t *testing.T) {
	for _, spaced := range spacedTitles {
		title := strings.ReplaceAll(spaced, " ", "")
		ends := map[string]bool{}
		said := ""
		for word := range strings.FieldsSeq(spaced) {
			said += word
			ends[said] = true
		}
		m := measure{of: func(rune) float64 { return 20 }}
		for m.width = 260; m.width <= 460; m.width += 20 {
			said = ""
			for _, l := range balanceLines(m, title) {
				if said += l.text; !ends[said] || m.textLength(l.text) > m.width {
					t.Errorf("%s breaks after %s", title, said)
				}
			}
		}
	}
}

func TestPapersOfLongTitlesAreFitToPost(t *testing.T) {
	for _, spaced := range spacedTitles {
		r := liftMotion()
		r.Title = strings.ReplaceAll(spaced, " ", "")
		var notice, result bytes.Buffer
		if err := WriteVoteNotice(&notice, r); err != nil {
			t.Fatal(err)
		}
		if err := WriteResult(&result, r, WallOnly); err != nil {
			t.Fatal(err)
		}
		keep(t, "title-notice-"+r.Title+".pdf", notice.Bytes())
		keep(t, "title-result-"+r.Title+".pdf", result.Bytes())
		papertest.CheckPDF(t, r.Title, notice.Bytes())
		papertest.CheckPDF(t, r.Title, result.Bytes())
	}
}
