package system

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"slices"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/wechat"
	"gongdi/model"
	"gongdi/service/support/messages"
	"gongdi/service/support/settings"
)

// TemplateLister lists the subscribe message templates of the mini-program's WeChat account.
type TemplateLister interface {
	ListTemplates(ctx context.Context) ([]wechat.Template, error)
}

// TemplateChoice is the input that selects the WeChat template for all subscribe messages (订阅消息).
type TemplateChoice struct {
	TemplateID string                `json:"template_id" maxLength:"64" doc:"the id of one of the mini-program's WeChat templates; empty to use no template"`
	Fields     []TemplateFieldChoice `json:"fields,omitempty" maxItems:"20" doc:"the values for the template's keys; an omitted key gets its proposed value"`
}

// TemplateFieldChoice is the value chosen for one key of a WeChat message template.
type TemplateFieldChoice struct {
	Key   string `json:"key" maxLength:"32"`
	Value string `json:"value" maxLength:"100" doc:"one of the key's choices, or = followed by fixed text"`
}

// ListTemplates fetches the mini-program's message templates (订阅消息) from WeChat, so that an administrator can choose
// one. The fields of the template in use show what the administrator set for them; the fields of the others show
// suggestions.
func (s *Service) ListTemplates(ctx context.Context) ([]messages.TemplateOffer, error) {
	templates, err := s.fetchTemplates(ctx)
	if err != nil {
		return nil, err
	}
	chosen, err := messages.ParseChosenTemplate(s.Settings.ChosenTemplate())
	if err != nil {
		return nil, err
	}
	offers := make([]messages.TemplateOffer, len(templates))
	for i, t := range templates {
		offers[i] = messages.OfferTemplate(t, chosen, s.Now())
	}
	return offers, nil
}

func (s *Service) fetchTemplates(ctx context.Context) ([]wechat.Template, error) {
	templates, err := s.Templates.ListTemplates(ctx)
	if err != nil {
		slog.WarnContext(ctx, "WeChat did not list the templates", "error", err)
		return nil, explainRefusal(err, "小程序", ErrWechatRefused)
	}
	return templates, nil
}

// SetTemplate stores the template for all subscribe messages and puts it into effect. It applies only to the current
// AppID. It returns ErrFixed while GONGDI_WECHAT_TEMPLATES is set.
func (s *Service) SetTemplate(ctx context.Context, caller model.Caller, c TemplateChoice) error {
	if s.Settings.TemplatesFixed() {
		return ErrFixed
	}
	text, err := s.encodeTemplate(ctx, c)
	if err != nil {
		return err
	}
	return s.saveAndReload(ctx, caller, "set_message_template", map[string]string{
		settings.MessageTemplate: text, settings.MessageTemplateAppID: s.Settings.Value(settings.WechatAppID),
	})
}

// encodeTemplate checks an administrator's choice of WeChat message template (订阅消息) against the templates that the
// mini-program has, and returns it as the JSON to store.
func (s *Service) encodeTemplate(ctx context.Context, c TemplateChoice) (string, error) {
	if c.TemplateID == "" {
		return "", nil
	}
	templates, err := s.fetchTemplates(ctx)
	if err != nil {
		return "", err
	}
	i := slices.IndexFunc(templates, func(t wechat.Template) bool { return t.ID == c.TemplateID })
	if i < 0 {
		return "", fault.InvalidField("body.template_id", "小程序后台没有这个模板，请关闭后重新选择")
	}
	values := slicex.ToMap(c.Fields, func(field TemplateFieldChoice) (string, string) { return field.Key, field.Value })
	chosen, err := messages.ChooseTemplate(templates[i], values)
	if err != nil {
		return "", err
	}
	text, err := json.Marshal(chosen)
	return string(text), err
}

func (s *Service) checkTemplates(ctx context.Context) (Check, error) {
	chosen, err := messages.ParseChosenTemplate(s.Settings.ChosenTemplate())
	if err != nil {
		return Check{}, err
	}
	c := Check{Level: model.CheckOK, Summary: fmt.Sprintf("已为 %d 类消息配置模板", len(s.Messages.Templates))}
	switch {
	case s.Settings.Value(settings.WechatAppID) == "":
		c = Check{Level: model.CheckUnset, Summary: "接入小程序后配置"}
	case s.Settings.TemplatesFixed():
		c.Detail = "以服务器配置文件为准。请安装人员删去其中的消息模板设置后，才能在此选择"
	case chosen.ID != "":
		c.Summary = "全部提醒使用模板“" + chosen.Title + "”"
	}
	if c.Level == model.CheckOK && len(s.Messages.Templates) == 0 {
		c.Level = model.CheckWarning
		c.Summary = "未配置模板，消息只进入小程序的消息列表"
	}
	err = s.addBlockedPushes(ctx, &c)
	return c, err
}
