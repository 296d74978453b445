package registry

import (
	"context"
	"fmt"
	"strings"

	"gongdi/model"
	"gongdi/model/quantity"
	rule "gongdi/model/rule/roster"
	"gongdi/service/support/access"
	"gongdi/service/support/audit"
)

// FoundOwner is one result of a search for owners: a home and the masked name of its owner.
type FoundOwner struct {
	PropertyID, Label, EstateID, Estate, NameMasked string
}

// foundOwners is the query of the search for owners; %s stands for one search condition. The search runs it once for
// each condition, so that each can use its own index. Joining the conditions with OR would scan the whole table.
const (
	foundOwners = `SELECT o.property_id, p.label, e.id AS estate_id, e.name AS estate, o.name_masked FROM owners o
JOIN properties p ON p.id = o.property_id JOIN estates e ON e.id = p.estate_id WHERE %s AND e.area_code BETWEEN ?
AND ` + NotRetired + ` ORDER BY e.name, p.sort_key, o.id LIMIT ?`
)

// FindPeople searches the owners in the caller's area by full name, by phone number (all 11 digits or the last four) or
// by ID number (whole, last six or last four characters). It compares HMACs, so nothing is decrypted, and the results
// are masked. The audit log records the search but not the search text.
func (s *Service) FindPeople(ctx context.Context, caller model.Caller, q string, limit int) ([]FoundOwner, error) {
	out, seen := []FoundOwner{}, map[FoundOwner]bool{}
	for _, by := range s.lookUpsOf(q) {
		var rows []FoundOwner
		if err := s.DB.Read(ctx).Raw(fmt.Sprintf(foundOwners, by.where),
			append(by.digests, access.Area(caller.AreaCode), limit)...).Scan(&rows).Error; err != nil {
			return nil, fmt.Errorf("find owners by %s: %w", by.where, err)
		}
		for _, f := range rows {
			if !seen[f] && len(out) < limit {
				seen[f] = true
				out = append(out, f)
			}
		}
	}
	return out, s.Audit.Commit(ctx, audit.Entry{Actor: caller, Right: model.Search, Verb: "people", ObjectType: "owner",
		AreaCode: caller.AreaCode})
}

// A lookUp is an SQL condition that searches for owners by name or number, with its arguments: HMACs of the search
// text. Names and the last four digits of numbers have a database index. A longer number is searched among the rows
// with the same last four digits.
type lookUp struct {
	where   string
	digests []any
}

// lookUpsOf returns one search condition for each way to read the search text q: as a name, a phone number or an ID
// number.
func (s *Service) lookUpsOf(q string) []lookUp {
	q = strings.ToUpper(strings.TrimSpace(rule.Fold(q)))
	if q == "" {
		return nil
	}
	by := []lookUp{{"o.name_index = ?", []any{s.NameIndex(q)}}}
	switch len(q) {
	case endLength:
		by = append(by, lookUp{"o.phone_end_index = ?", []any{s.Vault.Index(ownerPhoneEnd, q)}},
			lookUp{"o.document_end_index = ?", []any{s.Vault.Index(ownerNumberEnd, q)}})
	case tailLength:
		by = append(by, lookUp{"o.document_end_index = ? AND o.document_tail_index = ?",
			[]any{s.Vault.Index(ownerNumberEnd, lastDigits(q, endLength)), s.Vault.Index(OwnerTailField, q)}})
	case 11:
		end, _ := s.endDigests(Person{Phone: q})
		by = append(by, lookUp{"o.phone_end_index = ? AND o.phone_index = ?", []any{end, s.Vault.Index(OwnerPhoneField, q)}})
	}
	if (len(q) == endLength || len(q) == tailLength) && strings.Trim(q, "0123456789") == "" {
		by = append(by, s.lookUpOldEnd(q))
	}
	q, _ = rule.ExpandOldNumber(rule.IDCard, q, "")
	if _, kind, sound := rule.ClassifyDocument("", q, "", quantity.DateOf(s.Now())); sound {
		_, end := s.endDigests(Person{Document: q, DocumentKind: kind, Sound: true})
		by = append(by, lookUp{"o.document_end_index = ? AND o.document_index = ?",
			[]any{end, s.Vault.Index(ownerNumber, rule.DocumentKey(kind, q, ""))}})
	}
	return by
}

// lookUpOldEnd returns the search condition for owners whose old 15-digit ID number ends in the given four or six
// digits. The database index covers the last four characters of the 18-character form, which are the old number's last
// three digits plus a check character. So the condition tries each possible check character, and then compares all the
// given digits with the end of the old number.
func (s *Service) lookUpOldEnd(digits string) lookUp {
	var ends []string
	for _, check := range "0123456789X" {
		ends = append(ends, s.Vault.Index(ownerNumberEnd, lastDigits(digits, endLength-1)+string(check)))
	}
	var tails []string
	if len(digits) == tailLength {
		tails = append(tails, s.Vault.Index(OwnerTailField, digits))
	} else {
		for start := range 100 {
			tails = append(tails, s.Vault.Index(OwnerTailField, fmt.Sprintf("%02d%s", start, digits)))
		}
	}
	return lookUp{"o.document_end_index IN ? AND o.old_tail_index IN ?", []any{ends, tails}}
}
