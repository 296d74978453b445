package wechat

import (
	"context"
	"regexp"
	"strings"

	"github.com/silenceper/wechat/v2/miniprogram/subscribe"
	"github.com/silenceper/wechat/v2/util"
)

const (
	templatesAddress = apiBaseURL + "/wxaapi/newtmpl/gettemplate?access_token="
	longTermType     = 3 // WeChat's type number of a long-term template; a one-time template has 2
)

// keywordPattern matches one line of a template's content, such as 会议地点:{{thing1.DATA}}.
var keywordPattern = regexp.MustCompile(`([^\n{}]*)\{\{(\w+)\.DATA\}\}`)

// Template is a template of subscribe messages that the account has added.
type Template struct {
	ID       string
	Title    string
	LongTerm bool
	Keywords []Keyword
}

// Keyword is one field of a subscribe message template.
type Keyword struct {
	Key     string   // such as thing1
	Label   string   // the label displayed before the value
	Options []string // the only values that an enumeration accepts
}

// ListTemplates returns the account's subscribe message templates. Use Code and Explain to interpret its error.
func (c *Client) ListTemplates(ctx context.Context) ([]Template, error) {
	var list subscribe.TemplateList
	err := c.withToken(ctx, "templates", func(ctx context.Context) error {
		token, err := contextTokens{}.GetAccessTokenContext(ctx)
		if err != nil {
			return err
		}
		// The SDK's ListTemplates takes no context, which our transport needs.
		answer, err := util.HTTPGetContext(ctx, templatesAddress+token)
		if err != nil {
			return err
		}
		list = subscribe.TemplateList{}
		return util.DecodeWithError(answer, &list, "ListTemplates")
	})
	if err != nil {
		return nil, err
	}
	templates := make([]Template, len(list.Data))
	for i, item := range list.Data {
		templates[i] = parseTemplate(item)
	}
	return templates, nil
}

func parseTemplate(item subscribe.TemplateItem) Template {
	options := map[string][]string{}
	for _, enum := range item.KeywordEnumValueList {
		options[strings.TrimSuffix(enum.KeywordCode, ".DATA")] = enum.EnumValueList
	}
	t := Template{ID: item.PriTmplID, Title: item.Title, LongTerm: item.Type == longTermType}
	for _, match := range keywordPattern.FindAllStringSubmatch(item.Content, -1) {
		key := match[2]
		t.Keywords = append(t.Keywords, Keyword{Key: key, Label: strings.Trim(match[1], ":： "), Options: options[key]})
	}
	return t
}
