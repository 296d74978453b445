package complaints

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"gongdi/model"
	"gongdi/model/quantity"
	"gongdi/model/rule/complaint"
)

// subjectMost is the maximum length of a subject, in characters. More would push the answers off a small screen.
const subjectMost = 12

// readSubject returns the few words by which a reporter is asked whether her case is done.
func (s *Service) readSubject(c *model.Complaint) (string, error) {
	m, err := s.decryptMatter(c)
	return nameSubject(c, m, s.Now()), err
}

// nameSubject returns the clause of a report that states its matter, without a greeting or an address before it. A
// report without words is named by the clerk's line, or else by its day.
func nameSubject(c *model.Complaint, m matter, now time.Time) string {
	text := redactReporter(generatedText.ReplaceAllString(m.text(), ""), redaction{})
	clauses := strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune("，。；！？…,;!?\n\r 　", r) })
	clauses = slices.DeleteFunc(clauses, func(clause string) bool { return !hasOwnWords(clause) })
	if len(clauses) == 0 {
		return nameByDay(m.words, c.FiledAt, now)
	}
	if whole := strings.Join(clauses, "，"); utf8.RuneCountInString(whole) <= subjectMost {
		return whole
	}
	return shortenAround(chooseClause(clauses, c.CategoryCode, quantity.DateOf(c.FiledAt)))
}

// chooseClause returns the first clause that speaks for the category, with its keyword. Failing that, it returns the
// first that speaks for any category, or else the longest.
func chooseClause(clauses []string, category string, day quantity.Date) (chosen, keyword string) {
	for _, clause := range clauses {
		for _, match := range complaint.Suggest(clause, day) {
			first, _, _ := strings.Cut(match.Reason, "、")
			if match.Category == category {
				return clause, first
			}
			if chosen == "" {
				chosen = clause
				keyword = first
			}
		}
	}
	if chosen == "" {
		chosen = slices.MaxFunc(clauses, func(a, b string) int { return len(a) - len(b) })
	}
	return chosen, keyword
}

// shortenAround cuts a clause to subjectMost characters. It drops the start if the keyword comes late.
func shortenAround(clause, keyword string) string {
	letters := []rune(clause)
	if len(letters) <= subjectMost {
		return clause
	}
	const room = subjectMost - 1 // beside the ellipsis
	start := utf8.RuneCountInString(clause[:max(0, strings.Index(clause, keyword))])
	switch {
	case start < subjectMost/2:
		return string(letters[:room]) + "…"
	case len(letters)-start <= room:
		return string(letters[start:])
	}
	return string(letters[start:start+room]) + "…"
}
