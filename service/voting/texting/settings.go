package texting

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"gorm.io/gorm"

	"gongdi/internal/fault"
	provider "gongdi/internal/sms"
	"gongdi/model/quantity"
	"gongdi/service/support/settings"
	"gongdi/service/support/sms"
)

// The keys of the stored SMS settings. testedSetting and enabledSetting each store a digest of the settings that were
// tested or enabled. If those settings change, the digest no longer matches, so they no longer count as tested or
// enabled.
const (
	valuesSetting  = "sms.values"
	testedSetting  = "sms.tested"
	enabledSetting = "sms.enabled"
)

// Settings are the SMS settings shared by all streets of an installation. They may be incomplete while the provider
// reviews the templates.
type Settings struct {
	AppID         string   `json:"app_id" maxLength:"20" doc:"the SDK AppID from the SMS provider"`
	SignName      string   `json:"sign_name" maxLength:"30" doc:"the SMS signature (签名), without brackets"`
	Notice        Template `json:"notice"`
	Reminder      Template `json:"reminder"`
	Entered       Template `json:"entered" required:"false" doc:"the template that tells owners without a binding that a paper ballot was entered for them; not sent without an id; unchanged if omitted"`
	VariableLimit int      `json:"variable_limit" minimum:"6" maximum:"35" doc:"the maximum number of characters in one template variable"`
	DailyLimit    int      `json:"daily_limit" minimum:"1" maximum:"100000" doc:"the maximum number of messages that each street may send in a day"`
}

// SettingsWithKey is the SMS settings with the provider's credentials. It is stored encrypted and never returned to
// clients.
type SettingsWithKey struct {
	Settings
	SecretID  string `json:"secret_id,omitempty" maxLength:"128" doc:"the secret id from the SMS provider; unchanged if omitted"`
	SecretKey string `json:"secret_key,omitempty" maxLength:"128" doc:"the secret key from the SMS provider; unchanged if omitted"`
}

type storedSettings struct {
	SettingsWithKey
	digest          string
	tested, enabled bool
}

func (s *Service) readSettings(db *gorm.DB) (c storedSettings, _ error) {
	all, err := settings.Read(db, s.Vault)
	if err != nil {
		return c, err
	}
	c.Settings = Settings{Notice: Template{Text: defaultNotice}, Reminder: Template{Text: defaultReminder},
		Entered: Template{Text: defaultEntered}, VariableLimit: provider.MaxVariable, DailyLimit: 1000}
	if err := json.Unmarshal([]byte(cmp.Or(all[valuesSetting], "{}")), &c.SettingsWithKey); err != nil {
		return c, fmt.Errorf("decode the SMS settings: %w", err)
	}
	c.digest, err = s.digestSettings(c.SettingsWithKey)
	c.tested, c.enabled = all[testedSetting] == c.digest, all[enabledSetting] == c.digest
	return c, err
}

// digestSettings returns a hash of the SMS settings that must be tested again, by sending test messages, whenever they
// change. The daily limit is not one of them. The optional template for announcing an entered paper (录入告知) is included
// only if it has a template id.
func (s *Service) digestSettings(c SettingsWithKey) (string, error) {
	values := []any{c.SecretID, c.SecretKey, c.AppID, c.SignName, c.Notice, c.Reminder, c.VariableLimit}
	if c.Entered.ID != "" { // Included only if set, so that digests stored without this template stay valid.
		values = append(values, c.Entered)
	}
	return s.digestOf(values...)
}

// ReadConfig returns the provider's settings, and whether SMS is switched on.
func (s *Service) ReadConfig(db *gorm.DB) (_ sms.Config, on bool, _ error) {
	c, err := s.readSettings(db)
	return sms.Config{Account: c.account(), DailyLimit: c.DailyLimit}, c.enabled, err
}

func (c *SettingsWithKey) account() sms.Account {
	return sms.Account{SecretID: c.SecretID, SecretKey: c.SecretKey, AppID: c.AppID, SignName: c.SignName}
}

func (c *Settings) templateOf(kind Kind) Template {
	switch kind {
	case Notice:
		return c.Notice
	case Entered:
		return c.Entered
	default:
		return c.Reminder
	}
}

// render returns the text of an SMS as the recipient sees it, and the values of the template's variables.
func (c *Settings) render(kind Kind, v fieldValues) (text string, params []string) {
	filed, params := c.templateOf(kind).expand(v)
	return provider.Render(c.SignName, filed, params), params
}

// testValues returns variable values of the maximum length, so that a test message also verifies the length limit.
func (c *Settings) testValues() fieldValues {
	longest := string([]rune(strings.Repeat("测试", c.VariableLimit))[:c.VariableLimit])
	day := time.Date(2099, time.December, 31, 18, 0, 0, 0, quantity.Shanghai)
	return fieldValues{place: longest, matter: longest, opens: day.AddDate(0, 0, -15), closes: day}
}

// listMissing returns the Chinese names of the settings that must still be filled in before a test SMS can be sent.
func (c *SettingsWithKey) listMissing() (missing []string) {
	for _, f := range [][2]string{{"密钥", c.SecretKey}, {"应用 ID", c.AppID}, {"短信签名", c.SignName},
		{"表决通知模板 ID", c.Notice.ID}, {"投票提醒模板 ID", c.Reminder.ID}} {
		if f[1] == "" {
			missing = append(missing, f[0])
		}
	}
	return missing
}

// normalize trims the whitespace from the settings and validates them.
func (c *SettingsWithKey) normalize() error {
	for _, value := range []*string{&c.SecretID, &c.SecretKey, &c.AppID, &c.SignName, &c.Notice.ID, &c.Notice.Text,
		&c.Reminder.ID, &c.Reminder.Text, &c.Entered.ID, &c.Entered.Text} {
		*value = strings.TrimSpace(*value)
	}
	switch problem := findTextProblem(c.SignName); {
	case (c.SecretID == "") != (c.SecretKey == ""):
		return fault.InvalidField("body.secret_key", "密钥的两栏须同时填写")
	case strings.ContainsFunc(c.SecretID+c.SecretKey, func(r rune) bool { return r <= ' ' || r > '~' }):
		return fault.InvalidField("body.secret_key", "密钥不能包含空格、汉字或全角字符，请重新复制")
	case hasNonDigit(c.AppID):
		return fault.InvalidField("body.app_id", "应用 ID 只能是数字")
	case problem != "":
		return fault.InvalidField("body.sign_name", "短信签名"+problem)
	case c.Notice.ID != "" && c.Notice.ID == c.Reminder.ID:
		return fault.InvalidField("body.reminder.id", "两个模板的 ID 不能相同")
	case c.Entered.ID != "" && (c.Entered.ID == c.Notice.ID || c.Entered.ID == c.Reminder.ID):
		return fault.InvalidField("body.entered.id", "两个模板的 ID 不能相同")
	case c.Entered.ID != "" && c.Entered.Text == "":
		return fault.InvalidField("body.entered.text", "请填写录入告知正文")
	}
	return cmp.Or(c.validateTemplate(Notice), c.validateTemplate(Reminder), c.validateTemplate(Entered))
}

func (c *Settings) validateTemplate(kind Kind) error {
	t, at, name := c.templateOf(kind), "body."+string(kind), KindWords[kind]
	longest, _ := c.render(kind, c.testValues())
	switch problem := t.findProblem(kind); {
	case hasNonDigit(t.ID):
		return fault.InvalidField(at+".id", name+"模板 ID 只能是数字")
	case problem != "":
		return fault.InvalidField(at+".text", name+"正文"+problem)
	case utf8.RuneCountInString(longest) > provider.MaxLength:
		return fault.InvalidField(at+".text", fmt.Sprintf("%s连同签名和变量不能超过 %d 个字", name, provider.MaxLength))
	}
	return nil
}

func hasNonDigit(text string) bool { return strings.Trim(text, "0123456789") != "" }
