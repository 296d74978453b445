package complaints

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"gorm.io/gorm"

	"gongdi/internal/vault"
	"gongdi/model"
	"gongdi/service/registry"
	"gongdi/service/registry/address"
	"gongdi/service/support/access"
)

const casesByKey = "SELECT id FROM complaints WHERE number = ? UNION SELECT id FROM complaints WHERE ticket IN ?"

// matchWords applies a search text to the case query. An exact case number or hotline ticket number wins. Otherwise it
// matches the building, or part of the estate's or department's name. If the caller may read cases, it also matches
// cases whose texts contain all the search words.
func (s *Service) matchWords(db *gorm.DB, caller model.Caller, q *caseQuery, query string) error {
	words := strings.Fields(query)
	joined := strings.Join(words, "") // a number may be typed in groups
	if joined == "" {
		return nil
	}
	var keyed []string
	if err := db.Raw(casesByKey, joined, []string{query, joined}).Scan(&keyed).Error; err != nil {
		return fmt.Errorf("find a case by its number: %w", err)
	}
	if len(keyed) > 0 {
		q.index = ""
		q.where("c.id IN ?", keyed)
		return nil
	}
	found := []string{}
	if caller.May(model.ReadComplaints) { // A caller who may only read statistics must not learn what was written.
		var err error
		if found, err = s.searchTexts(db, caller, q, words); err != nil {
			return fmt.Errorf("search the texts of cases: %w", err)
		}
	}
	isFound := gorm.Expr("c.id IN ?", found)
	if db.Name() == "sqlite" { // SQLite limits the number of arguments.
		list, err := json.Marshal(found)
		if err != nil {
			return err
		}
		isFound = gorm.Expr("c.id IN (SELECT value FROM json_each(?))", string(list))
	}
	street := access.Area(cmp.Or(model.StreetOf(caller.AreaCode), caller.AreaCode))
	buildings := []string{joined}
	if named := address.FindMentions(query); len(named) == 1 && named[0].Unit+named[0].Room == "" &&
		address.Parse(query).MatcherFor().Compare(named[0]) > address.Literal {
		buildings = append(buildings, named[0].Building)
	}
	q.where(`(c.building IN ? OR INSTR(c.department_name, ?) > 0 OR ?
OR c.estate_id IN (SELECT id FROM estates WHERE area_code BETWEEN ? AND INSTR(name, ?) > 0))`,
		buildings, query, isFound, street, joined)
	return nil
}

// searchTexts returns the IDs of the cases selected by q whose text, place, summary and messages together contain all
// the search words. If the words are a door number, cases that mention that door number match too. Nothing that is
// hidden from the caller, or masked in lists, can be searched for. It decrypts the cases one by one, because a search
// index would leak their content and would remain after they are erased.
func (s *Service) searchTexts(db *gorm.DB, caller model.Caller, q *caseQuery, words []string) ([]string, error) {
	conversations := map[string]string{}
	// CROSS JOIN makes SQLite begin with the few messages.
	selectMessages := "SELECT c.id, s.words, COALESCE(s.outward_text, '') FROM complaint_steps s " +
		"CROSS JOIN complaints c WHERE s.step = 'message' AND c.id = s.complaint_id AND " +
		strings.Join(q.conditions, " AND ")
	err := s.scanTexts(db.Raw(selectMessages, q.args...), []vault.Field{stepWords, stepOutward},
		func(id, text string) { conversations[id] += text })
	if err != nil {
		return nil, err
	}
	mentionsDoor := matchMentions(strings.Join(words, " "))
	for i := range words {
		words[i] = foldText(words[i])
	}
	matches := func(text string) bool { return containsAll(foldText(text), words) || mentionsDoor(text) }
	hasDigits := someDigit.MatchString(strings.Join(words, ""))
	found := []string{}
	const columns = "c.id, c.words, c.place, c.summary, COALESCE(c.outward_text, ''), COALESCE(c.outward_place, '') "
	fields := []vault.Field{caseWords, casePlace, caseSummary, outwardText, outwardPlace}
	err = s.scanTexts(db.Raw("SELECT "+columns+s.fromCases(q), q.args...), fields, func(id, text string) {
		text += conversations[id]
		// Masked numbers must not be guessed digit by digit. Masking is slow, so it comes last.
		if matches(text) && (!hasDigits || matches(redactReporter(text, redaction{}))) {
			found = append(found, id)
		}
	})
	if err != nil || caller.Role == model.RoleStreet {
		return found, err
	}
	missed := map[string]bool{}
	err = s.visitOutwardTexts(db, caller, found, func(id, text string) { missed[id] = !matches(text) })
	return slices.DeleteFunc(found, func(id string) bool { return missed[id] }), err
}

var someDigit = regexp.MustCompile(address.Digit)

// visitOutwardTexts calls visit with the report and the messages, as the caller reads them, of those among some cases
// that may hide something from the caller.
func (s *Service) visitOutwardTexts(db *gorm.DB, caller model.Caller, ids []string, visit func(id, text string)) error {
	query := "SELECT c.* FROM complaints c WHERE c.id IN ?"
	if caller.Role == model.RoleCommunity {
		query += " AND (+c.secret = 1 OR EXISTS (SELECT 1 FROM complaints m WHERE m.merged_into = c.id))"
	}
	for some := range slices.Chunk(ids, registry.BatchSize) {
		var cases []model.Complaint
		if err := db.Raw(query, some).Scan(&cases).Error; err != nil {
			return err
		}
		matters, err := s.readMatters(db, cases, readerOf(caller))
		if err != nil {
			return err
		}
		var withMessages []string
		const talked = "SELECT complaint_id FROM complaint_steps WHERE complaint_id IN ? AND +step = 'message'"
		if err := db.Raw(talked, some).Scan(&withMessages).Error; err != nil {
			return err
		}
		for i, m := range matters {
			var conversation string
			if slices.Contains(withMessages, cases[i].ID) {
				if conversation, err = s.readConversation(db, caller, &cases[i]); err != nil {
					return err
				}
			}
			visit(cases[i].ID, m.words+"。"+m.place+"。"+m.summary+"。"+conversation)
		}
	}
	return nil
}

// readConversation returns the messages of a case in one text, as the caller reads them.
func (s *Service) readConversation(db *gorm.DB, caller model.Caller, c *model.Complaint) (string, error) {
	steps, err := s.readSteps(db, caller, c)
	var texts []string
	for _, step := range steps {
		if step.Step == model.StepMessage {
			texts = append(texts, step.Said)
		}
	}
	return strings.Join(texts, "。"), err
}

// matchMentions returns a test of whether a text mentions the stairwell or door that a query names, even if it is spelt
// differently. The test always fails unless the query names exactly one, with its building.
func matchMentions(query string) func(text string) bool {
	if named := address.FindMentions(query); len(named) != 1 || named[0].Unit+named[0].Room == "" {
		return func(string) bool { return false }
	}
	door := address.Parse(query).MatcherFor()
	fits := func(h address.Home) bool { return door.Compare(h) > address.Literal }
	return func(text string) bool { return slices.ContainsFunc(address.FindMentions(text), fits) }
}

// scanTexts runs a query that selects an id and the given encrypted fields, and calls visit with each row's decrypted
// texts joined.
func (s *Service) scanTexts(query *gorm.DB, fields []vault.Field, visit func(id, text string)) error {
	rows, err := query.Rows()
	if err != nil {
		return err
	}
	defer rows.Close()
	var id string
	texts := make([]string, len(fields))
	columns := []any{&id}
	for i := range texts {
		columns = append(columns, &texts[i])
	}
	for rows.Next() {
		if err := rows.Scan(columns...); err != nil {
			return err
		}
		for i := range texts {
			if texts[i], err = s.Vault.Decrypt(fields[i], texts[i]); err != nil {
				return fmt.Errorf("case %s: %w", id, err)
			}
		}
		visit(id, strings.Join(texts, "。"))
	}
	return rows.Err()
}

func containsAll(text string, parts []string) bool {
	return !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) })
}

// foldText removes spaces, and the differences of width and of case in Latin letters.
func foldText(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r >= '！' && r <= '～':
			return unicode.ToLower(r - '！' + '!')
		case r <= ' ' || r == '　':
			return -1
		case r <= unicode.MaxASCII:
			return unicode.ToLower(r)
		}
		return r
	}, text)
}
