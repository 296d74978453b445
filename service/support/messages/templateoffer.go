package messages

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"

	"gongdi/internal/slicex"
	"gongdi/internal/wechat"
	"gongdi/model/quantity"
)

// TemplateOffer is one of the mini-program's WeChat message templates, as shown to an administrator who is choosing
// one. It includes what would be filled into each of the template's fields.
type TemplateOffer struct {
	ID       string          `json:"id" doc:"the template's id at WeChat"`
	Title    string          `json:"title"`
	LongTerm bool            `json:"long_term" doc:"true if the template is long-term (长期订阅), so that one permission covers all pushes"`
	Chosen   bool            `json:"chosen"`
	Unfit    string          `json:"unfit" doc:"the reason, in Chinese, why the template cannot be chosen; empty if it can be"`
	Fields   []TemplateField `json:"fields"`
}

// TemplateField is one key of a WeChat message template, with its current and possible values.
type TemplateField struct {
	Key         string          `json:"key" doc:"the field's key in the WeChat template, such as thing1"`
	Label       string          `json:"label" doc:"the label that the resident sees before the value"`
	Value       string          `json:"value" doc:"the value chosen for the field, or else the proposed value; a leading = marks fixed text"`
	WordingRule string          `json:"wording_rule" doc:"a Chinese description of the fixed text that the field accepts; empty if no text may be typed"`
	Choices     []TemplateValue `json:"choices"`
}

// TemplateValue is one value that an administrator can choose for a key of a WeChat message template.
type TemplateValue struct {
	Value   string   `json:"value"`
	Label   string   `json:"label"`
	Samples []string `json:"samples" doc:"two examples of this value as it is sent: in a vote's reminder, and in the answer to a case"`
}

var valueLabels = map[string]string{
	"text": "消息内容", "title": "事项标题", "estate": "小区或楼栋", "remark": "查看提示",
	"time": "消息的时间", "opens": "开始时间", "closes": "截止时间",
}

// OfferTemplate describes a WeChat message template for an administrator who is choosing one. If the template is the
// chosen one, its fields show what the administrator set for them; otherwise they show suggestions.
func OfferTemplate(t wechat.Template, chosen ChosenTemplate, now time.Time) TemplateOffer {
	offer := TemplateOffer{ID: t.ID, Title: t.Title, LongTerm: t.LongTerm, Chosen: t.ID == chosen.ID}
	offer.Unfit = explainUnfit(t)
	values := proposeValues(t)
	if offer.Chosen {
		values = chosen.Values
	}
	for _, k := range t.Keywords {
		field := TemplateField{Key: k.Key, Label: k.Label, Value: values[k.Key], WordingRule: wordingRule(k)}
		for _, value := range listValues(k) {
			label := cmp.Or(valueLabels[value], strings.TrimPrefix(value, fixedPrefix))
			field.Choices = append(field.Choices, TemplateValue{value, label, fillSamples(k.Key, value, now)})
		}
		offer.Fields = append(offer.Fields, field)
	}
	return offer
}

// fillSamples returns two examples of what one field (key) of a WeChat message template would show if it were set to
// value. The first example is for a vote reminder, which supplies a title, an estate and dates. The second is for a
// message that has only a short text.
func fillSamples(key, value string, now time.Time) []string {
	const day = 24 * time.Hour
	reminder := Notification{PushText: "两天内截止，您家还没有投票", Fields: map[string]string{
		"title": "关于更换单元门的表决", "estate": "示例小区",
		"opens": quantity.InstantWords(now.Add(-5 * day)), "closes": quantity.InstantWords(now.Add(2 * day)),
	}}
	answer := Notification{PushText: "您反映的事有答复了"}
	template := Template{values: map[string]string{key: value}}
	var samples []string
	for _, n := range []Notification{reminder, answer} {
		message := n.newMessage(now)
		samples = append(samples, template.fillTemplate(&message)[key])
	}
	return samples
}

// Patterns that guess from its Chinese label what a field of a WeChat message template should contain.
var (
	textLabel     = regexp.MustCompile(`内容|详情|进度`)
	titleLabel    = regexp.MustCompile(`标题|名称|主题|事项|项目`)
	estateLabel   = regexp.MustCompile(`小区|社区|地点|地址|位置|范围`)
	opensLabel    = regexp.MustCompile(`开始`)
	closesLabel   = regexp.MustCompile(`截止|结束|到期`)
	neutralOption = regexp.MustCompile(`其他|通知|消息|查看`)
)

// proposeValues suggests what to fill into each field of a WeChat message template, judging by the field's type and
// label. It leaves empty the fields for which the administrator must choose.
func proposeValues(t wechat.Template) map[string]string {
	textKey := findTextKey(t)
	values := map[string]string{}
	for _, k := range t.Keywords {
		values[k.Key] = proposeValue(k)
		if k.Key == textKey {
			values[k.Key] = "text"
		}
	}
	return values
}

// findTextKey returns the key of the WeChat template field that is best suited to hold a message's text, or "" if the
// template has no field of type thing.
func findTextKey(t wechat.Template) string {
	things := slicex.Filter(t.Keywords, func(k wechat.Keyword) bool { return typeOfKey(k.Key) == "thing" })
	if len(things) == 0 {
		return ""
	}
	best := slices.IndexFunc(things, func(k wechat.Keyword) bool { return textLabel.MatchString(k.Label) })
	if best < 0 {
		best = slices.IndexFunc(things, func(k wechat.Keyword) bool { return proposeValue(k) == "remark" })
	}
	if best < 0 {
		best = slices.IndexFunc(things, func(k wechat.Keyword) bool { return proposeValue(k) == "title" })
	}
	return things[max(best, 0)].Key
}

// proposedWordings holds the fixed text that is suggested to an administrator for a field of a WeChat message template.
// The keys are WeChat's names of field types. Each text is general enough for any message, and its leading "=" marks it
// as fixed text.
var proposedWordings = map[string]string{
	"phrase": "=请查看", "short_thing": "=请查看", "name": "=社区", "character_string": "=-",
}

func proposeValue(k wechat.Keyword) string {
	keyType := typeOfKey(k.Key)
	isInstantKey := keyType == "time" || keyType == "date"
	switch {
	case isInstantKey && closesLabel.MatchString(k.Label):
		return "closes"
	case isInstantKey && opensLabel.MatchString(k.Label):
		return "opens"
	case isInstantKey:
		return "time"
	case keyType == "thing" && estateLabel.MatchString(k.Label):
		return "estate"
	case keyType == "thing" && titleLabel.MatchString(k.Label):
		return "title"
	case keyType == "thing":
		return "remark"
	}
	if i := slices.IndexFunc(k.Options, neutralOption.MatchString); i >= 0 {
		return fixedPrefix + k.Options[i]
	}
	return proposedWordings[keyType]
}
