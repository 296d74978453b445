package messages_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"gongdi/internal/fault"
	"gongdi/internal/wechat"
	"gongdi/service/support/messages"
)

// templateWith makes a template of keywords written as label:key or label:key:option,option.
func templateWith(keywords string) wechat.Template {
	template := wechat.Template{ID: "t"}
	for keyword := range strings.FieldsSeq(keywords) {
		parts := strings.Split(keyword, ":")
		k := wechat.Keyword{Label: parts[0], Key: parts[1]}
		if len(parts) > 2 {
			k.Options = strings.Split(parts[2], ",")
		}
		template.Keywords = append(template.Keywords, k)
	}
	return template
}

func TestFieldsAreProposedByTypeAndLabel(t *testing.T) {
	for keywords, want := range map[string][]string{
		"备注:thing1 通知内容:thing2 温馨提示:thing3":              {"remark", "text", "remark"},
		"活动名称:thing1 小区名称:thing2 备注:thing3":              {"title", "estate", "text"},
		"地点:thing1 标题:thing2":                            {"estate", "text"},
		"地点:thing1 开始时间:time2 截止日期:date3 时间:time4":       {"text", "opens", "closes", "time"},
		"内容:thing1 状态:phrase2 电话:phone_number3":          {"text", "=请查看", ""},
		"内容:thing1 类型:enum_string2:缴费,其他 结果:enum3:成功,失败": {"text", "=其他", ""},
	} {
		var got []string
		for _, field := range messages.OfferTemplate(templateWith(keywords), messages.ChosenTemplate{}, time.Now()).Fields {
			got = append(got, field.Value)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: %q, want %q", keywords, got, want)
		}
	}
}

func TestSamplesShowWhatAMessageWithoutAValueSays(t *testing.T) {
	now := time.Date(2026, 11, 2, 4, 0, 0, 0, time.UTC)
	fields := messages.OfferTemplate(templateWith("内容:thing1 截止:time2"), messages.ChosenTemplate{}, now).Fields
	if title := fields[0].Choices[1]; !slices.Equal(title.Samples, []string{"关于更换单元门的表决", "-"}) {
		t.Errorf("%+v", title)
	}
	if closes := fields[1].Choices[2]; !slices.Equal(closes.Samples, []string{"2026年11月4日 12:00", "2026年11月2日 12:00"}) {
		t.Errorf("%+v", closes)
	}
}

func TestOnlyValuesThatArriveAsChosenAreAccepted(t *testing.T) {
	for _, c := range []struct{ keyword, value, refusal string }{
		{"栏:thing2", "=" + strings.Repeat("字", 20), ""},
		{"栏:thing2", "=" + strings.Repeat("字", 21), "1 至 20 个字"},
		{"栏:thing2", "=", "1 至 20 个字"},
		{"栏:thing2", "=上\n下", "1 至 20 个字"},
		{"栏:thing2", "name", "1 至 20 个字"},
		{"栏:phrase2", "=OK", "汉字"},
		{"栏:name2", "=第1社区", "不含数字"},
		{"栏:phone_number2", "=0857-7220000", ""},
		{"栏:phone_number2", "", "电话号码"},
		{"栏:time2", "text", "从列表中选择"},
		{"栏:enum_string2:甲,乙", "=乙", ""},
		{"栏:enum_string2:甲,乙", "=丙", "从列表中选择"},
		{"栏:colour2", "=红", "不支持"},
	} {
		template := templateWith("内容:thing1 " + c.keyword)
		_, err := messages.ChooseTemplate(template, map[string]string{template.Keywords[1].Key: c.value})
		wantRefusal(t, err, c.refusal)
	}
	_, err := messages.ChooseTemplate(templateWith("内容:thing1"), map[string]string{"thing1": "title"})
	wantRefusal(t, err, "须有一栏")
	_, err = messages.ChooseTemplate(templateWith("内容:thing1"), map[string]string{"thing2": "text"})
	wantRefusal(t, err, "已有变化")
}

// wantRefusal wants no error for empty words.
func wantRefusal(t *testing.T, err error, words string) {
	t.Helper()
	refusal, isRefused := errors.AsType[*fault.Error](err)
	if words == "" && err == nil || words != "" && isRefused && strings.Contains(fmt.Sprintf("%v", *refusal), words) {
		return
	}
	t.Errorf("got %#v, want %q", err, words)
}
