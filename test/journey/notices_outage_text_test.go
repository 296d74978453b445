package journey

import (
	"fmt"
	"strings"
	"testing"
)

func TestAnOutagePostponedInItsTextAloneIsWarnedOf(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		path, _ := r.draftWaterCut()
		staff := staffAPI + path
		r.Post(r.clerk, staff+"/publish", nil).Want(200).Lacks("time_differs")
		revision := fields{"title": "停水通知", "body": strings.ReplaceAll(waterCutOn15th, "15日", "16日"), "reason": "改期"}
		r.Post(r.clerk, staff+"/revise", revision).Want(200).Has("time_differs", "2026年10月16日")

		gas := "停气时间：2026年10月15日 09:00至2026年10月15日 17:00\n停气范围：" + r.Get(r.clerk, staff).Text("audience", "label")
		revision = fields{"title": "停气通知", "body": "因检修停气。\n" + gas, "reason": "改期", "from": nineOn16th, "until": fiveOn16th}
		r.Post(r.clerk, staff+"/revise", revision).Want(200).Has("停气时间：2026年10月16日 09:00至").Lacks("time_differs")
		printed := printedWords(t, r.Get(r.clerk, staff+"/poster.pdf"))
		if strings.Count(printed, "10月16日") != 1 || strings.Contains(printed, "停气范围") {
			t.Errorf("time or place stand twice: %s", printed)
		}
	}, "甲")
}

func TestANoticesTextIsWarnedOf(t *testing.T) {
	eachRecorder(t, func(t *testing.T, r recorder) {
		for body, want := range map[string]string{
			"原定10月15日停水，现改为10月16日。":           "time_differs",
			"十月十六日停水。":                        "time_differs",
			"停水时间：10月11日":                     "time_differs",
			"停水时间：14:00至17:00":                "time_differs",
			"10月15日下午2点至5点停水。":                "time_differs",
			"10月15日上午9点至下午5点停水，约8小时。":         "",
			"因10月11日管道破裂停水。\n请在8点前储水。":        "",
			"原定时间：10月14日\n停水时间：2026-10-15":    "",
			"今日21点至明日8点停水。":                   "relative_date",
			"今晚停水。":                           "relative_date",
			"明早恢复供水。":                         "relative_date",
			"次日恢复，请注明日期。楼道照明晚上关闭。":            "",
			"# 停 水 通 知\n请储水。":                 "repeats_title",
			"停水通知如下：\n请储水。":                   "",
			"请储水。\n甲社区居委会\n2026年10月12日\n附件：图": "repeats_issuer repeats_date",
			"请储水。\n甲社区居民委员会":                  "repeats_issuer",
			"特此通知。\n二〇二六年十月十二日":               "repeats_date",
			"请储水。\n某某供水公司\n2026年10月12日":       "",
			"请储水。\n取水地点：\n甲社区居委会":             "",
			"请储水。\n如有疑问请联系社区":                 "",
		} {
			text := fields{"title": "停水通知", "body": body, "from": nineOn15th, "until": fiveOn15th}
			found := r.Post(r.clerk, staffAPI+"notice-checks", text).Want(200)
			var codes []string
			for i := range found.Items("warnings") {
				codes = append(codes, fmt.Sprint(found.At("warnings", i, "code")))
			}
			if got := strings.Join(codes, " "); got != want {
				t.Errorf("%q is warned of as %q, want %q", body, got, want)
			}
		}
	}, "甲")
}
