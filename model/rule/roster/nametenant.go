package roster

import (
	"regexp"
	"slices"
	"strings"
)

// Placeholders that replace a word for "tenant" while a cell is parsed. No name contains these characters.
const (
	tenantMark = "\x00"
	// noteMark replaces a word for "tenant" that is in brackets or attached to the preceding name, as in 张三（租户）. Such a
	// word describes that name.
	noteMark = tenantMark + "\x01"
)

const fieldMarks = " 　:：-—－"

// nameField splits the owners' cell (产权人) of a list into pieces. It matches a note in brackets, or a word together with
// any colons or dashes that follow it.
var nameField = regexp.MustCompile(`[(（\[【〔][^)）\]】〕]*[)）\]】〕]?|[^\s　:：\-—－(（\[【〔]+[:：\-—－]*`)

// addEntry parses one entry of an imported owners' cell, that is, the text between two separators, and adds the names
// in it. If a word such as 租户 stands before or after a name, it records that person as a tenant.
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
		isNote := strings.HasPrefix(foldText(field), "(")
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
