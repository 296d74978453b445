package roster

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// OwnerCellLead is the prefix for the text of an owners' cell (产权人) that an import copies into the home's remark,
// because the cell held more than names.
const OwnerCellLead = "产权人栏："

var personsName = regexp.MustCompile(`^[\p{Han}\p{Co}` + lostMarks + `]{2,4}$|^\p{Han}+(?:·\p{Han}+)+$`)

// secret is a sensitive part of a remark, with the mask that replaces it. start and end count characters.
type secret struct {
	start, end int
	mask       string
	isContact  bool // a name or a phone number
}

// findSecrets returns the pieces of a home's remark (备注) that must be masked, in order of position: numbers, such as
// phone and ID numbers, and personal names.
func findSecrets(remark string, owners []string) (found []secret) {
	all := append(findNumbers([]rune(remark)), findNames(remark, owners)...)
	slices.SortStableFunc(all, func(a, b secret) int { return a.start - b.start })
	for _, s := range all {
		if len(found) == 0 || s.start >= found[len(found)-1].end {
			found = append(found, s)
		}
	}
	return found
}

// MaskRemark masks the phone, document and account numbers in a home's remark (备注), the names of its owners, and the
// other personal names that it recognises (see findNames). Dates, door numbers, areas and sums stay readable.
func MaskRemark(remark string, owners ...string) string {
	if remark == "" {
		return ""
	}
	return maskSecrets(remark, findSecrets(remark, owners))
}

// MaskRemarkDocuments masks the document and account numbers in a remark. Names stay readable, as do the numbers that
// it recognises as phone numbers.
func MaskRemarkDocuments(remark string) string {
	return maskSecrets(remark, slices.DeleteFunc(findNumbers([]rune(remark)), func(s secret) bool { return s.isContact }))
}

func maskSecrets(remark string, secrets []secret) string {
	text := []rune(remark)
	var masked strings.Builder
	end := 0
	for _, s := range secrets {
		masked.WriteString(string(text[end:s.start]) + s.mask)
		end = s.end
	}
	return masked.String() + string(text[end:])
}

// anyMask is a regular expression for a number or name that is partly hidden by stars, such as 138****1234 or 张*三. It
// does not match a multiplication of small numbers, such as 3*4.
const anyMask = `\p{Nd}*[*＊]{2,}\p{Nd}*X?|\p{Nd}+[*＊]\p{Nd}{4,}|\p{Han}[*＊]\p{Han}`

// UnmaskRemark restores the hidden numbers and names in a home's remark that a clerk edited in masked form, such as
// 138****1234. It takes the original of each mask from the stored remark. If it finds an altered mask, or cannot tell
// what a mask stands for, it returns that mask as unresolved.
func UnmaskRemark(edited, stored string, owners ...string) (remark, unresolved string) {
	if edited == MaskRemark(stored, owners...) {
		return stored, ""
	}
	text := []rune(stored)
	originals := map[string][]string{}
	var patterns []string
	for _, s := range findSecrets(stored, owners) {
		originals[s.mask] = append(originals[s.mask], string(text[s.start:s.end]))
		if !strings.ContainsFunc(s.mask, unicode.IsDigit) {
			patterns = append(patterns, regexp.QuoteMeta(s.mask))
		}
	}
	slices.SortFunc(patterns, func(a, b string) int { return len(b) - len(a) })
	masks := regexp.MustCompile(strings.Join(append(patterns, anyMask), "|"))
	left := map[string]int{}
	for _, mask := range masks.FindAllString(edited, -1) {
		left[mask]++
	}
	listed := masks.FindAllString(stored, -1) // stars that were already in the imported list
	remark = masks.ReplaceAllStringFunc(edited, func(mask string) string {
		candidates := originals[mask]
		switch {
		case len(candidates) == left[mask]:
			originals[mask] = candidates[1:]
			left[mask]--
			return candidates[0]
		case len(slices.Compact(slices.Clone(candidates))) == 1:
			return candidates[0]
		case len(candidates) > 0 || !slices.Contains(listed, mask):
			unresolved = mask
		}
		return mask
	})
	return remark, unresolved
}
