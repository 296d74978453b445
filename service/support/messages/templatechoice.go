package messages

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/wechat"
)

const fixedPrefix = "="

// ChosenTemplate is the template that an administrator has chosen for all messages, as it is stored.
type ChosenTemplate struct {
	ID       string `json:"id"`
	Title    string `json:"title"`
	LongTerm bool   `json:"long_term"`
	// Values maps each template key to the value that it shows: {"thing1":"text"}. Several keys may show the same value.
	Values map[string]string `json:"values"`
}

// ParseChosenTemplate parses the stored choice of template. For an empty text it returns a ChosenTemplate without an
// ID.
func ParseChosenTemplate(text string) (ChosenTemplate, error) {
	var chosen ChosenTemplate
	if text == "" {
		return chosen, nil
	}
	if err := json.Unmarshal([]byte(text), &chosen); err != nil {
		return chosen, fmt.Errorf("read the chosen message template: %w", err)
	}
	return chosen, nil
}

// ForAllKinds returns a value for Service.Templates that uses the chosen template for every kind of notification.
func (c ChosenTemplate) ForAllKinds() map[string]Template {
	return map[string]Template{anyKind: {ID: c.ID, LongTerm: c.LongTerm, values: c.Values}}
}

// ChooseTemplate validates the values chosen for a template's keys, and uses the proposed value for any key without
// one. It rejects values that WeChat would reject, fixed text that would be truncated, and a choice in which no key
// shows the message's text.
func ChooseTemplate(t wechat.Template, values map[string]string) (ChosenTemplate, error) {
	if reason := explainUnfit(t); reason != "" {
		return ChosenTemplate{}, fault.InvalidField("body.template_id", reason)
	}
	chosen := ChosenTemplate{ID: t.ID, Title: t.Title, LongTerm: t.LongTerm, Values: proposeValues(t)}
	for key, value := range values {
		if _, known := chosen.Values[key]; !known {
			return chosen, fault.InvalidField("body.fields", "模板的栏目已有变化，请关闭后重新选择")
		}
		chosen.Values[key] = strings.TrimSpace(value)
	}
	hasText := false
	for _, k := range t.Keywords {
		value := chosen.Values[k.Key]
		if !acceptsValue(k, value) {
			return chosen, fault.UnknownCode("body.fields", "“"+k.Label+"”"+describeRule(k), listValues(k))
		}
		hasText = hasText || value == "text"
	}
	if !hasText {
		return chosen, fault.InvalidField("body.fields", "须有一栏填“消息内容”，否则居民看不出是什么事")
	}
	return chosen, nil
}

func acceptsValue(k wechat.Keyword, value string) bool {
	if slices.Contains(listValues(k), value) {
		return true
	}
	wording, isFixed := strings.CutPrefix(value, fixedPrefix)
	return isFixed && wordingRule(k) != "" && validateField(value, k.Key) == nil &&
		fitToType(k.Key, wording, "") == wording
}

func describeRule(k wechat.Keyword) string {
	if rule := wordingRule(k); rule != "" {
		return "的固定文字须是：" + rule
	}
	return "请从列表中选择"
}

// wordingRules describes in Chinese, for each type of template key, the fixed text that WeChat accepts.
var wordingRules = map[string]string{
	"thing": "1 至 20 个字", "short_thing": "1 至 5 个字", "phrase": "1 至 5 个汉字", "name": "1 至 10 个字，不含数字",
	"character_string": "1 至 32 个字母、数字或符号", "letter": "1 至 32 个字母", "number": "数字",
	"amount": "金额，如 0元", "phone_number": "电话号码", "car_number": "车牌号", "symbol": "1 至 5 个符号",
	"enum": enumRule, "enum_string": enumRule, "const": enumRule,
}

const enumRule = "微信后台为这一栏列出的值"

// wordingRule describes, in Chinese, what fixed text an administrator may type into a field of a WeChat message
// template. It returns "" if the field accepts no typed text.
func wordingRule(k wechat.Keyword) string {
	if len(k.Options) > 0 {
		return ""
	}
	return wordingRules[typeOfKey(k.Key)]
}

// listValues returns the choices that an administrator can pick from a list for one field of a WeChat message template:
// the names of notification values, such as "title", or the field's own options, prefixed with "=".
func listValues(k wechat.Keyword) []string {
	switch typeOfKey(k.Key) {
	case "thing":
		return []string{"text", "title", "estate", "remark"}
	case "time", "date":
		return instantMeanings
	}
	return slicex.Map(k.Options, func(option string) string { return fixedPrefix + option })
}

// explainUnfit returns in Chinese why a template cannot be used for all messages, or "" if it can.
func explainUnfit(t wechat.Template) string {
	for _, k := range t.Keywords {
		if wordingRule(k) == "" && len(listValues(k)) == 0 {
			return "“" + k.Label + "”一栏的类型本系统不支持"
		}
	}
	if findTextKey(t) == "" {
		return "没有能写消息内容的栏目"
	}
	return ""
}
