package corrections

import (
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gongdi/internal/fault"
	"gongdi/internal/slicex"
	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/model/quantity"
)

// Field is one input of the form in which staff correct a record that the office entered, such as the date of a
// meeting.
type Field struct {
	Name      string   `json:"name"`
	Label     string   `json:"label"`
	Input     string   `json:"input" doc:"the type of input: text, date, instant (RFC 3339), choice, choices or files. The value of choices or files is a list of ids separated by spaces"`
	Value     string   `json:"value" doc:"the field's current value, masked if it is personal data"`
	Required  bool     `json:"required"`
	MaxLength int      `json:"max_length,omitempty"`
	Choices   []Choice `json:"choices,omitempty"`

	get       func() string
	set       func(string)
	normalize func(string) (value, problem string)
	mask      func(string) string
	encrypted vault.Field
	about     model.About // for a files field, the object that the files are attached to
}

// Choice is a value that a field may take.
type Choice struct {
	Value string `json:"value"`
	Label string `json:"label"`
	Group string `json:"group,omitempty" doc:"the heading under which the choice appears in a long list"`
}

// Invalid returns a validation error for the new value of the named field.
func Invalid(name, message string) error { return fault.InvalidField("body.values."+name, message) }

func newField[T ~string](name, label, input string, to *T) Field {
	return Field{Name: name, Label: label, Input: input, Required: true,
		get: func() string { return string(*to) }, set: func(value string) { *to = T(value) }}
}

// Text returns a text field bound to *to. most is its maximum length in characters.
func Text(name, label string, to *string, most int) Field {
	f := newField(name, label, "text", to)
	f.MaxLength = most
	f.normalize = func(value string) (string, string) {
		if utf8.RuneCountInString(value) > most {
			return "", fmt.Sprintf("最多 %d 个字", most)
		}
		return value, ""
	}
	return f
}

// Day returns a date field bound to *to.
func Day(name, label string, to *quantity.Date) Field {
	f := newField(name, label, "date", to)
	f.normalize = func(value string) (string, string) {
		day, err := quantity.ParseDate(value)
		if err != nil || day < "1970-01-01" || day > "9998-12-31" {
			return "", "应为日期，如 2026-09-18"
		}
		return string(day), ""
	}
	return f
}

// PastDay returns a date field that rejects dates after today.
func PastDay(name, label string, to *quantity.Date, now time.Time) Field {
	return Day(name, label, to).Checked("不能在将来", func(day string) (string, bool) {
		return day, quantity.Date(day) <= quantity.DateOf(now)
	})
}

// Instant returns a date-and-time field bound to *to.
func Instant(name, label string, to *time.Time) Field {
	var parsed time.Time
	format := func(t time.Time) string { return t.In(quantity.Shanghai).Format(time.RFC3339) }
	return Field{Name: name, Label: label, Input: "instant", Required: true,
		get: func() string { return format(*to) },
		set: func(string) { *to = parsed.UTC().Truncate(time.Second) },
		normalize: func(value string) (string, string) {
			var err error
			if parsed, err = time.Parse(time.RFC3339, value); err != nil || parsed.Year() < 1970 || parsed.Year() > 9998 {
				return "", "应为日期和时刻"
			}
			return format(parsed), ""
		}}
}

// DayOfInstant returns a date field bound to *to, of which only the day matters. It accepts a date or an instant, and
// stores the start of that day.
func DayOfInstant(name, label string, to *time.Time) Field {
	day := quantity.DateOf(*to)
	f := Day(name, label, &day)
	f.set = func(value string) { *to = quantity.Date(value).Start().UTC() }
	normalizeDay := f.normalize
	f.normalize = func(value string) (string, string) {
		if at, err := time.Parse(time.RFC3339, value); err == nil {
			value = string(quantity.DateOf(at))
		}
		return normalizeDay(value)
	}
	return f
}

// OneOf returns a field whose value must be one of the given choices.
func OneOf[T ~string](name, label string, to *T, choices ...Choice) Field {
	f := newField(name, label, "choice", to)
	f.Choices = choices
	f.normalize = func(value string) (string, string) {
		if !slices.ContainsFunc(choices, func(c Choice) bool { return c.Value == value }) {
			return "", "不在可选范围内"
		}
		return value, ""
	}
	return f
}

// SomeOf returns an optional field whose value is any number of the given choices, separated by spaces.
func SomeOf(name, label string, to *string, choices ...Choice) Field {
	f := newField(name, label, "choices", to).Optional()
	f.Choices = choices
	f.normalize = func(value string) (string, string) {
		if len(f.listChosen(value)) != len(strings.Fields(value)) {
			return "", "不在可选范围内，请重新打开再选"
		}
		return value, ""
	}
	return f
}

func (f Field) listChosen(value string) (labels []string) {
	chosen := strings.Fields(value)
	slices.Sort(chosen)
	for _, c := range f.Choices {
		if _, found := slices.BinarySearch(chosen, c.Value); found {
			labels = append(labels, c.Group+c.Label)
		}
	}
	return labels
}

// Percent returns a percentage field bound to *to, which holds hundredths of a percent.
func Percent(name, label string, to *int) Field {
	var parsed quantity.Area // Area is reused because it also has two decimals.
	return Field{Name: name, Label: label, Input: "text", Required: true,
		get: func() string { return quantity.Area(*to).String() },
		set: func(string) { *to = int(parsed) },
		normalize: func(value string) (string, string) {
			var err error
			if parsed, err = quantity.ParseArea(value); err != nil || parsed < 0 || parsed > 100_00 {
				return "", "应为 0 至 100，最多两位小数"
			}
			return parsed.String(), ""
		}}
}

// Reopening returns a field with which staff can undo marking a task or problem as done. The field is named "state" and
// has the value "done"; changing it to "open" calls reopen.
func Reopening(reopen func()) Field {
	state := "done"
	f := OneOf("state", "完成情况", &state,
		Choice{Value: "done", Label: "已完成"}, Choice{Value: "open", Label: "尚未完成"})
	f.set = func(string) { reopen() }
	return f
}

// Optional returns a copy of the field that may be left empty.
func (f Field) Optional() Field {
	f.Required = false
	return f
}

// Encrypted returns a copy of the field whose value is stored encrypted, as the given vault field.
func (f Field) Encrypted(as vault.Field) Field {
	f.encrypted = as
	return f
}

// Checked returns a copy of the field with an extra validation, which may also normalise the value.
func (f Field) Checked(message string, check func(string) (string, bool)) Field {
	first := f.normalize
	f.normalize = func(typed string) (string, string) {
		value, problem := first(typed)
		if problem != "" {
			return "", problem
		}
		if clean, ok := check(value); ok {
			return clean, ""
		}
		return "", message
	}
	return f
}

// Masked returns a copy of the field whose value is masked in the form and in the history.
func (f Field) Masked(mask func(string) string) Field {
	f.mask = mask
	return f.Checked("请完整填写，不能带 *", func(value string) (string, bool) {
		return value, !strings.ContainsAny(value, "*＊")
	})
}

func (f Field) readValue(v *vault.Vault) (string, error) {
	if f.encrypted == "" {
		return f.get(), nil
	}
	value, err := v.Decrypt(f.encrypted, f.get())
	if err != nil {
		return "", fmt.Errorf("decrypt %s: %w", f.encrypted, err)
	}
	return value, nil
}

func (f Field) setValue(v *vault.Vault, typed string) (before, after string, err error) {
	if before, err = f.readValue(v); err != nil {
		return "", "", err
	}
	problem := ""
	if after = strings.TrimSpace(typed); after != "" {
		after, problem = f.normalize(after)
	} else if f.Required {
		problem = "不能为空"
	}
	switch {
	case problem != "":
		choices := slicex.Map(f.Choices, func(c Choice) string { return c.Value }) // empty for a free-text field
		return "", "", fault.UnknownCode("body.values."+f.Name, f.Label+problem, choices)
	case after == before:
	case f.encrypted != "":
		f.set(v.Encrypt(f.encrypted, after))
	default:
		f.set(after)
	}
	return before, after, nil
}

func (f Field) maskValue(value string) string {
	if f.mask == nil {
		return value
	}
	return f.mask(value)
}

func (f Field) describeChange(before, after string) Change {
	if f.Input == filesInput {
		return f.describeFiles(before, after)
	}
	return Change{Field: f.Name, Label: f.Label, Before: f.describeValue(before), After: f.describeValue(after)}
}

func (f Field) describeValue(value string) string {
	if f.Input == "choices" {
		return strings.Join(f.listChosen(value), "、")
	}
	if i := slices.IndexFunc(f.Choices, func(c Choice) bool { return c.Value == value }); i >= 0 {
		return f.Choices[i].Label
	}
	if f.Input == "instant" && value != "" {
		return strings.Replace(value[:len("2006-01-02T15:04")], "T", " ", 1)
	}
	return f.maskValue(value)
}
