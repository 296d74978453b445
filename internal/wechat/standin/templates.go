package standin

import (
	"net/http"
	"slices"
	"strings"
)

// WeChat's type numbers for one-time and long-term message templates.
const (
	oneTime  = 2
	longTerm = 3
)

type keyword struct {
	label, key, example string
	options             []string
}

type accountTemplate struct {
	id, title string
	kind      int
	keywords  []keyword
}

const exampleTime = "2026年11月2日 18:00"

// accountTemplates are the made-up message templates that the fake WeChat server offers.
var accountTemplates = []accountTemplate{
	{"standin-news", "服务通知", oneTime, []keyword{
		{"通知内容", "thing1", "您有一条新消息", nil}, {"通知时间", "time2", exampleTime, nil}, {"备注", "thing3", "请查看", nil},
	}},
	{"standin-community", "社区事务提醒", longTerm, []keyword{
		{"事项名称", "thing2", "楼道粉刷", nil}, {"提醒内容", "thing5", "请您投票", nil},
		{"消息类型", "enum_string1", "缴费提醒", []string{"缴费提醒", "社区通知"}},
		{"发布单位", "name7", "居委会", nil}, {"发布时间", "time3", exampleTime, nil},
	}},
	{"standin-motion-opened", "投票开始通知", oneTime, []keyword{
		{"投票主题", "thing1", "楼道粉刷", nil}, {"小区", "thing2", "临江花园", nil}, {"开始时间", "time3", exampleTime, nil},
		{"截止时间", "time4", exampleTime, nil}, {"温馨提示", "thing5", "请按时投票", nil},
	}},
	{"standin-motion-closing", "投票截止提醒", oneTime, []keyword{
		{"投票主题", "thing1", "楼道粉刷", nil}, {"截止时间", "time2", exampleTime, nil}, {"状态", "phrase3", "未投票", nil},
		{"温馨提示", "thing4", "请按时投票", nil},
	}},
	{"standin-motion-result", "投票结果通知", oneTime, []keyword{
		{"投票主题", "thing1", "楼道粉刷", nil}, {"结果", "phrase2", "已通过", nil}, {"公布日期", "date3", exampleTime, nil},
		{"备注", "thing4", "请查看", nil},
	}},
	{"standin-notice", "公告通知", oneTime, []keyword{
		{"公告标题", "thing1", "停水通知", nil}, {"类型", "phrase2", "公告", nil}, {"小区", "thing3", "临江花园", nil},
		{"发布时间", "time4", exampleTime, nil},
	}},
	{"standin-payment", "缴费成功通知", oneTime, []keyword{
		{"缴费金额", "amount1", "100元", nil}, {"缴费时间", "time2", exampleTime, nil},
	}},
}

func findTemplate(id string) (accountTemplate, bool) {
	i := slices.IndexFunc(accountTemplates, func(t accountTemplate) bool { return t.id == id })
	if i < 0 {
		return accountTemplate{}, false
	}
	return accountTemplates[i], true
}

// listTemplates implements WeChat's newtmpl/gettemplate endpoint.
func (p *Platform) listTemplates(_ *http.Request, _ []byte) (any, *refusal) {
	data := make([]map[string]any, len(accountTemplates))
	for i, t := range accountTemplates {
		data[i] = t.describe()
	}
	return map[string]any{"errcode": 0, "errmsg": "ok", "data": data}, nil
}

func (t accountTemplate) describe() map[string]any {
	var content, example strings.Builder
	var enums []map[string]any
	for _, k := range t.keywords {
		content.WriteString(k.label + ":{{" + k.key + ".DATA}}\n")
		example.WriteString(k.label + ":" + k.example + "\n")
		if k.options != nil {
			enums = append(enums, map[string]any{"keywordCode": k.key + ".DATA", "enumValueList": k.options})
		}
	}
	item := map[string]any{
		"priTmplId": t.id, "title": t.title, "content": content.String(), "example": example.String(), "type": t.kind,
	}
	if enums != nil {
		item["keywordEnumValueList"] = enums
	}
	return item
}

// checkKeywords rejects message data that does not fit its template: a key is missing or extra, or a value is not in
// the key's enumeration. Unknown template ids are accepted with any keys, so that a county can try its real settings
// here.
func checkKeywords(id string, data map[string]Text) *refusal {
	t, known := findTemplate(id)
	if !known {
		return nil
	}
	for _, k := range t.keywords {
		value := data[k.key].Value
		if value == "" || k.options != nil && !slices.Contains(k.options, value) {
			return refuseFor(47003, " data."+k.key+".value invalid")
		}
	}
	if len(data) != len(t.keywords) {
		return refuseFor(47003, " data invalid")
	}
	return nil
}
