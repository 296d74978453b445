package privacy

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"gongdi/model/quantity"
	"gongdi/service/support/identity"
)

// Section is one kind of personal data, in the Chinese words that the phone shows.
type Section struct {
	Kind    string   `json:"kind" doc:"the key of the same records in kept"`
	Name    string   `json:"name" example:"我的房子"`
	Entries [][]Fact `json:"entries" doc:"the facts of each record"`
}

// Fact is one labelled line of a record.
type Fact struct {
	Name  string `json:"name" example:"小区"`
	Value string `json:"value" example:"临江花园"`
}

// UnknownCode is shown in place of a stored code that has no Chinese words.
const UnknownCode = "未注明"

// A record is one row of a dataKind's query, by column.
type record = map[string]any

// addSections describes every record of c.Kept in c.Sections. It then removes the columns that were read only for that.
func (s *Service) addSections(c *Copy) error {
	for _, head := range sectionHeads {
		section := Section{Kind: head.kind, Name: head.name}
		for _, row := range c.Kept[head.kind] {
			facts, err := s.describeRecord(head.kind, row)
			if err != nil {
				return fmt.Errorf("describe %s of a resident: %w", head.kind, err)
			}
			section.Entries = append(section.Entries, facts)
			for _, column := range formColumns {
				delete(row, column)
			}
		}
		if len(section.Entries) > 0 {
			c.Sections = append(c.Sections, section)
		}
	}
	return nil
}

func (s *Service) describeRecord(kind string, row record) ([]Fact, error) {
	answers, row, err := takeAnswers(row)
	if err != nil {
		return nil, err
	}
	var facts []Fact
	if note := sectionNotes[kind]; note != "" {
		facts = append(facts, Fact{"内容", note})
	}
	for _, f := range fields {
		if f.column == "answers" {
			facts = append(facts, answers...)
			continue
		}
		if readText(row, f.column) == "" || slices.Contains(technicalColumns, kind+"."+f.column) {
			continue
		}
		if value := s.formatValue(kind, f, row); value != "" {
			facts = append(facts, Fact{f.label, value})
		}
	}
	return facts, nil
}

func (s *Service) formatValue(kind string, f field, row record) string {
	text := readText(row, f.column)
	if lists := findCodeLists(kind, f.column); lists != nil {
		return s.translateCodes(lists, text)
	}
	if at, isTime := row[f.column].(time.Time); isTime {
		return at.Format("2006年1月2日 15:04")
	}
	if f.format != nil {
		return f.format(text, row)
	}
	return text
}

// findCodeLists returns the names of the lists that translate a column, or nil if it holds no codes.
func findCodeLists(kind, column string) []string {
	if lists, isOwn := codeColumns[kind+"."+column]; isOwn {
		return lists
	}
	return codeColumns[column]
}

// translateCodes returns the Chinese words for one code, or for a JSON array of codes.
func (s *Service) translateCodes(lists []string, text string) string {
	var codes []string
	if json.Unmarshal([]byte(text), &codes) != nil {
		codes = []string{text}
	}
	for i, code := range codes {
		codes[i] = s.translateCode(lists, code)
	}
	return strings.Join(codes, "、")
}

func (s *Service) translateCode(lists []string, code string) string {
	for _, list := range lists {
		for _, words := range []map[string]string{ownWords[list], s.Words[list]} {
			if words[code] != "" {
				return words[code]
			}
		}
	}
	return UnknownCode
}

// readText returns a column's value as text, or "" if it is null or absent.
func readText(row record, column string) string {
	if row[column] == nil {
		return ""
	}
	return fmt.Sprint(row[column])
}

// A format turns a column's text into words. An empty result leaves the column out.
type format func(text string, row record) string

func formatNumber(say func(n int64) string) format {
	return func(text string, _ record) string {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return text
		}
		return say(n)
	}
}

// formatPositive returns a format that puts a positive number into pattern.
func formatPositive(pattern string) format {
	return formatNumber(func(n int64) string {
		if n <= 0 {
			return ""
		}
		return fmt.Sprintf(pattern, n)
	})
}

func formatFlag(yes, no string) format {
	return func(text string, _ record) string {
		if text == "1" || text == "true" {
			return yes
		}
		return no
	}
}

func formatDay(text string, _ record) string {
	return quantity.Date(text).Words()
}

func formatDevice(text string, _ record) string { return identity.NameDevice(text) }

func formatShare(text string, row record) string {
	if text == "0" {
		return ""
	}
	return text + "/" + readText(row, "share_den")
}

func sayYuan(fen int64) string { return quantity.Fen(fen).Words() }

func sayAsked(fen int64) string {
	if fen == 0 {
		return "不用交"
	}
	return sayYuan(fen)
}

func sayArea(hundredths int64) string {
	if hundredths == 0 {
		return ""
	}
	return quantity.Area(hundredths).String() + "平方米"
}

func saySize(bytes int64) string { return fmt.Sprintf("约%.1f兆", max(float64(bytes)/(1<<20), 0.1)) }

func sayChange(n int64) string {
	switch {
	case n > 0:
		return fmt.Sprintf("多了%d次", n)
	case n < 0:
		return fmt.Sprintf("少了%d次", -n)
	}
	return "没有变"
}

func sayTimes(n int64) string { return fmt.Sprintf("%d次", n) }
