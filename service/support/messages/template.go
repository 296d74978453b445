package messages

import (
	_ "embed"
	"encoding/json"
	"errors"
	"regexp"
	"strings"
	"time"
	"unicode"

	"gongdi/internal/store"
	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/roster"
)

// Template is how the mini-program's account shows one kind of notification, or, under
// the kind "*", all that have none of their own. Kinds may share a template.
type Template struct {
	ID string `json:"id"` // the platform's
	// Fields say which of the template's keys holds what: {"title":"thing1"}.
	// Every notification has text, time and remark; its cause adds others (title,
	// estate, closes, …). What begins with "=" is fixed wording.
	Fields map[string]string `json:"fields"`
	// Page is opened by a touch; {id} stands for what the notification is about. The
	// inbox when empty.
	Page string `json:"page"`
	// LongTerm is one that is allowed once and for all (长期订阅).
	LongTerm bool `json:"long_term"`

	values map[string]string // by key; a ChosenTemplate has them in place of Fields
}

const anyKind = "*"

// standIn are the templates of the stand-in, so that whoever tries the
// product and allows messages sees them arrive.
//
//go:embed standin.json
var standIn string

// ReadTemplates reads the setting GONGDI_WECHAT_TEMPLATES. Left empty it means
// none, or before a stand-in the stand-in's.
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

// templateOf finds how a kind of notification is shown.
func (s *Service) templateOf(kind string) (Template, bool) {
	t, known := s.Templates[baseKind(kind)]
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

// FormatInstant writes an instant as templates take it, for times and dates alike.
func FormatInstant(t time.Time) string { return quantity.InstantWords(t) }

// pageOf is what a touch of a push opens.
func (t Template) pageOf(m *model.InboxMessage) string {
	if m.Kind == BallotEntered || m.Kind == SignatureEntered || m.Kind == MoneyEntered || m.AboutType == "doubt" {
		return pageOfEntries
	}
	isForApplicant := strings.HasPrefix(m.Kind, wallPrefix)          // the template's page may need a verified home
	if t.Page == "" || isForApplicant || m.Kind == "doubt_decided" { // what nobody denied is explained in the inbox
		return pageOfInbox
	}
	return strings.ReplaceAll(t.Page, "{id}", m.AboutID)
}

// fillTemplate gives a template's keys their values, each fitted to its type.
func (t Template) fillTemplate(m *model.InboxMessage) map[string]string {
	values := map[string]string{}
	if m.PushFields != "" && json.Unmarshal([]byte(m.PushFields), &values) != nil {
		values = map[string]string{} // a row of another program: it says less
	}
	values["time"], values["remark"] = FormatInstant(m.At), usualRemark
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

// pushFields is what a push may say, as it is kept: each text short, on one line.
func (n Notification) pushFields() string {
	short := map[string]string{}
	for name, text := range n.Fields {
		short[name] = store.FitColumn(oneLine(roster.MaskNumbersIn(text)), 40)
	}
	short["text"] = store.FitColumn(oneLine(n.PushText), 40)
	var out strings.Builder
	encoder := json.NewEncoder(&out)
	encoder.SetEscapeHTML(false) // or a title of signs takes six times its place
	if err := encoder.Encode(short); err != nil || out.Len() > fieldsMost {
		return ""
	}
	return strings.TrimSpace(out.String())
}

const fieldsMost = 1000

var firstNumber = regexp.MustCompile(`\d{1,20}(\.\d{1,10})?`)

// fitToType makes a text what the key's type holds, cut on a character: the platform
// refuses what is longer, empty, or of other signs.
func fitToType(key, text, now string) string {
	text = oneLine(text)
	switch typeOfKey(key) {
	case "thing":
		return orDash(store.FitColumn(text, 20))
	case "short_thing":
		return orDash(store.FitColumn(text, 5))
	case "phrase":
		return orElse(store.Truncate(filterCharacters(text, func(r rune) bool { return unicode.Is(unicode.Han, r) }), 5), "无")
	case "name":
		return orDash(store.Truncate(filterCharacters(text, func(r rune) bool { return !unicode.IsDigit(r) }), 10))
	case "character_string":
		return orDash(store.Truncate(filterCharacters(text, func(r rune) bool { return r > ' ' && r <= '~' }), 32))
	case "letter":
		return orElse(store.Truncate(filterCharacters(text, func(r rune) bool { return r <= 'z' && unicode.IsLetter(r) }),
			32), "x")
	case "number":
		return orElse(firstNumber.FindString(text), "0")
	case "time", "date":
		if isInstant(text) {
			return text
		}
		return now
	default:
		return orDash(text)
	}
}

func orElse(text, usual string) string {
	if text == "" {
		return usual
	}
	return text
}

func orDash(text string) string { return orElse(text, "-") }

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
