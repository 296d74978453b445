package messages

import (
	"cmp"
	_ "embed"
	"encoding/json"
	"errors"
	"regexp"
	"strings"
	"unicode"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
)

// Template is the WeChat subscribe message template (订阅消息模板) for one kind of notification or, under the kind "*", for
// all kinds without their own. Kinds may share a template.
type Template struct {
	ID string `json:"id"` // WeChat's template ID
	// Fields maps the name of a notification's value to the template key that shows it: {"title":"thing1"}. Every
	// notification has text, time and remark, and may add others (title, estate, closes, …). To show fixed text
	// instead, write it after "=" in place of the name: {"=请查看":"phrase2"}.
	Fields map[string]string `json:"fields"`
	// Page is the mini-program page opened by tapping the push; {id} is replaced by the ID of the object that the
	// message is about. It defaults to the inbox. A few kinds of message ignore it (see pageOf).
	Page string `json:"page"`
	// LongTerm marks a long-term subscription (长期订阅), which the user allows once for all messages.
	LongTerm bool `json:"long_term"`

	values map[string]string // values by template key; set instead of Fields for a ChosenTemplate
}

const anyKind = "*"

// standIn holds the templates used with the simulated WeChat, so that people who try the product and allow messages see
// them arrive.
//
//go:embed standin.json
var standIn string

// ReadTemplates parses the setting GONGDI_WECHAT_TEMPLATES. An empty setting means no templates, or the built-in ones
// if the argument beforeStandIn is true (WeChat is simulated).
func ReadTemplates(text string, beforeStandIn bool) (map[string]Template, error) {
	if text == "" && beforeStandIn {
		text = standIn
	}
	if text == "" {
		return map[string]Template{}, nil
	}
	var templates map[string]Template
	if json.Unmarshal([]byte(text), &templates) != nil {
		return nil, errors.New(`GONGDI_WECHAT_TEMPLATES must be JSON such as ` +
			`{"notice":{"id":"…","fields":{"title":"thing1","time":"time2"}}}`)
	}
	if err := validateTemplates(templates); err != nil {
		return nil, err
	}
	return templates, nil
}

// templateOf returns the template for a kind of notification, falling back to the template of "*".
func (s *Service) templateOf(kind string) (Template, bool) {
	t, known := s.Templates[BaseKind(kind)]
	if !known {
		t, known = s.Templates[anyKind]
	}
	return t, known
}

const (
	pageOfInbox     = "pages/inbox/index"
	pageOfEntries   = "pages/doubts/entered"
	defaultPushText = "您有一条新消息"
	usualRemark     = "请打开小程序查看"
)

// pageOf returns the mini-program page that tapping the message's push opens.
func (t Template) pageOf(m *model.InboxMessage) string {
	if m.Kind == BallotEntered || m.Kind == SignatureEntered || m.Kind == MoneyEntered || m.AboutType == "doubt" {
		return pageOfEntries
	}
	isForApplicant := strings.HasPrefix(m.Kind, applicantPrefix) // The template's page may need a verified home.
	// The inbox message explains the ruling on a disputed act that no owner denied.
	if t.Page == "" || isForApplicant || m.Kind == "doubt_decided" {
		return pageOfInbox
	}
	return strings.ReplaceAll(t.Page, "{id}", m.AboutID)
}

// fillTemplate returns the value of each template key for a message, adjusted to the key's type.
func (t Template) fillTemplate(m *model.InboxMessage) map[string]string {
	values := map[string]string{}
	if m.PushFields != "" && json.Unmarshal([]byte(m.PushFields), &values) != nil {
		values = map[string]string{} // Another program wrote the row; fall back to the default values.
	}
	values["time"], values["remark"] = quantity.InstantWords(m.At), usualRemark
	if values["text"] == "" {
		values["text"] = defaultPushText
	}
	data := map[string]string{}
	for key, what := range t.valuesByKey() {
		text, fixed := strings.CutPrefix(what, fixedPrefix)
		if !fixed {
			text = values[what]
		}
		data[key] = fitToType(key, text, values["time"])
	}
	return data
}

func (t Template) valuesByKey() map[string]string {
	if t.values != nil {
		return t.values
	}
	values := map[string]string{}
	for what, key := range t.Fields {
		values[key] = what
	}
	return values
}

// pushFields encodes n.PushText and n.Fields as JSON, to be stored with the message for its WeChat push. Every value is
// cut to one line of at most 40 characters. It returns "" if the JSON exceeds fieldsMost bytes.
func (n Notification) pushFields() string {
	short := map[string]string{}
	for name, text := range n.Fields {
		short[name] = store.FitColumn(oneLine(roster.MaskNumbersIn(text)), 40)
	}
	short["text"] = store.FitColumn(oneLine(n.PushText), 40)
	var out strings.Builder
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false) // Otherwise each HTML character in a title would take six bytes.
	if err := encoder.Encode(short); err != nil || out.Len() > fieldsMost {
		return ""
	}
	return strings.TrimSpace(out.String())
}

const fieldsMost = 1000

var firstNumber = regexp.MustCompile(`\d{1,20}(\.\d{1,10})?`)

// fitToType filters and truncates a text to suit a field of a WeChat message template. The field's key names its type:
// "thing1" is of type thing. WeChat rejects values that are too long, are empty or have characters that the type
// forbids. now is the formatted time to put into a time or date field if text is not a time.
func fitToType(key, text, now string) string {
	text = oneLine(text)
	switch typeOfKey(key) {
	case "thing":
		return orDash(store.FitColumn(text, 20))
	case "short_thing":
		return orDash(store.FitColumn(text, 5))
	case "phrase":
		return cmp.Or(store.Truncate(filterCharacters(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }), 5), "无")
	case "name":
		return orDash(store.Truncate(filterCharacters(text, func(r rune) bool { return !unicode.IsDigit(r) }), 10))
	case "character_string":
		return orDash(store.Truncate(filterCharacters(text, func(r rune) bool { return r > ' ' && r <= '~' }), 32))
	case "letter":
		return cmp.Or(store.Truncate(filterCharacters(text, func(r rune) bool { return r <= 'z' && unicode.IsLetter(r) }),
			32), "x")
	case "number":
		return cmp.Or(firstNumber.FindString(text), "0")
	case "time", "date":
		if isInstant(text) {
			return text
		}
		return now
	default:
		return orDash(text)
	}
}

func orDash(text string) string { return cmp.Or(text, "-") }

func filterCharacters(text string, good func(rune) bool) string {
	return strings.Map(func(r rune) rune {
		if good(r) {
			return r
		}
		return -1
	}, text)
}

func oneLine(text string) string {
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || r == '\u2028' || r == '\u2029' || r == unicode.ReplacementChar {
			return ' '
		}
		return r
	}, text))
}
