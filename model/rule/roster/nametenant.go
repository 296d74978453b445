package roster

import (
	"regexp"
	"slices"
	"strings"
)

// Placeholders that replace a word for "tenant" while a cell is parsed. No name contains these characters.
const (
	tenantMark = "\x00"
	// noteMark is a placeholder used while parsing the owners' names in a spreadsheet cell. It stands for a word for
	// "tenant" in brackets or joined to the end of a name, as in 张三（租户）. It tells the parser that the tenant is the
	// person named before the word.
	noteMark = tenantMark + "\x01"
)

const fieldMarks = " 　:：-—－"

// nameField splits the owners' cell (产权人) of a list into pieces. It matches a note in brackets, or a word together with
// any colons or dashes that follow it.
var nameField = regexp.MustCompile(`[(（\[【〔][^)）\]】〕]*[)）\]】〕]?|[^\s　:：\-—－(（\[【〔]+[:：\-—－]*`)

// addEntry parses one entry of a spreadsheet cell that lists a home's owners, and appends its names to read.Names. An
// entry is the text between separators such as commas. A name beside a word such as 租户 (tenant) is marked as a
// tenant's. count is the number of people expected in the cell, or 0 if unknown.
func (read *OwnerNames) addEntry(entry string, count int) {
	marked := read.markRoleWords(entry)
	start := len(read.Names)
	var marks []int // for each tenant word, the number of names before it
	for i, segment := range strings.Split(strings.ReplaceAll(marked, noteMark, tenantMark), tenantMark) {
		if i > 0 {
			marks = append(marks, len(read.Names))
		}
		read.addPart(strings.Trim(segment, fieldMarks), count)
	}
	if len(marks) == 0 {
		return
	}
	isLabel := strings.ContainsAny(lastRune(strings.TrimSpace(entry)), ":：") // 周试兰 租户：19900000001
	endsWithWord := marks[len(marks)-1] == len(read.Names) && !isLabel
	hasNoteAfterName := marks[0] > start && strings.Contains(marked, noteMark)
	for _, at := range marks {
		if endsWithWord || hasNoteAfterName {
			at = max(at-1, 0)
		}
		read.tenants = append(read.tenants, at)
	}
}

// markRoleWords prepares an owner-name cell for parsing. It replaces words for "tenant" with placeholder characters,
// and removes words about occupancy, such as 出租 in 周试兰 出租.
func (read *OwnerNames) markRoleWords(entry string) string {
	if isPlainName(entry) {
		return entry
	}
	marked := nameField.ReplaceAllStringFunc(entry, func(field string) string {
		word := strings.TrimRight(field, fieldMarks)
		isNote := strings.HasPrefix(Compact(field), "(")
		switch {
		case isNote && IsTenantNote(word):
			return noteMark
		case isNote, NameKind(word) == Organisation:
			return field
		case IsTenantNote(word):
			return tenantMark
		case occupancyWord.MatchString(word):
			return " "
		case IsRoleWord(word):
			return field
		case tenantThenName.MatchString(word):
			return tenantThenName.ReplaceAllString(word, tenantMark+"$1 ")
		case nameThenTenant.MatchString(word):
			return nameThenTenant.ReplaceAllString(word, "${1}"+noteMark)
		}
		return field
	})
	read.hasRoleWords = read.hasRoleWords || marked != entry
	return marked
}

// IsTenant reports whether the cell marks Names[i] as a tenant.
func (read *OwnerNames) IsTenant(i int) bool { return slices.Contains(read.tenants, i) }

// Owners returns Names without the tenants.
func (read *OwnerNames) Owners() (owners []string) {
	for i, name := range read.Names {
		if !read.IsTenant(i) {
			owners = append(owners, name)
		}
	}
	return owners
}
